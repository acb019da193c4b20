import type { ReactElement } from 'react';
import { firstNameOf } from '../../../people/account';
import { PersonPicker } from '../../../people/people-picker';
import type { ShownPerson } from '../../../people/person';
import { replaceTexts as texts } from '../../../texts/replace';
import { Fold } from '../../../ui/fold';
import { Status } from '../../../ui/status';
import { type Conflict, isSolved, keyOf } from './preview';
import styles from './replace.module.css';

/** Longer lists are collapsed below a single picker that applies to all entries. */
const MAX_UNFOLDED = 3;

type Props = {
  conflicts: readonly Conflict[];
  pair: { from: string; to: string };
  others: ReadonlyMap<string, ShownPerson>;
  /** Why a person couldn't be checked. */
  errorOf: (other: ShownPerson) => string | undefined;
  onChange: (others: ReadonlyMap<string, ShownPerson>) => void;
};

/** Asks for someone else in the places that the chosen person can't take. */
export function Conflicts({ conflicts, pair, others, errorOf, onChange }: Props): ReactElement | null {
  function choose(places: readonly Conflict[], person: ShownPerson | undefined): void {
    const next = new Map(others);
    for (const key of places.map(keyOf)) {
      if (person === undefined) next.delete(key);
      else next.set(key, person);
    }
    onChange(next);
  }

  function problemOf(conflict: Conflict): string | undefined {
    const { other, otherCheck: { obstacle } = {} } = conflict;
    if (other === undefined) return undefined;
    return obstacle && obstacle !== 'gone' ? texts.obstacle(obstacle, firstNameOf(other), conflict) : errorOf(other);
  }

  function hintOf(conflict: Conflict): string | undefined {
    const { other, otherCheck } = conflict;
    if (other === undefined) return texts.ifEmpty(conflict, pair.from);
    if (!isSolved(conflict)) return undefined;
    const warnings = [
      ...(otherCheck?.mayBeAskedTwice ? [texts.askedTwice(firstNameOf(other), [conflict])] : []),
      ...(otherCheck?.staysInLaterStep ? [texts.staysLater(pair.from, [conflict])] : []),
    ];
    return warnings.join(' ') || undefined;
  }

  const rows = (
    <ul className={styles.conflicts}>
      {conflicts.map((conflict) => (
        <li key={keyOf(conflict)}>
          <Status
            tone={isSolved(conflict) ? 'quiet' : 'warning'}
            label={texts.obstacle(conflict.obstacle, pair.to, conflict)}
          />
          <div className={styles.other}>
            <PersonPicker
              label={texts.other(conflict)}
              hint={hintOf(conflict)}
              error={problemOf(conflict)}
              chosen={conflict.other}
              onChange={(person) => choose([conflict], person)}
            />
          </div>
        </li>
      ))}
    </ul>
  );

  const [first] = conflicts;
  if (first === undefined) return null;
  const kind = conflicts.every((each) => each.kind === first.kind) ? first.kind : 'place';
  const common = conflicts.every(({ other }) => other?.accountId === first.other?.accountId) ? first.other : undefined;
  return (
    <section className={styles.section}>
      <h2>{texts.needSomeoneElse(kind, conflicts.length)}</h2>
      {conflicts.length <= MAX_UNFOLDED ? (
        rows
      ) : (
        <>
          <Status tone="warning" label={texts.forExample(texts.obstacle(first.obstacle, pair.to, first))} />
          <div className={styles.other}>
            <PersonPicker
              label={texts.otherForAll(conflicts.length)}
              error={common && errorOf(common)}
              chosen={common}
              onChange={(person) => choose(conflicts, person)}
            />
          </div>
          <Fold title={texts.oneByOne} note={texts.covered(conflicts.filter(isSolved).length, conflicts.length)} isLazy>
            {rows}
          </Fold>
        </>
      )}
    </section>
  );
}
