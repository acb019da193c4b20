import * as z from 'zod/mini';
import type { SlackIdentity } from '../../people/trust';
import { toAccountId, toSlackTeamId, toSlackUserId } from '../../shared/brand';
import { TransientError } from '../../shared/errors';
import { err, ok, type Result } from '../../shared/result';
import type { Refused, UserAction } from '../../slack/engine';
import { refusedBy } from '../../slack/words';

/** Block ids of the forms' inputs. */
export const INPUT = { items: 'items', answer: 'answer', who: 'who', other: 'other', reason: 'reason' } as const;

/** Values of the input `who`. An id follows the last two. */
export const WHO = { next: 'next', person: 'person:', pool: 'pool:' } as const;

/** The value of the input `items` that stands for all of them. If members joined later, a sequence follows it. */
export const ALL_ITEMS = 'all';

const account = z.pipe(z.string(), z.transform(toAccountId));

/** A command from Slack, as it goes through the queue. */
export const order = z.object({
  type: z.enum(['accept', 'reassign', 'assign', 'take-over']),
  by: account,
  round: z.number(),
  to: z.optional(account),
  pool: z.optional(z.string()),
  reason: z.optional(z.string()),
  /** Stands for `to` until their account has been looked up. */
  other: z.optional(z.object({ team: z.string(), user: z.string() })),
  /** For a bundle: the assignments that it is for, each with its own round. */
  members: z.optional(z.array(z.object({ id: z.string(), round: z.number() }))),
});
export type Order = z.output<typeof order>;

/** Buttons whose action id is not the type of their command. */
const TYPES = new Map([
  ['accept-all', 'accept'],
  ['confirm', 'assign'],
]);

/** The step of a message or a button is the round of its ask. */
export function orderOf({ action, by, step: round, entries, team }: UserAction): Result<Order, Refused> {
  const user = entries?.get(INPUT.other)?.user;
  const who = user === undefined ? entries?.get(INPUT.who)?.chosen[0] : undefined;
  const idAfter = (prefix: string): string | undefined =>
    who?.startsWith(prefix) ? who.slice(prefix.length) : undefined;
  if (action === 'assign' && entries !== undefined && (who ?? user) === undefined) {
    const input = entries.has(INPUT.who) ? INPUT.who : INPUT.other;
    return err({ code: 'person-required', text: () => 'Choose a person.', forEveryone: false, input });
  }
  const { data } = order.safeParse({
    type: action === 'choose' ? entries?.get(INPUT.answer)?.chosen[0] : (TYPES.get(action) ?? action),
    by,
    round,
    to: idAfter(WHO.person),
    pool: idAfter(WHO.pool),
    reason: entries?.get(INPUT.reason)?.text,
    other: user && { team, user },
  });
  return data === undefined ? err(refusedBy('message-unknown')) : ok(data);
}

/** Looks up the account of a chosen Slack user. That may ask Jira, so such orders go through the queue. */
export async function withAccount(
  given: Order,
  accountOf: SlackIdentity['accountOf'],
): Promise<Result<Order, Refused>> {
  const { other, reason } = given;
  if (other === undefined) return ok(given);
  const found = await accountOf(toSlackTeamId(other.team), toSlackUserId(other.user));
  if (found.ok) return ok({ ...given, to: found.value });
  if (found.error === 'still-looking') throw new TransientError('person-not-resolved');
  const text = `Baton doesn’t know the Atlassian account of <@${other.user}>, so nothing was changed. Choose them in Jira instead.`;
  return err({ code: 'person-unknown', text: () => text, forEveryone: false, written: reason });
}
