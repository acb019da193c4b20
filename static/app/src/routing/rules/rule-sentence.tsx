import type { ReactElement } from 'react';
import type { NamedChoice } from '../../../../../src/app/contract';
import type { PoolSummary, RuleInput, TableView } from '../../../../../src/assignments/settings/contract';
import type { Condition } from '../../../../../src/site/subjects/core/condition';
import { useAnswer } from '../../api';
import { useFields } from '../../form/choice-fields';
import { factOfField } from '../../form/condition';
import { ConditionField, VocabularyContext } from '../../form/condition-field';
import { describeCondition } from '../../form/describe-condition';
import { DurationField } from '../../form/duration-field';
import { bind, CheckField, OptionField } from '../../form/fields';
import { optionsOf } from '../../form/lists';
import { type FormPart, member } from '../../form/part';
import { Sentence } from '../../sentence/sentence';
import type { SentenceSetting } from '../../sentence/setting';
import { ruleLabels, ruleModes, ruleSentence, ruleFormTexts as texts } from '../../texts/rules';
import { Answered } from '../../ui/feedback';
import { SelectField } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { RadioField } from '../../ui/radio-field';
import { TextField } from '../../ui/text-field';
import { LoadBars } from '../pools/load-bars';
import { asNotYet, withAcceptance, withCondition, withStrategy } from './draft';
import { hoursHint, nameOfPool, ruleOptions, timeWords } from './rule-options';
import { useFactNames, useVocabulary } from './vocabulary';

type RulePart = FormPart<RuleInput>;
/** `isNew` is true until the rule is published. */
type Props = { view: TableView; part: RulePart; pools: readonly PoolSummary[]; isNew: boolean; isFirst: boolean };

export function RuleSentence({ view, part, pools, isNew, isFirst }: Props): ReactElement {
  const { notYet, needsAcceptance } = part.value;
  const fields = useFields().list.filter(
    ({ id, uses }) => uses.includes('test') || factOfField(id) === part.value.skillsFrom,
  );
  const parts = ruleSentence(
    { notYet, needsAcceptance, isFirst },
    {
      condition: conditionSetting(part, view, useFactNames()),
      strategy: strategySetting(part, pools[0]?.id),
      pool: poolSetting(part, pools),
      acceptance: acceptanceSetting(part, isNew),
    },
  );
  return (
    <Sentence
      path={part.path}
      faults={part.faults}
      parts={parts}
      options={notYet ? [] : ruleOptions(part, pools, fields)}
      others={[nameSetting(part), modeSetting(part)]}
    />
  );
}

/** The last rule has no condition. */
function conditionSetting(part: RulePart, view: TableView, names: readonly NamedChoice[]): SentenceSetting | undefined {
  const { value, ...when } = member(part, 'when');
  if (value === undefined) return undefined;
  const onChange = (next: Condition): void => part.onChange(withCondition(part.value, next, names));
  return {
    path: when.path,
    label: ruleLabels.when,
    words: describeCondition(value, names),
    form: <RuleCondition view={view} part={{ ...when, value, onChange }} />,
  };
}

const RuleCondition = ({ view, part }: { view: TableView; part: FormPart<Condition> }): ReactElement => (
  <VocabularyContext.Provider value={useVocabulary(view.space.key, view.statuses)}>
    <ConditionField label={ruleLabels.when} part={part} />
  </VocabularyContext.Provider>
);

/** A “not yet” rule gets `firstPool` when it starts to choose someone. */
function strategySetting(part: RulePart, firstPool: string | undefined): SentenceSetting {
  const rule = part.value;
  const strategy: FormPart<RuleInput['strategy'] | 'not-yet'> = {
    ...member(part, 'strategy'),
    value: rule.notYet ? 'not-yet' : rule.strategy,
    onChange: (chosen) => part.onChange(chosen === 'not-yet' ? asNotYet(rule) : withStrategy(rule, chosen, firstPool)),
  };
  const label = ruleLabels.strategy;
  const hint = rule.notYet && texts.notYetHint;
  return {
    path: strategy.path,
    label,
    words: texts.strategyWords[strategy.value],
    form: <OptionField part={strategy} label={label} hint={hint} options={optionsOf(texts.strategies)} />,
  };
}

function poolSetting(part: RulePart, pools: readonly PoolSummary[]): SentenceSetting {
  const chosen = member(part, 'pool');
  const pool = pools.find(({ id }) => id === chosen.value);
  const label = ruleLabels.pool;
  return {
    path: chosen.path,
    label,
    words: nameOfPool(chosen.value, pools),
    form: (
      <>
        <SelectField
          {...bind(chosen)}
          label={label}
          options={pools.map(({ id, name }) => ({ value: id, label: name }))}
        />
        {pool?.maySee ? (
          <Fold title={texts.load(pool.name)} isLazy>
            <PoolLoad id={pool.id} />
          </Fold>
        ) : null}
      </>
    ),
  };
}

const PoolLoad = ({ id }: { id: string }): ReactElement => (
  <Answered query={useAnswer('pools/get', { id })} what={texts.whatPool}>
    {({ members }) => <LoadBars members={members} />}
  </Answered>
);

function acceptanceSetting(part: RulePart, isNew: boolean): SentenceSetting {
  const minutes = member(part, 'acceptMinutes');
  const isNeeded: FormPart<boolean> = {
    ...member(part, 'needsAcceptance'),
    onChange: (isOn) => part.onChange(withAcceptance(part.value, isOn, isNew)),
  };
  const label = isNeeded.value ? ruleLabels.acceptMinutes : texts.tellLeadAfter;
  return {
    path: minutes.path,
    alsoOwns: [isNeeded.path],
    label,
    words: isNeeded.value ? timeWords(minutes.value) : texts.withoutAsking,
    form: (
      <>
        <DurationField part={minutes} label={label} hint={hoursHint(part.value)} />
        <fieldset className="field">
          <CheckField part={isNeeded} label={texts.needsAcceptance} />
        </fieldset>
      </>
    ),
  };
}

function nameSetting(part: RulePart): SentenceSetting {
  const name = member(part, 'name');
  const label = ruleLabels.name;
  return {
    path: name.path,
    label,
    words: name.value,
    form: <TextField {...bind(name)} label={label} hint={texts.nameHint} />,
  };
}

const MODES = ['automatic', 'suggest', 'shadow', 'off'] as const;

function modeSetting(part: RulePart): SentenceSetting {
  const mode = member(part, 'mode');
  const { notYet } = part.value;
  const options = MODES.filter((value) => !notYet || ['automatic', 'off', mode.value].includes(value)).map((value) => ({
    value,
    label: ruleModes[value].label,
    about: notYet && value !== 'off' ? texts.notYetHint : ruleModes[value].hint,
  }));
  return {
    path: mode.path,
    label: ruleLabels.mode,
    words: ruleModes[mode.value].label,
    form: <RadioField {...bind(mode)} label={ruleLabels.mode} options={options} />,
  };
}
