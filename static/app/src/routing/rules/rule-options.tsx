import type { NamedChoice } from '../../../../../src/app/contract';
import type { PoolSummary, RuleInput } from '../../../../../src/assignments/settings/contract';
import { formatMinutes } from '../../form/calendar-hours';
import { factOfField, nameOfFact } from '../../form/condition';
import { DurationField } from '../../form/duration-field';
import { bind, ChecksField, NumberField, TextsField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { flag, type OptionalSetting, optional } from '../../sentence/setting';
import { ruleFormTexts, ruleLabels, ruleOptionTexts as texts } from '../../texts/rules';
import { SelectField, toOption } from '../../ui/field';
import { PROPOSED_WAIT_SECONDS } from './draft';

type RulePart = FormPart<RuleInput>;

const PROPOSED_START_MINUTES = 60;

/** Never in days, whose length differs from person to person. */
export const timeWords = (minutes: number): string => formatMinutes(minutes, Number.POSITIVE_INFINITY);

export const hoursHint = ({ strategy }: RuleInput): string =>
  strategy === 'on-call' ? ruleFormTexts.allHours : ruleFormTexts.workingHours;

export const nameOfPool = (poolId: string | undefined, pools: readonly PoolSummary[]): string =>
  pools.find(({ id }) => id === poolId)?.name ?? ruleFormTexts.archivedPool;

/** An option that is stored only while it is on. */
const asBoolean = (part: FormPart<true | undefined>): FormPart<boolean> => ({
  ...part,
  value: part.value === true,
  onChange: (isOn) => part.onChange(isOn || undefined),
});

export const ruleOptions = (
  part: RulePart,
  pools: readonly PoolSummary[],
  fields: readonly NamedChoice[],
): OptionalSetting[][] => [
  [
    skillsOption(part, pools.find(({ id }) => id === part.value.pool)?.skills ?? []),
    skillsFromOption(part, fields),
    preferOption(part),
    flag(member(part, 'excludesReporter'), texts.excludesReporter),
    flag(asBoolean(member(part, 'keepsCapacity')), {
      ...texts.keepsCapacity,
      applies: part.value.strategy === 'on-call',
    }),
  ],
  [
    optional(member(part, 'waitSeconds'), {
      ...texts.wait,
      create: () => PROPOSED_WAIT_SECONDS,
      form: (seconds) => (
        <NumberField part={seconds} label={ruleLabels.waitSeconds} hint={texts.waitHint} unit={texts.seconds} />
      ),
    }),
    fallbackOption(part, pools),
    optional(member(part, 'startMinutes'), {
      label: ruleLabels.startMinutes,
      create: () => PROPOSED_START_MINUTES,
      words: (minutes) => texts.start(timeWords(minutes)),
      form: (minutes) => (
        <DurationField
          part={minutes}
          label={ruleLabels.startMinutes}
          hint={`${texts.startHint} ${hoursHint(part.value)}`}
        />
      ),
    }),
  ],
  [
    flag(member(part, 'takesBack'), texts.takesBack),
    flag(asBoolean(member(part, 'handsOver')), texts.handsOver),
    flag(member(part, 'comments'), texts.comments),
  ],
];

function skillsOption(part: RulePart, known: readonly string[]): OptionalSetting {
  const skills = member(part, 'skills');
  return {
    path: skills.path,
    label: ruleLabels.skills,
    isSet: skills.value.length > 0,
    words: texts.skills(skills.value),
    form: <TextsField part={skills} label={ruleLabels.skills} options={known.map(toOption)} />,
    remove: () => skills.onChange([]),
  };
}

function skillsFromOption(part: RulePart, fields: readonly NamedChoice[]): OptionalSetting {
  const fact = member(part, 'skillsFrom');
  const name = fact.value && nameOfFact(fact.value, fields);
  const options = fields.map((field) => ({ value: factOfField(field.id), label: field.name }));
  return {
    path: fact.path,
    label: ruleLabels.skillsFrom,
    isSet: fact.value !== undefined,
    words: texts.skillsFrom(name),
    form: (
      <SelectField {...bind(fact)} label={texts.field} hint={texts.skillsFromHint} unlisted={name} options={options} />
    ),
    remove: () => fact.onChange(undefined),
  };
}

function preferOption(part: RulePart): OptionalSetting {
  const prefer = member(part, 'prefer');
  return {
    path: prefer.path,
    label: texts.prefer,
    isSet: prefer.value.length > 0,
    words: texts.prefers(prefer.value.map((each) => texts.preferences[each])),
    form: <ChecksField part={prefer} label={texts.preferWho} options={optionsOf(texts.preferences)} />,
    remove: () => prefer.onChange([]),
  };
}

function fallbackOption(part: RulePart, pools: readonly PoolSummary[]): OptionalSetting {
  const { pool, fallbackPool, needsAcceptance } = part.value;
  const options = pools
    .filter(({ id }) => id !== pool || id === fallbackPool)
    .map(({ id, name }) => ({ value: id, label: name }));
  return optional(member(part, 'fallbackPool'), {
    label: ruleLabels.fallbackPool,
    applies: options.length > 0,
    create: () => options[0]?.value ?? '',
    words: (id) => texts.fallback(nameOfPool(id, pools)),
    form: (chosen) => (
      <SelectField
        {...bind(chosen)}
        label={ruleLabels.pool}
        hint={needsAcceptance ? texts.fallbackHint : texts.coverHint}
        options={options}
      />
    ),
  });
}
