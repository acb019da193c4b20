import { lazy, type ReactElement, Suspense } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import { query } from '../api';
import { useCheckedRights } from '../panel/checked-rights';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { type Fact, Facts } from '../ui/facts';
import { Outcome } from '../ui/feedback';
import { Menu } from '../ui/menu';
import { PageLinks } from '../ui/page-links';
import { PlainButton } from '../ui/plain-button';
import { Message, Status } from '../ui/status';
import styles from './approval.module.css';
import { badgeOf, headingOf } from './approvals';
import { failureOf, showChange } from './change';
import { Changes } from './changes';
import { Conditions } from './conditions';
import { isAwaitedRestart, isButton, useControls } from './controls';
import { Files } from './files';
import { Remarks } from './remarks';
import { useSeenContent } from './seen';
import { ShownChange } from './shown-change';
import { ownDecisionBadge } from './steps';
import { Timeline } from './timeline';
import { decisionBy, findTurn, taskNotes } from './turns';
import { UndoButton } from './undo-button';

const Questions = lazy(async () => ({ default: (await import('./questions')).Questions }));

type Props = {
  approval: ApprovalView;
  people: PeopleNames;
  viewer: string;
  /** True for the first approval that awaits the viewer, which gets the primary button. */
  isNext: boolean;
};

/** The buttons follow the facts to decide on. The steps come last, so that other people's decisions don't move them. */
export function ApprovalCard({ approval, people, viewer, isNext }: Props): ReactElement {
  const { id, steps } = approval;
  const heading = headingOf(approval, people.nameOf);
  const { mutation, forTurn, forApproval } = useControls(people, showChange);
  const checked = useCheckedRights(query('approvals/get', { approvalId: id }), approval);
  const turn = findTurn(approval);
  const seen = useSeenContent(turn === undefined ? [] : [turn]);
  const answers = turn === undefined ? [] : forTurn(turn, seen);
  const others = forApproval(approval, checked.value?.approval.may);
  const restart = others.find((each) => isAwaitedRestart(approval, each));
  const decision = turn === undefined ? decisionBy(approval, viewer) : undefined;
  const badge = badgeOf({ ...approval, isReturned: steps.some(({ state }) => state === 'returned') });
  const notes = turn === undefined ? [] : taskNotes(turn.task, people.nameOf);
  return (
    <article
      id={id}
      className={`card ${styles.card}`}
      aria-label={heading}
      data-mine={turn !== undefined}
      tabIndex={-1}
    >
      <header>
        <h2>{heading}</h2>
        {badge.tone === 'waiting' ? null : <Status {...badge} />}
        <Menu
          name={heading}
          items={[...answers.filter((each) => !isButton(each)), ...others.filter((each) => each !== restart)]}
          loadItems={approval.isUnchecked && checked.check}
        />
      </header>
      <Facts items={requestFacts(approval, people)} />
      <ShownChange change={approval.may.decide?.change} />
      {approval.note && (
        <blockquote className={styles.note}>{texts.note(approval.note, approval.noteLabel)}</blockquote>
      )}
      <Remarks approval={approval} nameOf={people.nameOf} />
      <Conditions approval={approval} people={people} />
      <Changes approval={approval} />
      <Files files={approval.attachments} />
      <PageLinks links={linksOf(approval)} />
      {notes.map((note) => (
        <p key={note} className={styles.note}>
          {note}
        </p>
      ))}
      {approval.paused && <p className={styles.note}>{approval.paused}</p>}
      <div className={styles.turn}>
        {answers.filter(isButton).map(({ name, label, choose }) => (
          <PlainButton
            // The key remounts the buttons for each step, so that a second click doesn't decide the next step too.
            key={`${turn?.step} ${name}`}
            appearance={isNext && name !== 'reject' ? 'primary' : 'default'}
            isBusy={mutation.isPending}
            onClick={choose}
          >
            {label}
          </PlainButton>
        ))}
        {restart && <PlainButton onClick={restart.choose}>{restart.label}</PlainButton>}
        {decision && <Status {...ownDecisionBadge(decision.kind)} />}
        <UndoButton approval={approval} mutation={mutation} data-undo />
      </div>
      {approval.failedActions?.map(({ index, text, canRetry }) => (
        <Message key={index} tone="warning" title={texts.actionFailed}>
          <p>{text}</p>
          {canRetry && (
            <div className="actions">
              <PlainButton
                isBusy={mutation.isPending}
                onClick={() => mutation.mutate({ call: 'approvals/retry-action', approvalId: id, index })}
              >
                {texts.tryAgain}
              </PlainButton>
            </div>
          )}
        </Message>
      ))}
      <Outcome change={mutation} what={failureOf(mutation)} />
      <Suspense>{approval.questions && <Questions approval={approval} people={people} />}</Suspense>
      <Timeline
        steps={steps}
        people={people}
        viewer={viewer}
        startedAt={approval.startedAt}
        hasFailed={!['pending', 'approved'].includes(approval.state)}
      />
      {approval.closedAt === undefined ? null : (
        <footer className={styles.note}>
          <Facts items={[texts.closed(formatInstant(approval.closedAt)), ...validityFacts(approval)]} />
        </footer>
      )}
    </article>
  );
}

const requestFacts = (
  { requester, automatic, startedAt, version, may }: ApprovalView,
  { nameOf }: PeopleNames,
): readonly Fact[] => [
  (automatic ? texts.startedFor : texts.requestedBy)(nameOf(requester)),
  formatInstant(startedAt),
  version !== undefined && texts.version(may.decide?.change?.version ?? version),
];

const linksOf = ({ approvedVersion, changesUrl, may }: ApprovalView): readonly { label: string; url: string }[] => [
  ...(approvedVersion ? [{ label: texts.readVersion(approvedVersion.version), url: approvedVersion.url }] : []),
  ...(changesUrl && may.decide === undefined ? [{ label: texts.seeChanges, url: changesUrl }] : []),
];

const validityFacts = ({ final, may, validUntil, lapsed, outdated, setAside }: ApprovalView): readonly Fact[] => [
  final && (may.withdraw === undefined ? texts.final : texts.undoUntil)(formatInstant(final.at)),
  validUntil !== undefined &&
    (lapsed || (!outdated && setAside === undefined)) &&
    (lapsed ? texts.wasValidUntil : texts.validUntil)(formatInstant(validUntil)),
];
