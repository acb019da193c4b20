import type { AccountId, Instant } from '../../../base/shared/brand';
import { unquotedChangeText } from '../../../site/subjects/core/change-text';
import type { Subject } from '../../../site/subjects/core/model';
import { hasChangedSinceDecision } from '../../core/approval';
import { decidersByStep } from '../../core/content/approved-text';
import { overdueSince } from '../../core/deadlines/overdue';
import type { Approval, ApprovalOutcome, ClosedApproval, DecisionKind, PendingApproval } from '../../core/model';
import { tieBreakerOf } from '../../core/steps/vote';
import { isRunning } from '../../core/steps/waiting';
import { withNumberedRows, withRowLabels } from '../../core/table/labels';
import { type WaitState, waitStateOf } from '../../core/turns/wait-state';
import { closedStateOf, decidedByOf } from '../../core/verdict/closed-state';
import { listedSubject, rankedStageOf, spaceRef, stageOf } from '../../core/verdict/listing';
import { approvedForOther } from '../../notify/words/conditions';
import { voteResultsOf } from '../../notify/words/vote-result';
import { toRulesView } from '../../views/rules-view';
import { openRowStateOf, toStuckView, toWaitView } from '../../views/wait-view';
import { isBehind } from '../search/catch-up';
import type { RowState } from '../space/contract';
import type { ApprovalRow, HiddenApprovalRow, OpenProgress } from './contract';
import { offersOf } from './offers';

/** `subject` must have been read as the viewer. */
type Facts = {
  readonly subject: Subject & { readonly version?: number };
  readonly viewer: AccountId;
  readonly at: Instant;
};

const DECIDING: Readonly<Record<ApprovalOutcome, readonly DecisionKind[]>> = {
  approved: ['approve', 'vote'],
  rejected: ['reject', 'vote'],
  expired: [],
  cancelled: [],
};

/** Undefined for an approval that no list shows. */
export function toApprovalRow(approval: Approval, { subject, viewer, at }: Facts): ApprovalRow | undefined {
  if (stageOf(approval) === 'unlisted') return undefined;
  const change = changeOf(approval, subject.version);
  const { kind, id, key, title, url } = subject;
  return {
    approvalId: approval.id,
    subject: { kind, id, key, title, url },
    // Reading a page returns only its space's ID, so the key comes from the record.
    space: spaceRef(kind === 'page' ? listedSubject(approval) : subject),
    definition: { id: approval.definition.id, name: approval.definition.name },
    requester: approval.requester,
    startedAt: approval.startedAt,
    ...(approval.status === 'pending'
      ? openDetailsOf(approval)
      : { ...closedStateOf(approval, at, change !== undefined), closed: closedSummaryOf(approval) }),
    change,
    ...offersOf(approval, viewer, at),
  };
}

/** Says no more than an audit export does. */
export function toHiddenRow(approval: Approval): HiddenApprovalRow {
  const { id: approvalId, definition, startedAt } = approval;
  const row = {
    approvalId,
    definition: { id: definition.id, name: definition.name },
    definitionVersion: toRulesView(approval)?.version,
    startedAt,
  };
  if (approval.status === 'pending') return row;
  const state = approval.status === 'approved' && !approval.settled ? 'provisional' : approval.status;
  return { ...row, outcome: { state, by: decidedByOf(approval) }, closedAt: approval.closedAt };
}

function openDetailsOf(approval: PendingApproval): RowState & Pick<ApprovalRow, 'open' | 'stuck'> {
  const wait = waitStateOf(approval);
  return { state: openRowStateOf(approval), open: openProgressOf(approval, wait), stuck: toStuckView(approval, wait) };
}

function openProgressOf(approval: PendingApproval, wait: WaitState): OpenProgress {
  return {
    ...toWaitView(approval, wait),
    task: wait.task === 'replace-outdated' ? 'restart' : wait.task,
    steps: withNumberedRows(approval).steps.flatMap((step, index) =>
      isRunning(step) ? [{ index, name: step.name }] : [],
    ),
    stepCount: approval.steps.length,
    overdueSince: overdueSince(approval),
  };
}

function closedSummaryOf(approval: ClosedApproval): ApprovalRow['closed'] {
  const { status: outcome, closedAt: at, validUntil, shelved } = approval;
  const { steps } = withRowLabels(approval);
  // People who voted in an earlier step didn't reject anything.
  const deciding = outcome === 'rejected' ? steps.filter(({ status }) => status === 'rejected') : steps;
  const decided = decidersByStep({ ...approval, steps: deciding }, DECIDING[outcome]);
  const tieBreakers = DECIDING[outcome].length === 0 ? [] : deciding.flatMap((step) => tieBreakerOf(step) ?? []);
  const by = [...new Set([...decided.flatMap((step) => step.by.map(({ id }) => id)), ...tieBreakers])];
  const votes = voteResultsOf(steps);
  return {
    outcome,
    at,
    by,
    steps: decided,
    votes: votes.length === 0 ? undefined : votes,
    validUntil,
    isArchived: shelved?.as === 'archived',
  };
}

function whyStepsAreMissing(approval: Approval, missingSteps: readonly number[]): string {
  const other = approvedForOther(approval, missingSteps);
  if (other === 'value') return 'The field that chooses the approvers changed';
  return other === 'reporter' ? 'The reporter changed' : 'Another step applies now';
}

/** Says why the approval may not cover the subject as it is now. `version` is a page's current version. */
function changeOf(approval: Approval, version = 0): string | undefined {
  const { status, outdatedAt, changed, missingSteps } = approval;
  if (missingSteps !== undefined)
    return approval.byRule ? 'The rule stopped applying' : whyStepsAreMissing(approval, missingSteps);

  // If a definition only reports changes, its approval can be about earlier content without being outdated.
  const hasKnownChange = outdatedAt !== undefined || (status === 'approved' && hasChangedSinceDecision(approval));
  if (hasKnownChange) {
    const [first, ...others] = changed?.changes ?? [];
    return first === undefined || others.length > 0 ? 'The content changed' : unquotedChangeText(first);
  }

  const representsSeries = rankedStageOf(approval) !== undefined;
  const hasUncomparedEdit = representsSeries && isBehind(approval, { version });
  return hasUncomparedEdit ? 'The page was edited since' : undefined;
}
