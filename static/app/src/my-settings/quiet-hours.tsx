import { type FormEvent, type ReactElement, useState } from 'react';
import type { DigestView } from '../../../../src/app/contract';
import { useAnswer, useChange, whenAccepted } from '../api';
import { localZone } from '../form/calendar-hours';
import { changedMembers } from '../form/changed';
import { quietHoursTexts as texts } from '../texts/my-settings';
import { formatTimeOfDay } from '../ui/dates';
import { Answered, Outcome } from '../ui/feedback';
import { TimeZoneField } from '../ui/field';
import { lockWhile } from '../ui/form-lock';
import { PlainButton } from '../ui/plain-button';
import { refusalAt } from '../ui/refusals';
import { TextField } from '../ui/text-field';
import { FormButtons } from './form-buttons';

const DEFAULT_HOURS = { from: '18:00', to: '08:00' };

export const QuietHours = (): ReactElement => (
  <Answered query={useAnswer('digest/get')} what={texts.loading}>
    {(view) => <Overview view={view} />}
  </Answered>
);

function Overview({ view }: { view: DigestView }): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const turnOff = useChange('quiet-hours/turn-off', { done: texts.turnedOff, updates: 'digest/get' });
  const { quietHours: hours, timeZone = localZone() } = view;
  return (
    <>
      <p className="secondary">{texts.intro}</p>
      {hours && <p>{texts.hours(formatTimeOfDay(hours.from), formatTimeOfDay(hours.to), timeZone)}</p>}
      {isEditing ? (
        <QuietHoursForm view={view} close={() => setEditing(false)} />
      ) : (
        <div className="actions">
          <PlainButton onClick={() => setEditing(true)}>{hours ? texts.edit : texts.setUp}</PlainButton>
          {hours && (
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

function QuietHoursForm({ view, close }: { view: DigestView; close: () => void }): ReactElement {
  const { quietHours = DEFAULT_HOURS, timeZone = localZone() } = view;
  const [draft, setDraft] = useState({ ...quietHours, timeZone });
  const [opened] = useState({ ...view.quietHours, timeZone: view.timeZone });
  const save = useChange('quiet-hours/save', { done: texts.saved, updates: 'digest/get' });
  const field = (name: keyof typeof draft) => ({
    error: refusalAt(save.data, name),
    value: draft[name],
    onChange: (value: string) => setDraft({ ...draft, [name]: value }),
  });

  function send(event: FormEvent): void {
    event.preventDefault();
    save.mutate(changedMembers(opened, draft), whenAccepted(close));
  }

  return (
    <form onSubmit={send} {...lockWhile(() => save.isPending)} noValidate aria-label={texts.form}>
      <TextField label={texts.from} autoFocus type="time" width="small" {...field('from')} />
      <TextField label={texts.to} type="time" width="small" {...field('to')} />
      <TimeZoneField hint={texts.zone} {...field('timeZone')} />
      <Outcome change={save} what={texts.failed} inputs={['from', 'to', 'timeZone']} />
      <FormButtons confirm={texts.save} isSaving={save.isPending} close={close} />
    </form>
  );
}
