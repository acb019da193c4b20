import CheckIcon from '@atlaskit/icon/core/check-circle';
import { lazy, type ReactElement, type ReactNode, Suspense } from 'react';
import type { AssignmentView, Explanation, Names } from '../../../../src/app/contract';
import { query } from '../api';
import { useCheckedRights } from '../panel/checked-rights';
import { Avatar } from '../people/avatar';
import { type PeopleNames, usePeople } from '../people/people';
import { PersonLine } from '../people/person-line';
import { assignmentTexts as texts } from '../texts/assignment';
import { Fold } from '../ui/fold';
import { AssignmentActions } from './actions';
import styles from './assignment.module.css';
import { DetailLines, PhraseText } from './phrase-text';
import { isOfferedToViewer, peopleNamedIn } from './view';

const TryAgain = lazy(async () => ({ default: (await import('./try-again')).TryAgain }));

/** Shows who an open work item is assigned or offered to, and why. With nothing to add to Jira, only its actions show. */
export function AssignmentCard({ view, names }: { view: AssignmentView; names: Names }): ReactNode {
  const { problem } = view;
  const checked = useCheckedRights(query('assignments/view'), view);
  const explanation = view.explanation && (checked.value?.explanation ?? view.explanation);
  const people = usePeople(peopleNamedIn(view), names);
  const isBare = view.repeatsJira === true && problem === undefined && explanation === undefined;
  if (isBare && view.actions.length === 0 && !view.isUnchecked) return null;
  return (
    <article
      className={isBare ? styles.bare : `card ${styles.card}`}
      aria-label={texts.title}
      data-mine={isOfferedToViewer(view)}
    >
      {isBare ? null : <Header view={view} people={people} />}
      {problem === undefined ? null : (
        <p className="warning" role="alert">
          <PhraseText phrase={problem} people={people} />
        </p>
      )}
      {view.canRetry ? (
        <Suspense>
          <TryAgain />
        </Suspense>
      ) : null}
      <AssignmentActions view={view} checked={checked} isBare={isBare} />
      {explanation === undefined ? null : (
        <ExplanationSection
          explanation={explanation}
          people={people}
          onOpen={explanation.isUnchecked ? checked.check : undefined}
        />
      )}
    </article>
  );
}

function Header({ view, people }: { view: AssignmentView; people: PeopleNames }): ReactElement {
  const person = view.offeredTo ?? view.suggested ?? view.holder;
  return (
    <header>
      {person === undefined ? null : <Avatar name={people.nameOf(person)} picture={people.pictureOf(person)} />}
      <div role="status">
        <h2>
          <PhraseText phrase={view.headline} people={people} />
        </h2>
        <DetailLines details={view.details} people={people} />
      </div>
    </header>
  );
}

function ExplanationSection({
  explanation: { chosen, summary, candidates, source },
  people,
  onOpen,
}: {
  explanation: Explanation;
  people: PeopleNames;
  onOpen?: () => void;
}): ReactElement {
  return (
    <Fold title={chosen === undefined ? texts.whyWaiting : texts.why(people.nameOf(chosen))} onOpen={onOpen}>
      <p>
        <PhraseText phrase={summary} people={people} />
      </p>
      <ul className={styles.candidates} aria-label={texts.candidates}>
        {candidates.map(({ person, note }) => (
          <li key={person}>
            <PersonLine id={person} people={people} />
            <span data-chosen={person === chosen}>
              {person === chosen ? <CheckIcon label={texts.chosen} size="small" /> : null}
              {note}
            </span>
          </li>
        ))}
      </ul>
      <p className="subtle">{source}</p>
    </Fold>
  );
}
