import { Fragment, type ReactElement, type ReactNode } from 'react';
import type { StepView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { stepTexts as texts } from '../texts/approval';
import { Fold } from '../ui/fold';
import styles from './approval.module.css';
import type { Numbered } from './steps';

type GroupsProps<T> = { groups: readonly Numbered<T>[][]; label?: string; children: (step: T) => ReactNode };

/** Lists steps from top to bottom. Parallel steps are shown side by side when there is room. */
export const StepGroups = <T,>({ groups, label, children }: GroupsProps<T>): ReactElement => (
  <ol className={styles.steps} aria-label={label}>
    {groups.map((group) => (
      <li key={group[0]?.number}>
        {group.length > 1 ? <p className="label">{texts.together}</p> : null}
        <div className={styles.group}>
          {group.map(({ number, item }) => (
            <Fragment key={number}>{children(item)}</Fragment>
          ))}
        </div>
      </li>
    ))}
  </ol>
);

const MAX_ROWS = 8;

/** Shows the first rows of a long list and collapses the rest. */
export function FoldedList<T>({
  items,
  staysShown,
  children,
}: {
  items: readonly T[];
  staysShown?: (item: T) => boolean;
  children: (item: T) => ReactNode;
}): ReactNode {
  if (items.length === 0) return null;
  // Show the whole list if only one row would be hidden, since collapsing it would save no space.
  const folded = items.length > MAX_ROWS + 1 ? items.slice(MAX_ROWS).filter((item) => !staysShown?.(item)) : [];
  return (
    <>
      <ul className={styles.approvers}>{items.filter((item) => !folded.includes(item)).map(children)}</ul>
      {folded.length > 0 ? (
        <Fold title={texts.more(folded.length)}>
          <ul className={styles.approvers}>{folded.map(children)}</ul>
        </Fold>
      ) : null}
    </>
  );
}

/** Lists the people who would be approvers if a rule did not exclude them. */
export function ExcludedPeople({
  excluded,
  people,
}: {
  excluded: StepView['excluded'];
  people: PeopleNames;
}): ReactNode {
  if (excluded.length === 0) return null;
  const names = excluded.map(({ id, because }) => `${people.nameOf(id)} (${because})`);
  return <p className={`subtle ${styles.note}`}>{texts.excluded(names.join(', '))}</p>;
}
