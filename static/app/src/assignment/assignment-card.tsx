import CheckIcon from '@atlaskit/icon/core/check-circle';
import { Fragment, lazy, type ReactElement, Suspense, useState } from 'react';
import type { AssignmentView, Explanation, Names } from '../../../../src/app/contract';
import { query } from '../api';
import { Card } from '../panel/card';
import { useCheckedRights } from '../panel/checked-rights';
import { type PeopleNames, usePeople } from '../people/people';
import { PersonLine } from '../people/person-line';
import { assignmentTexts as texts } from '../texts/assignment';
import { momentText } from '../ui/dates';
import { Outcome, Refusal } from '../ui/feedback';
import { Menu } from '../ui/menu';
import { PlainButton } from '../ui/plain-button';
import type { Tone } from '../ui/tone';
import { type AssignmentMutation, showAssignment } from './act';
import styles from './assignment.module.css';
import { useAssignmentControls } from './controls';
import { PhraseText, phraseText, ReasonQuotes } from './phrase-text';
import { peopleNamedIn } from './view';

const TryAgain = lazy(async () => ({ default: (await import('./try-again')).TryAgain }));

export const ASSIGNMENT_CARD_ID = 'assignment';

/** The actions that accept an offer or a suggestion get the primary button, unless an approval has it. */
const PRIMARY_LABELS = [texts.actions.accept, texts.actions.assign];

type Props = { view: AssignmentView; names: Names; isNext: boolean };

/** Shows who an open work item is assigned or offered to, and why. */
export function AssignmentCard({ view, names, isNext }: Props): ReactElement {
  const { problem, headline, details } = view;
  const checked = useCheckedRights(query('assignments/view'), view);
  const { mutation, buttons, menu } = useAssignmentControls(view, checked, showAssignment);
  const [isExplained, setExplained] = useState(false);
  const [hasFailed, setFailed] = useState(false);
  const explanation = view.explanation && (checked.value?.explanation ?? view.explanation);
  const people = usePeople(peopleNamedIn({ ...view, explanation }), names);
  // Dots separate the facts, so their periods go.
  const facts = details.map((each) => phraseText(each, people, momentText).replace(/\.$/, ''));
  const heading = { tone: toneOf(view), label: phraseText(headline, people), facts };

  function toggleExplanation(): void {
    setExplained(!isExplained);
    setFailed(false);
    if (isExplained || !view.explanation?.isUnchecked) return;
    // The reasons for a wait change without a change of the view.
    if (view.isSearching && view.explanation.chosen === undefined)
      void checked.reload().then((isOk) => setFailed(!isOk));
    else void checked.check();
  }

  return (
    <Card id={ASSIGNMENT_CARD_ID} name={texts.title} heading={heading} menu={<Menu {...menu} />}>
      <ReasonQuotes reasons={view.reasons} people={people} />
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
      <div className={`actions ${styles.actions}`}>
        {buttons.map(({ label, hint, choose }) => (
          <PlainButton
            key={label}
            title={hint}
            appearance={isNext && PRIMARY_LABELS.includes(label) ? 'primary' : 'default'}
            isBusy={mutation.isPending}
            onClick={choose}
          >
            {label}
          </PlainButton>
        ))}
        {explanation && (
          <button type="button" className="link" aria-expanded={isExplained} onClick={toggleExplanation}>
            {questionOf(explanation, people)}
          </button>
        )}
      </div>
      <ActionOutcome mutation={mutation} />
      {explanation && isExplained && <ExplanationSection explanation={explanation} people={people} />}
      {hasFailed && (
        <p className="warning" role="alert">
          {texts.reasonsFailed}
        </p>
      )}
    </Card>
  );
}

/** Why an action failed, or asked no one. */
function ActionOutcome({ mutation }: { mutation: AssignmentMutation }): ReactElement {
  const notice = mutation.data?.ok ? mutation.data.value.notice : undefined;
  return notice === undefined ? <Outcome change={mutation} what={texts.failed} /> : <Refusal reason={notice} />;
}

function questionOf({ chosen, isShadow }: Explanation, people: PeopleNames): string {
  if (chosen !== undefined) return texts.why(people.nameOf(chosen));
  return isShadow ? texts.whatInShadow : texts.whyWaiting;
}

function toneOf({ isSearching, holder }: AssignmentView): Tone {
  if (isSearching) return 'waiting';
  return holder === undefined ? 'quiet' : 'good';
}

type BareProps = { view: AssignmentView; onChange: (view: AssignmentView | undefined) => void };

/** The actions of an assignment without a card, for the panel's footer. */
export function BareActions({ view, onChange }: BareProps): ReactElement {
  const checked = useCheckedRights(query('assignments/view'), view);
  const { mutation, buttons, menu } = useAssignmentControls(view, checked, onChange);
  return (
    <>
      <div className={styles.bare}>
        {buttons.map(({ label, choose }) => (
          <PlainButton key={label} appearance="subtle" isBusy={mutation.isPending} onClick={choose}>
            {label}
          </PlainButton>
        ))}
        <Menu {...menu} label={buttons.length === 0 ? texts.bareMenu : undefined} />
      </div>
      <ActionOutcome mutation={mutation} />
    </>
  );
}

function ExplanationSection({
  explanation: { chosen, summary, candidates, source },
  people,
}: {
  explanation: Explanation;
  people: PeopleNames;
}): ReactElement {
  return (
    <div className="field">
      <p>
        <PhraseText phrase={summary} people={people} />
      </p>
      {[...new Set(candidates.map(({ pool }) => pool))].map((pool) => (
        <Fragment key={pool ?? ''}>
          <p className="subtle">{pool === undefined ? texts.atThatTime : texts.now(pool)}</p>
          <ul className={styles.candidates} aria-label={texts.candidates}>
            {candidates
              .filter((each) => each.pool === pool)
              .map(({ person, note }) => (
                <li key={person}>
                  <PersonLine id={person} people={people} />
                  <span data-chosen={person === chosen}>
                    {person === chosen ? <CheckIcon label={texts.chosen} size="small" /> : null}
                    {note}
                  </span>
                </li>
              ))}
          </ul>
        </Fragment>
      ))}
      <p className="subtle">{source}</p>
    </div>
  );
}
