import * as z from 'zod/mini';
import { toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { TransientError } from '../../base/shared/errors';
import { entryOf } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import type { CommandSource, RefusedClick, UserAction } from '../../messaging/bridge/engine';
import { refusedBy } from '../../messaging/bridge/words';
import type { SlackIdentity } from '../../site/people/trust';
import { askRoundOf } from '../notify/keys';
import type { ASSIGNMENT_BUTTONS, ASSIGNMENT_FORMS, BUNDLE_BUTTONS, BUNDLE_FORMS } from '../notify/slack/actions';
import { INPUT } from '../notify/slack/actions';
import { type ClickCommand, enteredCommand } from '../schema/event-schema';

/** Values of the `who` input. `person` and `pool` are prefixes, followed by an ID. */
export const WHO = { next: 'next', person: 'person:', pool: 'pool:' } as const;

/** The `items` input value that selects all work items. If members joined later, a sequence number is appended. */
export const ALL_ITEMS = 'all';

/** The queued form of a Slack command. */
export const queuedCommandSchema = z.object({
  ...enteredCommand.shape,
  /** For a bundle, the assignments that the command applies to, each with its own round. */
  members: z.optional(z.array(z.object({ id: z.string(), round: z.number() }))),
});
export type QueuedCommand = z.output<typeof queuedCommandSchema>;

type Source =
  | CommandSource<typeof ASSIGNMENT_BUTTONS, typeof ASSIGNMENT_FORMS>
  | CommandSource<typeof BUNDLE_BUTTONS, typeof BUNDLE_FORMS>;

/** The command of each button and form. `as-chosen` means that the person picks the command in the form. */
const COMMAND_TYPES: Record<Source, QueuedCommand['type'] | 'as-chosen'> = {
  accept: 'accept',
  'accept-all': 'accept',
  confirm: 'assign',
  assign: 'assign',
  reassign: 'reassign',
  'take-over': 'take-over',
  'hand-over': 'hand-over',
  'leave-unassigned': 'leave-unassigned',
  choose: 'as-chosen',
};

/** Reads the command from a click or a form. */
export function parseQueuedCommand({
  action,
  by,
  step,
  entries,
  team,
}: UserAction): Result<QueuedCommand, RefusedClick> {
  // A Slack user picked under "Or someone else" replaces the choice in the list of people and pools.
  const user = entries?.get(INPUT.other)?.user;
  const listChoice = user === undefined ? entries?.get(INPUT.who)?.chosen[0] : undefined;
  const idAfter = (prefix: string): string | undefined =>
    listChoice?.startsWith(prefix) ? listChoice.slice(prefix.length) : undefined;
  const isAssignFormSubmitted = action === 'assign' && entries !== undefined;
  if (isAssignFormSubmitted && listChoice === undefined && user === undefined) {
    const input = entries.has(INPUT.who) ? INPUT.who : INPUT.other;
    return err({ code: 'person-required', text: () => 'Choose a person.', forEveryone: false, input });
  }
  const type = entryOf(COMMAND_TYPES, action);
  const { data } = queuedCommandSchema.safeParse({
    type: type === 'as-chosen' ? entries?.get(INPUT.answer)?.chosen[0] : type,
    by,
    round: askRoundOf({ step }),
    to: idAfter(WHO.person),
    pool: idAfter(WHO.pool),
    reason: entries?.get(INPUT.reason)?.text,
    other: user && { team, user },
  });
  return data === undefined ? err(refusedBy('message-unknown')) : ok(data);
}

/** Looks up the account of a chosen Slack user. This may call Jira, so it is too slow to do while answering a click. */
export async function resolveChosenAccount(
  { other, ...command }: ClickCommand,
  trust: Pick<SlackIdentity, 'resolveAccount'>,
): Promise<Result<ClickCommand, 'person-unknown'>> {
  if (other === undefined) return ok(command);
  const found = await trust.resolveAccount(toSlackTeamId(other.team), toSlackUserId(other.user));
  if (found.ok) return ok({ ...command, to: found.value });
  if (found.error === 'still-looking') throw new TransientError('person-not-resolved');
  return err('person-unknown');
}
