import type { AccountId } from '../../../base/shared/brand';
import { isFileReplaced } from '../../../site/subjects/core/changes';
import { currentFingerprint, isOutdatedByEdits, isRenewal, isSameContent } from '../approval';
import { closingContent } from '../content/page-versions';
import { isDirect } from '../direct';
import { editorsAmongRequesters } from '../editors/asked-editors';
import { awaitsRevision, editorsOf, hasFailed, isRequestedByHand, mayTakeOver } from '../editors/edit-state';
import { asRequestAfterEdit, authorsKnownTo, knownAuthorsOf, needsEveryEditor, withEditors } from '../editors/editors';
import { asksAsRequester, lastingRequestersOf, passiveEditorsOf, withoutVouching } from '../editors/passive-editors';
import { mayVouch, withVouching } from '../editors/vouching';
import type { PageAuthors } from '../fresh';
import type { Approval } from '../model';
import type { CarriedOver } from '../steps/chosen';
import { withRequester } from '../steps/stand-in';
import { lastApprovedBefore } from '../verdict/after-edit';
import { seriesIdOf, seriesOf, splitByAge } from '../verdict/verdict';

/**
 * What the next request takes over from an edited subject: its requester, and the editors whom its steps may exclude.
 *
 * A step that excludes the requester also excludes the `formerRequesters`, who can include editors. `firstRequester` is
 * set once an edit has led to a request, and is the person who was the requester before that. If Ann got the page
 * approved, and Ben and Cleo edit it, Ben can take over: Ann is then `firstRequester`, and Cleo a former requester.
 *
 * `edited` is on an approved approval: who has edited since, and when Baton will ask again (`renewAt`). `afterEdit` is
 * on a page's request about those edits.
 */

/** Overrides what `carriedOver` passes on to the new approval. An explicit `undefined` clears a member. */
export type NextRequester = CarriedOver & { readonly requester: AccountId };

/** `hasSeenEdits` means that `by` asks in person, with the current content in view. Only then can they vouch. */
export function restartedBy(former: Approval, by: AccountId, hasSeenEdits: boolean): NextRequester {
  const takesOverToVouch = hasSeenEdits && !asksAsRequester(former, by) && mayVouch(former, by);
  const passiveEditors = former.status === 'approved' ? [] : withoutVouching(passiveEditorsOf(former));
  const formerEditors = editorsAmongRequesters(former).filter((id) => id !== by || id !== former.requester);
  const next = {
    formerRequesters: lastingRequestersOf(former),
    formerEditors: formerEditors.length === 0 ? undefined : formerEditors,
    passiveEditors: passiveEditors.length === 0 ? undefined : passiveEditors,
    ...(takesOverToVouch ? takenOverBy(former, by) : nextRequesterOf(former, by)),
  };
  const isRequesterAsking = hasSeenEdits && asksAsRequester(former, by) && !isEarlyRenewal(former, by);
  return takesOverToVouch || isRequesterAsking ? withVouching(former, next) : next;
}

/** An editor's "Request now" only brings the planned renewal forward, so it excludes the same people. */
const isEarlyRenewal = ({ edited }: Approval, by: AccountId): boolean =>
  edited?.renewAt !== undefined && edited.by.some(({ id }) => id === by);

/** A restart keeps its requester, who could otherwise approve their own request. After an edit, others can take over. */
function nextRequesterOf(former: Approval, by: AccountId): NextRequester {
  const { requester, status, edited, firstRequester } = former;
  if ((by !== requester || isEarlyRenewal(former, by)) && mayTakeOver(former, by)) return takenOverBy(former, by);
  // Editors whose edits were approved no longer count as requesters.
  const hasApprovedEditors = status === 'approved' && edited !== undefined && firstRequester !== undefined;
  return hasApprovedEditors ? { requester, formerRequesters: undefined } : { requester };
}

/** Makes an editor or the page's owner the requester. Earlier requesters stay excluded, unless their request passed. */
export const takenOverBy = (former: Approval, requester: AccountId): NextRequester => ({
  requester,
  formerRequesters: former.status === 'approved' ? undefined : withRequester(former, requester).formerRequesters,
  firstRequester: former.firstRequester ?? former.requester,
  // The note and the due date were the former requester's.
  note: undefined,
  due: undefined,
});

/**
 * A renewal at the end of the validity keeps the requester. If an editor had taken over, it goes back to the first
 * requester, and no longer excludes the editors, whose content was approved.
 */
export function renewedByValidity(former: Approval): NextRequester {
  const { requester, firstRequester, subject } = former;
  if (firstRequester !== undefined) return { requester: firstRequester, formerRequesters: undefined };
  // If a person made the request, they stay the page's contact. Otherwise, that is the page's owner: see `contactOf`.
  const wasRequestedByHand = (subject.kind === 'page' && isRequestedByHand(former)) || undefined;
  return { requester, formerRequesters: lastingRequestersOf(former), wasRequestedByHand };
}

/** Whether several people, or Baton, may each request approval again. */
export const hasSharedTurn = (approval: Approval): boolean =>
  hasFailed(approval) ? approval.afterEdit !== undefined : approval.edited !== undefined && isOutdatedByEdits(approval);

/** The request ID for everyone who shares a turn, so that they start only one approval. A new turn changes it. */
export const turnRequestIdOf = ({ id, edited, resumedAt }: Approval): string =>
  ['turn', id, edited?.since, edited?.after, resumedAt].join(':');

/** The earlier approval from which a new one continues the list of editors. */
export const editorSourceOf = (started: Approval, others: readonly Approval[]): Approval | undefined =>
  lastApprovedBefore(started, others) ?? earlierRequestsOf(started, others)[0];

/** Newest first. They end with an approved one only if that was deleted. */
function earlierRequestsOf(started: Approval, others: readonly Approval[]): readonly Approval[] {
  const { older } = splitByAge(started, seriesOf(others, started));
  const approvedAt = older.findIndex(({ status }) => status === 'approved');
  return approvedAt < 0 ? older : older.slice(0, approvedAt + 1);
}

const NO_AUTHORS: PageAuthors = { people: [], isComplete: true };

/**
 * Gives a new approval the editors since the last approved one, or else since its series' first request. `unseen` are a
 * work item's editors, or a page's uploaders, whom its source hasn't seen. Without a source, they are the writers of the
 * requested page version. A page's first read adds the editors of later versions.
 */
export function withInheritedEditors<A extends Approval>(
  started: A,
  others: readonly Approval[],
  unseen = NO_AUTHORS,
): A {
  if (started.subject.kind !== 'page') return withEditorsOfWorkItem(started, others, unseen);
  const { version, digest } = started.basis;
  const lastReadVersion = editorSourceOf(started, others)?.lastReadVersion;
  const isStillLatest = lastReadVersion?.number === version && lastReadVersion?.digest === digest;
  return {
    ...withEditorsOfSeries(started, others, unseen),
    lastReadVersion: isStillLatest ? lastReadVersion : undefined,
    isApprovedRenumbered: lastApprovedBefore(started, others)?.quotesFrom !== undefined || undefined,
  };
}

function withEditorsOfWorkItem<A extends Approval>(started: A, others: readonly Approval[], unseen: PageAuthors): A {
  if (!needsEveryEditor(started)) return started;
  const approved = lastApprovedBefore(started, others);
  if (approved === undefined) return withEditorsOfRequests(started, earlierRequestsOf(started, others), unseen);
  // `isSameContent` would overlook a replaced file.
  const isEdited = closingContent(approved).digest !== started.basis.digest;
  return isEdited ? withEditorsOfRequests(started, [approved], unseen) : started;
}

/** `earlier` is newest first. A restart has brought its editors' vouchers. Otherwise, the requester can vouch. */
const withEditorsOfRequests = <A extends Approval>(started: A, earlier: readonly Approval[], unseen: PageAuthors): A =>
  [...earlier.map(knownAuthorsOf).toReversed(), unseen].reduce(
    (request, authors) => withEditors(request, authors),
    started,
  );

function withEditorsOfSeries<A extends Approval>(started: A, others: readonly Approval[], unseen: PageAuthors): A {
  const approved = lastApprovedBefore(started, others);
  if (approved === undefined) return withEarlierEditors(started, earlierRequestsOf(started, others), unseen);
  const approvedContent = closingContent(approved);
  const isEdited = !isSameContent(approvedContent, started.basis);
  const withEditorsSince = (request: A) => (isEdited ? withEditorsOf(approved, request, unseen) : request);
  // If edits leave the earlier approval in force, this request isn't about them. Its steps may still exclude the
  // editors.
  if (!isOutdatedByEdits(approved)) return withEditorsSince(started);

  // With `approvedBefore`, an edit while this request is open also gives it `afterEdit`, unless the edit is minor.
  const request = { ...started, approvedBefore: approvedContent.version };
  if (isEdited && mayBeOutdated(approved, started))
    return withEditorsSince(withFirstRequester(approved, asRequestAfterEdit(request)));
  // Even if the approved text is back, this request may be needed only because of an earlier edit.
  const isAboutEarlierEdit = approved.edited !== undefined || followsUnapprovedEdit(started, others);
  return withEditorsSince(isAboutEarlierEdit ? asRequestAfterEdit(request) : request);
}

/** Until a page is approved, each request keeps the editors of those before it, so that no restart clears them. */
function withEarlierEditors<A extends Approval>(started: A, earlier: readonly Approval[], unseen: PageAuthors): A {
  if (!needsEveryEditor(started)) return started;
  const [latest] = earlier;
  if (latest === undefined) {
    const earlierEditors = [...new Set(unseen.people.map(({ id }) => id))];
    return { ...started, earlierEditors, hasUnknownEditors: !unseen.isComplete || undefined };
  }
  const firstWriters = earlier.flatMap(({ status, earlierEditors = [] }) =>
    status === 'approved' ? [] : earlierEditors,
  );
  return {
    ...withEditorsOfRequests(started, earlier, unseen),
    earlierEditors: [...new Set(firstWriters)],
    authorsKnownTo: everyEditorKnownTo(latest),
  };
}

/** The version up to which an approval knows everyone who edited. Without an exclusion, it hasn't looked for them all. */
function everyEditorKnownTo(approval: Approval): number {
  const known = authorsKnownTo(approval);
  if (approval.status === 'approved')
    return needsEveryEditor(approval) ? known : Math.min(known, closingContent(approval).version ?? 0);
  // Without `earlierEditors`, it lacks the writers of the requested version too, so go back to the one before that.
  return approval.earlierEditors === undefined ? Math.min(known, approval.basis.version ?? 1) - 1 : known;
}

/** Whether an earlier request about an edit is being restarted, or has failed and still awaits a revision. */
function followsUnapprovedEdit(started: Approval, others: readonly Approval[]): boolean {
  const predecessor = others.find(({ id }) => id === started.follows);
  if (predecessor?.afterEdit !== undefined && predecessor.status !== 'approved') return true;
  return others.some((other) => seriesIdOf(other) === seriesIdOf(started) && awaitsRevision(other));
}

/** Notes who was the requester before, if an editor takes over or no one has asked. */
function withFirstRequester<A extends Approval>(approved: Approval, request: A): A {
  const { requester, definition, firstRequester = requester } = request;
  // An editor who uses the form instead of Request again takes over just the same. A direct request from the form
  // replaces no one: it begins a series of its own.
  const takesOver =
    !isDirect(definition) && requester !== approved.requester && editorsOf(approved).some(({ id }) => id === requester);
  if (takesOver) return { ...request, firstRequester: approved.firstRequester ?? approved.requester };
  // A renewal at the end of the validity starts by itself.
  return isRenewal(request) ? { ...request, firstRequester } : request;
}

function withEditorsOf<A extends Approval>(approved: Approval, request: A, unseen: PageAuthors): A {
  const known = knownAuthorsOf(approved);
  const authors = { people: [...known.people, ...unseen.people], isComplete: known.isComplete && unseen.isComplete };
  const voucher = approved.requester;
  // Baton starts a renewal in the name of an editor, who hasn't asked for it.
  const isRequesterPassive = request.afterEdit === 'renewal' && request.requester !== voucher;
  const passiveEditors = isRequesterPassive ? [{ id: request.requester, voucher }] : request.passiveEditors;
  const inherited = withEditors({ ...request, passiveEditors }, authors, voucher);
  // The first read fetches the authors after `authorsKnownTo`. A step that excludes editors needs every one. Otherwise,
  // only a request about edits goes on from where the approved one stopped, because its editors share its turns.
  if (needsEveryEditor(request)) return { ...inherited, authorsKnownTo: everyEditorKnownTo(approved) };
  return request.afterEdit === undefined ? inherited : { ...inherited, authorsKnownTo: authorsKnownTo(approved) };
}

/**
 * Whether the approval is outdated, or has yet to see the new request's files or page version. If it ignores minor edits, a
 * newer version proves nothing, because it may have seen and ignored that one.
 */
const mayBeOutdated = (approved: Approval, { basis }: Approval): boolean =>
  approved.outdatedAt !== undefined ||
  isFileReplaced(currentFingerprint(approved), basis) ||
  (!approved.terms.changes.ignoreMinorEdits && basis.version !== authorsKnownTo(approved));

/**
 * Copies the people of a later, failed request, so that an edit doesn't wipe out who objected or was replaced there.
 */
export function withPeopleOf(failed: Approval | undefined, approved: Approval): Approval {
  if (failed === undefined || seriesIdOf(failed) !== seriesIdOf(approved)) return approved;
  const { steps, chosen, objectors } = failed;
  return { ...approved, steps, chosen, objectors };
}
