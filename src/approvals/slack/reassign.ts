import * as z from 'zod/mini';
import type { CommandId } from '../../ledger/record';
import type { SlackIdentity } from '../../people/trust';
import {
  type AccountId,
  type ApprovalId,
  type PersonId,
  toAccountId,
  toSlackTeamId,
  toSlackUserId,
} from '../../shared/brand';
import { TransientError } from '../../shared/errors';
import { err, ok, type Result } from '../../shared/result';
import type { Outcome, Refused, UserAction } from '../../slack/engine';
import { shortNameOf } from '../../slack/ui/elements';
import type { Subject } from '../../subjects/core/model';
import type { Approvals } from '../approvals';
import { refused } from './answers';

/** Block ids of the inputs in the form. */
export const PERSON = 'person';
export const REASON = 'reason';

/** In its queue format: finding the account of the chosen Slack user may ask Jira. */
export const reassignment = z.lazy(() =>
  z.object({
    type: z.literal('reassign'),
    by: z.string(),
    step: z.number(),
    team: z.string(),
    user: z.string(),
    reason: z.string(),
  }),
);
type Reassignment = z.output<typeof reassignment>;

export type Deps = {
  approvals: Pick<Approvals, 'handle' | 'load'>;
  accountOf: SlackIdentity['accountOf'];
  isActive: (account: AccountId) => Promise<boolean>;
  mayOpen: (subject: Subject, who: PersonId) => Promise<boolean>;
};

export function reassignmentIn({ by, step, team, entries }: UserAction): Result<Reassignment, Refused> {
  const user = entries?.get(PERSON)?.user;
  const reason = entries?.get(REASON)?.text?.trim();
  if (user === undefined || team === undefined) {
    return err({ code: 'person-required', text: () => 'Choose a person.', forEveryone: false, input: PERSON });
  }
  return reason
    ? ok({ type: 'reassign', by, step, team, user, reason })
    : err({ ...refused('reason-required'), input: REASON });
}

/** Gives an approver's own place in one step to a colleague. Both must be able to open the subject. */
export async function reassign(
  { approvals, accountOf, isActive, mayOpen }: Deps,
  id: ApprovalId,
  { by, step, team, user, reason }: Reassignment,
  command: CommandId,
): Promise<Outcome> {
  const refuse = (code: string, text: string): Outcome =>
    err({ code, text: () => text, forEveryone: false, written: reason });
  const from = toAccountId(by);
  const approval = (await approvals.load(id))?.state;
  if (approval === undefined) return err(refused('not-found'));
  const { subject } = approval;
  if (!(await mayOpen(subject, from)))
    return refuse('no-access', 'Only people with access can reassign this approval.');

  const found = await accountOf(toSlackTeamId(team), toSlackUserId(user));
  if (!found.ok) {
    if (found.error === 'still-looking') throw new TransientError('person-not-resolved');
    return refuse(
      'person-unknown',
      `Baton doesn’t know the Atlassian account of <@${user}>. Reassign under Approvals instead.`,
    );
  }
  const to = found.value;
  const active = await isActive(to);
  if (active && !(await mayOpen(subject, to)))
    return refuse('person-without-access', `<@${user}> has no access. Choose someone else.`);

  const result = await approvals.handle(
    id,
    { type: 'reassign', by: { id: from, admin: false }, step, from, to, active, reason },
    command,
  );
  return result.ok
    ? ok({ text: (nameOf, quote) => `You reassigned ${quote(shortNameOf(subject))} to ${nameOf(to)}.`, isShown: true })
    : err(refused(result.error, { approval, step, by: from }, reason));
}
