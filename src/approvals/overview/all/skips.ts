import type { Instant } from '../../../base/shared/brand';
import type { Subject } from '../../../site/subjects/core/model';
import type { ApprovalRefusal } from '../../core/command';
import type { Approval, ExcludedPerson } from '../../core/model';
import { waitStateOf } from '../../core/turns/wait-state';
import { excludedRefusal, refusedText } from '../../views/words';
import type { BulkResult, SkipReason } from './contract';

export type Skip = Pick<BulkResult, 'remindedAt'> & { readonly because: SkipReason; readonly text: string };

/** Without a `refusal`, the approval has no open step. */
type Cause = {
  readonly refusal?: ApprovalRefusal;
  readonly remindedAt?: Instant;
  readonly exclusion?: ExcludedPerson['because'];
  readonly isOwnRequest?: boolean;
};

export const NOT_FOUND: Skip = { because: 'not-found', text: 'This approval no longer exists, or you can’t open it.' };

const NOT_ALLOWED = {
  remind: 'Only the requester or an admin of the space can send a reminder.',
  reassign: 'Only the approver or an admin of the space can reassign this approval.',
};
const OWN_REQUEST = 'This is your own request, so only the approver or a Jira admin can reassign it.';
const NOT_WAITING = { remind: 'There is nobody to remind.', reassign: 'This approval isn’t waiting for that person.' };
const STUCK = 'This approval is stuck, so there is nobody to remind.';
const SECOND_STEP = 'This person also has a say in another step.';
const WAITS_FOR_REQUESTER = 'This approval is waiting for its requester.';
const NO_ACCESS: Record<Subject['kind'], string> = {
  'work-item': 'This person can’t open the work item. Choose someone else.',
  page: 'This person can’t open the page. Choose someone else.',
};

const UNFIT_SUCCESSOR_REFUSALS: ReadonlySet<ApprovalRefusal> = new Set([
  'already-asked',
  'person-excluded',
  'person-inactive',
  'decided-other-step',
  'too-many-people',
  'needs-jira-admin',
]);
const NOT_WAITING_REFUSALS: ReadonlySet<ApprovalRefusal> = new Set([
  'not-an-approver',
  'already-decided',
  'nobody-to-remind',
  'outdated',
  'step-not-open',
  'step-returned',
  'step-expired',
  'step-closed',
]);

/** Why a bulk action skipped an approval. The panel's texts are written for approvers, so most don't fit here. */
export function skipFor(type: 'remind' | 'reassign', approval: Approval, cause: Cause): Skip {
  const { refusal } = cause;
  const { kind } = approval.subject;
  if (approval.status !== 'pending') return { because: 'closed', text: 'This approval is closed.' };
  if (refusal === undefined || NOT_WAITING_REFUSALS.has(refusal)) {
    const { holdUp } = waitStateOf(approval);
    if (type === 'remind' && holdUp === 'stuck') return { because: 'not-waiting', text: STUCK };
    return {
      because: 'not-waiting',
      text: holdUp === 'outdated' || holdUp === 'returned' ? WAITS_FOR_REQUESTER : NOT_WAITING[type],
    };
  }
  if (refusal === 'not-allowed')
    return { because: refusal, text: cause.isOwnRequest ? OWN_REQUEST : NOT_ALLOWED[type] };
  return skipForOtherRefusal(kind, refusal, cause);
}

function skipForOtherRefusal(kind: Subject['kind'], refusal: ApprovalRefusal, { remindedAt, exclusion }: Cause): Skip {
  if (refusal === 'answer-owed') return { because: 'not-waiting', text: refusedText(refusal, kind) };
  if (refusal === 'second-step') return { because: refusal, text: SECOND_STEP };
  if (refusal === 'reminded-recently') return { because: refusal, text: refusedText(refusal, kind), remindedAt };
  if (refusal === 'person-without-access') return { because: 'other-person', text: NO_ACCESS[kind] };
  const text = refusal === 'person-excluded' && exclusion ? excludedRefusal(exclusion) : refusedText(refusal, kind);
  return { because: UNFIT_SUCCESSOR_REFUSALS.has(refusal) ? 'other-person' : 'not-allowed', text };
}
