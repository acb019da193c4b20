import type { PersonId } from '../../../base/shared/brand';
import { lastIdIn, watchedMark } from '../../../site/subjects/core/attachments';
import type { Approval } from '../../schema/approval-schema';
import { currentDecisionsOf } from '../steps/decisions';
import { isConsent } from '../steps/steps';
import { isWatchingFiles, listedFilesMark } from './attachments';
import type { Baseline } from './baselines';

/** A file that was attached after a person's approval. That person hasn't approved it, although their decision stands. */
export type LateFile = NonNullable<NonNullable<Baseline['approved']>['lateFiles']>[number];

/** Notes which files the decision with this sequence number was about. `seenMark` stands for those that its request named. */
export function withFilesOfDecision(approval: Approval, sequence: number, seenMark: string): Approval {
  if (approval.subject.kind !== 'work-item') return approval;
  // A button says which files it stood beside only if they are watched.
  // A call that names none is about the watched ones.
  const lastFile = lastIdIn(
    isWatchingFiles(approval) ? seenMark || watchedMark(approval.basis) : listedFilesMark(approval),
  );
  const steps = approval.steps.map((step) => ({
    ...step,
    approvers: step.approvers.map((each) =>
      each.decision?.sequence === sequence ? { ...each, decision: { ...each.decision, lastFile } } : each,
    ),
  }));
  return { ...approval, steps };
}

/** The late files among those that requests name. */
export const lateFilesOf = (approval: Approval): readonly LateFile[] =>
  (approval.attachments?.named ?? []).flatMap(({ id, name }) => {
    const after = lastToApproveWithout(approval, id);
    return after === undefined ? [] : [{ after, id, name }];
  });

export const lastToApproveWithoutNewestFile = (approval: Approval): PersonId | undefined =>
  lastToApproveWithout(approval, lastIdIn(listedFilesMark(approval)));

/** An older decision doesn't name its last file, so nothing is said about it. */
const lastToApproveWithout = (approval: Approval, fileId: number): PersonId | undefined =>
  currentDecisionsOf(approval, isConsent).findLast(({ lastFile }) => lastFile !== undefined && lastFile < fileId)?.by;

/** The record names only the newest files, so an older one may be among the rest. */
export function mayStillBeAttached({ attachments }: Approval, { id }: LateFile): boolean {
  const { named = [], count = 0 } = attachments ?? {};
  return named.some((each) => each.id === id) || (count > named.length && named.every((each) => each.id > id));
}
