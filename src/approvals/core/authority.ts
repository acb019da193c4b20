import { isExternal, type PersonId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { ApprovalRefusal } from './command';
import { isShownToCustomer } from './customer';
import { isDirect } from './direct';
import type { AdminRole, Approval, CommandCaller } from './model';
import { inScope } from './scope';
import { actingRequester, requestersOf } from './steps/stand-in';
import { hasNoSeat } from './steps/vacancies';
import { mayTakeOver } from './turns/edit-state';

/** Who may manage an approval. What approvers and moderators may do follows from their seat in a step instead. */

const REQUESTER = ['remind', 'resubmit', 'cancel', 'restart', 'archive'] as const;
const ADMIN = [...REQUESTER, 'delete', 'close-vote', 'add', 'reassign'] as const;

const POWERS = {
  'jira-admin': [...ADMIN, 'replace', 'remove', 'move-due-date', 'close-vote-early'],
  token: ADMIN,
  'space-admin': ADMIN,
  'run-admin': ['add', 'reassign'],
  'direct-requester': ['add', 'reassign', 'remove', 'move-due-date'],
  requester: REQUESTER,
  /** The definition's owner can respond for a customer who doesn't. */
  'portal-owner': ['resubmit'],
  /** An editor or the owner of a page that needs approval again. */
  editor: ['restart'],
} as const;

export type Role = keyof typeof POWERS;
export type Power = (typeof POWERS)[Role][number];

export const JIRA_ADMIN: AdminRole = { type: 'jira-admin' };

/** The caller's roles in this approval, most privileged first. `step` is the step that they want to change. */
function rolesOf(approval: Approval, { id, role }: CommandCaller, power: Power, step?: number): readonly Role[] {
  const { requester, definition } = approval;
  const isRequester = id === requester || id === actingRequester(approval);
  const isVoid =
    role?.type === 'space-admin' && (requestersOf(approval).includes(id) || !inScope(role.scope, role.subject));
  const own: readonly Role[] = isDirect(definition) ? ['direct-requester', 'requester'] : ['requester'];
  const ofRun: readonly Role[] = repairsOwnRun(approval, { id, role }, power, step) ? ['run-admin'] : [];
  const ofPortal: readonly Role[] = id === definition.owner && isShownToCustomer(approval) ? ['portal-owner'] : [];
  const ofPage: readonly Role[] = mayTakeOver(approval, id) ? ['editor'] : [];
  const asAdmin = role === undefined || isVoid ? [] : [role.type];
  return [...asAdmin, ...ofRun, ...(isRequester ? own : []), ...ofPortal, ...ofPage];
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

/** The caller's most privileged role that has this power. */
const roleWith = (approval: Approval, by: CommandCaller, power: Power, step?: number): Role | undefined =>
  rolesOf(approval, by, power, step).find((role) => POWERS[role].some((each) => each === power));

export const may = (approval: Approval, by: CommandCaller, power: Power, step?: number): boolean =>
  roleWith(approval, by, power, step) !== undefined;

/** Anyone who may submit again for a customer may also answer for them. */
export const mayAnswer = (approval: Approval, id: PersonId, role?: AdminRole): boolean =>
  id === actingRequester(approval) ||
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
  if (role === 'token' && to === by.id) return 'token-creator';
  // A space's definition applies only in that space, and its admins could name anyone in the definition anyway.
  const isLimited = role === 'run-admin' || (role === 'space-admin' && approval.definition.space === undefined);
  return isLimited && (to === by.id || requestersOf(approval).includes(to)) ? 'needs-jira-admin' : undefined;
}

/** An email address could belong to anyone, so a person who can add one could use it to decide themselves. */
function addressRefusal(role: Role, by: CommandCaller): ApprovalRefusal | undefined {
  if (role === 'jira-admin' || role === 'token') return undefined;
  if (role !== 'space-admin' || by.role?.type !== 'space-admin') return 'address-needs-admin';
  return by.role.allowsExternal ? undefined : 'address-needs-jira-admin';
}

/** An outsider sees what an email address sees, so making one takes the same right. */
export function mayMakeOutsiders(approval: Approval, by: CommandCaller): boolean {
  const role = roleWith(approval, by, 'add');
  return role !== undefined && addressRefusal(role, by) === undefined;
}
