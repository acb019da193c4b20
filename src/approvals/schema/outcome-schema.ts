import * as z from 'zod/mini';
import { optionalLazy, optionalTrue } from '../../base/runtime/schema-parts';
import { account, instant, optionalInstant } from './common-schema';

/** What only a closed approval has. `approval-schema.ts` puts the groups together. */

const cancelReason = z.enum(['by-requester', 'by-admin', 'subject-deleted', 'restarted', 'overruled', 'edit-undone']);
/** These keep a new request from starting, whether a person or Baton makes it. */
export const REQUEST_OBSTACLES = [
  'definition-archived',
  'out-of-scope',
  'no-step-applies',
  'page-too-large',
  'not-licensed',
  'outside-space',
  'owner-without-access',
  'external-not-allowed',
  /** The definition has changed, and the people chosen earlier no longer fit its steps. */
  'needs-people',
] as const;
/** Why Baton didn't start the new approval that renews this one. */
export const renewalFault = z.enum([
  ...REQUEST_OBSTACLES,
  'subject-gone',
  /** A newer approval is already in force, so the requester is not notified. */
  'has-successor',
  /** The renewal starts when the subject leaves the archive, so the requester is not notified. */
  'page-archived',
  'work-item-archived',
  'space-archived',
]);

/**
 * Written by `closeApproval`. Only an outcome that a decision caused can be undone, which drops these members. Any
 * other is `settled` at once. `cancelled` is set exactly if that is the status.
 */
export const closing = {
  closedAt: instant,
  /** After `finalAt`, decisions can no longer be withdrawn. `settled` is set once the outcome's effects are due. */
  finalAt: instant,
  settled: z.boolean(),
  cancelled: z.optional(cancelReason),
  /** This renewal was approved while the approval before it still held, so its actions don't move the work item. */
  keepsStatus: optionalTrue,
};

/**
 * Only for an approved approval whose terms limit its validity. `closeApproval` sets `validUntil` and `validity`
 * together, and an undo drops them. Once the outcome is final, `commands/renewal.ts` advances `validity` and sets
 * `notRenewed`, which a later attempt changes or clears. `core/turns/renewal-obstacles.ts` says when there is one.
 */
export const limitedValidity = {
  /** When the approval lapses, and the progress of its renewal. */
  validUntil: optionalInstant,
  validity: z.optional(z.enum(['valid', 'renewing', 'lapsed'])),
  /** Why the renewal could not be started. */
  notRenewed: z.optional(renewalFault),
  /** When to look whether the work item is back. It counts only while `notRenewed` is `work-item-archived`. */
  archiveCheckAt: optionalInstant,
};

/** Later events. Only `shelved` is cleared, by restoring, and it needs `settled`. An undo drops `successors`. */
export const afterOutcome = {
  /** The subject, whose deletion cancelled the approval, is back. */
  subjectRestored: optionalTrue,
  /** Whose turns Replace everywhere has given to whom since the outcome, oldest first. */
  successors: optionalLazy(() => z.array(z.object({ from: account, to: account }))),
  /**
   * Set while the approval is archived or deleted. `endsTurns` is set if it was someone's turn at that time. Without
   * it, the approval still counts, and people are told of a later edit.
   */
  shelved: z.optional(z.object({ as: z.enum(['archived', 'deleted']), at: instant, endsTurns: optionalTrue })),
};
