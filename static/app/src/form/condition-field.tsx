import Button from '@atlaskit/button/new';
import { createContext, useContext } from 'react';
import type { Condition } from '../../../../src/subjects/core/condition';
import { type Option, SelectField, toOption } from '../ui/field';
import {
  type Comparison,
  comparisonOf,
  FACTS,
  factOfField,
  type GroupKind,
  type GroupNode,
  type Node,
  nameOfFact,
  newGroup,
  newQuestion,
  type QuestionNode,
  toCondition,
  toGroup,
  withComparison,
  withFact,
} from './condition';
import { bind, ItemTools, KeysField, NumberField, OptionField, PartProblem, TextsField, useFields } from './fields';
import styles from './form.module.css';
import type { Part, Place } from './part';

export type Vocabulary = {
  /** Offered above the fields; a new question starts with the first that its group doesn't use. */
  facts: readonly Option[];
  /** Known values by fact. Others can be typed. */
  values: Readonly<Record<string, readonly string[] | undefined>>;
};

export const VocabularyContext = createContext<Vocabulary>({ facts: FACTS, values: {} });

/** A condition as nested groups of questions. */
export const ConditionField = ({ part, label }: { part: Part<Condition>; label: string }) => (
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

/** The app refuses deeper conditions, and a negated group counts as two levels. */
const MAX_DEPTH = 3;

const KINDS: readonly { value: GroupKind; label: string }[] = [
  { value: 'all', label: 'All of these hold' },
  { value: 'any', label: 'At least one of these holds' },
  { value: 'none', label: 'None of these holds' },
  { value: 'not-all', label: 'Not all of these hold' },
];

type GroupProps = { node: GroupNode; place: Place; depth: number; onChange: (node: GroupNode) => void };

function Group({ node, place, depth, onChange }: GroupProps) {
  const { of, path } = node;
  const facts = useContext(VocabularyContext).facts.map(({ value }) => value);
  const used = of.map((item) => item.type === 'question' && item.question.fact);
  const nextFact = facts.find((fact) => !used.includes(fact)) ?? facts[0];
  const isSingle = depth === 1 && of.length === 1 && node.kind === 'all';
  const setItems = (next: readonly Node[]) => onChange({ ...node, of: next });
  return (
    <div className={styles.group}>
      {isSingle ? null : (
        <OptionField
          part={{ ...place, path: `${path}.op`, value: node.kind, onChange: (kind) => onChange({ ...node, kind }) }}
          label={depth === 1 ? 'When' : 'And in this group'}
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
            <ItemTools
              name={`${item.type === 'group' ? 'group' : 'condition'} ${index + 1}`}
              remove={of.length === 1 && depth === 1 ? undefined : () => setItems(of.toSpliced(index, 1))}
            />
          </li>
        ))}
      </ol>
      <PartProblem part={{ ...place, path: `${path}.of` }} />
      <div className="actions">
        <Button spacing="compact" onClick={() => setItems([...of, newQuestion(nextFact)])}>
          Add condition
        </Button>
        {depth < MAX_DEPTH ? (
          <Button spacing="compact" onClick={() => setItems([...of, newGroup(nextFact)])}>
            Add group
          </Button>
        ) : null}
      </div>
    </div>
  );
}

const COMPARISONS: readonly { value: Comparison; label: string }[] = [
  { value: 'is', label: 'is one of' },
  { value: 'is-not', label: 'is none of' },
  { value: 'exists', label: 'has a value' },
  { value: 'is-missing', label: 'has no value' },
  { value: 'at-least', label: 'is at least' },
  { value: 'below', label: 'is below' },
];

type QuestionProps = { node: QuestionNode; place: Place; onChange: (node: QuestionNode) => void };

function Question({ node, place, onChange }: QuestionProps) {
  const { question, path } = node;
  const toPart = <T,>(name: string, value: T, setValue: (value: T) => void): Part<T> => ({
    ...place,
    path: `${path}.${name}`,
    value,
    onChange: setValue,
  });
  return (
    <div className={styles.columns}>
      <FactField part={toPart('fact', question.fact, (fact) => onChange(withFact(node, fact)))} />
      <OptionField
        part={toPart('op', comparisonOf(node) ?? 'is-not', (comparison) => onChange(withComparison(node, comparison)))}
        label="Comparison"
        options={COMPARISONS}
      />
      {question.op === 'is' ? (
        <ValuesField
          fact={question.fact}
          part={toPart('values', question.values, (values) => onChange({ ...node, question: { ...question, values } }))}
        />
      ) : null}
      {question.op === 'at-least' || question.op === 'below' ? (
        <NumberField
          part={toPart('value', question.value, (value) => onChange({ ...node, question: { ...question, value } }))}
          label="Number"
          min={Number.MIN_SAFE_INTEGER}
        />
      ) : null}
    </div>
  );
}

function FactField({ part }: { part: Part<string> }) {
  const { list: fields, isLoading, failure } = useFields();
  const { facts } = useContext(VocabularyContext);
  const { error, ...field } = bind(part);
  return (
    <SelectField
      {...field}
      label="Field"
      error={error ?? failure}
      isInvalid={error !== undefined}
      isLoading={isLoading}
      options={[
        { label: 'Common', options: facts },
        {
          label: 'All fields of the work item',
          options: fields.map(({ id, name }) => ({ value: factOfField(id), label: name })),
        },
      ]}
      unlisted={nameOfFact(part.value, fields)}
    />
  );
}

/** Finds projects and spaces by name; other values are typed as the product shows them. */
function ValuesField({ part, fact }: { part: Part<readonly string[]>; fact: string }) {
  const known = useContext(VocabularyContext).values[fact];
  if (fact === 'project') return <KeysField part={part} label="Projects" search="choices/projects" />;
  if (fact === 'space') return <KeysField part={part} label="Spaces" search="choices/spaces" />;
  return (
    <TextsField
      part={part}
      label="Values"
      options={known?.map(toOption)}
      placeholder={known && 'Choose or type'}
      isList={false}
    />
  );
}
