import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import type { ReactElement } from 'react';
import type { PoolSummary, RuleInput } from '../../../../../src/assignments/api/contract';
import { nameOfFact } from '../../form/condition';
import { describeCondition } from '../../form/describe-condition';
import { focusPath, useFields } from '../../form/fields';
import { isWithin, type Part } from '../../form/part';
import { Menu } from '../../ui/menu';
import { Notice } from '../notice';
import { RuleForm } from './rule-form';
import styles from './rules.module.css';
import type { TableEditor } from './table-editor';
import { describeFault, MODE_WORDS, STRATEGY_WORDS } from './words';

type Props = {
  space: string;
  editor: TableEditor;
  pools: readonly PoolSummary[];
  part: Part<RuleInput>;
  rowKey: number;
  index: number;
  moveTo: (index: number) => void;
};

/** A rule as a sentence, with its problems and, when open, its form. */
export function RuleCard({ space, editor, pools, part, rowKey, index, moveTo }: Props): ReactElement {
  const { draft, openKey, openRule } = editor;
  const { value: rule, path } = part;
  const isOpen = openKey === rowKey;
  const rulesBelow = draft.rows.length - 1 - index;
  const isHere = ({ field }: { field: string }): boolean => isWithin(field, path);

  function goTo(field: string): void {
    if (!isOpen) openRule(rowKey);
    // The form may not be on the page yet.
    setTimeout(() => focusPath(field));
  }

  const arranging = [
    index > 0 && { label: 'Move up', choose: () => moveTo(index - 1) },
    rulesBelow > 1 && { label: 'Move down', choose: () => moveTo(index + 1) },
    { label: 'Duplicate', choose: () => editor.addRule(rule, index + 1) },
    { label: 'Delete', choose: () => editor.replace({ ...draft, rows: draft.rows.toSpliced(index, 1) }) },
  ];
  return (
    <>
      <Sentence rule={rule} pools={pools} path={path} goTo={goTo} />
      <div className={styles.tools}>
        {rule.mode === 'automatic' ? null : <Lozenge>{MODE_WORDS[rule.mode].label}</Lozenge>}
        <Menu
          name={`rule ${index + 1}`}
          items={[{ label: 'Edit', choose: () => goTo(path) }, ...(rulesBelow > 0 ? arranging : [])]}
        />
      </div>
      <div className={styles.body}>
        {editor.faults.filter(isHere).map((fault) => (
          <Notice key={`${fault.field} ${fault.problem}`} text={describeFault(fault)} isFault>
            <Button spacing="compact" onClick={() => goTo(fault.field)}>
              Fix
            </Button>
          </Notice>
        ))}
        {editor.warnings.filter(isHere).map(({ field, text, hiddenBy }) => (
          <Notice key={`${field} ${text}`} text={text}>
            {hiddenBy === undefined || rulesBelow === 0 ? null : (
              <Button spacing="compact" onClick={() => moveTo(hiddenBy)}>
                Move above rule {hiddenBy + 1}
              </Button>
            )}
          </Notice>
        ))}
        {isOpen ? <RuleForm space={space} part={part} pools={pools} close={() => openRule(undefined)} /> : null}
      </div>
    </>
  );
}

const AND = new Intl.ListFormat('en');

type SentenceProps = Pick<Props, 'pools'> & { rule: RuleInput; path: string; goTo: (field: string) => void };

function Sentence({ rule, pools, path, goTo }: SentenceProps): ReactElement {
  const { list: fields } = useFields();
  const { when, strategy, needsAcceptance, skillsFrom, fallbackPool } = rule;
  const skills = [...rule.skills, ...(skillsFrom === undefined ? [] : [`its ${nameOfFact(skillsFrom, fields)}`])];
  const nameOf = (poolId: string): string => pools.find(({ id }) => id === poolId)?.name ?? 'an archived pool';
  // Links, because a button doesn't wrap with the sentence.
  const word = (name: keyof RuleInput, text: string): ReactElement => (
    <a
      href={`#${path}.${name}`}
      onClick={(event) => {
        event.preventDefault();
        goTo(`${path}.${name}`);
      }}
    >
      {text}
    </a>
  );
  return (
    <p className={styles.sentence} data-mode={rule.mode}>
      {when === undefined ? 'For everything else' : <>If {word('when', describeCondition(when, fields))}</>},{' '}
      {STRATEGY_WORDS[strategy][needsAcceptance ? 'asking' : 'assigning']} in {word('pool', nameOf(rule.pool))}
      {skills.length === 0 ? null : <>, among those who know {word('skills', AND.format(skills))}</>}.
      {fallbackPool === undefined ? null : <> Then try {word('fallbackPool', nameOf(fallbackPool))}.</>}
    </p>
  );
}
