import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import type { ReactElement } from 'react';
import type { PoolSummary, RuleInput } from '../../../../../src/assignments/api/contract';
import { useAnswer } from '../../api';
import { factOfField, nameOfFact } from '../../form/condition';
import { ConditionField, VocabularyContext } from '../../form/condition-field';
import { DurationField } from '../../form/duration-field';
import { bind, CheckField, OptionField, TextsField, useFields } from '../../form/fields';
import form from '../../form/form.module.css';
import { member, type Part } from '../../form/part';
import { ruleLabels, ruleModes, ruleFormTexts as texts } from '../../texts/rules';
import { Answered } from '../../ui/feedback';
import { type Option, SelectField, toOption } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { TextField } from '../../ui/text-field';
import { LoadBars } from '../pools/load-bars';
import { withCondition } from './draft';
import styles from './rules.module.css';
import { useVocabulary } from './vocabulary';

const STRATEGY_OPTIONS: readonly Option<RuleInput['strategy']>[] = [
  { value: 'least-loaded', label: texts.leastLoaded },
  { value: 'round-robin', label: texts.roundRobin },
  { value: 'on-call', label: texts.onCall },
];

const MODE_OPTIONS = (['automatic', 'suggest', 'shadow', 'off'] as const).map((value) => ({
  value,
  label: ruleModes[value].label,
}));

const PREFERENCES: readonly Option<RuleInput['prefer'][number]>[] = [
  { value: 'parent', label: texts.preferParent },
  { value: 'component', label: texts.preferComponent },
  { value: 'reporter', label: texts.preferReporter },
];

const focusForm = (element: HTMLElement | null): void => element?.focus();

type Props = { space: string; part: Part<RuleInput>; pools: readonly PoolSummary[]; close: () => void };

export function RuleForm({ space, part, pools, close }: Props): ReactElement {
  const rule = part.value;
  const { list: fields } = useFields();
  const vocabulary = useVocabulary(space);
  const pool = pools.find(({ id }) => id === rule.pool);
  return (
    <fieldset ref={focusForm} id={part.path} className={styles.form} tabIndex={-1} aria-label={rule.name}>
      {rule.when === undefined ? null : (
        <VocabularyContext.Provider value={vocabulary}>
          <ConditionField
            label={ruleLabels.when}
            part={{
              ...member(part, 'when'),
              value: rule.when,
              onChange: (when) => part.onChange(withCondition(rule, when, fields)),
            }}
          />
        </VocabularyContext.Provider>
      )}
      <div className={form.columns}>
        <SelectField
          {...bind(member(part, 'pool'))}
          label={ruleLabels.pool}
          options={pools.map(({ id, name }) => ({ value: id, label: name }))}
        />
        <OptionField part={member(part, 'strategy')} label={ruleLabels.strategy} options={STRATEGY_OPTIONS} />
        <OptionField
          part={member(part, 'mode')}
          label={ruleLabels.mode}
          hint={ruleModes[rule.mode].hint}
          options={MODE_OPTIONS}
        />
      </div>
      <Acceptance part={part} pools={pools} />
      <Fold title={texts.more} note={texts.moreNote}>
        <MoreOptions part={part} skills={pool?.skills ?? []} />
      </Fold>
      {pool?.maySee ? (
        <Fold title={texts.load(pool.name)} isLazy>
          <PoolLoad id={pool.id} space={space} />
        </Fold>
      ) : null}
      <div className="actions">
        <Button onClick={close}>{texts.done}</Button>
      </div>
    </fieldset>
  );
}

function Acceptance({ part, pools }: Pick<Props, 'part' | 'pools'>): ReactElement {
  const { needsAcceptance, strategy, pool, fallbackPool } = part.value;
  const others = pools.filter(({ id }) => id !== pool || id === fallbackPool);
  return (
    <>
      <div className="field">
        <CheckField part={member(part, 'needsAcceptance')} label={texts.needsAcceptance} />
      </div>
      <div className={form.columns}>
        <DurationField
          part={member(part, 'acceptMinutes')}
          label={needsAcceptance ? ruleLabels.acceptMinutes : texts.tellLeadAfter}
          hint={strategy === 'on-call' ? texts.allHours : texts.workingHours}
        />
        {needsAcceptance || fallbackPool !== undefined ? (
          <SelectField
            {...bind(member(part, 'fallbackPool'))}
            label={ruleLabels.fallbackPool}
            options={[
              { value: undefined, label: texts.leadDecides },
              ...others.map(({ id, name }) => ({ value: id, label: texts.tryPool(name) })),
            ]}
          />
        ) : null}
      </div>
    </>
  );
}

function MoreOptions({ part, skills }: Pick<Props, 'part'> & { skills: readonly string[] }): ReactElement {
  const { list: fields } = useFields();
  const prefer = member(part, 'prefer');
  const { skillsFrom } = part.value;
  return (
    <>
      <div className={form.columns}>
        <TextField {...bind(member(part, 'name'))} label={ruleLabels.name} hint={texts.nameHint} />
        <TextsField
          part={member(part, 'skills')}
          label={ruleLabels.skills}
          placeholder={texts.none}
          options={skills.map(toOption)}
        />
        <SelectField
          {...bind(member(part, 'skillsFrom'))}
          label={ruleLabels.skillsFrom}
          hint={texts.skillsFromHint}
          unlisted={skillsFrom && nameOfFact(skillsFrom, fields)}
          options={[
            { value: undefined, label: texts.none },
            ...fields.map(({ id, name }) => ({ value: factOfField(id), label: name })),
          ]}
        />
      </div>
      <div className={form.columns}>
        <fieldset className="field">
          <legend className="label">{texts.prefer}</legend>
          {PREFERENCES.map(({ value, label }) => (
            <Checkbox
              key={value}
              label={label}
              isChecked={prefer.value.includes(value)}
              onChange={({ currentTarget }) =>
                prefer.onChange(
                  currentTarget.checked ? [...prefer.value, value] : prefer.value.filter((each) => each !== value),
                )
              }
            />
          ))}
        </fieldset>
        <fieldset className="field">
          <legend className="label">{texts.also}</legend>
          <CheckField part={member(part, 'excludesReporter')} label={texts.excludesReporter} />
          <CheckField part={member(part, 'takesBack')} label={texts.takesBack} />
          <CheckField part={member(part, 'comments')} label={texts.comments} />
        </fieldset>
      </div>
    </>
  );
}

const PoolLoad = ({ id, space }: { id: string; space: string }): ReactElement => (
  <Answered query={useAnswer('pools/get', { id, space })} what={texts.whatPool}>
    {({ members }) => <LoadBars members={members} />}
  </Answered>
);
