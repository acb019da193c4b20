import { isExternal, type PersonId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { ApprovalRefusal } from './command';
import { isShownToCustomer } from './customer';
import { isDirect } from './direct';
import { isRespondingEditor, mayTakeOver } from './editors/edit-state';
import { realRequestersOf } from './editors/passive-editors';
import { mayVouch } from './editors/vouching';
import type { AdminRole, Approval, CommandCaller } from './model';
import { inScope } from './scope';
import { actingRequester, requestersOf } from './steps/stand-in';
import { hasNoSeat } from './steps/vacancies';

/**
 * Says who may manage an approval, such as by cancelling it or adding an approver. A caller can have several roles, and
 * acts in the most privileged one that has the power. What approvers and moderators may do follows from their seat in a
 * step instead.
 */

const REQUESTER_POWERS = ['remind', 'resubmit', 'cancel', 'restart', 'archive'] as const;
const ADMIN_POWERS = [...REQUESTER_POWERS, 'delete', 'close-vote', 'add', 'reassign'] as const;

const POWERS = {
  // `replace` is Replace everywhere. `close-vote-early` closes a vote as approved before its quorum has voted.
  'jira-admin': [...ADMIN_POWERS, 'replace', 'remove', 'move-due-date', 'close-vote-early'],
  /** A script with the token of a Jira admin. */
  token: ADMIN_POWERS,
  'space-admin': ADMIN_POWERS,
  /** A space admin who started approvals on all existing pages of the space, which is called a run. */
  'run-admin': ['add', 'reassign'],
  /** The requester of a direct request, who chose the approvers without a saved definition. */
  'direct-requester': ['add', 'reassign', 'remove', 'move-due-date'],
  requester: REQUESTER_POWERS,
  /** The definition's owner can respond for a customer who doesn't. */
  'portal-owner': ['resubmit'],
  /** An editor or the owner of a page that needs approval again. */
  editor: ['restart'],
  /** A person who can vouch for an approver's edit, which has left too few approvers. */
  voucher: ['restart'],
  /** An editor whose edit the request is about. */
  'responding-editor': ['resubmit'],
} as const;

export type Role = keyof typeof POWERS;
export type Power = (typeof POWERS)[Role][number];

export const JIRA_ADMIN: AdminRole = { type: 'jira-admin' };

export const may = (approval: Approval, by: CommandCaller, power: Power, step?: number): boolean =>
  roleWith(approval, by, power, step) !== undefined;

/** A stand-in acts from a notice that was forwarded to them. The approval's record doesn't know of that. */
export type Retrier = { readonly id: PersonId; readonly isStandIn?: boolean };

/** The people who get the notice about a failed action. Admins try again in History. */
export const mayRetry = ({ requester, definition }: Approval, { id, isStandIn = false }: Retrier): boolean =>
  isStandIn || id === requester || id === definition.owner;

/** The caller's most privileged role that has this power. */
const roleWith = (approval: Approval, by: CommandCaller, power: Power, step?: number): Role | undefined =>
  rolesOf(approval, by, power, step).find((role) => POWERS[role].some((granted) => granted === power));

/** The caller's roles in this approval, most privileged first. `step` is the step that they want to change. */
function rolesOf(approval: Approval, caller: CommandCaller, power: Power, step?: number): readonly Role[] {
  const { requester, definition } = approval;
  // The definition's owner is the acting requester if a portal request's own requester can't open the work item.
  const isRequester = caller.id === requester || caller.id === actingRequester(approval);

  const roles: Role[] = [];
  if (caller.role !== undefined && adminRoleApplies(approval, caller.id, caller.role, power))
    roles.push(caller.role.type);
  if (repairsOwnRun(approval, caller, power, step)) roles.push('run-admin');
  if (isRequester && isDirect(definition)) roles.push('direct-requester');
  if (isRequester) roles.push('requester');
  if (caller.id === definition.owner && isShownToCustomer(approval)) roles.push('portal-owner');
  if (mayTakeOver(approval, caller.id)) roles.push('editor');
  if (mayVouch(approval, caller.id)) roles.push('voucher');
  if (isRespondingEditor(approval, caller.id)) roles.push('responding-editor');
  return roles;
}

/**
 * A space admin counts as an admin only within the definition's scope, and only in other people's requests. Otherwise,
 * they could pick their own approvers. `requestersOf` includes former requesters. An admin who has only edited the
 * subject keeps the powers that any requester has.
 */
function adminRoleApplies(approval: Approval, id: CommandCaller['id'], role: AdminRole, power: Power): boolean {
  if (role.type !== 'space-admin') return true;
  const isRequesterPower = REQUESTER_POWERS.some((each) => each === power);
  const requesters = isRequesterPower ? realRequestersOf(approval) : requestersOf(approval);
  return !requesters.includes(id) && inScope(role.scope, role.subject);
}

/**
 * A space's admin is the requester of every approval in their run over its existing pages, but may still hand a stuck
 * step to a colleague. They add a person only if there is no seat to reassign.
 */
function repairsOwnRun({ runBy, steps }: Approval, { id, role }: CommandCaller, power: Power, index?: number): boolean {
  if (id !== runBy || role?.type !== 'space-admin' || !inScope(role.scope, role.subject)) return false;
  const step = index === undefined ? undefined : steps[index];
  return step?.status === 'open' && step.deadlock !== undefined && (power !== 'add' || hasNoSeat(step));
}

/**
 * The requester answers the approvers' questions. So do the editors whose edits the request is about, and anyone who may
 * submit again for a portal customer.
 */
export const mayAnswer = (approval: Approval, id: PersonId, role?: AdminRole): boolean =>
  id === actingRequester(approval) ||
  isRespondingEditor(approval, id) ||
  (!isExternal(id) && isShownToCustomer(approval) && may(approval, { id, role }, 'resubmit'));

/** The role that lets the caller give a seat to `to`. Ignores any rights that come from the caller's own seat. */
export function roleForGivingSeat(
  approval: Approval,
  by: CommandCaller,
  power: 'add' | 'reassign',
  to: PersonId,
  step: number,
): Result<Role, ApprovalRefusal> {
  const role = roleWith(approval, by, power, step);
  if (role === undefined) return err('not-allowed');
  const refusal = roleLimitRefusal(role, approval, by, to);
  return refusal === undefined ? ok(role) : err(refusal);
}

function roleLimitRefusal(
  role: Role,
  approval: Approval,
  by: CommandCaller,
  to: PersonId,
): ApprovalRefusal | undefined {
  if (isExternal(to)) return addressRefusal(role, by);
  // A token acts as its creator (`by.id`). It can't decide an approval, and can't give its creator a seat to do so.
  if (role === 'token' && to === by.id) return 'token-creator';
  // A space admin can't give a seat to themselves or a requester. The exception is the space's own definition, in
  // which they could name anyone anyway.
  const isLimited = role === 'run-admin' || (role === 'space-admin' && approval.definition.space === undefined);
  return isLimited && (to === by.id || requestersOf(approval).includes(to)) ? 'needs-jira-admin' : undefined;
}

/** An email address could belong to anyone, so a person who can add one could use it to decide themselves. */
function addressRefusal(role: Role, by: CommandCaller): ApprovalRefusal | undefined {
  if (role === 'jira-admin' || role === 'token') return undefined;
  if (role !== 'space-admin' || by.role?.type !== 'space-admin') return 'address-needs-admin';
  return by.role.allowsExternal ? undefined : 'address-needs-jira-admin';
}

/**
 * An outsider is an approver who is shown the content although they can't open the subject. They see what an approver
 * by email sees, so making one takes the same right.
 */
export function mayMakeOutsiders(approval: Approval, by: CommandCaller): boolean {
  const role = roleWith(approval, by, 'add');
  return role !== undefined && addressRefusal(role, by) === undefined;
}
