import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import { isDeleted, isOutOfReach, isRenewal, isSubjectGone, renewalTimeOf } from '../approval';
import { withOwner } from '../customer';
import {
  awaitsRequest,
  awaitsRevision,
  contactOf,
  editorsWhoMayTakeOver,
  isShelvedOrSuspended,
  mayTakeOver,
} from '../editors/edit-state';
import { awaitsCancelling, mayVouch } from '../editors/vouching';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval } from '../model';
import { actingRequester } from '../steps/stand-in';
import { unrenewedApprovalOf } from '../verdict/verdict';
import { isDeferred } from './renewal-obstacles';
import { requesterAndPortalOwner, requesterTurnsOf, turnsFor } from './requester-turns';
import type { ApprovalTurn, TurnTask } from './turn';

/**
 * A closed approval can still give people a turn: its subject was edited or hidden, it expired, or its validity ends.
 * `listing` has its notes about the subject's other approvals, such as that a newer one has taken over. The "contact"
 * looks after the subject between approvals, and is the requester or the page's owner.
 *
 * A turn `isShared` if someone else is responsible too, so that its person needs no stand-in. `withOwner` is about the
 * definition's owner, not the page's: it adds them if the approval is shown to a customer.
 */

/** The part of `turnsOf` for an approval that has an outcome. */
export const closedTurnsOf = (approval: ClosedApproval): readonly ApprovalTurn[] =>
  isDeleted(approval) ? [] : [...subjectTurnsOf(approval), ...expiryTurns(approval), ...validityTurns(approval)];

/** The turns about an edit, or about a subject that Baton can't read. */
export function subjectTurnsOf(approval: Approval): readonly ApprovalTurn[] {
  if (approval.status === 'pending' || isShelvedOrSuspended(approval)) return [];
  // If Ann edits an approved page, its approval awaits a new request. A failed request awaits a revision.
  if (awaitsRevision(approval)) return firstPerPerson(revisionTurns(approval));
  if (!awaitsRequest(approval)) return accessTurns(approval);
  const isRenewalPlanned = approval.edited?.renewAt !== undefined;
  return isRenewalPlanned ? editorTurns(approval, 'renew') : firstPerPerson(requestTurns(approval));
}

/** Returns `turns.changed` if the turns differ, which has the notices planned again. */
export function turnEvents(before: Approval, after: Approval): readonly ApprovalEvent[] {
  // Archiving the page or the definition suspends this approval, which also ends a later failed request's turns.
  const affectsFailedRequest = after.listing?.failed !== undefined && before.isSuspended !== after.isSuspended;
  return affectsFailedRequest || serializeTurns(before) !== serializeTurns(after) ? [{ type: 'turns.changed' }] : [];
}

/**
 * Whether a new listing ends some of an approval's turns, or brings some back. A new listing adds no event, so the
 * result is kept in `listing.turnChange` until `process/series-marks.ts` has requested the update of the notices.
 */
export function turnChangeBy(listing: Approval['listing'], before: Approval): 'ended' | 'back' | undefined {
  const after = { ...before, listing };
  const countTurns = (approval: Approval) => subjectTurnsOf(approval).length + requesterTurnsOf(approval).length;
  if (countTurns(after) > countTurns(before)) return 'back';
  // A stuck step's turn passes between its vouchers and the requester, who may have no notice yet.
  if (before.steps.some((step) => awaitsCancelling(before, step) !== awaitsCancelling(after, step))) return 'back';
  // The outcome of an unanswered renewal says whether the approval before it is still valid, and must be redrawn.
  if (stillValidUntil(before) !== stillValidUntil(after)) return 'back';
  // A change that is still waiting must survive this listing, or its notices would never be updated.
  const unannouncedChange = before.listing?.turnChange;
  if (unannouncedChange !== undefined) return unannouncedChange;
  return serializeTurns(before) === serializeTurns(after) ? undefined : 'ended';
}

/** For a renewal that ended unanswered, the end of the validity of the approval before it, while that still holds. */
export function stillValidUntil(approval: Approval): Instant | undefined {
  const earlier = unrenewedApprovalOf(approval);
  return earlier?.state === 'approved' ? earlier.validUntil : undefined;
}

const serializeTurns = (approval: Approval): string =>
  JSON.stringify(approval.status === 'pending' ? requesterTurnsOf(approval) : closedTurnsOf(approval));

/**
 * Who hears that the validity ends. That is the requester, unless they only became one by editing the page, in which
 * case `firstRequester` is set.
 */
const validityContactOf = (approval: Approval): AccountId =>
  approval.firstRequester === undefined ? actingRequester(approval) : contactOf(approval);

/** Who hears of a request's problems. For a renewal at the end of the validity, that is who hears of that end. */
export const problemContactOf = (approval: Approval): AccountId =>
  isRenewal(approval) ? validityContactOf(approval) : actingRequester(approval);

/** Who hears that a step waits for these absent people, among whom the requester may be. Undefined if no one is left. */
export const absenceContactOf = (approval: Approval, absent: readonly PersonId[]): AccountId | undefined =>
  [problemContactOf(approval), approval.firstRequester, approval.definition.owner].find(
    (id) => id !== undefined && !absent.includes(id),
  );

/**
 * A turn for each member of Confluence who has edited the page since the current turn began. It begins anew if the
 * automatic renewal fails, or if the page or the definition comes back from the archive (`resumedAt`).
 */
function editorTurns({ edited, resumedAt = 0 }: ClosedApproval, task: TurnTask): readonly ApprovalTurn[] {
  const renewalFailedAt = edited?.notRenewed?.at ?? 0;
  return (edited?.by ?? []).flatMap(({ id: who, isMember, since: firstEditAt }) => {
    if (!isMember || firstEditAt === undefined) return [];
    return [{ who, task, step: 0, since: Math.max(firstEditAt, renewalFailedAt, resumedAt), isShared: true }];
  });
}

/** The turns to request approval again after an edit. */
function requestTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { edited, outdatedAt = 0, resumedAt = 0, subject } = approval;
  const task = 'replace-outdated';
  const since = Math.max(edited?.since ?? outdatedAt, edited?.notRenewed?.at ?? 0, resumedAt);
  // Baton records editors and an owner only for pages.
  if (subject.kind === 'work-item')
    return turnsFor(approval, requesterAndPortalOwner(approval), { task, step: 0, since });
  const eligibleEditors = new Set<PersonId>([approval.requester, ...editorsWhoMayTakeOver(approval)]);
  return [
    contactTurn(approval, contactWhoMayRequest(approval), { task, since }),
    ...editorTurns(approval, task).filter(({ who }) => eligibleEditors.has(who)),
  ];
}

/** The turns to improve or undo an edit that wasn't approved. A requester who cancelled needs no notice of that. */
function revisionTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { requester, closedAt: since, cancelled, editors = [] } = approval;
  const revision = { task: 'revise', step: 0, since } as const;
  const members = editors.flatMap(({ id, isMember }) => (isMember ? [id] : []));
  const sharedTurns = [requester, ...members].map((who) => ({ ...revision, who, isShared: true }));
  return [{ ...revision, who: contactOf(approval) }, ...sharedTurns].map((turn) => ({
    ...turn,
    isSilent: turn.who === requester && cancelled === 'by-requester',
  }));
}

/** An editor or the page's owner may take over as the requester, unless that would cost a step its approvers. */
const mayRequestAgain = (approval: Approval, person: AccountId): boolean =>
  person === approval.requester || mayTakeOver(approval, person) || mayVouch(approval, person);

/** An owner who is a chosen approver can't request approval, so the turn stays with the requester. */
function contactWhoMayRequest(approval: Approval): AccountId {
  const contact = contactOf(approval);
  return mayRequestAgain(approval, contact) ? contact : approval.requester;
}

/** The turn of a page's new owner begins when Baton learns of them. */
function contactTurn(
  { pageOwner, requester }: Approval,
  who: AccountId,
  { task, since }: { task: TurnTask; since: Instant },
): ApprovalTurn {
  const isAsOwner = who === pageOwner?.id && who !== requester;
  return { who, task, step: 0, since: isAsOwner ? Math.max(since, pageOwner.since) : since };
}

/** The contact may be an editor too. Their turn as the contact comes first, and is the one that they keep. */
function firstPerPerson(turns: readonly ApprovalTurn[]): readonly ApprovalTurn[] {
  const byPerson = new Map<PersonId, ApprovalTurn>();
  for (const turn of turns) if (!byPerson.has(turn.who)) byPerson.set(turn.who, turn);
  return [...byPerson.values()];
}

/** Lost access matters only while the approval says that the subject is approved. */
function accessTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { status, unreadable, outdatedAt, validity, listing, subject } = approval;
  const isInForce = status === 'approved' && outdatedAt === undefined && validity !== 'lapsed' && !listing?.replacedBy;
  if (unreadable === undefined || !isInForce) return [];
  const who = subject.kind === 'page' ? contactOf(approval) : actingRequester(approval);
  return [{ who, task: 'allow-check', step: 0, since: unreadable.since }];
}

/** The turns to repeat an expired request. One about an edit (`afterEdit`) is left to `revisionTurns`. */
function expiryTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { status, afterEdit, listing, closedAt } = approval;
  if (status !== 'expired' || afterEdit !== undefined || listing?.isRequestedAgain || isSubjectGone(approval))
    return [];
  return turnsFor(approval, withOwner(approval, problemContactOf(approval)), {
    task: 'replace-expired',
    step: 0,
    since: closedAt,
  });
}

/**
 * Whether no one has to act when the validity ends: a newer approval has taken over, a rejection has already ended this
 * one, or the subject is archived, or out of Baton's reach.
 */
export const endsQuietly = (approval: ClosedApproval): boolean =>
  approval.listing?.isRenewed === true ||
  approval.listing?.setAside === 'overruled' ||
  isDeferred(approval.notRenewed) ||
  isOutOfReach(approval);

/** The turns to request approval again because the renewal couldn't start, or the approval has lapsed. */
function validityTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { validUntil, validity, notRenewed, listing } = approval;
  if (validUntil === undefined || endsQuietly(approval)) return [];
  const contact = validityContactOf(approval);
  const turnsAbout = (task: TurnTask, since: Instant): readonly ApprovalTurn[] =>
    turnsFor(approval, withOwner(approval, contact), contactTurn(approval, contact, { task, since }));
  return [
    ...(notRenewed === undefined ? [] : turnsAbout('replace-ending', renewalTimeOf(approval, validUntil))),
    ...(validity === 'lapsed' && !listing?.isRequestedAgain ? turnsAbout('replace-lapsed', validUntil) : []),
  ];
}
