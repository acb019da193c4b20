import { type AccountId, accountsAmong, type PersonId } from '../../../base/shared/brand';
import type { Fingerprint } from '../../../site/subjects/core/model';
import { currentContent, currentFingerprint } from '../approval';
import { editsIn } from '../content/own-writes';
import type { Approval, ExcludedPerson, Step } from '../model';
import { areEnough, isVetoed } from '../steps/quorum';
import { actingRequester, requestersOf, unapprovedEditorsOf } from '../steps/stand-in';
import { currentApprovers } from '../steps/steps';
import { isStuckForLackOfPeople, vacatedIn } from '../steps/vacancies';
import { excludesOnlyRequester } from './asked-editors';
import { awaitsRequest, awaitsRevision, contactOf } from './edit-state';
import { answersAsEditor } from './editor-answers';
import { hasTooFewWithout, isExcludedForEdit } from './editor-seats';
import { asksAsRequester, type PassiveEditor, passiveEditorsOf } from './passive-editors';

/**
 * Ben is the only approver of Ann's request. He fixes a typo, and so counts as a requester. Ann "vouches"
 * for his edit by asking again in person, with the changes in view, and then his consent counts. So can a contact person who
 * didn't edit. A colleague who became the requester after his edit can't, and neither can an admin or a script.
 */

/** The approvers who can't give the consent that this stuck step needs, because they edited the subject. */
export function blockingEditorsIn(approval: Approval, step: Step): readonly AccountId[] {
  if (!isStuckForLackOfPeople(step) || isVetoed(step)) return [];
  const excluded = [
    ...step.excluded.filter(({ because }) => isFromEditing(because)),
    ...step.approvers.filter(({ ineligible }) => isFromEditing(ineligible)),
  ].filter(({ id }) => isExcludedForEdit(approval, step, id));
  const asked = currentApprovers(step).filter(({ ineligible }) => !ineligible);
  const editors = accountsAmong([...new Set([...excluded, ...asked.filter(answersAsEditor)].map(({ id }) => id))]);
  const everyone = [...new Set([...asked.map(({ id }) => id), ...editors])];
  return areEnough(step.quorum, everyone, vacatedIn(step).length) ? editors : [];
}

/** An editor who is also excluded as the assignee, for example, stays excluded once their edit is accepted. */
const isFromEditing = (because: ExcludedPerson['because'] | undefined): boolean =>
  because === 'requester' || because === 'last-editor';

/** Whether too few approvers are left, and this person's asking again would make the editors' consent count. */
export function mayVouch(approval: Approval, person: PersonId): boolean {
  if (isReplacedWhileOpen(approval)) return false;
  const editors = editorsVouchedBy(approval, person);
  if (editors.length === 0 || !needsVouchingFor(approval, editors)) return false;
  const requesters = approval.status === 'approved' ? [] : requestersOf(approval);
  // The person becomes the requester, which doesn't help if they are a needed approver themselves.
  return !hasTooFewWithout(approval, [person, ...requesters.filter((id) => !editors.includes(id))]);
}

/** Asking again in place of such a request would only replace the newer one. */
const isReplacedWhileOpen = ({ status, listing }: Approval): boolean =>
  status === 'pending' && listing?.replacedBy !== undefined;

function needsVouchingFor(approval: Approval, editors: readonly AccountId[]): boolean {
  if (approval.status === 'pending')
    return approval.steps
      .filter(excludesOnlyRequester)
      .some((step) => blockingEditorsIn(approval, step).some((id) => editors.includes(id)));
  // A restart may have stopped between cancelling this approval and starting the next.
  const isHalfRestarted = approval.cancelled === 'restarted' && approval.listing?.replacedBy === undefined;
  if (!awaitsRequest(approval) && !awaitsRevision(approval) && !isHalfRestarted) return false;
  return approval.edited?.notRenewed?.because === 'no-approver-left' || hasTooFewWithout(approval, editors);
}

/** The people who can get this stuck step moving by vouching. */
export function vouchersFor(approval: Approval, step: Step): readonly AccountId[] {
  if (!excludesOnlyRequester(step) || blockingEditorsIn(approval, step).length === 0) return [];
  const formerRequesters = passiveEditorsOf(approval).flatMap(({ voucher }) => voucher ?? []);
  const candidates = [...formerRequesters, contactOf(approval)].map((id) =>
    id === approval.requester ? actingRequester(approval) : id,
  );
  return [...new Set(candidates)].filter((id) => mayVouch(approval, id));
}

/** An outdated approval waits for its requester's restart anyway, and that vouches for the edits too. */
export const isRepairedByRestart = (approval: Approval, step: Step): boolean =>
  approval.outdatedAt !== undefined && vouchersFor(approval, step).includes(actingRequester(approval));

/** Whether this step would wait for someone to vouch, had a newer request not replaced the approval. */
export const awaitsCancelling = (approval: Approval, step: Step): boolean =>
  isReplacedWhileOpen(approval) &&
  vouchersFor({ ...approval, listing: { ...approval.listing, replacedBy: undefined } }, step).length > 0;

/** Whether a step is stuck, and its way out is a new request: to vouch for an edit, or after a needed approver's no. */
export const isStuckUntilRestart = (approval: Approval): boolean =>
  approval.steps.some(
    (step) =>
      step.status === 'open' &&
      step.deadlock !== undefined &&
      (isVetoed(step) || vouchersFor(approval, step).length > 0),
  );

/** The editors for whom this person can vouch. */
function editorsVouchedBy(approval: Approval, asker: PersonId): readonly AccountId[] {
  const person = asksAsRequester(approval, asker) ? approval.requester : asker;
  // A retired approval has stopped recording edits, so it can't show them.
  if (approval.listing?.isRetired) return [];
  const isApproved = approval.status === 'approved';
  const isListComplete = !(isApproved ? approval.edited?.isIncomplete : approval.hasUnknownEditors);
  const isUninvolvedContact =
    person === contactOf(approval) && isListComplete && !unapprovedEditorsOf(approval).some((id) => id === person);
  if (isApproved)
    return isUninvolvedContact || person === approval.requester
      ? unapprovedEditorsOf(approval).filter((id) => id !== person)
      : [];
  return passiveEditorsOf(approval)
    .filter(({ id, voucher }) => id !== person && (isUninvolvedContact || voucher === person))
    .map(({ id }) => id);
}

type Requesters = Pick<Approval, 'requester' | 'formerRequesters' | 'passiveEditors'>;

/** `next` once its requester has vouched for the edits that `approval` knows of. Unneeded editors stay excluded. */
export function withVouching<R extends Requesters>(approval: Approval, next: R): R {
  const { requester: voucher, formerRequesters, passiveEditors = passiveEditorsOf(approval) } = next;
  const editors = editorsVouchedBy(approval, voucher);
  if (editors.length === 0 || !areNeeded(approval, editors, voucher)) return next;
  const vouched = editors.map((id): PassiveEditor => ({ id, voucher, isVouched: true }));
  const others = approval.status === 'approved' ? [] : passiveEditors.filter(({ id }) => !editors.includes(id));
  return {
    ...next,
    formerRequesters: formerRequesters?.filter((id) => !editors.includes(id)),
    passiveEditors: [...others, ...vouched],
  };
}

/** Whether a step is stuck without these editors' consent, or would be in its next round. */
const areNeeded = (approval: Approval, editors: readonly AccountId[], voucher: AccountId): boolean =>
  needsVouchingFor(approval, editors) || hasTooFewWithout(approval, [voucher, ...editors]);

/** Identifies the edits that a person has in view, including those that the approval ignores as minor. */
export const editMarkOf = (approval: Approval): string =>
  toEditMark(currentContent(approval).digest, approval.lastReadVersion?.digest);

/** `lastReadDigest` differs from the content's digest after an ignored edit. */
export const toEditMark = (digest: string, lastReadDigest = digest): string => `${digest}.${lastReadDigest}`;

/**
 * Whether the subject has no edit that is new to the approval, and that it therefore can't have shown to anyone. `content`
 * is in the approval's scheme.
 */
export function hasRead(approval: Approval, content: Fingerprint): boolean {
  const isKnown = [currentContent(approval), approval.lastReadVersion].some(
    (known) => known?.digest === content.digest,
  );
  if (isKnown || approval.subject.kind === 'page') return isKnown;
  // Baton's own writes change a work item's digest.
  return editsIn({ ...approval, basis: currentFingerprint(approval) }, content).length === 0;
}
