import type { Instant } from '../../../base/shared/brand';
import type { ContentChange, Fingerprint } from '../../../site/subjects/core/model';
import type { ApprovalEvent } from '../event';
import type { PendingApproval, Step } from '../model';
import { withRoundFields } from '../steps/last-round';
import { withoutExcluded } from '../steps/merge-approvers';
import { askAfterEditsStop, askLater, askNow, withoutKeptRejections } from '../steps/round';
import { groupsOf } from '../steps/steps';
import { moderatorTurnsIn } from '../steps/vote';
import type { ApprovalTransition } from '../transition';

export type ObservedContent = {
  readonly seen: Fingerprint;
  readonly changes: readonly ContentChange[];
  readonly at: Instant;
};

/**
 * Clears all decisions, and starts over at the first group of parallel steps with the content in `seen`. With
 * `when-still`, the new requests wait until editing has stopped.
 */
export function askAgain(
  approval: PendingApproval,
  { seen, changes, at }: ObservedContent,
  when: 'now' | 'when-still',
): ApprovalTransition {
  const { changed: _, outdatedAt: __, ...upToDate } = approval;
  // A moderator may have been asked to close a vote. The event ends that turn, because the votes are cleared.
  const endedModeratorTurns = moderatorTurnsIn(approval.steps);
  const turns = endedModeratorTurns.length === 0 ? undefined : endedModeratorTurns;
  const contentChanged = { ...changeEvent('ask-again', seen, changes), turns };

  const cause = { at, changes, from: approval.basis.digest, fromVersion: approval.basis.version };
  // `askedAgain` lets the new requests say which changes caused them. There are no changes if the old content is
  // submitted again after another step decided on an edit.
  const askedAgain = changes.length === 0 ? approval.askedAgain : cause;
  // A reply is the requester's note from "Submit again". It becomes obsolete once an approver decides in its step.
  const replies = approval.replies?.filter(
    ({ step }) => !approval.steps[step]?.approvers.some(({ decision }) => decision),
  );

  const firstGroup = groupsOf(approval.steps).find((group) =>
    group.some((index) => approval.steps[index]?.status !== 'left-out'),
  );
  // The first steps open again, unless they don't apply (`left-out`) or are still looking up their approvers
  // (`resolving`). Later steps that apply go back to waiting. A step that a move or a new reporter has reset still has
  // its rejections, so those are cleared too.
  const steps = approval.steps.map(withoutKeptRejections).map((step, index): Step => {
    if (!firstGroup?.includes(index)) return askLater(step, at);
    if (step.status === 'left-out' || step.status === 'resolving') return step;
    const eligible = withoutExcluded(approval, step, at);
    return when === 'now' ? askNow(eligible, at) : askAfterEditsStop(approval, eligible, at);
  });
  const reopenEvents = steps.flatMap(({ status }, index): ApprovalEvent[] =>
    status === 'open' && approval.steps[index]?.status !== 'open' ? [{ type: 'step.reopened', step: index }] : [],
  );
  return {
    next: { ...withRoundFields(upToDate), askedAgain, replies, basis: seen, steps },
    events: [contentChanged, ...reopenEvents],
  };
}

/** `meaning` is the change's effect: it is only reported, marks the approval as outdated, or starts it over. */
export function changeEvent(
  meaning: 'tell' | 'mark' | 'ask-again',
  seen: Fingerprint,
  changes: readonly ContentChange[],
): Extract<ApprovalEvent, { type: 'content.changed' }> {
  return { type: 'content.changed', meaning, changes, version: seen.version };
}
