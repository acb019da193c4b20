import CheckIcon from '@atlaskit/icon/core/check-circle';
import type { ReactElement, ReactNode } from 'react';
import type { AssignmentView, Explanation } from '../../../../src/assignments/api/panel-contract';
import { Face } from '../people/face';
import { type People, usePeople } from '../people/people';
import { PersonLine } from '../people/person-line';
import { Answered } from '../ui/feedback';
import { Fold } from '../ui/fold';
import { AssignmentActions } from './actions';
import styles from './assignment.module.css';
import { peopleNamedIn } from './view';
import { useAssignment } from './watch';
import { Words } from './words';

/** Who has the open work item, and why. Takes no room while it loads, because most spaces have no routing. */
export function Assignment(): ReactNode {
  const assignment = useAssignment();
  if (assignment.isPending) return null;
  return (
    <Answered query={assignment} what="the assignment">
      {(view) => view && <Card view={view} />}
    </Answered>
  );
}

function Card({ view }: { view: AssignmentView }): ReactElement {
  const { headline, details, problem, explanation, actions } = view;
  const people = usePeople(peopleNamedIn(view));
  const person = view.offeredTo ?? view.suggested ?? view.holder;
  return (
    <article
      className={`card ${styles.card}`}
      aria-label="Assignment"
      data-mine={actions.some(({ type }) => type === 'accept')}
    >
      <header>
        {person === undefined ? null : <Face name={people.nameOf(person)} picture={people.pictureOf(person)} />}
        <div role="status">
          <h2>
            <Words phrase={headline} people={people} />
          </h2>
          {details.map((phrase) => (
            <p key={JSON.stringify(phrase)} className="secondary">
              <Words phrase={phrase} people={people} />
            </p>
          ))}
        </div>
      </header>
      {problem === undefined ? null : (
        <p className="warning" role="alert">
          <Words phrase={problem} people={people} />
        </p>
      )}
      <AssignmentActions view={view} />
      {explanation === undefined ? null : <Why explanation={explanation} people={people} />}
    </article>
  );
}

function Why({
  explanation: { chosen, summary, candidates, source },
  people,
}: {
  explanation: Explanation;
  people: People;
}): ReactElement {
  return (
    <Fold title={chosen === undefined ? 'Why is it waiting?' : `Why ${people.nameOf(chosen)}?`}>
      <p>
        <Words phrase={summary} people={people} />
      </p>
      <ul className={styles.candidates} aria-label="Candidates">
        {candidates.map(({ person, note }) => (
          <li key={person}>
            <PersonLine id={person} people={people} />
            <span data-chosen={person === chosen}>
              {person === chosen ? <CheckIcon label="Chosen" size="small" /> : null}
              {note}
            </span>
          </li>
        ))}
      </ul>
      <p className="subtle">{source}</p>
    </Fold>
  );
}
