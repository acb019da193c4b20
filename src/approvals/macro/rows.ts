import { list } from '../../base/shared/format';
import { versionWith } from '../core/content/page-versions';
import type { Approval, Approver, Decision, DecisionKind, Step } from '../core/model';
import { isUndecided } from '../core/steps/steps';
import { isRunning } from '../core/steps/waiting';
import { waitStateOf } from '../core/turns/wait-state';
import { dueDateOf } from '../notify/words/due';
import { hadEditedText } from '../notify/words/had-edited';
import { closingReason } from '../notify/words/status';
import type { SignOffRow } from './contract';

const DECISIONS: Record<DecisionKind, string> = {
  approve: 'Approved',
  reject: 'Rejected',
  'request-changes': 'Changes requested',
  abstain: 'Abstained',
  vote: 'Voted',
};

/** A step that asks a large group would otherwise fill the page with people who haven't decided. */
const MAX_UNDECIDED = 5;

/** Who decided, and who still has to. A decision on content other than `digest` names its version. */
export const rowsOf = (approval: Approval, digest: string): readonly SignOffRow[] =>
  approval.steps.flatMap((step) => [
    ...step.approvers.flatMap((approver) => decisionRow(approval, step, approver, digest)),
    ...removedRows(step),
    ...undecidedRows(approval, step),
    ...closingRow(step),
  ]);

function decisionRow(
  approval: Approval,
  step: Step,
  { id, decision }: Approver,
  digest: string,
): readonly SignOffRow[] {
  if (decision === undefined) return [];
  const { by: delegate, at, basis } = decision;
  const version = versionWith(approval, { digest: basis, version: decision.version });
  const decidedOn = version === undefined ? 'earlier text' : `version ${version}`;
  const versionSuffix = basis === digest ? '' : ` (${decidedOn})`;
  const hadEdited = hadEditedText(decision, approval.subject);
  const editSuffix = delegate && hadEdited ? ` for the approver${hadEdited}` : hadEdited;
  return [
    {
      step: step.name,
      person: delegate ?? id,
      inPlaceOf: delegate && id,
      decision: decisionText(step, decision) + versionSuffix + editSuffix,
      at,
    },
  ];
}

function decisionText({ vote }: Step, { kind, options = [] }: Decision): string {
  const names = options.flatMap((option) => vote?.options[option] ?? []).map(({ name }) => `“${name}”`);
  return names.length === 0 ? DECISIONS[kind] : `Voted for ${list(names)}`;
}

const removedRows = ({ name, approvers }: Step): readonly SignOffRow[] =>
  approvers.flatMap(({ id, left }) =>
    left?.reason === 'removed' ? [{ step: name, person: id, decision: 'Removed by an admin', at: left.at }] : [],
  );

function undecidedRows(approval: Approval, step: Step): readonly SignOffRow[] {
  const { status, due } = approval;
  const decision = undecidedText(approval, step);
  if (decision === undefined) return [];
  const people = step.approvers.filter(isUndecided);
  const dueAt = step.status === 'open' ? step.clock?.dueAt : undefined;
  const row = { step: step.name, decision, dueAt, dueOn: dueDateOf({ due }, dueAt) };
  if (step.approvers.length === 0) return status === 'pending' ? [row] : [];
  if (people.length > MAX_UNDECIDED) return [{ ...row, decision: `${decision} (${people.length} people)` }];
  return people.map(({ id }) => ({ ...row, person: id }));
}

/** Undefined if the step didn't need the people who haven't decided. */
function undecidedText(approval: Approval, step: Step): string | undefined {
  if (approval.status === 'pending' && isRunning(step))
    return waitStateOf(approval).task === 'decide' ? 'Waiting' : 'Not decided yet';
  if (step.status === 'waiting') return 'Asked later';
  return 'because' in step && step.because === 'expiry' ? 'No decision' : undefined;
}

/** Names what closed a step if the decisions above don't show it: the winner of a vote, or the deadline. */
function closingRow(step: Step): readonly SignOffRow[] {
  if (!('closedAt' in step)) return [];
  const winner = step.winner === undefined ? undefined : step.vote?.options[step.winner]?.name;
  const effect = step.status === 'rejected' ? ', which counts as a rejection' : '';
  const decision = [winner && `“${winner}” won${effect}.`, closingReason(step)].filter(Boolean).join(' ');
  return decision === '' ? [] : [{ step: step.name, decision, at: step.closedAt }];
}
