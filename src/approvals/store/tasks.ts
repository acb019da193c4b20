import * as z from 'zod/mini';
import { defineTask } from '../../base/ledger/task';
import { toApprovalId, toDefinitionId } from '../../base/shared/brand';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';

const approval = z.pipe(z.string(), z.transform(toApprovalId));

/** Lists approvals that have work due. Earlier versions queued one approval per task. */
export const upkeepTask = defineTask(
  z.object({ type: z.literal('upkeep'), upkeep: z.union([approval, z.array(approval)]) }),
);

/** Lists approvals with an approver whose delegations have changed. */
export const approversTask = defineTask(z.object({ type: z.literal('approvers'), approvers: z.array(approval) }));

/** Lists approvals whose subject differs from what they last saw. */
export const readTask = defineTask(z.object({ type: z.literal('read-subject'), approvals: z.array(approval) }));

/**
 * The next step of the backfill. `version` is the backfill document's version, so that a repeated task does nothing.
 */
export const backfillTask = defineTask(
  z.object({ type: z.literal('approval-backfill'), version: z.number(), isBulk: z.optional(z.boolean()) }),
);

/** Continues with the product events that were deferred during a bulk change, after the lane `after`. */
export const backlogTask = defineTask(z.object({ type: z.literal('event-backlog'), after: z.optional(z.string()) }));

/** Continues with the starts that wait for the site's share. Only the task with the latest `at` does anything. */
export const waitingStartsTask = defineTask(
  z.object({ type: z.literal('waiting-starts'), at: z.number(), after: z.optional(z.string()) }),
);

/** Lists work items whose starts have just begun to wait, so that those of the highest priority can go ahead. */
export const urgentStartsTask = defineTask(z.object({ type: z.literal('urgent-starts'), ids: z.array(z.string()) }));

/** Reads the next page of a search for lost events. `keys` names its clauses. */
export const searchTask = defineTask(
  z.object({
    type: z.literal('search-events'),
    kind: z.enum(SUBJECT_KINDS),
    keys: z.array(z.string()),
    readAt: z.number(),
  }),
);

/** Continues a space's run over its existing pages. */
export const existingTask = defineTask(z.object({ type: z.literal('existing-pages'), spaceId: z.string() }));

/** Ends a definition's turns, or brings them back. Continues in the stage with this index, from this position. */
export const archivedTask = defineTask(
  z.object({
    type: z.literal('definition-archived'),
    definition: z.pipe(z.string(), z.transform(toDefinitionId)),
    stage: z.number(),
    from: z.optional(z.string()),
    /** When the definition was archived or restored. Each such change has a chain of its own. */
    changedAt: z.optional(z.number()),
    queuedAt: z.optional(z.number()),
  }),
);

/** Cancels a deleted project's approvals. Continues in the list with this index, with those started since `from`. */
export const deletedProjectTask = defineTask(
  z.object({
    type: z.literal('cancel-in-project'),
    project: z.string(),
    projectId: z.optional(z.string()),
    deletedAt: z.number(),
    list: z.number(),
    from: z.number(),
    queuedAt: z.optional(z.number()),
  }),
);
