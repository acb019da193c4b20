import type { AccountId } from '../../../base/shared/brand';
import { isOutdatedByEdits, isSameContent } from '../approval';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import type { Approval } from '../model';
import type { CarriedOver } from '../steps/chosen';
import { withRequester } from '../steps/stand-in';
import { lastApprovedBefore } from '../verdict/after-edit';
import { seriesIdOf } from '../verdict/verdict';
import { awaitsRevision, editorsOf, hasFailed, isRequestedByHand, mayTakeOver } from './edit-state';
import { asRequestAfterEdit, authorsKnownTo, withEditors } from './editors';

/** What the next request takes over from an edited page: its requester, and the editors whom its steps may exclude. */

/** It replaces these parts of `carriedOver`. */
export type NextRequester = CarriedOver & { readonly requester: AccountId };

/** A restart keeps its requester, who could otherwise approve their own request. After an edit, others can take over. */
export function restartedBy(former: Approval, by: AccountId): NextRequester {
  const { requester, status, edited, firstRequester } = former;
  // Request now only brings the renewal forward, so it excludes the same people.
  const isEarlyRenewal = edited?.renewAt !== undefined && edited.by.some(({ id }) => id === by);
  if ((by !== requester || isEarlyRenewal) && mayTakeOver(former, by)) return takenOverBy(former, by);
  const hasApprovedEditors = status === 'approved' && edited !== undefined && firstRequester !== undefined;
  return hasApprovedEditors ? { requester, formerRequesters: undefined } : { requester };
}

/** Those who asked for content that was approved have no part in the new request. */
export const takenOverBy = (former: Approval, requester: AccountId): NextRequester => ({
  requester,
  formerRequesters: former.status === 'approved' ? undefined : withRequester(former, requester).formerRequesters,
  firstRequester: former.firstRequester ?? former.requester,
  note: undefined,
  due: undefined,
});

/** A renewal at the end of the validity excludes no editor of content that was approved. */
export function renewedByValidity(former: Approval): NextRequester {
  const { requester, formerRequesters, firstRequester, subject } = former;
  if (firstRequester !== undefined) return { requester: firstRequester, formerRequesters: undefined };
  const wasRequestedByHand = (subject.kind === 'page' && isRequestedByHand(former)) || undefined;
  return { requester, formerRequesters, wasRequestedByHand };
}

/** Whether several people, or Baton, may each request approval again. */
export const hasSharedTurn = (approval: Approval): boolean =>
  hasFailed(approval) ? approval.afterEdit !== undefined : approval.edited !== undefined && isOutdatedByEdits(approval);

/** They all use this ID for their request, so that they start one approval between them. */
export const turnRequestIdOf = ({ id, edited, resumedAt }: Approval): string =>
  ['turn', id, edited?.since, edited?.after, resumedAt].join(':');

/** Gives a new approval of a page the editors since its last one. Its first read adds those whom that one has missed. */
export function withInheritedEditors<A extends Approval>(started: A, others: readonly Approval[]): A {
  const approved = started.subject.kind === 'page' ? lastApprovedBefore(started, others) : undefined;
  if (approved === undefined) return started;
  const content = closingContent(approved);
  const isSame = isSameContent(content, started.basis);
  if (!isOutdatedByEdits(approved)) return isSame ? started : withEditors(started, editorsOf(approved));

  const request = { ...started, approvedBefore: content.version };
  if (!isSame && mayBeOutdated(approved, started)) return withEditsOf(approved, asRequestAfterEdit(request));
  // The approved text is back, but the request about its edit still stands in the way.
  const former = others.find(({ id }) => id === started.follows);
  const isRefused = others.some((each) => seriesIdOf(each) === seriesIdOf(started) && awaitsRevision(each));
  const isRestored =
    approved.edited !== undefined || isRefused || (former?.afterEdit !== undefined && former.status !== 'approved');
  return isRestored ? asRequestAfterEdit(request) : request;
}

function withEditsOf<A extends Approval>(approved: Approval, request: A): A {
  const { requester, definition, automatic } = request;
  const editors = editorsOf(approved);
  // An editor who uses the form instead of Request again takes over just the same.
  const takesOver =
    !isDirect(definition) && requester !== approved.requester && editors.some(({ id }) => id === requester);
  const firstRequester = takesOver ? (approved.firstRequester ?? approved.requester) : request.firstRequester;
  return withEditors({ ...request, firstRequester, authorsKnownTo: authorsKnownTo(approved) }, editors, !automatic);
}

/** The approval may have yet to hear of a new version. If it ignores minor edits, it may have heard and not minded. */
const mayBeOutdated = (approved: Approval, { basis }: Approval): boolean =>
  approved.outdatedAt !== undefined ||
  (!approved.terms.changes.ignoreMinorEdits && basis.version !== authorsKnownTo(approved));

/** An edit must not wipe out who has objected to the `failed` request since, or who was replaced in it. */
export function withPeopleOf(failed: Approval | undefined, approved: Approval): Approval {
  if (failed === undefined || seriesIdOf(failed) !== seriesIdOf(approved)) return approved;
  const { steps, chosen, objectors } = failed;
  return { ...approved, steps, chosen, objectors };
}
