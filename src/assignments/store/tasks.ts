import * as z from 'zod/mini';
import { optionalText } from '../../base/runtime/schema-parts';
import { clickedRow } from '../../base/runtime/submission';
import { defineTask } from '../../base/runtime/task';
import { LANES } from '../core/codes';

const routing = z.discriminatedUnion('type', [
  /** Runs the router on what is due, plus `ids`. `clicked` is a Slack message to redraw afterward. */
  z.object({ type: z.literal('route'), ids: z.optional(z.array(z.string())), clicked: z.optional(clickedRow) }),
  /** Has the router look again at the open work in a scope. With `reads`, it also compares that work with Jira. */
  z.object({
    type: z.literal('review-routing'),
    scope: z.object({ pool: optionalText, space: optionalText, person: optionalText }),
    reads: z.optional(z.boolean()),
    /** When the change was made that asks for the review. The task can run hours later. */
    changedAt: z.optional(z.number()),
  }),
  /** The same for a list of assignments. */
  z.object({
    type: z.literal('review-assignments'),
    ids: z.array(z.string()),
    reads: z.optional(z.boolean()),
    tries: z._default(z.number(), 0),
  }),
  /** Reviews the next page of a long review, if its stored lane still has this `version`. See `lanes.ts`. */
  z.object({
    type: z.literal('review-lane'),
    lane: z.enum(LANES),
    version: z.number(),
    /** Set if the task only stands in for one that may not have been queued. */
    isSpare: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('refresh-schedules'), pools: z.array(z.string()) }),
  /** Begins the comparison of all open assignments with Jira. */
  z.object({ type: z.literal('reconcile'), startedAt: z.number() }),
  /** Searches Jira for work that Baton doesn't know about. `events/reconcile/search.ts` explains `what`. */
  z.object({
    type: z.literal('search-space'),
    space: z.string(),
    what: z.enum(['changed', 'missed', 'assigned']),
    /** The search for changes keeps its cursor in the store instead. */
    cursor: optionalText,
    /** When the previous page was read. */
    readAt: z.optional(z.number()),
  }),
  /** Searches Jira for offered work that has left the routed spaces. */
  z.object({ type: z.literal('search-moved') }),
  /** Updates what Baton has copied from Jira about a space, or about a pool's groups. */
  z.object({
    type: z.literal('refresh-routing'),
    scope: z.object({ pool: optionalText, space: optionalText }),
    /** The pool's groups are counted first, and read only if their size has changed. */
    ifResized: z.optional(z.boolean()),
  }),
]);

export type RoutingTask = z.output<typeof routing>;

/** The router's runs, and the reviews and searches that keep assignments in sync with Jira. */
export const routingTask = defineTask(routing);

/** Continues adding audit log entries to the Team load figures. */
export const metricsTask = defineTask(z.object({ type: z.literal('metrics') }));

/** Routes the next page of the existing work items that a person asked Baton to route. */
export const batchTask = defineTask(z.object({ type: z.literal('route-batch'), space: z.string() }));
