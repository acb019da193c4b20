import * as z from 'zod/mini';
import { toSlackTeamId, toSlackUserId } from '../../base/shared/brand';

const team = z.pipe(z.string(), z.transform(toSlackTeamId));
const user = z.pipe(z.string(), z.transform(toSlackUserId));

/** A change to a connection, as reported by Slack. `at` is in milliseconds. */
export const connectionEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('app-uninstalled'), team, at: z.number() }),
  /** `bots` lists the bots whose tokens were revoked. User tokens are ignored. */
  z.object({ type: z.literal('tokens-revoked'), team, bots: z.array(user), at: z.number() }),
  z.object({ type: z.literal('channel-moved'), team, from: z.string(), to: z.string() }),
  /** A channel is now shared with people from another company. */
  z.object({ type: z.literal('channel-shared'), team }),
  /** Notifications whose messages could not be updated until an administrator connected the workspace again. */
  z.object({ type: z.literal('updates-late'), team, rows: z.array(z.string()) }),
  /** There are too many of those for one task. Continues with the ones that were created since `from`. */
  z.object({
    type: z.literal('search-late-updates'),
    team,
    from: z.number(),
    /** Set for the second pass, which reads the messages that were also emailed. */
    isAmongEmailed: z.optional(z.literal(true)),
    queuedAt: z.optional(z.number()),
  }),
  /** The workspace went away at `since`. Continues with the open requests that were created up to `to`. */
  z.object({
    type: z.literal('workspace-gone'),
    team,
    since: z.number(),
    to: z.number(),
    queuedAt: z.optional(z.number()),
  }),
]);

export type ConnectionEvent = z.output<typeof connectionEvent>;
