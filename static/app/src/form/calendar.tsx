import Button from '@atlaskit/button/new';
import Textfield from '@atlaskit/textfield';
import { type ReactElement, useState } from 'react';
import { isNightShift } from '../../../../src/base/shared/steps/working-day';
import type { Calendar } from '../../../../src/base/time/calendar';
import { formTexts } from '../texts/form';
import { DateField } from '../ui/date-field';
import { formatIsoDate } from '../ui/dates';
import { TimeZoneField } from '../ui/field';
import { PlainButton } from '../ui/plain-button';
import { DAYS, withMondayHours, withPeriod } from './calendar-hours';
import { bind, ItemButton, PartProblem } from './fields';
import styles from './form.module.css';
import { type FormPart, items, member } from './part';
import { useTypedText } from './typed-text';

const texts = formTexts.calendar;

/** The fields for the working hours and holidays that are used to calculate deadlines. */
export const CalendarFields = ({ part }: { part: FormPart<Calendar> }): ReactElement => (
  <>
    <TimeZoneField {...bind(member(part, 'timeZone'))} />
    <fieldset className="field" id={`${part.path}.hours`} tabIndex={-1}>
      <legend className="label">{texts.hours}</legend>
      {DAYS.map(({ day, name }) => (
        <DayHours key={day} part={part} day={day} name={name} />
      ))}
      <PartProblem part={member(part, 'hours')} />
      <Button spacing="compact" onClick={() => part.onChange(withMondayHours(part.value))}>
        {texts.copyMonday}
      </Button>
    </fieldset>
    <HolidaysField part={member(part, 'holidays')} />
  </>
);

function DayHours({ part, day, name }: { part: FormPart<Calendar>; day: number; name: string }): ReactElement {
  const hours = member(part, 'hours');
  const periods = items(hours).filter(({ value }) => value.day === day);
  return (
    <fieldset className={styles.day} aria-label={name}>
      <span>{name}</span>
      {periods.length === 0 ? <span className="subtle">{texts.dayOff}</span> : null}
      {periods.map((period, index) => (
        <Period
          key={period.path}
          part={period}
          name={periods.length === 1 ? name : `${name}, ${index + 1}`}
          remove={() => hours.onChange(hours.value.filter((each) => each !== period.value))}
        />
      ))}
      <ItemButton
        label={texts.addHours}
        name={texts.addHoursOn(name)}
        press={() => part.onChange(withPeriod(part.value, day))}
      />
    </fieldset>
  );
}

type PeriodProps = { part: FormPart<Calendar['hours'][number]>; name: string; remove: () => void };

const Period = ({ part, name, remove }: PeriodProps): ReactElement => (
  <span className={styles.period}>
    <TimeField part={member(part, 'from')} label={texts.from(name)} />
    <span aria-hidden="true">–</span>
    <TimeField part={member(part, 'to')} label={texts.to(name)} />
    {isNightShift(part.value) ? <span className="subtle">{texts.nextDay}</span> : null}
    <ItemButton label="×" name={texts.removeHoursOn(name)} press={remove} />
    <PartProblem part={part} deep />
  </span>
);

/** Uses a text input, because a time input does not accept 24:00. */
const TimeField = ({ part, label }: { part: FormPart<string>; label: string }): ReactElement => (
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

/** Shows an invalid date unchanged, because an imported file can contain any text here. */
const formatHoliday = (date: string): string =>
  new Date(date).toJSON()?.startsWith(`${date}T`) ? formatIsoDate(date) : date;

/** Adds a date on Enter, on a button click, or on blur, because even a partly typed year is valid. */
export function HolidaysField({ part }: { part: FormPart<readonly string[]> }): ReactElement {
  const { id, error, value, onChange } = bind(part, { deep: true });
  const [entered, setEntered] = useState<string | null>('');
  useTypedText(entered !== '');

  function add(): void {
    if (!entered) return;
    onChange([...new Set([...value, entered])].sort());
    setEntered('');
  }

  return (
    <fieldset
      aria-label={texts.holidays}
      onKeyDown={({ key, target }) => key === 'Enter' && target instanceof HTMLInputElement && add()}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || add()}
    >
      <div className={styles.holiday}>
        <DateField id={id} label={texts.addHoliday} error={error} isRequired value={entered} onChange={setEntered} />
        <PlainButton isUnavailable={!entered} onClick={add}>
          {texts.add}
        </PlainButton>
      </div>
      <ul className={styles.chips} aria-label={texts.holidays}>
        {value.map((date) => (
          <li key={date}>
            {formatHoliday(date)}
            <ItemButton
              label="×"
              name={formTexts.fields.removeItem(formatHoliday(date))}
              press={() => onChange(value.filter((each) => each !== date))}
            />
          </li>
        ))}
      </ul>
    </fieldset>
  );
}
