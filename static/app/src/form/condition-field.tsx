import Button from '@atlaskit/button/new';
import { createContext, type ReactElement, useContext } from 'react';
import type { NamedChoice } from '../../../../src/app/contract';
import { fieldTypeOf } from '../../../../src/base/shared/fields';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import { formTexts } from '../texts/form';
import { type Option, SelectField, toOption } from '../ui/field';
import { ChoiceSearchField, KeysField, useFields } from './choice-fields';
import {
  comparisonOf,
  FACTS,
  factOfField,
  fieldsBesides,
  type GroupNode,
  isApprovalFact,
  NO_NUMBER,
  type Node,
  nameOfFact,
  newCondition,
  newGroup,
  newQuestion,
  type QuestionNode,
  toCondition,
  toGroup,
  withComparison,
  withFact,
  withValues,
} from './condition';
import { bind, ItemButtons, NumberField, OptionField, PartProblem, TextsField } from './fields';
import styles from './form.module.css';
import { useJiraValues } from './jira-values';
import { optionsOf } from './lists';
import type { FormLocation, FormPart } from './part';
import { useSource } from './source';

const texts = formTexts.condition;

export type ConditionChoices = {
  /** Facts listed above the Jira fields. A new question starts with the first fact that its group doesn't use yet. */
  facts: readonly Option[];
  /** Suggested values for each fact. The user can also type other values. */
  values: Readonly<Record<string, readonly string[] | undefined>>;
  /** The approvals that a condition can test, each with its fact as the ID. */
  approvals?: readonly NamedChoice[];
};

export const VocabularyContext = createContext<ConditionChoices>({ facts: FACTS, values: {} });

/** Returns a function that creates a condition on the first fact that is offered. */
export function useNewCondition(): () => Condition {
  const { facts } = useContext(VocabularyContext);
  return () => newCondition(facts[0]?.value);
}

/** Edits a condition as nested groups of questions. */
export const ConditionField = ({ part, label }: { part: FormPart<Condition>; label: string }): ReactElement => (
  <fieldset id={part.path} tabIndex={-1} aria-label={label}>
    <Group
      node={toGroup(part.value, part.path)}
      place={part}
      depth={1}
      onChange={(node) => part.onChange(toCondition(node))}
    />
    <PartProblem part={part} />
  </fieldset>
);

/** The app refuses conditions that are nested more deeply. A negated group counts as two levels. */
const MAX_DEPTH = 3;

const KINDS = optionsOf(texts.kinds);

type GroupProps = { node: GroupNode; place: FormLocation; depth: number; onChange: (node: GroupNode) => void };

function Group({ node, place, depth, onChange }: GroupProps): ReactElement {
  const { of, path } = node;
  const facts = useContext(VocabularyContext).facts.map(({ value }) => value);
  const used = of.map((item) => item.type === 'question' && item.question.fact);
  const nextFact = facts.find((fact) => !used.includes(fact)) ?? facts[0];
  const isSingle = depth === 1 && of.length === 1 && node.kind === 'all';
  const setItems = (next: readonly Node[]) => onChange({ ...node, of: next });
  return (
    <div className={styles.group} data-nested={depth > 1}>
      {isSingle ? null : (
        <OptionField
          part={{ ...place, path: `${path}.op`, value: node.kind, onChange: (kind) => onChange({ ...node, kind }) }}
          label={depth === 1 ? texts.when : texts.inGroup}
          options={KINDS}
        />
      )}
      <ol>
        {of.map((item, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an item of a group is identified by its position.
          <li key={index}>
            {item.type === 'question' ? (
              <Question node={item} place={place} onChange={(next) => setItems(of.with(index, next))} />
            ) : (
              <Group node={item} place={place} depth={depth + 1} onChange={(next) => setItems(of.with(index, next))} />
            )}
            <ItemButtons
              name={texts[item.type](index + 1)}
              remove={of.length === 1 && depth === 1 ? undefined : () => setItems(of.toSpliced(index, 1))}
            />
          </li>
        ))}
      </ol>
      <PartProblem part={{ ...place, path: `${path}.of` }} />
      <div className="actions">
        <Button spacing="compact" onClick={() => setItems([...of, newQuestion(nextFact)])}>
          {texts.add}
        </Button>
        {depth < MAX_DEPTH ? (
          <Button spacing="compact" onClick={() => setItems([...of, newGroup(nextFact)])}>
            {texts.addGroup}
          </Button>
        ) : null}
      </div>
    </div>
  );
}

const COMPARISONS = optionsOf(texts.comparisons);
const APPROVAL_COMPARISONS = optionsOf(texts.approvalComparisons);

type QuestionProps = { node: QuestionNode; place: FormLocation; onChange: (node: QuestionNode) => void };

function Question({ node, place, onChange }: QuestionProps): ReactElement {
  const { question, path } = node;
  const toPart = <T,>(name: string, value: T, setValue: (value: T) => void): FormPart<T> => ({
    ...place,
    path: `${path}.${name}`,
    value,
    onChange: setValue,
  });
  const fields = useFields().list;
  const chooseFact = (fact: string): void =>
    onChange(
      withFact(
        node,
        fact,
        fields.find(({ id }) => factOfField(id) === fact),
      ),
    );
  const factField = <FactField part={toPart('fact', question.fact, chooseFact)} />;
  if (isApprovalFact(question.fact)) {
    return (
      <div className={styles.columns}>
        {factField}
        <OptionField
          part={toPart<'is' | 'is-not'>('op', node.negated ? 'is-not' : 'is', (comparison) =>
            onChange({ ...node, negated: comparison === 'is-not' }),
          )}
          label={texts.comparison}
          options={APPROVAL_COMPARISONS}
        />
      </div>
    );
  }
  return (
    <div className={styles.columns}>
      {factField}
      <OptionField
        part={toPart('op', comparisonOf(node) ?? 'is-not', (comparison) => onChange(withComparison(node, comparison)))}
        label={texts.comparison}
        options={COMPARISONS}
      />
      {question.op === 'is' ? (
        <ValuesField
          fact={question.fact}
          part={toPart('values', question.values, (values) =>
            onChange({ ...node, question: withValues(question, values) }),
          )}
        />
      ) : null}
      {question.op === 'contains' ? (
        <TextsField
          part={toPart('values', question.values, (values) => onChange({ ...node, question: { ...question, values } }))}
          label={texts.values}
          isList={false}
        />
      ) : null}
      {'value' in question ? (
        <NumberField
          empty={NO_NUMBER}
          part={toPart('value', question.value, (value) => onChange({ ...node, question: { ...question, value } }))}
          label={fieldTypeOf(question.fact.replace('field:', ''))?.format === 'seconds' ? texts.seconds : texts.number}
        />
      ) : null}
    </div>
  );
}

function FactField({ part }: { part: FormPart<string> }): ReactElement {
  const { list: fields, isLoading, failure } = useFields();
  const { facts, approvals = [] } = useContext(VocabularyContext);
  const others = fieldsBesides(
    facts.map(({ value }) => value),
    useFields(part.path.startsWith('startWhen') ? 'start' : 'test').list,
  );
  const { error, ...field } = bind(part);
  return (
    <SelectField
      {...field}
      label={texts.field}
      error={error ?? failure}
      isInvalid={error !== undefined}
      isLoading={isLoading}
      options={[
        { label: texts.common, options: facts },
        { label: texts.approvals, options: approvals.map(({ id, name }) => ({ value: id, label: name })) },
        {
          label: texts.allFields,
          options: others.map(({ id, name }) => ({ value: factOfField(id), label: name })),
        },
      ]}
      unlisted={nameOfFact(part.value, [...fields, ...approvals])}
    />
  );
}

type ValuesProps = {
  part: FormPart<readonly string[]>;
  fact: string;
  label?: string;
  /** Offers only these of Jira's values. */
  offered?: readonly string[];
};

/** Searches for projects, spaces, and groups by name, and offers the other values that Jira lists. */
export function ValuesField({ part, fact, label, offered }: ValuesProps): ReactElement {
  const given = useContext(VocabularyContext).values[fact];
  const isGroup = useFields().list.some((field) => field.isGroup && factOfField(field.id) === fact);
  const listed = useJiraValues(fact, { isEnabled: given === undefined && !isGroup });
  const known = given ?? (listed.list && (offered ?? listed.list));
  const canSearch = useSource().space === undefined;
  if (isGroup) return <GroupNamesField part={part} />;
  if (canSearch && (fact === 'project' || fact === 'space'))
    return <KeysField part={part} label={label ?? texts[`${fact}s`]} search={`choices/${fact}s`} />;
  return (
    <TextsField
      part={part}
      label={label ?? texts.values}
      options={known?.map(toOption)}
      placeholder={known && texts.chooseOrType}
      isList={false}
    />
  );
}

/** A condition names groups as people know them. Their IDs are added on save. */
function GroupNamesField({ part }: { part: FormPart<readonly string[]> }): ReactElement {
  const { api } = useSource();
  return (
    <ChoiceSearchField
      label={texts.values}
      search={api === 'definitions' ? 'choices/groups' : 'space-definitions/groups'}
      part={{
        ...part,
        value: part.value.map((name) => ({ id: name, name })),
        onChange: (chosen) => part.onChange([...new Set(chosen.map(({ name }) => name))]),
      }}
    />
  );
}
