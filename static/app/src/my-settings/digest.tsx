import { type FormEvent, type ReactElement, useState } from 'react';
import type { DigestView } from '../../../../src/app/contract';
import { useAnswer, useChange, whenAccepted } from '../api';
import { changedMembers } from '../form/changed';
import { digestTexts as texts } from '../texts/my-settings';
import { formatInstant } from '../ui/dates';
import { Answered, Outcome, Refusal } from '../ui/feedback';
import { TimeZoneField } from '../ui/field';
import { lockWhile } from '../ui/form-lock';
import { PlainButton } from '../ui/plain-button';
import { refusalAt } from '../ui/refusals';
import { TextField } from '../ui/text-field';
import { WeekdaysField } from '../ui/weekdays-field';
import { toDraft } from './digest-draft';
import { FormButtons } from './form-buttons';

export const Digest = (): ReactElement => (
  <Answered query={useAnswer('digest/get')} what={texts.loading}>
    {(view) => <Overview view={view} />}
  </Answered>
);

function Overview({ view }: { view: DigestView }): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const turnOff = useChange('digest/turn-off', { done: texts.turnedOff, updates: 'digest/get' });
  const { plan, paused, nextAt, note, last } = view;
  return (
    <>
      <p className="secondary">{texts.intro}</p>
      {paused && <Refusal reason={paused} />}
      {nextAt === undefined ? null : (
        <p>
          {texts.next(formatInstant(nextAt))} {note}
        </p>
      )}
      {last && <p className={last.ok ? 'subtle' : 'error'}>{texts.last(formatInstant(last.at), last.text)}</p>}
      {isEditing ? (
        <DigestForm view={view} close={() => setEditing(false)} />
      ) : (
        <div className="actions">
          <PlainButton onClick={() => setEditing(true)}>{plan === undefined ? texts.setUp : texts.edit}</PlainButton>
          {plan && (
            <PlainButton appearance="subtle" isBusy={turnOff.isPending} onClick={() => turnOff.mutate()}>
              {texts.turnOff}
            </PlainButton>
          )}
        </div>
      )}
      <Outcome change={turnOff} what={texts.failed} />
    </>
  );
}

function DigestForm({ view, close }: { view: DigestView; close: () => void }): ReactElement {
  const [draft, setDraft] = useState(() => toDraft(view, Intl.DateTimeFormat().resolvedOptions().timeZone));
  const [opened] = useState({ ...view.plan, timeZone: view.timeZone });
  const save = useChange('digest/save', { done: texts.saved, updates: 'digest/get' });
  const { plan, quietHours } = view;

  function send(event: FormEvent): void {
    event.preventDefault();
    save.mutate(changedMembers(opened, draft), whenAccepted(close));
  }

  return (
    <form onSubmit={send} {...lockWhile(() => save.isPending)} noValidate aria-label={texts.form}>
      <TextField
        label={texts.time}
        autoFocus
        type="time"
        width="small"
        error={refusalAt(save.data, 'at')}
        value={draft.at}
        onChange={(at) => setDraft({ ...draft, at })}
      />
      <WeekdaysField
        label={texts.days}
        value={draft.days}
        error={refusalAt(save.data, 'days')}
        onChange={(days) => setDraft({ ...draft, days })}
      />
      <TimeZoneField
        hint={quietHours && texts.quietHours(quietHours.from, quietHours.to)}
        error={refusalAt(save.data, 'timeZone')}
        value={draft.timeZone}
        onChange={(timeZone) => setDraft({ ...draft, timeZone })}
      />
      <Outcome change={save} what={texts.failed} inputs={['at', 'days', 'timeZone']} />
      <FormButtons confirm={plan === undefined ? texts.turnOn : texts.save} isSaving={save.isPending} close={close} />
    </form>
  );
}
