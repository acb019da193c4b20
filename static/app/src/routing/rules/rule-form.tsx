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
import { Answered } from '../../ui/feedback';
import { type Option, SelectField, toOption } from '../../ui/field';
import { Fold } from '../../ui/fold';
import { TextField } from '../../ui/text-field';
import { LoadBars } from '../pools/load-bars';
import { withCondition } from './draft';
import styles from './rules.module.css';
import { useVocabulary } from './vocabulary';
import { MODE_WORDS, RULE_LABELS } from './words';

const STRATEGY_OPTIONS: readonly Option<RuleInput['strategy']>[] = [
  { value: 'least-loaded', label: 'The least busy person' },
  { value: 'round-robin', label: 'Each person in turn' },
  { value: 'on-call', label: 'The person on call' },
];

const MODE_OPTIONS = (['automatic', 'suggest', 'shadow', 'off'] as const).map((value) => ({
  value,
  label: MODE_WORDS[value].label,
}));

const PREFERENCES: readonly Option<RuleInput['prefer'][number]>[] = [
  { value: 'parent', label: 'Works on the parent item' },
  { value: 'component', label: 'Knows the component' },
  { value: 'reporter', label: 'Has helped the reporter' },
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
            label={RULE_LABELS.when}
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
          label={RULE_LABELS.pool}
          options={pools.map(({ id, name }) => ({ value: id, label: name }))}
        />
        <OptionField part={member(part, 'strategy')} label={RULE_LABELS.strategy} options={STRATEGY_OPTIONS} />
        <OptionField
          part={member(part, 'mode')}
          label={RULE_LABELS.mode}
          hint={MODE_WORDS[rule.mode].hint}
          options={MODE_OPTIONS}
        />
      </div>
      <Acceptance part={part} pools={pools} />
      <Fold title="More options" note="Name, skills, preferences, comment">
        <MoreOptions part={part} skills={pool?.skills ?? []} />
      </Fold>
      {pool?.maySee ? (
        <Fold title={`Open work in ${pool.name}`} isLazy>
          <PoolLoad id={pool.id} space={space} />
        </Fold>
      ) : null}
      <div className="actions">
        <Button onClick={close}>Done</Button>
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
        <CheckField part={member(part, 'needsAcceptance')} label="The person accepts before Baton assigns them" />
      </div>
      <div className={form.columns}>
        <DurationField
          part={member(part, 'acceptMinutes')}
          label={needsAcceptance ? RULE_LABELS.acceptMinutes : 'Tell the lead about waiting work after'}
          hint={strategy === 'on-call' ? 'Every minute counts, also at night.' : 'Only working hours count.'}
        />
        {needsAcceptance || fallbackPool !== undefined ? (
          <SelectField
            {...bind(member(part, 'fallbackPool'))}
            label={RULE_LABELS.fallbackPool}
            options={[
              { value: undefined, label: 'The lead decides' },
              ...others.map(({ id, name }) => ({ value: id, label: `Try ${name}, then the lead` })),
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
        <TextField {...bind(member(part, 'name'))} label={RULE_LABELS.name} hint="People read it on the work item." />
        <TextsField
          part={member(part, 'skills')}
          label={RULE_LABELS.skills}
          placeholder="None"
          options={skills.map(toOption)}
        />
        <SelectField
          {...bind(member(part, 'skillsFrom'))}
          label={RULE_LABELS.skillsFrom}
          hint="Each of its values is a required skill."
          unlisted={skillsFrom && nameOfFact(skillsFrom, fields)}
          options={[
            { value: undefined, label: 'None' },
            ...fields.map(({ id, name }) => ({ value: factOfField(id), label: name })),
          ]}
        />
      </div>
      <div className={form.columns}>
        <fieldset className="field">
          <legend className="label">Within capacity, prefer a person who</legend>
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
          <legend className="label">Also</legend>
          <CheckField part={member(part, 'excludesReporter')} label="Never choose the reporter" />
          <CheckField part={member(part, 'takesBack')} label="Replace an assignee who was chosen in Jira" />
          <CheckField part={member(part, 'comments')} label="Explain the choice in a comment" />
        </fieldset>
      </div>
    </>
  );
}

const PoolLoad = ({ id, space }: { id: string; space: string }): ReactElement => (
  <Answered query={useAnswer('pools/get', { id, space })} what="the pool">
    {({ members }) => <LoadBars members={members} />}
  </Answered>
);
