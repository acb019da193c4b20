import Button from '@atlaskit/button/new';
import { DatePicker } from '@atlaskit/datetime-picker';
import Textfield from '@atlaskit/textfield';
import type { Calendar } from '../../../../src/time/calendar';
import { Field, TimeZoneField } from '../ui/field';
import { DAYS, withMondayHours, withPeriod } from './calendar-hours';
import { bind, PartProblem, Tool } from './fields';
import styles from './form.module.css';
import { items, member, type Part } from './part';

/** The working hours and holidays that deadlines respect. */
export const CalendarFields = ({ part }: { part: Part<Calendar> }) => (
  <>
    <TimeZoneField {...bind(member(part, 'timeZone'))} />
    <fieldset className="field" id={`${part.path}.hours`} tabIndex={-1}>
      <legend className="label">Hours of each day</legend>
      {DAYS.map(({ day, name }) => (
        <DayHours key={day} part={part} day={day} name={name} />
      ))}
      <PartProblem part={member(part, 'hours')} />
      <Button spacing="compact" onClick={() => part.onChange(withMondayHours(part.value))}>
        Monday’s hours on all weekdays
      </Button>
    </fieldset>
    <HolidaysField part={member(part, 'holidays')} />
  </>
);

function DayHours({ part, day, name }: { part: Part<Calendar>; day: number; name: string }) {
  const hours = member(part, 'hours');
  const periods = items(hours).filter(({ value }) => value.day === day);
  return (
    <fieldset className={styles.day} aria-label={name}>
      <span>{name}</span>
      {periods.length === 0 ? <span className="subtle">No work</span> : null}
      {periods.map((period, index) => (
        <Period
          key={period.path}
          part={period}
          name={periods.length === 1 ? name : `${name}, ${index + 1}`}
          remove={() => hours.onChange(hours.value.filter((each) => each !== period.value))}
        />
      ))}
      <Tool label="Add hours" name={`Add hours on ${name}`} press={() => part.onChange(withPeriod(part.value, day))} />
    </fieldset>
  );
}

type PeriodProps = { part: Part<Calendar['hours'][number]>; name: string; remove: () => void };

const Period = ({ part, name, remove }: PeriodProps) => (
  <span className={styles.period}>
    <TimeField part={member(part, 'from')} label={`${name}: from`} />
    <span aria-hidden="true">–</span>
    <TimeField part={member(part, 'to')} label={`${name}: to`} />
    <Tool label="×" name={`Remove hours on ${name}`} press={remove} />
    <PartProblem part={part} deep />
  </span>
);

/** A text input, because a time input does not accept 24:00. */
const TimeField = ({ part, label }: { part: Part<string>; label: string }) => (
  <Textfield
    id={part.path}
    aria-label={label}
    width={80}
    isCompact
    maxLength={5}
    placeholder="09:00"
    isInvalid={bind(part).error !== undefined}
    value={part.value}
    onChange={(event) => part.onChange(event.currentTarget.value)}
  />
);

export function HolidaysField({ part }: { part: Part<readonly string[]> }) {
  const { id: path, error, value, onChange } = bind(part, { deep: true });
  return (
    <Field id={path} label="Holidays" error={error}>
      {({ id }) => (
        <>
          <DatePicker
            id={id}
            label="Add a holiday"
            value=""
            placeholder="Choose a date"
            isInvalid={error !== undefined}
            shouldShowCalendarButton
            inputLabel="Add a holiday"
            openCalendarLabel="open the calendar"
            onChange={(date) => (date === '' ? undefined : onChange([...new Set([...value, date])].sort()))}
          />
          <ul className={styles.chips} aria-label="Holidays">
            {value.map((date) => (
              <li key={date}>
                {date}
                <Tool label="×" name={`Remove ${date}`} press={() => onChange(value.filter((each) => each !== date))} />
              </li>
            ))}
          </ul>
        </>
      )}
    </Field>
  );
}
