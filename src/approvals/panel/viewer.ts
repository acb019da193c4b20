import type { Product } from '../../base/ports';
import { type RefusedAnswer, refused } from '../../base/shared/answer';
import type { AccountId, ApprovalId, Instant, PersonId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { Access } from '../../site/subjects/core/access';
import { type ShownSubject, type Subject, subjectRef } from '../../site/subjects/core/model';
import type { Viewer } from '../../site/subjects/viewer';
import { isDeleted } from '../core/approval';
import { hasUncheckedVersion } from '../core/content/deleted-versions';
import { editorsOf } from '../core/editors/edit-state';
import type { Approval } from '../core/model';
import { requestersOf } from '../core/steps/stand-in';
import { deciderOf, isDelegate } from '../core/steps/steps';
import { turnsOf } from '../core/turns/turns';
import type { StoredApproval } from '../store/store';
import type { InboxEntry } from '../views/inbox-contract';
import { NO_BLOG_POSTS, NO_SUBJECT, NOT_VISIBLE, refusedText } from '../views/words';
import type { PanelDeps } from './deps';

/** The kind of subject that the viewer has open. Undefined elsewhere, such as in My work. */
export const kindOf = ({ place }: Viewer): Subject['kind'] | undefined => ('id' in place ? place.kind : undefined);

/** The product in which the viewer acts. */
export const viaOf = ({ place, product = 'jira' }: Viewer): Product => (place.kind === 'page' ? 'confluence' : product);

/**
 * Treats the viewer as being on the page that a payload names. That grants nothing, because the page is still read with
 * the viewer's permissions.
 */
export const onPage = (viewer: Viewer, pageId: string | undefined): Viewer =>
  pageId === undefined ? viewer : { ...viewer, place: { kind: 'page', id: pageId } };

/**
 * A row's subject. In Confluence, a work item that the viewer can't open has no link, because they may not have Jira
 * access.
 */
export function toRowSubject(
  { kind, key, title, url }: Subject,
  access: Access,
  { product }: Viewer,
): InboxEntry['subject'] {
  return { kind, key, title, url: product === 'confluence' && kind === 'work-item' && access === 'no' ? '' : url };
}

/** Whether the person looks after the approval, or is a current or former approver, a delegate or a moderator. */
const isParticipant = (approval: Approval, id: AccountId, at: Instant): boolean =>
  caretakersOf(approval).includes(id) ||
  approval.steps.some(
    ({ approvers, vote }) =>
      vote?.moderator === id ||
      approvers.some((approver) => approver.id === id || deciderOf(approver) === id || isDelegate(approver, id, at)),
  );

/** Everyone whose list can have a turn of this approval. Their row stays open for a moment after the turn has ended. */
const caretakersOf = (approval: Approval): readonly (PersonId | undefined)[] => [
  ...requestersOf(approval),
  approval.firstRequester,
  approval.definition.owner,
  approval.pageOwner?.id,
  ...editorsOf(approval).map(({ id }) => id),
  ...(approval.requesterCheck?.standIns ?? []),
  ...turnsOf(approval).map(({ who }) => who),
];

export type VisibleApproval = { readonly stored: StoredApproval; readonly state: ShownSubject };

/** Loads only what the viewer may see. Anything else is reported as not found. */
export function createViewerAccess({
  clock,
  subjects,
  approvals,
  loadApprovals,
  checkVersions,
}: Pick<PanelDeps, 'loadApprovals' | 'checkVersions' | 'clock' | 'subjects' | 'approvals'>) {
  async function fetchSubject(viewer: Viewer): Promise<Result<ShownSubject, RefusedAnswer>> {
    const { place, siteUrl } = viewer;
    const state = 'id' in place ? await subjects.readAsViewer(place, siteUrl) : undefined;
    return state === undefined ? err(noSubject(viewer)) : ok(state);
  }

  /**
   * On a work item or page, loads an approval only if it belongs to that subject. Elsewhere, loads it only if the
   * viewer is a participant.
   */
  async function loadApproval(viewer: Viewer, id: ApprovalId): Promise<Result<VisibleApproval, RefusedAnswer>> {
    if (viewer.place.kind === 'nowhere') return loadOwnApproval(viewer, id);
    const [state, stored] = await Promise.all([fetchSubject(viewer), loadUnlessDeleted(id)]);
    if (!state.ok) return state;
    if (stored === undefined || !isSameSubject(stored.state.subject, state.value.subject)) return err(notFound(viewer));
    return ok(await checkForDeletedVersions(stored, state.value));
  }

  async function loadOwnApproval(viewer: Viewer, id: ApprovalId): Promise<Result<VisibleApproval, RefusedAnswer>> {
    const stored = await loadUnlessDeleted(id);
    if (stored === undefined || !isParticipant(stored.state, viewer.accountId, clock.now()))
      return err(notFound(viewer));
    const state = await subjects.readAsViewer(stored.state.subject, viewer.siteUrl);
    return state === undefined ? err(notFound(viewer)) : ok(await checkForDeletedVersions(stored, state));
  }

  /**
   * An approval must stop quoting a page version that was deleted, so an unfamiliar latest version is checked first.
   */
  async function checkForDeletedVersions(stored: StoredApproval, state: ShownSubject): Promise<VisibleApproval> {
    if (!hasUncheckedVersion(stored.state, state)) return { stored, state };
    const checked = await checkVersions(await loadApprovals(state.subject), state);
    return { stored: checked.find(({ id }) => id === stored.id) ?? stored, state };
  }

  async function loadUnlessDeleted(id: ApprovalId): Promise<StoredApproval | undefined> {
    const stored = await approvals.load(id);
    return stored === undefined || isDeleted(stored.state) ? undefined : stored;
  }

  return { fetchSubject, loadApproval };
}

/** The refusal for a viewer who isn't looking at a subject that they can open. */
export function noSubject({ place }: Viewer): RefusedAnswer {
  if ('id' in place) return refused(NOT_VISIBLE[place.kind]);
  return refused(place.kind === 'blog-post' ? NO_BLOG_POSTS : NO_SUBJECT);
}

const notFound = (viewer: Viewer): RefusedAnswer => refused(refusedText('not-found', kindOf(viewer)));

const isSameSubject = (one: Subject, other: Subject) => subjectRef(one) === subjectRef(other);
