import * as z from 'zod/mini';
import { optionalTrue } from '../../base/runtime/schema-parts';
import { instant } from './common-schema';

/** What an assignment stores about work whose rule asks the person on call. `core/urgent/track.ts` keeps it current. */

/**
 * - `unanswered`: the work is urgent, and no one has said yes. Only this work is paged.
 * - `answered`: its holder has said yes.
 * - `quiet`: no one has said yes, but no one may be woken. The work waits for others, was released, has been paged for a
 *   day, or is only for the person on call because of new rules, a switch, or the end of an archive.
 * - `automatic`: the rule assigns without asking, so it needs no yes.
 * - `over`: the work is no longer for the person on call.
 */
export const URGENT_STATES = ['unanswered', 'answered', 'quiet', 'automatic', 'over'] as const;

export const urgent = z.object({
  state: z.enum(URGENT_STATES),
  /** When the first unanswered question was asked. Paging's two hours and its day count from here. */
  askedAt: z.optional(instant),
  /** For `over`, the version of the rules, if no switch is the cause. Under that version, only an edit can end it. */
  table: z.optional(z.number()),
});

/** The holder's own act: they accepted the work, took it, or started it. It counts only if the work was urgent by then. */
export const yes = z.object({
  at: instant,
  /** The router has since seen that they weren't away, so an absence is news. */
  wasPresent: optionalTrue,
  /** When their next absence begins. */
  leavesAt: z.optional(instant),
});
