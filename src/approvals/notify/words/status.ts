import { HOUR_MS } from '../../../base/shared/durations';
import { plural } from '../../../base/shared/format';
import { CLOSED_STATES, closedLabelOf, PASSED_LABELS } from '../../../base/shared/text/closed-states';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Effect, Subject } from '../../../site/subjects/core/model';
import { olderContentOf } from '../../core/approval';
import { versionWith } from '../../core/content/page-versions';
import { isDirect } from '../../core/direct';
import { hasEditorConsent } from '../../core/editors/editor-answers';
import type { Approval, ApprovalOutcome, ClosedApproval, ClosedStep, Decision, Step } from '../../core/model';
import { type QuorumTally, tally } from '../../core/steps/quorum';
import { currentApprovers, isUndecided } from '../../core/steps/steps';
import { countVotes } from '../../core/steps/vote';
import { decidedByOf } from '../../core/verdict/closed-state';
import { voidReasonOf } from '../../core/verdict/verdict';
import { DECIDED, noConsentText } from '../../core/words';

/** What every reader may learn of an approval that its definition's rule gave. */
export const BY_RULE = PASSED_LABELS.rule;

/** What "Approved" is called where it stands for the whole subject, so that a direct request passes for no definition's. */
export const subjectLabelOf = (approval: Approval): string =>
  isDirect(approval.definition) ? 'Approved (direct request)' : PASSED_LABELS[decidedByOf(approval)];

/** For an approval that counts while its renewal is open. */
export const renewingLabelOf = (approval: Approval): string => `${subjectLabelOf(approval)}, renewal open`;

/** How the approval ended, whatever has happened since. */
export const outcomeLabelOf = (approval: ClosedApproval): string =>
  closedLabelOf({ state: approval.status, by: decidedByOf(approval) });

/** The outcome within a sentence. */
export const outcomeWordOf = (approval: Approval): string =>
  approval.status === 'approved' ? outcomeLabelOf(approval).toLowerCase() : approval.status;

/** "at 4:05 PM", or "as of tomorrow at 4:05 PM". Slack's dates can read "today", so they can't follow "at" or "on". */
export const whenFinal = ({ finalAt: at, closedAt }: ClosedApproval): Phrase =>
  at - closedAt <= HOUR_MS ? phrase`at ${{ at, slackFormat: '{time}' }}` : phrase`as of ${{ at }}`;

/** The sentence that takes the place of "It was approved" while the approval doesn't count. */
export function voidTextOf(approval: Approval): string | undefined {
  const reason = voidReasonOf(approval);
  return reason && CLOSED_STATES[reason].voidText;
}

export const itemOf = ({ kind }: Subject): string => (kind === 'page' ? 'page' : 'work item');

/** Whether one person decides the step alone, so that a count such as "0 of 1" would add nothing. */
export const hasOnlyApprover = (step: Step): boolean => currentApprovers(step).length === 1 && tally(step).needed <= 1;

/**
 * The tally as people read it. The quorum counts an editor's consent as an abstention, which would read "0 of 1" next to
 * "Ben approved". So it is added to both figures, which leaves the number of missing approvals as it is.
 */
export function shownTally(step: Step): Omit<QuorumTally, 'abstained'> {
  const counts = tally(step);
  const byEditors = currentApprovers(step).filter((approver) => hasEditorConsent(step, approver)).length;
  return { ...counts, approved: counts.approved + byEditors, needed: counts.needed + byEditors };
}

export function progressText(step: Step): string {
  const { approved, needed } = shownTally(step);
  if (step.vote !== undefined || step.quorum.type === 'all-responded') return countText(step);
  if (step.quorum.type === 'any-of') return `${countText(step)} so far`;
  return needed === 1 && approved === 0 ? '1 approval needed' : countText(step);
}

/** The progress as a bare count, for texts that are not updated later. */
export function countText(step: Step): string {
  const { approved, needed, responded, people } = shownTally(step);
  if (step.vote !== undefined) return `${approved} of ${currentApprovers(step).length} voted`;
  if (step.quorum.type === 'all-responded') return `${responded} of ${people} decided`;
  // While an approval is on hold, a step can collect more approvals than it needs.
  return step.quorum.type === 'any-of' || approved > needed
    ? approvals(approved)
    : `${approved} of ${approvals(needed)}`;
}

/** Counts a closed step's decisions, as in "2 approved, 1 abstained, 1 didn’t decide". Empty if there are none. */
export function tallyText(step: Step): readonly string[] {
  const approvers = currentApprovers(step);
  const isUnanimous = approvers.length > 1 && approvers.every(({ decision }) => decision?.kind === 'approve');
  if (isUnanimous) return [`${approvers.length} of ${approvals(approvers.length)}`];
  const counts = decisionCounts(step);
  if (counts.length === 0) return [];
  const undecided = wasCutShort(step) ? approvers.filter(isUndecided).length : 0;
  const parts = undecided === 0 ? counts : [...counts, `${undecided} didn’t decide`];
  return [parts.join(', ')];
}

/** Whether the step ended while it still needed decisions. Otherwise, no one is to blame for not deciding. */
function wasCutShort(step: Step): boolean {
  if (step.status !== 'approved' && step.status !== 'rejected') return step.status === 'expired';
  return step.because !== undefined && step.because !== 'quorum';
}

/** "2 approved" and "1 rejected". */
export const decisionCounts = (step: Step): readonly string[] =>
  Object.entries(DECIDED).flatMap(([kind, decided]) => {
    const count = currentApprovers(step).filter(({ decision }) => decision?.kind === kind).length;
    return count === 0 ? [] : [`${count} ${decided}`];
  });

const approvals = (count: number): string => plural(count, '# approval', '# approvals');

/** A sentence that says why the step closed. Undefined if its decisions show that. */
export function closingReason(step: Step): string | undefined {
  if (step.status === 'expired') return step.noConsent && noConsentText(step.noConsent);
  if (step.status !== 'approved' && step.status !== 'rejected') return undefined;
  const verdict = step.winner === undefined ? closedLabelOf({ state: step.status, by: 'people' }) : 'Decided';
  switch (step.because) {
    case undefined:
    case 'quorum':
      return tieResult(step);
    case 'escalation':
      return `${verdict} after escalation.`;
    case 'moderator':
      return step.approvers.some(isUndecided) ? 'The moderator closed the vote.' : tieResult(step);
    case 'admin':
      return 'An admin closed the vote.';
    case 'expiry': {
      if (step.winner !== undefined) return 'The votes cast by the deadline decided.';
      const isSilent = tally(step).responded === 0;
      return `${verdict} because ${isSilent ? 'nobody' : 'not everyone'} decided in time.`;
    }
  }
}

/** Says how a vote ended whose leading options have the same number of votes. */
function tieResult({ vote, approvers, winner }: ClosedStep): string | undefined {
  const counts = vote === undefined ? [] : countVotes(vote, approvers);
  const leading = counts.filter((count) => count > 0 && count === Math.max(...counts));
  if (leading.length < 2) return undefined;
  if (winner === undefined)
    return vote?.tie === 'reject' ? 'The vote was tied, which counts as a rejection.' : undefined;
  return vote?.tie === 'first' ? 'The tie went to the option listed first.' : 'The moderator broke the tie.';
}

/** Says which version a decision applied to, if the content has changed since. */
export function basisText(approval: Approval, decision: Decision): string | undefined {
  const older = olderContentOf(approval, decision);
  if (older === undefined) return undefined;
  const version = versionWith(approval, older);
  return version === undefined ? 'about the content before it was changed' : `about version ${version}`;
}

export function actionText(effect: Effect | undefined): string {
  switch (effect?.type) {
    case 'transition':
      return `change the status to ${effect.to}`;
    case 'add-label':
      return `add the label “${effect.label}”`;
    case 'set-field':
      return 'set a field';
    case 'comment':
      return 'add a comment';
    case undefined:
      return 'run an action';
  }
}

/** Follows “The test worked”, for the test in Get started. */
export const TRIAL_RESULT = 'Your decision reached Baton. The test approves nothing.';

/** An open approval that is outdated has the button Request again, so no text calls that a restart. */
export const isCancelledByRequestAgain = (approval: Approval): boolean =>
  approval.status === 'cancelled' && approval.cancelled === 'restarted' && approval.outdatedAt !== undefined;

export const OUTCOME_SENTENCES: Record<ApprovalOutcome, string> = {
  approved: 'The approval is complete.',
  rejected: 'The approval is rejected.',
  expired: 'The approval has expired.',
  cancelled: 'The approval was cancelled.',
};
