import { formatMinutes } from '../../form/calendar-hours';
import { DurationField } from '../../form/duration-field';
import { ListField, OptionField, PersonField } from '../../form/fields';
import { member, type Part } from '../../form/part';
import type { Deadline } from './form';

const EXPIRY_EFFECTS = [
  { value: 'expire', label: 'The approval expires' },
  { value: 'reject', label: 'It counts as rejected' },
  { value: 'approve', label: 'It counts as approved' },
] as const;

type Props = { part: Part<Deadline>; dayMinutes: number; hasCalendar: boolean };

export function DeadlineFields({ part, dayMinutes, hasCalendar }: Props) {
  const half = () => Math.max(1, Math.floor(part.value.dueInMinutes / 2));
  return (
    <>
      <DurationField
        part={member(part, 'dueInMinutes')}
        label="Due after"
        hint={
          hasCalendar
            ? `Working time: a day has ${formatMinutes(dayMinutes, Number.POSITIVE_INFINITY)}.`
            : 'Every hour counts, nights too, unless working time is set below.'
        }
        dayMinutes={dayMinutes}
      />
      <ListField part={member(part, 'remindBeforeMinutes')} label="Reminders" item="reminder" create={half}>
        {(reminder) => <DurationField part={reminder} label="Before it is due" dayMinutes={dayMinutes} />}
      </ListField>
      <ListField
        part={member(part, 'escalate')}
        label="Escalation"
        item="level"
        isOrdered
        create={() => ({ afterMinutes: half(), to: '' })}
      >
        {(level) => (
          <>
            <DurationField part={member(level, 'afterMinutes')} label="After" dayMinutes={dayMinutes} />
            <PersonField part={member(level, 'to')} label="Ask also" hint="Their decision alone closes the step." />
          </>
        )}
      </ListField>
      <OptionField part={member(part, 'onExpiry')} label="When nobody has decided by then" options={EXPIRY_EFFECTS} />
    </>
  );
}
