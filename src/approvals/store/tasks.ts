import * as z from 'zod/mini';
import { defineTask } from '../../base/runtime/task';
import { toApprovalId, toDefinitionId } from '../../base/shared/brand';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';

/** The payloads of the engine's queued tasks. `../background.ts` names the handler of each. */

const approval = z.pipe(z.string(), z.transform(toApprovalId));

/** Does what is due in these approvals, such as reminders. The sweep lists several, and other callers name one. */
export const upkeepTask = defineTask(
  z.object({ type: z.literal('upkeep'), upkeep: z.union([approval, z.array(approval)]) }),
);

/** Looks up the approvers of these approvals again, because a person has left, or their delegations have changed. */
export const approversTask = defineTask(z.object({ type: z.literal('approvers'), approvers: z.array(approval) }));

/**
 * Checks that an approval's awaited approvers can still open its subject, beginning at the position `from`.
 * `isOnlyForLost` checks only those who were found to have lost access.
 */
export const accessCheckTask = defineTask(
  z.object({
    type: z.literal('check-approver-access'),
    approval,
    from: z.optional(z.number()),
    isOnlyForLost: z.optional(z.literal(true)),
  }),
);

/** Makes these approvals reread their subject, which differs from what they last saw. */
export const readTask = defineTask(z.object({ type: z.literal('read-subject'), approvals: z.array(approval) }));

/** Updates a busy subject's property, and its approvals' notes about each other. */
export const subjectSyncTask = defineTask(
  z.object({ type: z.literal('sync-subject'), subject: z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() }) }),
);

/**
 * Continues the backfill, which completes the rows of stored approvals. `version` is the backfill document's version,
 * so that a repeated task does nothing.
 */
export const backfillTask = defineTask(
  z.object({ type: z.literal('approval-backfill'), version: z.number(), isBulk: z.optional(z.boolean()) }),
);

/**
 * Continues with the product events that were deferred during a bulk change. The events that one person caused form a
 * lane. Lanes take turns, and `after` is the last one served.
 */
export const backlogTask = defineTask(z.object({ type: z.literal('event-backlog'), after: z.optional(z.string()) }));

/**
 * Continues with the automatic starts that wait for the site's share of REST points. Only the task with the latest `at`
 * does anything.
 */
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

/**
 * Updates the approvals of a definition that was archived or restored, or the direct requests once they are turned off or
 * on. It continues in the list with the index `stage`, at the position `from`.
 */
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

/**
 * Pauses the approvals of an archived space, or resumes them once it is restored. It continues in the list with the
 * index `stage`, at the position `from`. `isBulk` is set for a restored space, whose subjects have to be read.
 */
export const archivedSpaceTask = defineTask(
  z.object({
    type: z.literal('sync-archived-space'),
    space: z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() }),
    changedAt: z.number(),
    isBulk: z.boolean(),
    stage: z.number(),
    from: z.optional(z.string()),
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
