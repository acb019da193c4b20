import type { Instant } from '../../../base/shared/brand';
import type { ContentChange, Fingerprint } from '../../../site/subjects/core/model';
import type { ApprovalEvent } from '../event';
import type { PendingApproval, Step } from '../model';
import { withRoundFields } from '../steps/last-round';
import { askAfterEditsStop, askLater, askNow, withoutKeptRejections } from '../steps/round';
import { groupsOf } from '../steps/steps';
import { moderatorTurnsIn } from '../steps/vote';
import type { ApprovalTransition } from '../transition';
import { withoutExcluded } from './merge-approvers';

export type ObservedContent = {
  readonly seen: Fingerprint;
  readonly changes: readonly ContentChange[];
  readonly at: Instant;
};

export function changeEvent(
  meaning: 'tell' | 'mark' | 'ask-again',
  seen: Fingerprint,
  changes: readonly ContentChange[],
): Extract<ApprovalEvent, { type: 'content.changed' }> {
  return { type: 'content.changed', meaning, changes, version: seen.version };
}

/** Starts over at the first group of steps. After an edit, the new requests wait until editing has stopped. */
export function askAgain(
  approval: PendingApproval,
  { seen, changes, at }: ObservedContent,
  when: 'now' | 'when-still',
): ApprovalTransition {
  const { changed: _, outdatedAt: __, ...before } = approval;
  const turns = moderatorTurnsIn(approval.steps);
  const changed = { ...changeEvent('ask-again', seen, changes), turns: turns.length === 0 ? undefined : turns };
  const rest = {
    ...withRoundFields(before),
    askedAgain:
      changes.length === 0
        ? before.askedAgain
        : { at, changes, from: approval.basis.digest, fromVersion: approval.basis.version },
    // A note becomes obsolete once someone decides in its step.
    replies: before.replies?.filter(({ step }) => !approval.steps[step]?.approvers.some(({ decision }) => decision)),
  };

  const running = groupsOf(approval.steps).find((group) =>
    group.some((index) => approval.steps[index]?.status !== 'left-out'),
  );
  const steps = approval.steps.map(withoutKeptRejections).map((step, index): Step => {
    if (!running?.includes(index)) return askLater(step, at);
    if (step.status === 'left-out' || step.status === 'resolving') return step;
    const eligible = { ...step, approvers: withoutExcluded(approval, step, at) };
    return when === 'now' ? askNow(eligible, at) : askAfterEditsStop(approval, eligible, at);
  });
  const events = steps.flatMap(({ status }, index): ApprovalEvent[] =>
    status === 'open' && approval.steps[index]?.status !== 'open' ? [{ type: 'step.reopened', step: index }] : [],
  );
  return { next: { ...rest, basis: seen, steps }, events: [changed, ...events] };
}
