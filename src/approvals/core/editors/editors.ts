import { type AccountId, type Instant, isFormer } from '../../../base/shared/brand';
import { currentContent, isOutdatedByEdits, lastComparedVersion } from '../approval';
import { closingContent } from '../content/page-versions';
import type { PageAuthors, SubjectReading } from '../fresh';
import type { Approval, ClosedApproval, PageEditor, PageEdits } from '../model';
import { LOOKUP_DUE, readersOf } from '../steps/steps';
import { renewsEdits, withRenewalTime } from './edit-renewal';
import { editorsOf } from './edit-state';
import {
  countedAsRequesters,
  countsEditorsAsRequesters,
  excludesEditorsAsRequesters,
  withoutVouching,
} from './passive-editors';

/**
 * Records who has edited a page or work item. An open approval keeps them in `editors`, and they count as its
 * requesters, so that no one approves their own edit. An approved one keeps them in `edited`, for the next request. On a
 * page, it also becomes their turn to make that request. Baton can miss a version, so it never says who wrote which words.
 *
 * `changed` is set while the subject differs from the requested content. `firstRequester` is set once an edit has led to
 * a request in the series: if Ann requested approval and Ben's edit renews it, Ben is the requester, and Ann the first.
 */

/** Whether a step's exclusions depend on who has edited the subject. */
export const needsEveryEditor = (approval: Approval): boolean =>
  excludesEditorsAsRequesters(approval) ||
  (approval.subject.kind === 'page' && approval.steps.some(({ exclude }) => exclude.includes('last-editor')));

/** The editors that the approval knows of: those since its approved content, if it is approved. */
export const knownAuthorsOf = (approval: Approval): PageAuthors => ({
  people: editorsOf(approval),
  isComplete: !(approval.status === 'approved' ? approval.edited?.isIncomplete : approval.hasUnknownEditors),
});

/** The page version after which authors are new to the approval. */
export function authorsKnownTo(approval: Approval): number {
  if (approval.authorsKnownTo !== undefined) return approval.authorsKnownTo;
  // No authors are recorded yet. Versions that changed nothing need none. After a change, the search begins at
  // `closingContent`: the content at the outcome or, in an open approval, the latest.
  return approval.changed === undefined ? lastComparedVersion(approval) : (closingContent(approval).version ?? 0);
}

/** Adds new authors to an open approval. It must run before the approvers are looked up, because it can exclude some. */
export function recordEditsWhileOpen(approval: Approval, reading: SubjectReading, at: Instant): Approval {
  const { authors, content } = reading;
  if (approval.status !== 'pending') return approval;
  // The start records the page's owner, if there is one. This only keeps them up to date.
  const withOwner = approval.pageOwner ? withPageOwner(approval, reading, at) : approval;
  // An upload is new content without a new version.
  const isNewContent = content.digest !== currentContent(approval).digest;
  const current = isNewContent ? withVouchingEnded(withOwner) : withOwner;
  const isNewVersion = content.version !== undefined && content.version !== authorsKnownTo(approval);
  if (authors === undefined || !(isNewContent || isNewVersion)) return current;
  const read = progressAfter(approval, reading);
  if (read.lastReadVersion?.isUnchanged) return { ...current, ...read };

  const isEdit = isNewContent && !reading.isMinor;
  const request = isEdit && approval.approvedBefore !== undefined ? asRequestAfterEdit(current) : current;
  return withLookupsDue(withEditors({ ...request, ...read }, authors, requesterBeforeEdit(approval, isNewContent)));
}

/** An edit that begins no new round must still take its editor out of the steps that ask them. */
function withLookupsDue(approval: Approval): Approval {
  const { formerRequesters = [] } = approval;
  const steps = approval.steps.map((step) => {
    if (step.status !== 'open' || !step.exclude.includes('requester')) return step;
    const readers = readersOf(step);
    return formerRequesters.some((id) => readers.has(id)) ? { ...step, staffedAt: LOOKUP_DUE } : step;
  });
  return { ...approval, steps };
}

/** How far the approval knows its subject's authors after this read. */
const progressAfter = (
  approval: Approval,
  reading: SubjectReading,
): Pick<Approval, 'authorsKnownTo' | 'lastReadVersion'> =>
  approval.subject.kind === 'page' ? versionReadBy(approval, reading) : { authorsKnownTo: reading.authors?.knownTo };

/** Who made all the changes from the approval's content to the one that was read. Undefined unless that is certain. */
export function soleAuthorOf(approval: Approval, { authors, state }: SubjectReading): AccountId | undefined {
  // An app's write to a work item has no author.
  if (approval.subject.kind !== 'page') return undefined;
  // Otherwise, Baton may not have asked who wrote in the shared draft. A live doc's text runs ahead of its authors.
  const areAllNamed = needsEveryEditor(approval) && authors?.isComplete && !state.content.isLive;
  // An ignored minor edit becomes part of the next edit, but its authors were read before.
  const { digest } = currentContent(approval);
  const hasIgnoredEdit = (approval.lastReadVersion?.digest ?? digest) !== digest;
  return areAllNamed && !hasIgnoredEdit && authors.people.length === 1 ? authors.people[0]?.id : undefined;
}

const withVouchingEnded = (approval: Approval): Approval =>
  approval.passiveEditors?.some(({ isVouched }) => isVouched)
    ? { ...approval, passiveEditors: withoutVouching(approval.passiveEditors) }
    : approval;

/** The first read, or a live doc's late version, can bring authors from before the present requester took over. */
function requesterBeforeEdit(approval: Approval, isNewContent: boolean): AccountId {
  const { basis, requester, firstRequester = requester } = approval;
  const isSinceRequest = isNewContent && authorsKnownTo(approval) >= (basis.renumbered ?? basis.version ?? 0);
  return isSinceRequest ? requester : firstRequester;
}

/**
 * Notes that a version's authors are known. It makes no editor if it has the content with which its predecessor was read,
 * as after setting a word in bold. A live doc's text runs ahead of its versions, so there the same content proves nothing.
 */
function versionReadBy(
  approval: Approval,
  { content: { version: number = 0, digest }, state, authors }: SubjectReading,
): Pick<Approval, 'authorsKnownTo' | 'lastReadVersion'> {
  const isUnchanged = authors?.isUnchanged || (digestBefore(approval, number) === digest && !state.content.isLive);
  return { authorsKnownTo: number, lastReadVersion: { number, digest, isUnchanged: isUnchanged || undefined } };
}

/** The content of the version before this one, if that is the last one that the approval has read, and knows all about. */
export function digestBefore(approval: Approval, number: number): string | undefined {
  const { basis, askedAgain, lastReadVersion } = approval;
  const previous = lastReadVersion ?? (askedAgain ? undefined : { number: basis.version, digest: basis.digest });
  const isNext = previous?.number === number - 1 && authorsKnownTo(approval) === number - 1;
  return isNext && knownAuthorsOf(approval).isComplete ? previous.digest : undefined;
}

/**
 * Marks a request as being about edits of an approved page. An automatic one, by a rule or at the end of the validity,
 * takes the place of the renewal that the edit would have started. Like that renewal, it gets a `firstRequester`.
 */
export function asRequestAfterEdit<A extends Approval>(approval: A): A {
  const { afterEdit = 'request', firstRequester, automatic, requester } = approval;
  const isInPlaceOfRenewal = automatic && renewsEdits(approval);
  return { ...approval, afterEdit, firstRequester: firstRequester ?? (isInPlaceOfRenewal ? requester : undefined) };
}

/**
 * Adds editors to an open approval. They all count as its requesters, so that a colleague's small correction doesn't let
 * anyone approve their own edit. `voucher` was the requester before these edits.
 */
export function withEditors<A extends Approval>(
  approval: A,
  { people: added, isComplete }: PageAuthors,
  voucher: AccountId = approval.firstRequester ?? approval.requester,
): A {
  const { requester, passiveEditors = [] } = approval;
  const hasUnknownEditors = approval.hasUnknownEditors || !isComplete || undefined;
  if (added.length === 0) return isComplete ? approval : { ...approval, hasUnknownEditors };
  const editors = lastEntryPerEditor([...(approval.editors ?? []), ...added]).map(({ id, isMember }) => ({
    id,
    isMember,
  }));
  const recorded = { ...approval, editors, hasUnknownEditors };
  const vouched = passiveEditors.flatMap(({ id, isVouched }) => (isVouched ? [id] : []));
  const coRequesters = added.map(({ id }) => id).filter((id) => id !== requester && !vouched.includes(id));
  if (!countsEditorsAsRequesters(approval) || coRequesters.length === 0) return recorded;
  return { ...recorded, ...countedAsRequesters(approval, coRequesters, voucher) };
}

const lastEntryPerEditor = <E extends PageEditor>(editors: readonly E[]): readonly E[] =>
  editors.filter((editor, index) => editors.findLastIndex(({ id }) => id === editor.id) === index);

function withPageOwner<A extends Approval>(approval: A, { state: { owner } }: SubjectReading, at: Instant): A {
  // `isFormer` finds the placeholder of an erased account, which can't take a turn.
  const isNew = owner !== undefined && !isFormer(owner) && owner !== approval.pageOwner?.id;
  return isNew ? { ...approval, pageOwner: { id: owner, since: at } } : approval;
}

/** Records what a read found about an approved subject. `approval` has been compared with it, and `before` hasn't. */
export function recordEditsAfterApproval(
  before: Approval,
  approval: Approval,
  reading: SubjectReading,
  at: Instant,
): Approval {
  const { status, subject, listing } = approval;
  // Once a newer approval is approved and final (`isRetired`), that one records the edits.
  if (status !== 'approved' || listing?.isRetired) return approval;
  const current = withDormancy(approval, reading, at);
  return subject.kind === 'page'
    ? withPageEdits(before, current, reading, at)
    : withWorkItemEdits(current, reading, at);
}

/** A work item's editors get no turn, and nothing is renewed. They matter only to the next request. */
function withWorkItemEdits(approval: ClosedApproval, { authors }: SubjectReading, at: Instant): Approval {
  const { changed, outdatedAt = at, edited = { since: outdatedAt, by: [] } } = approval;
  const read = authors ? { ...approval, authorsKnownTo: authors.knownTo } : approval;
  const isRestored = changed === undefined || hasApprovedText(approval);
  if (isRestored) return approval.edited === undefined ? read : { ...read, edited: undefined };
  return authors ? { ...read, edited: withAuthors(edited, authors, at) } : approval;
}

function withPageEdits(before: Approval, approval: ClosedApproval, reading: SubjectReading, at: Instant): Approval {
  const { edited, pageOwner } = approval;
  const { version = 0, digest } = reading.content;
  const isNewText = currentContent(approval).digest !== currentContent(before).digest;
  // An edit can make it the owner's turn, so it records the owner. Once recorded, the owner is kept up to date.
  const current = isNewText || pageOwner ? withPageOwner(approval, reading, at) : approval;

  // A live doc's version can appear after its text.
  const isNewVersion = version > authorsKnownTo(before) && digest === currentContent(approval).digest;
  if (!isNewText && !isNewVersion) return current;
  const read = versionReadBy(before, reading);
  if (!isNewText && read.lastReadVersion?.isUnchanged) return { ...current, ...read };
  // Any other version with the same text can add authors to a recorded edit, but isn't an edit by itself.
  if (!isNewText && edited === undefined)
    // If the text differs with no edit on record, its authors are still to be read, so `authorsKnownTo` stays.
    return hasApprovedText(current) ? { ...current, ...read } : current;
  return { ...current, ...read, edited: editsAfter(current, reading, { isNewText, at }) };
}

const hasApprovedText = (approval: Approval): boolean =>
  currentContent(approval).digest === closingContent(approval).digest;

/** An approval is suspended while its subject or its definition is archived. Edits are then no one's turn. */
function withDormancy(approval: ClosedApproval, { state, definition }: SubjectReading, at: Instant): ClosedApproval {
  const isSuspended = state.archive !== undefined || definition === 'archived' || undefined;
  if (isSuspended === approval.isSuspended) return approval;
  return { ...approval, isSuspended, resumedAt: isSuspended ? approval.resumedAt : at };
}

/**
 * The approval's next `edited`, with the new authors and the time of the renewal. Undefined if the edits are undone.
 */
function editsAfter(
  approval: ClosedApproval,
  { authors, definition, renewalSteps }: SubjectReading,
  { isNewText, at }: { readonly isNewText: boolean; readonly at: Instant },
): PageEdits | undefined {
  const { listing, edited } = approval;
  const isRestored = hasApprovedText(approval);
  // Restoring the text doesn't help if a later request has `failed` and counts instead of this approval (`replacedBy`).
  // If Ben's edit is rejected and Cleo restores the text, the page still needs approval, with Cleo as its only editor.
  const isStillRefused = listing?.failed !== undefined && listing.replacedBy !== undefined;
  if (isRestored && !isStillRefused) return undefined;

  const turn = edited === undefined || isNewText ? turnOfEdit(approval, at) : edited;
  const { people = [], isComplete = true } = authors ?? {};
  const edits = isRestored
    ? withAuthors({ ...turn, by: [], isIncomplete: undefined }, { people: people.slice(-1), isComplete: true }, at)
    : withAuthors(turn, { people, isComplete }, at);
  // This is today's definition: switching renewals off applies at once, even to one that is already planned.
  if (definition !== 'renews') return withoutRenewal(edits, at);
  return withRenewalTime(approval, edits, { isByPerson: people.some(({ isMember }) => isMember), at, renewalSteps });
}

const withoutRenewal = (edits: PageEdits, at: Instant): PageEdits =>
  edits.renewAt === undefined ? edits : { ...edits, renewAt: undefined, notRenewed: { because: 'switched-off', at } };

function withAuthors(edits: PageEdits, { people, isComplete }: PageAuthors, at: Instant): PageEdits {
  const added = people.map((author) => ({
    ...author,
    since: edits.by.find(({ id }) => id === author.id)?.since ?? at,
  }));
  const by = lastEntryPerEditor([...edits.by, ...added]);
  return { ...edits, by, isIncomplete: edits.isIncomplete || !isComplete || undefined };
}

/**
 * The first edit begins a turn, and so does the first after a failed request. Any other joins the present one. `after`
 * names that failed request by its closing time, and so says that a new request is due.
 */
function turnOfEdit(approval: ClosedApproval, at: Instant): PageEdits {
  const { edited, listing, outdatedAt = at } = approval;
  const failed = isOutdatedByEdits(approval) ? listing?.failed : undefined;
  if (failed === undefined) return edited ?? { since: outdatedAt, by: [] };
  if (edited === undefined) return { since: at, after: failed.closedAt, by: [] };
  // Baton doesn't repeat a request for the text that has failed.
  if (currentContent(approval).digest === failed.digest) return { ...edited, after: undefined };
  const hasTurnSinceFailure = edited.after === failed.closedAt;
  if (hasTurnSinceFailure) return edited;
  // The earlier editors stay listed, but without `since`, because they haven't edited in the new turn.
  const by = edited.by.map(({ id, isMember }) => ({ id, isMember }));
  return { since: at, after: failed.closedAt, by, isIncomplete: edited.isIncomplete };
}
