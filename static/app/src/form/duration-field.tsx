import Select from '@atlaskit/select';
import Textfield from '@atlaskit/textfield';
import { type ReactElement, useState } from 'react';
import { formTexts } from '../texts/form';
import { Field, type Option } from '../ui/field';
import { type Duration, type NamedUnit, toDuration, toMinutes } from './calendar-hours';
import { bind } from './fields';
import styles from './form.module.css';
import { optionsOf } from './lists';
import type { FormPart } from './part';
import { useTypedNumber } from './typed-number';

const texts = formTexts.duration;

const UNITS = optionsOf(texts.units);

type DurationProps = {
  part: FormPart<number>;
  label: string;
  hint?: string;
  /** The length of a working day. If omitted, days aren't offered as a unit. */
  dayMinutes?: number;
  /** The unit name to use for days. */
  dayUnit?: NamedUnit;
  /** Set if the unit has a meaning of its own. `choose` then stores the duration when another unit is selected. */
  units?: { offered: readonly NamedUnit[]; choose: (amount: number, unit: NamedUnit) => void };
};

/** Stores the duration in minutes, and lets the admin choose the unit in which to enter it. */
export function DurationField({
  part,
  label,
  hint,
  dayMinutes = Number.NaN,
  dayUnit = 'days',
  units,
}: DurationProps): ReactElement {
  const [entered, setEntered] = useState<Duration>();
  // 1.5 hours stay as they were typed, or the next key would go to "90" minutes.
  const isAsEntered = entered !== undefined && toMinutes(entered, dayMinutes) === part.value;
  const { amount, unit } = isAsEntered ? entered : toDuration(part.value, dayMinutes, entered?.unit);
  const { problem, type, inputProps } = useTypedNumber(amount, (typed) => change({ amount: typed, unit }));
  const error = problem ?? bind(part).error;

  function change(duration: Duration) {
    setEntered(duration);
    part.onChange(toMinutes(duration, dayMinutes));
  }

  function changeUnit(named: NamedUnit) {
    const chosen = named === 'workingDays' ? 'days' : named;
    if (units === undefined) return change({ amount, unit: chosen });
    setEntered({ amount, unit: chosen });
    units.choose(amount, named);
  }

  const offered = units?.offered ?? ['minutes', 'hours', ...(dayMinutes > 0 ? [dayUnit] : [])];
  return (
    <Field id={part.path} label={label} hint={hint} error={error}>
      {(ids) => (
        <div className={`${styles.columns} ${styles.duration}`}>
          <Textfield
            {...ids}
            {...inputProps}
            isInvalid={error !== undefined}
            onChange={({ currentTarget }) => type(currentTarget.value)}
          />
          <Select<Option<NamedUnit>>
            aria-label={texts.unitOf(label)}
            isSearchable={false}
            options={UNITS.filter(({ value }) => offered.includes(value))}
            value={UNITS.find(({ value }) => value === (unit === 'days' ? dayUnit : unit))}
            onChange={(option) => (option === null ? undefined : changeUnit(option.value))}
            menuPosition="fixed"
          />
        </div>
      )}
    </Field>
  );
}
