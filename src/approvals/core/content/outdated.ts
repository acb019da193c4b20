import type { Instant } from '../../../base/shared/brand';
import type { ApprovalEvent } from '../event';
import type { Approval } from '../model';

/** Under the policy `tell`, edits are only reported, so `outdatedAt` must have another cause. */
const isOutdatedByContent = ({ outdatedAt, changed, terms }: Approval): boolean =>
  outdatedAt !== undefined && changed !== undefined && terms.changes.onChange !== 'tell';

/**
 * Updates `outdatedAt`. Call it whenever changed content or missing steps appear or disappear: the approval is outdated
 * as long as either remains. A step is missing if, for example, an amount was raised after the approval and now calls
 * for Finance. This function doesn't outdate an approval for its content: `observe` does that.
 */
export function withOutdated<A extends Approval>(approval: A, at: Instant): A {
  const isOutdated = approval.missingSteps !== undefined || isOutdatedByContent(approval);
  return { ...approval, outdatedAt: isOutdated ? (approval.outdatedAt ?? at) : undefined };
}

/** `mark` means marked as outdated. `ask-again` begins a new round instead. No `steps` means none is missing now. */
export const outdates = (event: ApprovalEvent): boolean =>
  (event.type === 'content.changed' && event.meaning === 'mark') ||
  (event.type === 'steps.missing' && event.steps.length > 0);

export type ApprovalEventAt = { readonly sequence: number; readonly at?: Instant; readonly event: ApprovalEvent };

/**
 * A single edit can both change the content and cause missing steps. This detects the second of the two events, so that
 * the edit is announced only once.
 */
export const isSecondCause = ({ sequence, at, event }: ApprovalEventAt, all: readonly ApprovalEventAt[]): boolean =>
  event.type === 'content.changed' &&
  all.some(
    (each) => each.event.type === 'steps.missing' && outdates(each.event) && each.at === at && each.sequence < sequence,
  );
