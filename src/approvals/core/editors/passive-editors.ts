import type { AccountId, PersonId } from '../../../base/shared/brand';
import type { Approval } from '../model';
import { actingRequester, requestersOf, unapprovedEditorsOf } from '../steps/stand-in';

/**
 * A "passive" editor counts as a requester only because of an edit: they never requested approval or submitted again.
 * That includes the editor in whose name Baton started a renewal. Only a passive editor can be vouched for.
 */

export type PassiveEditor = NonNullable<Approval['passiveEditors']>[number];

/** Edits that are ignored make no one a requester. */
export const excludesEditorsAsRequesters = ({ steps, terms }: Approval): boolean =>
  terms.changes.onChange !== 'ignore' && steps.some(({ exclude }) => exclude.includes('requester'));

/** Whatever its steps exclude, a request that an edit has led to is its editors' request too. */
export const countsEditorsAsRequesters = (approval: Approval): boolean =>
  excludesEditorsAsRequesters(approval) || (approval.afterEdit !== undefined && approval.firstRequester !== undefined);

export const passiveEditorsOf = (approval: Approval): readonly PassiveEditor[] =>
  approval.passiveEditors ?? inOlderRecord(approval);

/**
 * Only in format 2 and earlier, a renewal can lack the list. Its editors are known to be passive if no one can have
 * submitted again.
 */
function inOlderRecord(approval: Approval): readonly PassiveEditor[] {
  const { afterEdit, requesterSince, replies = [], steps, editors = [], firstRequester: voucher } = approval;
  if (afterEdit !== 'renewal' || requesterSince !== undefined || replies.length > 0) return [];
  const mayHaveBeenReturned = steps.some(({ approvers }) => approvers.some((seat) => seat.hasObjected || seat.earlier));
  return mayHaveBeenReturned ? [] : editors.filter(({ id }) => id !== voucher).map(({ id }) => ({ id, voucher }));
}

/** Makes editors count as requesters. One who is listed already keeps the voucher of their first edit. */
export function countedAsRequesters(
  approval: Approval,
  editors: readonly AccountId[],
  voucher: AccountId | undefined,
): Pick<Approval, 'formerRequesters' | 'passiveEditors'> {
  const passive = passiveEditorsOf(approval);
  const known = new Set([...requestersOf(approval), ...passive.map(({ id }) => id)]);
  const added = [...new Set(editors)].filter((id) => !known.has(id)).map((id) => ({ id, voucher }));
  return {
    formerRequesters: [...new Set([...(approval.formerRequesters ?? []), ...editors])],
    passiveEditors: [...passive, ...added],
  };
}

/** The list once this person has asked for approval themselves. */
export const passiveEditorsBesides = (approval: Approval, person: AccountId): readonly PassiveEditor[] =>
  passiveEditorsOf(approval).filter(({ id }) => id !== person);

/** Vouching covers one content in one request. */
export const withoutVouching = (editors: readonly PassiveEditor[]): readonly PassiveEditor[] =>
  editors.map(({ id, voucher }) => ({ id, voucher }));

/**
 * The former requesters whom the next request keeps. An approval frees the editors whose edits it has approved, unless
 * it is the request that those edits led to.
 */
export function lastingRequestersOf(approval: Approval): Approval['formerRequesters'] {
  const { status, firstRequester, formerRequesters } = approval;
  if (status !== 'approved' || firstRequester !== undefined) return formerRequesters;
  const real = realRequestersOf(approval);
  const lasting = formerRequesters?.filter((id) => real.includes(id));
  return lasting?.length ? lasting : undefined;
}

/** The definition's owner asks for a portal customer who can't open the work item, unless the owner has edited it. */
export const asksAsRequester = (approval: Approval, person: PersonId): boolean =>
  person === approval.requester ||
  (person === actingRequester(approval) && !unapprovedEditorsOf(approval).some((id) => id === person));

/** The requesters who have really asked, and stay excluded even after vouching. */
export function realRequestersOf(approval: Approval): readonly AccountId[] {
  const passive = new Set(passiveEditorsOf(approval).map(({ id }) => id));
  return requestersOf(approval).filter((id) => !passive.has(id));
}
