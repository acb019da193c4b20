import Checkbox from '@atlaskit/checkbox';
import type { ReactElement } from 'react';
import type { ScheduleView } from '../../../../../src/app/contract';
import { DAYS } from '../../form/calendar-hours';
import { bind, CheckField, ItemTools, NumberField, OptionField, PartProblem } from '../../form/fields';
import form from '../../form/form.module.css';
import { moved } from '../../form/lists';
import { items, member, type Part } from '../../form/part';
import { PersonLine } from '../../people/person-line';
import { type Option, SelectField } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { TextField } from '../../ui/text-field';
import styles from './on-call.module.css';

export type Layer = ScheduleView['rotation']['layers'][number];

const UNITS = [
  { value: 'week', label: 'Weeks' },
  { value: 'day', label: 'Days on call' },
] as const;

/** `others` are the members who can be added. */
export function LayerFields({ part, others }: { part: Part<Layer>; others: readonly Option[] }): ReactElement {
  const end = bind(member(part, 'end'));
  return (
    <>
      <LineUp part={member(part, 'people')} others={others} />
      <div className={form.columns}>
        <NumberField label="Each turn lasts" part={member(part, 'every')} min={1} />
        <OptionField label="Counted in" part={member(part, 'unit')} options={UNITS} />
      </div>
      <div className={form.columns}>
        <TextField
          label="First day"
          type="date"
          hint={part.value.unit === 'week' ? 'Turns change on this day of the week.' : undefined}
          {...bind(member(part, 'start'))}
        />
        <TextField label="Hand-over time" type="time" {...bind(member(part, 'handOver'))} />
      </div>
      <Fold title="Days and hours" note={summaryOf(part.value)}>
        <DaysField part={member(part, 'days')} />
        <div className="field">
          <CheckField label="Skip holidays" part={member(part, 'skipsHolidays')} />
          <Checkbox
            label="Around the clock"
            isChecked={end.value === undefined}
            onChange={({ currentTarget }) => end.onChange(currentTarget.checked ? undefined : '17:00')}
          />
        </div>
        {end.value !== undefined && <TextField label="Each day ends at" type="time" width="small" {...end} />}
      </Fold>
    </>
  );
}

function summaryOf({ days, handOver, end, skipsHolidays }: Layer): string {
  const names = DAYS.filter(({ day }) => days.includes(day)).map(({ name }) => name.slice(0, 3));
  const hours = end === undefined ? 'around the clock' : `${handOver} to ${end}`;
  return [
    ...(days.length === DAYS.length ? ['Every day'] : names),
    hours,
    ...(skipsHolidays ? ['except holidays'] : []),
  ].join(', ');
}

function LineUp({ part, others }: { part: Part<readonly string[]>; others: readonly Option[] }): ReactElement {
  const { value, people, onChange } = part;
  return (
    <>
      <ol>
        {items(part).map((person, index) => (
          <li key={person.value}>
            <div className={styles.row}>
              <PersonLine id={person.value} people={people} notes={['this turn', 'next'].slice(index, index + 1)} />
              <ItemTools
                name={people.nameOf(person.value)}
                isFirst={index === 0}
                isLast={index === value.length - 1}
                move={(by) => onChange(moved(value, index, by))}
                remove={() => onChange(value.toSpliced(index, 1))}
              />
            </div>
            <PartProblem part={person} />
          </li>
        ))}
      </ol>
      <SelectField<string>
        {...bind(part)}
        label="Add a person"
        placeholder="Choose a member"
        noOptionsMessage={() => 'No other members'}
        options={others}
        value={undefined}
        onChange={(id) => onChange([...value, id])}
      />
    </>
  );
}

const DaysField = ({ part }: { part: Part<readonly number[]> }): ReactElement => (
  <fieldset className="field" id={part.path} tabIndex={-1}>
    <legend className="label">Days</legend>
    <div className={form.checks}>
      {DAYS.map(({ day, name }) => (
        <Checkbox
          key={day}
          label={name.slice(0, 3)}
          isChecked={part.value.includes(day)}
          onChange={({ currentTarget }) =>
            part.onChange(currentTarget.checked ? [...part.value, day] : part.value.filter((each) => each !== day))
          }
        />
      ))}
    </div>
    <PartProblem part={part} />
  </fieldset>
);
