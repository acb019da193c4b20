import { type Instant, toAccountId } from '../../base/shared/brand';
import type { RefusedClick } from '../../messaging/bridge/engine';
import type { SlackIdentity } from '../../site/people/trust';
import type { ApprovalRefusal } from '../core/command';
import { reassign } from '../core/commands/manage-approvers';
import type { PendingApproval } from '../core/model';
import { hasOutsideSeat } from '../core/steps/outsiders';
import { hasSayIn } from '../core/steps/replaceable';
import { mayPassLater } from '../core/submit';
import { refused } from '../notify/slack/answers';
import type { SlackCommand } from '../schema/submission-schema';
import type { StoredApproval } from '../store/store';

/**
 * Tries a submitted reassignment on the stored approval, so that a refused form stays open with the reason. What only
 * Jira or Confluence can tell, such as a person's access, is still refused later, in a message.
 */

type Reassignment = Extract<SlackCommand, { type: 'reassign-in-slack' }>;

export async function findReassignRefusal(
  trust: Pick<SlackIdentity, 'loadKnownAccount'>,
  { state: approval, submitted = [], commands: appliedIds }: StoredApproval,
  command: Reassignment,
  { id, receivedAt }: { readonly id: string; readonly receivedAt: Instant },
): Promise<RefusedClick | undefined> {
  // Clicks that wait for their check may change the answer, and a repeated submission has had its own.
  if (approval.status !== 'pending' || submitted.length > 0 || appliedIds.includes(id)) return undefined;
  const { by, step, team, user, reason } = command;
  // The ID of a Slack user whose account is unknown stands in for someone who has no part in the approval.
  const to = (await trust.loadKnownAccount(team, user)) ?? toAccountId(user);
  const refusal = refusalOf(approval, command, to, receivedAt);
  if (refusal === undefined || mayPassLater(approval, step, refusal)) return undefined;
  return refused(refusal, { approval, step, by }, reason);
}

function refusalOf(
  approval: PendingApproval,
  { by, step, reason, asksFirst }: Reassignment,
  to: Reassignment['by'],
  at: Instant,
): ApprovalRefusal | undefined {
  const tried = reassign(approval, { type: 'reassign', by: { id: by }, step, from: by, to, active: true, reason }, at);
  if (!tried.ok) return tried.error;
  // An outsider doesn't learn who is asked in other steps without a fresh check of their seat.
  if (!asksFirst || hasOutsideSeat(approval, by)) return undefined;
  return approval.steps.some((other, index) => index !== step && hasSayIn(other, to)) ? 'second-step' : undefined;
}
