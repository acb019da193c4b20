import type { ReactElement } from 'react';
import { kindOf } from '../../../../../src/base/shared/steps/source-kinds';
import { minutesPerDay, WHOLE_DAY_MINUTES } from '../../../../../src/base/shared/steps/working-day';
import { describeZone, formatMinutes, type NamedUnit } from '../../form/calendar-hours';
import { DurationField } from '../../form/duration-field';
import { OptionField, PersonField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { type OptionalSetting, optional, repeated } from '../../sentence/setting';
import { definitionTexts } from '../../texts/definitions';
import { dayOf, half, newReminder, withDueIn, withLocalZone } from './deadline-form';
import type { Approvers, DeadlineForm, TermsForm } from './form';
import { newDeadline } from './form';
import { deadlineWords, durationWords } from './words';

const texts = definitionTexts.deadline;

const EXPIRY_EFFECTS = optionsOf(texts.expiries);

/** The deadline, and once there is one, its reminders and escalations. */
export function deadlineOptions(
  part: FormPart<DeadlineForm | undefined>,
  { calendar }: TermsForm,
  asks: Approvers,
): OptionalSetting[] {
  const { value } = part;
  const dayMinutes = minutesPerDay(calendar);
  const due = optional(part, {
    label: texts.label,
    create: newDeadline,
    words: (deadline) => deadlineWords(deadline, dayMinutes),
    form: (deadline) => (
      <DeadlineFields part={deadline} dayMinutes={dayMinutes} hasCalendar={calendar !== undefined} asks={asks} />
    ),
  });
  if (value === undefined) return [due];

  const day = dayOf(value, dayMinutes);
  const reminders = repeated(member({ ...part, value }, 'remindBeforeMinutes'), {
    label: texts.reminder,
    create: () => newReminder(value),
    words: (minutes) => texts.reminds(durationWords(minutes, value, dayMinutes)),
    form: (minutes) => <DurationField part={minutes} label={texts.before} {...day} />,
  });
  const escalations = repeated(member({ ...part, value }, 'escalate'), {
    label: texts.escalation,
    isOrdered: true,
    create: () => ({ afterMinutes: half(value.dueInMinutes + (value.escalate.at(-1)?.afterMinutes ?? 0)), to: '' }),
    words: ({ afterMinutes, to }) =>
      texts.escalates(to && part.people.nameOf(to), durationWords(afterMinutes, value, dayMinutes)),
    form: (level) => (
      <>
        <PersonField part={member(level, 'to')} label={texts.to} hint={texts.toHint} />
        <DurationField part={member(level, 'afterMinutes')} label={texts.after} {...day} />
      </>
    ),
  });
  return [due, ...reminders, ...escalations];
}

type Props = { part: FormPart<DeadlineForm>; dayMinutes: number; hasCalendar: boolean; asks: Approvers };

function expiryHint({ part: { value }, asks }: Props): string | undefined {
  if (value.onExpiry === 'wait') return texts.waiting;
  if (value.onExpiry !== 'approve') return undefined;
  return kindOf(asks).isExternal ? texts.externalSilence : texts.silence;
}

function dueHint({ part: { value }, dayMinutes, hasCalendar }: Props): string {
  if (value.inWorkingDays)
    return hasCalendar ? texts.calendarDays : texts.weekdays(describeZone(value.timeZone ?? 'UTC'));
  return hasCalendar ? texts.workingDay(formatMinutes(dayMinutes, Number.POSITIVE_INFINITY)) : texts.everyHour;
}

function DeadlineFields(props: Props): ReactElement {
  const { part, dayMinutes } = props;
  const day = dayOf(part.value, dayMinutes);
  // With working hours, a day is always a working day.
  const days: NamedUnit[] = dayMinutes < WHOLE_DAY_MINUTES ? ['workingDays'] : ['days', 'workingDays'];
  const choose = (amount: number, unit: NamedUnit): void =>
    part.onChange(withDueIn(part.value, amount, unit, dayMinutes));
  const onExpiry = {
    ...member(part, 'onExpiry'),
    onChange: (chosen: DeadlineForm['onExpiry']) => part.onChange(withLocalZone({ ...part.value, onExpiry: chosen })),
  };
  return (
    <>
      <DurationField
        part={member(part, 'dueInMinutes')}
        label={texts.due}
        hint={dueHint(props)}
        {...day}
        units={{ offered: ['minutes', 'hours', ...days], choose }}
      />
      <OptionField part={onExpiry} label={texts.overdue} hint={expiryHint(props)} options={EXPIRY_EFFECTS} />
    </>
  );
}
