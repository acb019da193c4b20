import Checkbox from '@atlaskit/checkbox';
import type { ReactElement } from 'react';
import type { ScheduleView } from '../../../../../src/app/contract';
import { DAYS } from '../../form/calendar-hours';
import { bind, CheckField, ItemButtons, NumberField, OptionField, PartProblem } from '../../form/fields';
import form from '../../form/form.module.css';
import { moveItem } from '../../form/lists';
import { type FormPart, items, member } from '../../form/part';
import { PersonLine } from '../../people/person-line';
import { layerTexts as texts } from '../../texts/on-call';
import { DateField } from '../../ui/date-field';
import { type Option, SelectField } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { TextField } from '../../ui/text-field';
import { WeekdaysField } from '../../ui/weekdays-field';
import styles from './on-call.module.css';

export type LayerForm = ScheduleView['rotation']['layers'][number];

export const UNITS = [
  { value: 'week', label: texts.inWeeks },
  { value: 'day', label: texts.inDays },
] as const;

/** `others` are the members who can be added. */
export function LayerFields({ part, others }: { part: FormPart<LayerForm>; others: readonly Option[] }): ReactElement {
  const start = bind(member(part, 'start'));
  const end = bind(member(part, 'end'));
  return (
    <>
      <RotationOrder part={member(part, 'people')} others={others} />
      <div className={form.columns}>
        <NumberField label={texts.every} part={member(part, 'every')} min={1} />
        <OptionField label={texts.unit} part={member(part, 'unit')} options={UNITS} />
      </div>
      <div className={form.columns}>
        <DateField
          label={texts.start}
          isRequired
          hint={part.value.unit === 'week' ? texts.startHint : undefined}
          {...start}
          onChange={(day) => start.onChange(day ?? '')}
        />
        <TextField label={texts.handOver} type="time" {...bind(member(part, 'handOver'))} />
      </div>
      <Fold title={texts.daysAndHours} note={summaryOf(part.value)}>
        <WeekdaysField label={texts.days} {...bind(member(part, 'days'), { deep: true })} />
        <div className="field">
          <CheckField label={texts.skipsHolidays} part={member(part, 'skipsHolidays')} />
          <Checkbox
            label={texts.allDay}
            isChecked={end.value === undefined}
            onChange={({ currentTarget }) => end.onChange(currentTarget.checked ? undefined : '17:00')}
          />
        </div>
        {end.value !== undefined && <TextField label={texts.end} type="time" width="small" {...end} />}
      </Fold>
    </>
  );
}

function summaryOf({ days, handOver, end, skipsHolidays }: LayerForm): string {
  const names = DAYS.filter(({ day }) => days.includes(day)).map(({ name }) => name.slice(0, 3));
  const hours = end === undefined ? texts.allDayNote : texts.hoursNote(handOver, end);
  return [
    ...(days.length === DAYS.length ? [texts.everyDayNote] : names),
    hours,
    ...(skipsHolidays ? [texts.holidaysNote] : []),
  ].join(', ');
}

export function RotationOrder({
  part,
  others,
}: {
  part: FormPart<readonly string[]>;
  others: readonly Option[];
}): ReactElement {
  const { value, people, onChange } = part;
  return (
    <>
      <ol>
        {items(part).map((person, index) => (
          <li key={person.value}>
            <div className={styles.row}>
              <PersonLine
                id={person.value}
                people={people}
                notes={[texts.thisTurn, texts.nextTurn].slice(index, index + 1)}
              />
              <ItemButtons
                name={people.nameOf(person.value)}
                isFirst={index === 0}
                isLast={index === value.length - 1}
                move={(by) => onChange(moveItem(value, index, by))}
                remove={() => onChange(value.toSpliced(index, 1))}
              />
            </div>
            <PartProblem part={person} />
          </li>
        ))}
      </ol>
      <SelectField<string>
        {...bind(part)}
        label={texts.addPerson}
        placeholder={texts.chooseMember}
        noOptionsMessage={() => texts.noOthers}
        options={others}
        value={undefined}
        onChange={(id) => onChange([...value, id])}
      />
    </>
  );
}
