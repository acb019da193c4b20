import type { AccountId, Instant } from '../../../base/shared/brand';
import { isDeleted, isRenewal, renewalTimeOf } from '../approval';
import { isDeferred } from '../commands/renewal';
import { withOwner } from '../customer';
import type { ApprovalEvent } from '../event';
import type { Approval, ClosedApproval } from '../model';
import { actingRequester } from '../steps/stand-in';
import { awaitsRequest, awaitsRevision, contactOf, isShelvedOrDormant, mayTakeOver } from './edit-state';
import { requesterAndPortalOwner, requesterTurnsOf, turnsFor } from './requester-turns';
import type { ApprovalTurn, TurnTask } from './turn';

/** The part of `turnsOf` for an approval that has an outcome. */
export const closedTurnsOf = (approval: ClosedApproval): readonly ApprovalTurn[] =>
  isDeleted(approval) ? [] : [...subjectTurnsOf(approval), ...expiryTurns(approval), ...validityTurns(approval)];

/** The turns about an edit, or about a subject that Baton can't read. */
export function subjectTurnsOf(approval: Approval): readonly ApprovalTurn[] {
  if (approval.status === 'pending' || isShelvedOrDormant(approval)) return [];
  if (awaitsRevision(approval)) return firstPerPerson(revisionTurns(approval));
  if (!awaitsRequest(approval)) return accessTurns(approval);
  return approval.edited?.renewAt === undefined
    ? firstPerPerson(requestTurns(approval))
    : editorTurns(approval, 'renew');
}

/** The event that has a closed approval's notices planned again, if its turns differ, or those of a failed request may. */
export function turnEvents(before: Approval, after: Approval): readonly ApprovalEvent[] {
  const concernsFailed = after.listing?.failed !== undefined && before.isDormant !== after.isDormant;
  return concernsFailed || turnsText(before) !== turnsText(after) ? [{ type: 'turns.changed' }] : [];
}

/** What a new listing does to an approval's turns. A change that the notices have yet to follow stays. */
export function turnChangeBy(listing: Approval['listing'], before: Approval): 'ended' | 'back' | undefined {
  const after = { ...before, listing };
  const count = (each: Approval) => subjectTurnsOf(each).length + requesterTurnsOf(each).length;
  if (count(after) > count(before)) return 'back';
  return before.listing?.turnChange ?? (turnsText(before) === turnsText(after) ? undefined : 'ended');
}

const turnsText = (approval: Approval): string =>
  JSON.stringify(approval.status === 'pending' ? requesterTurnsOf(approval) : closedTurnsOf(approval));

/** The requester of an approval that followed an edit was only its editor, and doesn't look after the page. */
const validityContactOf = (approval: Approval): AccountId =>
  approval.firstRequester === undefined ? actingRequester(approval) : contactOf(approval);

/** Who hears of a request's problems. */
export const problemContactOf = (approval: Approval): AccountId =>
  isRenewal(approval) ? validityContactOf(approval) : actingRequester(approval);

const editorTurns = ({ edited, resumedAt = 0 }: ClosedApproval, task: TurnTask): readonly ApprovalTurn[] =>
  (edited?.by ?? []).flatMap(({ id: who, isMember, since }) =>
    isMember && since !== undefined
      ? [{ who, task, step: 0, since: Math.max(since, edited?.notRenewed?.at ?? 0, resumedAt), isShared: true }]
      : [],
  );

function requestTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { edited, outdatedAt = 0, resumedAt = 0, subject } = approval;
  const task = 'replace-outdated';
  const since = Math.max(edited?.since ?? outdatedAt, edited?.notRenewed?.at ?? 0, resumedAt);
  if (subject.kind === 'work-item')
    return turnsFor(approval, requesterAndPortalOwner(approval), { task, step: 0, since });
  const able = (edited?.by ?? []).map(({ id }) => id).filter((id) => mayRequestAgain(approval, id));
  return [
    contactTurn(approval, ableContactOf(approval), { task, since }),
    ...editorTurns(approval, task).filter(({ who }) => able.some((each) => each === who)),
  ];
}

function revisionTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { requester, closedAt: since, cancelled, editors = [] } = approval;
  const turn = { task: 'revise', step: 0, since } as const;
  const members = editors.flatMap(({ id, isMember }) => (isMember ? [id] : []));
  const others = [requester, ...members].map((who) => ({ ...turn, who, isShared: true }));
  return [{ ...turn, who: contactOf(approval) }, ...others].map((each) => ({
    ...each,
    isSilent: each.who === requester && cancelled === 'by-requester',
  }));
}

const mayRequestAgain = (approval: Approval, person: AccountId): boolean =>
  person === approval.requester || mayTakeOver(approval, person);

/** An owner who is a chosen approver can't request approval, so the turn stays with the requester. */
function ableContactOf(approval: Approval): AccountId {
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

const firstPerPerson = (turns: readonly ApprovalTurn[]): readonly ApprovalTurn[] =>
  turns.filter((turn) => turns.find(({ who }) => who === turn.who) === turn);

/** Lost access matters only while the approval says that the subject is approved. */
function accessTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { status, unreadable, outdatedAt, validity, listing, subject } = approval;
  const counts = status === 'approved' && outdatedAt === undefined && validity !== 'lapsed' && !listing?.replacedBy;
  if (unreadable === undefined || !counts) return [];
  const who = subject.kind === 'page' ? contactOf(approval) : actingRequester(approval);
  return [{ who, task: 'allow-check', step: 0, since: unreadable.since }];
}

function expiryTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { status, afterEdit, listing, closedAt } = approval;
  if (status !== 'expired' || afterEdit !== undefined || listing?.isRequestedAgain) return [];
  return turnsFor(approval, withOwner(approval, problemContactOf(approval)), {
    task: 'replace-expired',
    step: 0,
    since: closedAt,
  });
}

/** No one has to act if a newer approval has taken over, or the page is archived. */
function validityTurns(approval: ClosedApproval): readonly ApprovalTurn[] {
  const { validUntil, validity, notRenewed, listing } = approval;
  if (validUntil === undefined || isDeferred(notRenewed) || listing?.isRenewed) return [];
  const contact = validityContactOf(approval);
  const turnsAbout = (task: TurnTask, since: Instant): readonly ApprovalTurn[] =>
    turnsFor(approval, withOwner(approval, contact), contactTurn(approval, contact, { task, since }));
  return [
    ...(notRenewed === undefined ? [] : turnsAbout('replace-ending', renewalTimeOf(approval, validUntil))),
    ...(validity === 'lapsed' && !listing?.isRequestedAgain ? turnsAbout('replace-lapsed', validUntil) : []),
  ];
}
