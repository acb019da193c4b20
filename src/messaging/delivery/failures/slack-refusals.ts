import * as z from 'zod/mini';
import type { Instant, SlackTeamId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { hasSharedCause, isAboutSetup, SUSPENDED } from '../../../clients/slack/core/codes';
import { explanationOf, isSlackCode } from '../../core/explanation';

/**
 * A refusal is shared if its cause is likely to hit other messages too, such as a missing scope. It is remembered for
 * each workspace and error code, until Slack has accepted every kind of message that it refused.
 */

export const sharedRefusal = z.object({
  team: z.string(),
  code: z.string(),
  since: z.number(),
  /** The kinds of message that Slack refused with this code, and hasn't accepted since. */
  kinds: z.array(z.string()),
  explanation: z.optional(z.string()),
  /** When the admins were alerted. */
  toldAt: z.optional(z.number()),
});

/** The refusals of one workspace that have one cause. */
export type SharedRefusal = z.output<typeof sharedRefusal>;
export type RefusalId = Pick<SharedRefusal, 'team' | 'code'>;

/** What Baton sent to Slack. `kind` tells the messages of one surface apart, such as requests and reminders. */
export type SlackTraffic = {
  readonly team: SlackTeamId;
  readonly surface: 'direct' | 'channel' | 'update' | 'home' | 'form' | 'reply' | 'ephemeral';
  readonly kind?: string;
};

export const isSharedRefusal = (error: unknown): error is PermanentError =>
  error instanceof PermanentError && isSlackCode(error.code) && hasSharedCause(error.code);

export const isSameRefusal = (one: RefusalId, other: RefusalId): boolean =>
  one.team === other.team && one.code === other.code;

const kindOf = ({ surface, kind }: SlackTraffic): string => (kind === undefined ? surface : `${surface} ${kind}`);

/** Returns the same list if the refusal is known, so that a burst causes one write. */
export function afterRefusal(
  refusals: SharedRefusal[],
  traffic: SlackTraffic,
  error: PermanentError,
  at: Instant,
): SharedRefusal[] {
  // A channel that refuses posts has its own warning, and may be the only one.
  if (error.code === SUSPENDED && traffic.surface === 'channel') return refusals;
  const id = { team: traffic.team, code: error.code };
  // A fault in the app's setup is noted for the whole surface, so that any accepted message there clears it.
  const kind = isAboutSetup(error.code) ? traffic.surface : kindOf(traffic);
  const existing = refusals.find((refusal) => isSameRefusal(refusal, id));
  if (existing === undefined)
    return [...refusals, { ...id, since: at, kinds: [kind], explanation: explanationOf(error) }];
  if (existing.kinds.includes(kind)) return refusals;
  return refusals.map((refusal) =>
    refusal === existing ? { ...existing, kinds: [...existing.kinds, kind] } : refusal,
  );
}

/** Returns the same list if nothing of this kind was refused. */
export function afterAcceptance(refusals: SharedRefusal[], traffic: SlackTraffic): SharedRefusal[] {
  const isAccepted = (kind: string): boolean => kind === traffic.surface || kind === kindOf(traffic);
  const isAffected = ({ team, kinds }: SharedRefusal): boolean => team === traffic.team && kinds.some(isAccepted);
  if (!refusals.some(isAffected)) return refusals;
  return refusals
    .map((refusal) =>
      isAffected(refusal) ? { ...refusal, kinds: refusal.kinds.filter((kind) => !isAccepted(kind)) } : refusal,
    )
    .filter(({ kinds }) => kinds.length > 0);
}
