import * as z from 'zod/mini';
import type { DeepReadonly } from '../../base/shared/parse';
import { time, toIso, withDescription } from '../../features/web-api/shapes';
import type { View } from '../../site/subjects/core/view';
import { assignmentId, deferralOf, offerOf, STATES, stateOf } from '../core/assignment';
import { CHOICE_REASONS, OBSTACLES } from '../core/codes';
import { subjectIn } from '../core/view';
import { type Assignment, how, withdrawal } from '../schema/assignment-schema';
import type { Pool } from '../schema/pool-schema';

/** An assignment in the web API and in webhooks. It never says why a person was passed over. */
export const assignmentAnswer = z.object({
  assignment: withDescription(z.string(), 'Its ID.'),
  state: z.enum(STATES),
  processing: withDescription(
    z.boolean(),
    'True while Baton has yet to choose a person, or to write the assignee to Jira.',
  ),
  workItem: z.object({ id: z.string(), key: z.string(), title: z.string(), url: z.string() }),
  pool: z.optional(z.object({ id: z.string(), name: z.string() })),
  rule: z.optional(z.object({ name: z.string(), version: z.number() })),
  assignee: z.optional(z.object({ id: z.string(), since: time, how })),
  offer: z.optional(z.object({ to: z.string(), round: z.number(), why: z.enum(CHOICE_REASONS), acceptBy: time })),
  suggested: withDescription(z.optional(z.string()), 'The account that the lead is asked to confirm.'),
  waiting: z.optional(z.object({ since: time, because: z.enum(OBSTACLES) })),
  deferred: withDescription(
    z.optional(z.object({ since: time, rule: z.string(), until: z.optional(time) })),
    'Set while a rule tells the work item to wait. Without `until`, the rule says “not yet”.',
  ),
  withdrawn: withDescription(z.optional(withdrawal), 'Why routing ended without a new assignee.'),
  jiraWrite: withDescription(
    z.optional(z.enum(['owed', 'done', 'forbidden'])),
    'Whether Jira has the assignee. `forbidden`: Baton lacks the permission to assign. The daily comparison tries again.',
  ),
  releasedAt: z.optional(time),
  closedAt: z.optional(time),
});
export type AssignmentAnswer = DeepReadonly<z.output<typeof assignmentAnswer>>;

export function toAssignmentAnswer(assignment: View<Assignment>): AssignmentAnswer {
  const { routing, holder, search, write, withdrawn, released, closed } = assignment;
  const { id, key, title, url } = subjectIn(assignment);
  const offer = offerOf(assignment);
  const deferral = deferralOf(assignment);
  return {
    assignment: assignmentId(id),
    state: stateOf(assignment),
    processing: search?.phase.type === 'due' || write?.status === 'owed',
    workItem: { id, key, title, url },
    pool: routing && { id: routing.pool, name: routing.poolName },
    rule: routing && { name: routing.ruleName, version: routing.table },
    assignee: holder && { id: holder.id, since: toIso(holder.since), how: holder.how },
    offer: offer && { to: offer.to, round: offer.round, why: offer.why, acceptBy: toIso(offer.until) },
    suggested: search?.phase.type === 'suggested' ? search.phase.to : undefined,
    waiting:
      search?.phase.type === 'waiting' ? { since: toIso(search.since), because: search.phase.obstacle } : undefined,
    deferred: deferral && {
      since: toIso(deferral.at),
      rule: deferral.ruleName,
      until: deferral.until === undefined ? undefined : toIso(deferral.until),
    },
    withdrawn,
    jiraWrite: write?.status,
    releasedAt: released && toIso(released.at),
    closedAt: closed && toIso(closed.at),
  };
}

/** A pool in the web API. It leaves out working hours and absences, which are personal. */
export const poolAnswer = z.object({
  id: z.string(),
  name: z.string(),
  lead: z.string(),
  members: withDescription(z.array(z.string()), 'Account IDs. The members of groups can be a day behind.'),
});

export const toPoolAnswer = ({ id, name, lead, members }: Pool): z.output<typeof poolAnswer> => ({
  id,
  name,
  lead,
  members: members.map((member) => member.id),
});
