import * as z from 'zod/mini';
import type { Instant, SlackTeamId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { hasSharedCause, isAboutSetup } from '../../../clients/slack/errors';
import { explanationOf, isSlackCode } from '../../core/explanation';

export const sharedRefusal = z.object({
  team: z.string(),
  code: z.string(),
  since: z.number(),
  /** The kinds of message that Slack refused with this code, and hasn't accepted since. */
  kinds: z.array(z.string()),
  explanation: z.optional(z.string()),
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
  all: SharedRefusal[],
  sent: SlackTraffic,
  error: PermanentError,
  at: Instant,
): SharedRefusal[] {
  const id = { team: sent.team, code: error.code };
  // Any message on the same surface proves that the setup was repaired.
  const kind = isAboutSetup(error.code) ? sent.surface : kindOf(sent);
  const known = all.find((each) => isSameRefusal(each, id));
  if (known === undefined) return [...all, { ...id, since: at, kinds: [kind], explanation: explanationOf(error) }];
  if (known.kinds.includes(kind)) return all;
  return all.map((each) => (each === known ? { ...known, kinds: [...known.kinds, kind] } : each));
}

/** Returns the same list if nothing of this kind was refused. */
export function afterAcceptance(all: SharedRefusal[], sent: SlackTraffic): SharedRefusal[] {
  const isAccepted = (kind: string): boolean => kind === sent.surface || kind === kindOf(sent);
  const isAffected = ({ team, kinds }: SharedRefusal): boolean => team === sent.team && kinds.some(isAccepted);
  if (!all.some(isAffected)) return all;
  return all
    .map((each) => (isAffected(each) ? { ...each, kinds: each.kinds.filter((kind) => !isAccepted(kind)) } : each))
    .filter(({ kinds }) => kinds.length > 0);
}
