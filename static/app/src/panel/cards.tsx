import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import type { ApprovalView, AssignmentView, PanelView, SubjectView } from '../../../../src/app/contract';
import { ApprovalCard } from '../approval/approval-card';
import { peopleIn } from '../approval/approvals';
import { type AppliedChange, isFinishedTrial, showChange } from '../approval/change';
import { awaitsViewer, canRequestAgain } from '../approval/turns';
import { showAssignment } from '../assignment/act';
import { ASSIGNMENT_CARD_ID, AssignmentCard, BareActions } from '../assignment/assignment-card';
import { hasCard, isOfferedToViewer } from '../assignment/view';
import type { OnClose } from '../dialog/dialogs';
import { openDialog } from '../dialog/open-dialog';
import { usePeople } from '../people/people';
import { panelTexts as texts } from '../texts/panel';
import { FoldButton } from '../ui/fold';
import { PlainButton } from '../ui/plain-button';
import { Message } from '../ui/status';
import { arrangeCards, earlierSummary, isEarlier } from './card-order';
import styles from './panel.module.css';

/** Either part is missing if it couldn't be loaded. A page, or a space without routing, has no assignment. */
type Props = Pick<PanelView, 'names' | 'viewer'> & { view?: SubjectView; assignment: AssignmentView | null };

const TRIAL_NOTICE_ID = 'trial-notice';

/** The cards of a work item or a page, their footer, and the approvals that no longer count. */
export function Cards({ view, assignment, names, viewer }: Props): ReactElement {
  const listed = view ?? { approvals: [] };
  const people = usePeople(peopleIn(listed.approvals), names);
  const focusCard = useFocusOnceShown();
  const [isEarlierOpen, setEarlierOpen] = useState(false);
  const [hasEndedTrial, setEndedTrial] = useState(false);
  // The assignment keeps its first place, so that nothing moves when the viewer accepts an offer.
  const [isWorkFirst, setWorkFirst] = useState(isOfferedToViewer(assignment));
  const { cards, putFirst } = useCardOrder(listed);

  const earlier = listed.approvals.filter((each) => !cards.includes(each));
  const next = cards.find((each) => !isEarlier(each, listed) && awaitsViewer(each));
  const isWorkNext = next === undefined || (isWorkFirst && isOfferedToViewer(assignment));

  function onChange(change: AppliedChange | undefined): void {
    showChange(change);
    const endsTrial = change !== undefined && isFinishedTrial(change.approval);
    setEndedTrial(endsTrial);
    if (endsTrial) focusCard(TRIAL_NOTICE_ID);
    if (change?.type !== 'start' && change?.type !== 'restart') return;
    putFirst(change.approval.id);
    setWorkFirst(false);
    focusCard(change.approval.id);
  }

  function onAssignmentChange(changed: AssignmentView | undefined): void {
    showAssignment(changed);
    if (changed !== undefined && hasCard(changed)) focusCard(ASSIGNMENT_CARD_ID);
  }

  const onStart: OnClose<'start'> = (result) => {
    onChange(result?.change);
    focusCard(result?.approvalId);
  };

  const start = startActionOf(view, onStart);
  // Beside Request again, a second button would seem to do the same.
  const outdated = cards.find((each) => isOutdated(each) && !isEarlier(each, listed) && canRequestAgain(each));

  const toCard = (approval: ApprovalView): ReactElement => (
    <ApprovalCard
      key={approval.id}
      approval={approval}
      people={people}
      viewer={viewer}
      pageVersion={view?.subject?.version}
      isNext={approval === next && !isWorkNext}
      isEarlier={isEarlier(approval, listed)}
      extraItem={approval === outdated && start !== undefined && { label: texts.startAnother, choose: start }}
      onChange={onChange}
    />
  );
  const work = assignment && hasCard(assignment) && (
    <AssignmentCard view={assignment} names={names} isNext={isWorkNext} />
  );
  const isEmpty = listed.approvals.length === 0 && !work && !hasEndedTrial;
  return (
    <section className={`card ${styles.cards}`} aria-label={texts.approvals}>
      {isWorkFirst && work}
      {hasEndedTrial && <TrialNotice />}
      {cards.map(toCard)}
      {!isWorkFirst && work}
      {view && <StartNotice view={view} />}
      <footer data-alone={isEmpty}>
        {earlier.length > 0 && (
          <FoldButton
            title={texts.earlier}
            note={earlierSummary(earlier)}
            isOpen={isEarlierOpen}
            onToggle={setEarlierOpen}
          />
        )}
        <StartButton view={view} isAlone={isEmpty} start={start} isInMenu={outdated !== undefined} />
        {assignment && !work && <BareActions view={assignment} onChange={onAssignmentChange} />}
      </footer>
      {isEarlierOpen && earlier.map(toCard)}
    </section>
  );
}

/** Takes the place of a test request's card, which disappears with the decision. */
const TrialNotice = (): ReactElement => (
  <div id={TRIAL_NOTICE_ID} className={styles.card} tabIndex={-1}>
    <strong>{texts.trialOver}</strong>
    <p className="subtle">{texts.trialOverHint}</p>
  </div>
);

const canStart = ({ allowsDirect, omitsDefinitions, definitions }: SubjectView): boolean =>
  allowsDirect || omitsDefinitions || definitions.length > 0;

function startActionOf(view: SubjectView | undefined, onClose: OnClose<'start'>): (() => void) | undefined {
  if (view === undefined || !canStart(view)) return undefined;
  return () => openDialog('start', view.omitsDefinitions ? {} : { view }, onClose);
}

type StartProps = { view?: SubjectView; isAlone: boolean; start?: () => void; isInMenu: boolean };

function StartButton({ view, isAlone, start, isInMenu }: StartProps): ReactNode {
  if (view === undefined || start === undefined || isInMenu) return null;
  return (
    <>
      <PlainButton appearance={isAlone ? 'default' : 'subtle'} onClick={start}>
        {texts.start}
      </PlainButton>
      {!view.slackConnected && <p className="subtle">{texts.noSlack}</p>}
    </>
  );
}

/** Says why an approval hasn't started yet, or why none can. */
function StartNotice({ view }: { view: SubjectView }): ReactNode {
  const { isStartWaiting, approvals, kind, accessWarning } = view;
  if (accessWarning !== undefined && approvals.length === 0)
    return (
      <div className={styles.card}>
        <Message tone="warning">{accessWarning}</Message>
      </div>
    );
  if (!isStartWaiting && (approvals.length > 0 || canStart(view))) return null;
  return (
    <div className={styles.card}>
      <strong>{isStartWaiting ? texts.startWaits : texts.noDefinition[kind]}</strong>
      <p className="subtle">{isStartWaiting ? texts.startWaitsHint : texts.noDefinitionHint}</p>
    </div>
  );
}

/** `putFirst` also takes an approval that isn't listed yet. */
function useCardOrder(view: Pick<SubjectView, 'approvals' | 'earlier'>) {
  const [firstId, putFirst] = useState<string>();
  const [shownIds, setShownIds] = useState<readonly string[]>([]);
  const cards = arrangeCards(view, firstId === undefined ? shownIds : [...new Set([firstId, ...shownIds])]);
  const ids = cards.map(({ id }) => id);
  if (ids.join() !== shownIds.join()) setShownIds(ids);
  if (firstId !== undefined && ids.includes(firstId)) putFirst(undefined);
  return { cards, putFirst };
}

/** Returns a function that focuses the element with a given ID as soon as it is rendered. */
function useFocusOnceShown(): (id: string | undefined) => void {
  const [id, setId] = useState<string>();
  useEffect(() => {
    const element = id === undefined ? null : document.getElementById(id);
    if (element === null) return;
    element.focus();
    setId(undefined);
  });
  return setId;
}

/** An overruled approval, or a request about an edit that has failed, shows that only by its turn. */
const isOutdated = ({ closed, wait, turns }: ApprovalView): boolean =>
  closed?.state === 'outdated' || wait?.isOutdated === true || turns.some(({ task }) => task === 'replace-outdated');
