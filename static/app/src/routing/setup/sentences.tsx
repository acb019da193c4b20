import Button from '@atlaskit/button/new';
import AddIcon from '@atlaskit/icon/core/add';
import { type ReactElement, useContext } from 'react';
import type { PoolSummary } from '../../../../../src/assignments/settings/contract';
import { CalendarFields } from '../../form/calendar';
import { DAYS, describeHours, describeZone, localHours, localZone } from '../../form/calendar-hours';
import { useFields } from '../../form/choice-fields';
import { newCondition } from '../../form/condition';
import { ConditionField } from '../../form/condition-field';
import { describeCondition } from '../../form/describe-condition';
import { DurationField } from '../../form/duration-field';
import { bind, NumberField, OptionalPart, OptionField, PersonField } from '../../form/fields';
import { type FormPart, items, member } from '../../form/part';
import { Sentence } from '../../sentence/sentence';
import { OpeningContext, type SentenceSetting } from '../../sentence/setting';
import { layerTexts } from '../../texts/on-call';
import { poolFormTexts } from '../../texts/pools';
import { routingSetupTexts } from '../../texts/routing-setup';
import { ruleFormTexts, ruleLabels, ruleSentence, rulesTexts } from '../../texts/rules';
import { SelectField, TimeZoneField } from '../../ui/field';
import { TextField } from '../../ui/text-field';
import { RotationOrder, UNITS } from '../on-call/layer-fields';
import { OnCallHint } from '../rules/on-call-hint';
import { timeWords } from '../rules/rule-options';
import type { SetupForm, SetupRule } from './draft';

type Props = { part: FormPart<SetupForm> };
type Turns = NonNullable<SetupForm['onCall']>;

export function HoursSentence({ part }: Props): ReactElement {
  const texts = routingSetupTexts.people;
  const [capacity, hours] = [member(part, 'capacity'), member(part, 'hours')];
  const { capacity: label, capacityHint, capacityUnit } = poolFormTexts;
  const parts = texts.sentence<SentenceSetting>(
    {
      path: capacity.path,
      label,
      words: texts.capacity(capacity.value),
      form: <NumberField part={capacity} label={label} hint={capacityHint} unit={capacityUnit} min={1} />,
    },
    {
      path: hours.path,
      label: poolFormTexts.hours,
      words: hours.value === undefined ? texts.anyTime : describeHours(hours.value),
      form: (
        <OptionalPart part={hours} label={poolFormTexts.onlyInHours} create={localHours}>
          {(calendar) => <CalendarFields part={calendar} />}
        </OptionalPart>
      ),
    },
  );
  return <Sentence parts={parts} faults={part.faults} />;
}

export function TurnsSentence({ part, members }: { part: FormPart<Turns>; members: readonly string[] }): ReactElement {
  const texts = routingSetupTexts.onCall;
  const { nameOf } = part.people;
  const [every, unit] = [member(part, 'every'), member(part, 'unit')];
  const people = { ...member(part, 'people'), value: part.value.people ?? members };
  const others = members.filter((id) => !people.value.includes(id)).map((id) => ({ value: id, label: nameOf(id) }));
  const isOne = people.value.length === 1;
  const parts = texts.sentence<SentenceSetting>(
    {
      path: people.path,
      label: texts.who,
      words: isOne || others.length > 0 ? texts.some(people.value.map(nameOf)) : texts.all(people.value.length),
      form: <RotationOrder part={people} others={others} />,
    },
    {
      path: every.path,
      label: texts.length,
      words: texts.every(every.value, unit.value),
      form: (
        <>
          <NumberField part={every} label={layerTexts.every} min={1} />
          <OptionField part={unit} label={layerTexts.unit} options={UNITS} />
        </>
      ),
    },
    handOverSetting(part),
    { isOne, isDaily: unit.value === 'day' },
  );
  return <Sentence parts={parts} faults={part.faults} path={part.path} />;
}

const WEEKDAYS = DAYS.map(({ day, name }) => ({ value: day, label: name }));

function handOverSetting(part: FormPart<Turns>): SentenceSetting {
  const texts = routingSetupTexts.onCall;
  const [day, time, zone] = [member(part, 'day'), member(part, 'handOver'), member(part, 'timeZone')];
  const isWeekly = part.value.unit === 'week';
  const clock = time.value || '…';
  const at = zone.value === localZone() ? clock : `${clock}, ${describeZone(zone.value)}`;
  return {
    path: day.path,
    alsoOwns: [time.path, zone.path],
    label: texts.change,
    words: isWeekly ? texts.at(DAYS[day.value - 1]?.name, at) : at,
    form: (
      <>
        {isWeekly && <SelectField {...bind(day)} label={texts.day} options={WEEKDAYS} />}
        <TextField {...bind(time)} label={texts.time} type="time" />
        <TimeZoneField {...bind(zone)} />
      </>
    ),
  };
}

/** `pool` is set if the admin chose an existing one. */
export function RuleSentences({ part, pool }: Props & { pool?: PoolSummary }): ReactElement {
  const opening = useContext(OpeningContext);
  const rules = member(part, 'rules');
  const minutes = member(part, 'acceptMinutes');
  const time: SentenceSetting = {
    path: minutes.path,
    label: ruleLabels.acceptMinutes,
    words: timeWords(minutes.value),
    form: <DurationField part={minutes} label={ruleLabels.acceptMinutes} />,
  };
  const lead = pool === undefined ? leadSetting(member(part, 'lead')) : part.people.nameOf(pool.lead);

  function add(): void {
    const last = rules.value.length - 1;
    rules.onChange(rules.value.toSpliced(last, 0, { when: newCondition('type'), strategy: 'round-robin' }));
    opening?.open(`rules[${last}].when`);
  }

  return (
    <>
      {items(rules).map((rule, index) => (
        <OneRule
          key={rule.path}
          part={rule}
          isFirst={index === 0}
          hasOnCall={part.value.onCall !== undefined}
          remove={() => rules.onChange(rules.value.toSpliced(index, 1))}
        />
      ))}
      <Sentence
        parts={routingSetupTexts.rules.sentence(time, lead, (pool ?? part.value).lead === undefined)}
        faults={part.faults}
      />
      <div>
        <Button appearance="subtle" spacing="compact" iconBefore={AddIcon} onClick={add}>
          {rulesTexts.add}
        </Button>
      </div>
    </>
  );
}

const leadSetting = ({ value = '', onChange, ...part }: FormPart<string | undefined>): SentenceSetting => ({
  path: part.path,
  label: poolFormTexts.lead,
  words: value === '' ? routingSetupTexts.rules.you : part.people.nameOf(value),
  form: (
    <PersonField
      part={{ ...part, value, onChange: (id) => onChange(id || undefined) }}
      label={poolFormTexts.lead}
      hint={routingSetupTexts.rules.leadHint}
    />
  ),
});

const STRATEGIES = ['least-loaded', 'round-robin', 'on-call'] as const;

type RuleProps = { part: FormPart<SetupRule>; isFirst: boolean; hasOnCall: boolean; remove: () => void };

function OneRule({ part, isFirst, hasOnCall, remove }: RuleProps): ReactElement {
  const fields = useFields().list;
  const [when, strategy] = [member(part, 'when'), member(part, 'strategy')];
  const options = STRATEGIES.filter((value) => hasOnCall || value !== 'on-call').map((value) => ({
    value,
    label: ruleFormTexts.strategies[value],
  }));
  const parts = ruleSentence<SentenceSetting>(
    { needsAcceptance: true, isFirst },
    {
      condition: when.value && {
        path: when.path,
        label: ruleLabels.when,
        words: describeCondition(when.value, fields),
        form: <ConditionField part={{ ...when, value: when.value }} label={ruleLabels.when} />,
        remove,
      },
      strategy: {
        path: strategy.path,
        label: ruleLabels.strategy,
        words: ruleFormTexts.strategyWords[strategy.value],
        form: <OptionField part={strategy} label={ruleLabels.strategy} options={options} />,
      },
    },
  );
  return (
    <>
      <Sentence parts={parts} faults={part.faults} path={part.path} />
      <OnCallHint rule={{ strategy: strategy.value, needsAcceptance: true }} />
    </>
  );
}
