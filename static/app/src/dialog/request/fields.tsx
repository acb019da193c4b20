import type { ReactElement } from 'react';
import { NOTE_READERS } from '../../../../../src/base/shared/steps/note-readers';
import { optionsOf } from '../../form/lists';
import { PeoplePicker } from '../../people/people-picker';
import { requestTexts as texts } from '../../texts/request';
import { DateField } from '../../ui/date-field';
import { toDay } from '../../ui/days';
import { SegmentedField } from '../../ui/segmented-field';
import { TextAreaField } from '../../ui/text-area-field';
import { asksWhoMustApprove, chosenField, pickedFor, withPicked } from './draft';
import { warningText } from './plan-texts';
import type { RequestState } from './use-request';

type Props = { request: RequestState };

/** The fields of a direct request. */
export function DirectFields({ request }: Props): ReactElement {
  const { draft, edit, errors } = request;
  return (
    <>
      <ApproversField request={request} step={0} label={texts.approvers} />
      {asksWhoMustApprove(draft) && (
        <SegmentedField
          label={texts.mustApprove}
          options={optionsOf(texts.quorums)}
          value={draft.mustApprove}
          onChange={(mustApprove) => edit((present) => ({ ...present, mustApprove }), 'mustApprove')}
        />
      )}
      <NoteField request={request} isDirect />
      <DateField
        id="dueOn"
        label={texts.due}
        placeholder={texts.noDue}
        hint={draft.dueOn ? texts.dueHint : undefined}
        error={errors.dueOn}
        min={toDay(new Date())}
        value={draft.dueOn}
        onChange={(dueOn) => edit((present) => ({ ...present, dueOn }), 'dueOn')}
      />
    </>
  );
}

type ApproversProps = Props & { step: number; label: string; hint?: string };

export function ApproversField({ request, step, ...labels }: ApproversProps): ReactElement {
  const { kind, draft, edit, errors, run, repeated } = request;
  const field = chosenField(step);
  const { people, typed } = pickedFor(draft, step);
  const names = new Map(people.map(({ accountId, name }) => [accountId, name]));
  // The dry run may still include a person who was just removed.
  const checked = run?.steps[step]?.people.filter(({ id }) => names.has(id)) ?? [];
  const warnings = [
    repeated && texts.repeated(texts.names([...names.values()], 0, 'and')),
    warningText({ people: checked, isChosen: true }, kind, (id) => names.get(id) ?? ''),
  ];
  return (
    <PeoplePicker
      {...labels}
      id={field}
      error={errors[field]}
      warning={warnings.filter(Boolean).join(' ') || undefined}
      chosen={people}
      onChange={(chosen) => edit((present) => withPicked(present, step, { people: chosen }), field)}
      typed={{
        text: typed,
        onChange: (text) => edit((present) => withPicked(present, step, { typed: text }), field),
        refusal: typed.includes('@') ? texts.address(typed.trim()) : undefined,
      }}
    />
  );
}

/** Has no `maxLength`, which would silently cut a pasted text. The app refuses a note that is too long. */
export const NoteField = ({
  request: { draft, edit, errors },
  isDirect,
}: Props & { isDirect?: true }): ReactElement => (
  <TextAreaField
    id="note"
    label={texts.note}
    placeholder={texts.notePlaceholder}
    hint={isDirect ? undefined : NOTE_READERS}
    error={errors.note}
    minimumRows={2}
    value={draft.note}
    onChange={(note) => edit((present) => ({ ...present, note }), 'note')}
  />
);
