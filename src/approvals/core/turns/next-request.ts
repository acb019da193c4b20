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

/**
 * What the next request takes over from an edited page: its requester, and the editors whom its steps may exclude.
 *
 * A step that excludes the requester also excludes the `formerRequesters`, who can include editors. `firstRequester` is
 * set once an edit has led to a request, and is the person who was the requester before that. If Ann got the page
 * approved, and Ben and Cleo edit it, Ben can take over: Ann is then `firstRequester`, and Cleo a former requester.
 *
 * `edited` is on an approved approval: who has edited since, and when Baton will ask again (`renewAt`). `afterEdit` is
 * on the request about those edits. Its editors count as requesters only if it also has a `firstRequester`.
 */

/** Overrides what `carriedOver` passes on to the new approval. An explicit `undefined` clears a member. */
export type NextRequester = CarriedOver & { readonly requester: AccountId };

/** A restart keeps its requester, who could otherwise approve their own request. After an edit, others can take over. */
export function restartedBy(former: Approval, by: AccountId): NextRequester {
  const { requester, status, edited, firstRequester } = former;
  // An editor's "Request now" only brings the planned renewal forward, so it excludes the same people.
  const isEarlyRenewal = edited?.renewAt !== undefined && edited.by.some(({ id }) => id === by);
  if ((by !== requester || isEarlyRenewal) && mayTakeOver(former, by)) return takenOverBy(former, by);
  // Editors whose edits were approved no longer count as requesters.
  const hasApprovedEditors = status === 'approved' && edited !== undefined && firstRequester !== undefined;
  return hasApprovedEditors ? { requester, formerRequesters: undefined } : { requester };
}

/** Makes an editor or the page's owner the requester. Earlier requesters stay excluded, unless their request passed. */
export const takenOverBy = (former: Approval, requester: AccountId): NextRequester => ({
  requester,
  formerRequesters: former.status === 'approved' ? undefined : withRequester(former, requester).formerRequesters,
  firstRequester: former.firstRequester ?? former.requester,
  note: undefined,
  due: undefined,
});

/**
 * A renewal at the end of the validity keeps the requester. If an editor had taken over, it goes back to the first
 * requester, and no longer excludes the editors, whose content was approved.
 */
export function renewedByValidity(former: Approval): NextRequester {
  const { requester, formerRequesters, firstRequester, subject } = former;
  if (firstRequester !== undefined) return { requester: firstRequester, formerRequesters: undefined };
  // If a person made the request, they stay the page's contact. Otherwise, that is the page's owner: see `contactOf`.
  const wasRequestedByHand = (subject.kind === 'page' && isRequestedByHand(former)) || undefined;
  return { requester, formerRequesters, wasRequestedByHand };
}

/** Whether several people, or Baton, may each request approval again. */
export const hasSharedTurn = (approval: Approval): boolean =>
  hasFailed(approval) ? approval.afterEdit !== undefined : approval.edited !== undefined && isOutdatedByEdits(approval);

/** The request ID for everyone who shares a turn, so that they start only one approval between them. */
export const turnRequestIdOf = ({ id, edited, resumedAt }: Approval): string =>
  ['turn', id, edited?.since, edited?.after, resumedAt].join(':');

/** Gives a page's new approval the editors since the last approved one. Its first read adds any that are missing. */
export function withInheritedEditors<A extends Approval>(started: A, others: readonly Approval[]): A {
  const approved = started.subject.kind === 'page' ? lastApprovedBefore(started, others) : undefined;
  if (approved === undefined) return started;
  const approvedContent = closingContent(approved);
  const isEdited = !isSameContent(approvedContent, started.basis);
  const canEditsOutdate = isOutdatedByEdits(approved);
  if (!canEditsOutdate) return isEdited ? withEditors(started, editorsOf(approved)) : started;

  // With `approvedBefore`, an edit while this request is open also gives it `afterEdit`, unless the edit is minor.
  const request = { ...started, approvedBefore: approvedContent.version };
  if (isEdited && mayBeOutdated(approved, started)) return withEditsOf(approved, asRequestAfterEdit(request));
  // Even if the approved text is back, this request may be needed only because of an earlier edit.
  const isAboutEarlierEdit = approved.edited !== undefined || followsUnapprovedEdit(started, others);
  return isAboutEarlierEdit ? asRequestAfterEdit(request) : request;
}

/** Whether an earlier request about an edit is being restarted, or has failed and still awaits a revision. */
function followsUnapprovedEdit(started: Approval, others: readonly Approval[]): boolean {
  const predecessor = others.find(({ id }) => id === started.follows);
  if (predecessor?.afterEdit !== undefined && predecessor.status !== 'approved') return true;
  return others.some((other) => seriesIdOf(other) === seriesIdOf(started) && awaitsRevision(other));
}

function withEditsOf<A extends Approval>(approved: Approval, request: A): A {
  const { requester, definition, automatic } = request;
  const editors = editorsOf(approved);
  // An editor who uses the form instead of Request again takes over just the same.
  const takesOver =
    !isDirect(definition) && requester !== approved.requester && editors.some(({ id }) => id === requester);
  const firstRequester = takesOver ? (approved.firstRequester ?? approved.requester) : request.firstRequester;
  // If Ben chooses Cleo as an approver after she has edited, that edit doesn't make her count as a requester.
  const keepsChosenApprovers = !automatic;
  return withEditors(
    { ...request, firstRequester, authorsKnownTo: authorsKnownTo(approved) },
    editors,
    keepsChosenApprovers,
  );
}

/**
 * Whether the approval is outdated, or has yet to see the page version of the new request. If it ignores minor edits, a
 * newer version proves nothing, because it may have seen and ignored that one.
 */
const mayBeOutdated = (approved: Approval, { basis }: Approval): boolean =>
  approved.outdatedAt !== undefined ||
  (!approved.terms.changes.ignoreMinorEdits && basis.version !== authorsKnownTo(approved));

/**
 * Copies the people of a later, failed request, so that an edit doesn't wipe out who objected or was replaced there.
 */
export function withPeopleOf(failed: Approval | undefined, approved: Approval): Approval {
  if (failed === undefined || seriesIdOf(failed) !== seriesIdOf(approved)) return approved;
  const { steps, chosen, objectors } = failed;
  return { ...approved, steps, chosen, objectors };
}
