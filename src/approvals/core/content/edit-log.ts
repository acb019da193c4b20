import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import type { ContentChange } from '../../../site/subjects/core/model';
import { allWatchedParts } from '../../../site/subjects/core/watched';
import { currentContent } from '../approval';
import type { ApprovalEvent } from '../event';
import { fieldChanges } from '../fields/field-changes';
import { currentFields } from '../fields/fields';
import type { Approval, Approver, Step } from '../model';
import { isUndecided } from '../steps/steps';
import { baselineBetween, digestIn } from './baselines';
import { approvedFields } from './outcome-changes';
import { closingContent } from './page-versions';
import { checksSeen, seenOf } from './seen';

/**
 * Keeps a short log of edits, to tell a person what has changed since they were asked. A `seen` mark identifies one
 * state of the content: its digest, plus the revision of the shown fields. If Ben is asked about A, and Ada edits it to
 * B and then to C, the log has an edit `from` A and one `from` B. Ben's `askedAbout` is A, so he is told of both.
 */

type Edit = NonNullable<Approval['edits']>[number];

/** Only the latest edits are stored individually, because every decision rewrites the whole record. */
const KEPT_EDITS = 3;

// Recording edits

/** Records the changes that one read found, so that a person who decides on older content can be told what changed. */
export function withEdit(
  before: Approval,
  after: Approval,
  events: readonly ApprovalEvent[],
  by?: AccountId,
): Approval {
  const from = seenOf(before);
  const to = seenOf(after);
  // Until the outcome is final, an undo can bring the requests back.
  if ((after.status !== 'pending' && after.settled) || from === to) return after;
  const changes = events.flatMap((event) => ('changes' in event ? (event.changes ?? []) : []));
  const fromVersion = currentContent(before).version;
  const edit = { from, fromVersion, changes: mergeByPart([...contentChanges(before, after), ...changes]), by };
  const steps = after.steps.map((step, index) => withAskedContent(step, before.steps[index], { from, to }));
  return { ...after, steps, edits: compactEdits([...(after.edits ?? []), edit], steps) };
}

/** Sets `askedAbout` for everyone who was asked before the edit. It stays at the first content that they were shown. */
function withAskedContent(step: Step, before: Step | undefined, { from, to }: { from: string; to: string }): Step {
  // A step that hadn't opened has asked no one.
  if (before === undefined || !('openedAt' in before) || before.openedAt === undefined) return step;
  const approvers = step.approvers.map((approver) => {
    if (!wasAskedIn(before, approver)) return approver;
    const { askedAbout = from, round, delegates } = approver;
    // After edits from A to B and back to A, a person who may have been sent B has to hear what changed since B. A
    // later request may have shown B: one that asked the approver again (`round` counts those), or one to a delegate.
    const isReverted = askedAbout === to;
    const mayHaveSeenEdit = round > 0 || delegates.length > 0;
    return { ...approver, askedAbout: isReverted && mayHaveSeenEdit ? from : askedAbout };
  });
  return { ...step, approvers };
}

/**
 * Includes a person who has left the step, because they may get a seat again and decide from their old message. An
 * outsider or external approver who has left must not learn more.
 */
const wasAskedIn = ({ approvers }: Step, { id }: Approver): boolean =>
  approvers.some((seat) => seat.id === id && !(seat.left && (seat.outside || isExternal(id))));

/**
 * Keeps the first edit, which starts at what was requested, the latest ones, and a few that start at content that
 * someone was asked about. Any other edit is merged into the kept one before it.
 */
function compactEdits(edits: readonly Edit[], steps: readonly Step[]): readonly Edit[] {
  const asked = new Set(steps.flatMap(({ approvers }) => approvers.map(({ askedAbout }) => askedAbout)));
  const older: Edit[] = [];
  for (const edit of edits.slice(0, -KEPT_EDITS)) {
    const last = older.at(-1);
    const hasRoom = older.filter(({ from }) => asked.has(from)).length < KEPT_EDITS;
    if (last === undefined || (asked.has(edit.from) && hasRoom)) older.push(edit);
    else older.splice(-1, 1, mergeEdits(last, edit));
  }
  return [...older, ...edits.slice(-KEPT_EDITS)];
}

const mergeEdits = (earlier: Edit, later: Edit): Edit => ({
  ...earlier,
  changes: mergeByPart([...earlier.changes, ...later.changes]),
  by: earlier.by === later.by ? later.by : undefined,
});

/** Both states store their changes from the basis, so this reverses the earlier ones and adds the later ones. */
function contentChanges(earlier: Approval, later: Approval): readonly ContentChange[] {
  const undone = (earlier.changed?.changes ?? []).map((change) => ({
    ...change,
    before: change.after,
    after: change.before,
  }));
  const made = later.changed?.changes ?? [];
  return currentContent(earlier).digest === currentContent(later).digest ? [] : [...undone, ...made];
}

/**
 * One change for each part. Parts that were changed back are left out, unless nothing else would remain. So an edit and
 * its undoing still name the part that they touched.
 */
function mergeByPart(changes: readonly ContentChange[]): readonly ContentChange[] {
  const byPart = new Map<string, ContentChange>();
  for (const change of changes) byPart.set(change.part, mergeChanges(byPart.get(change.part) ?? change, change));
  const merged = [...byPart.values()];
  const lasting = merged.filter((change) => !isChangedBack(change));
  return lasting.length > 0 ? lasting : merged;
}

/**
 * A value that is quoted whole has no `extent`, and goes from its first state to its last. A long text keeps its last
 * quote. A change of `structure` isn't visible in the text, so it doesn't replace a quote. `passages` means that the
 * quote is one of several changes, and `unquoted` that nothing may be quoted, because a page version was deleted.
 */
function mergeChanges(earlier: ContentChange, later: ContentChange): ContentChange {
  if (later.extent === 'unquoted') return later;
  const areWholeValues = earlier.extent === undefined && later.extent === undefined;
  const isFirstOfPart = earlier === later;
  if (areWholeValues || isFirstOfPart) return { ...later, before: earlier.before };
  if (later.extent === 'structure') return earlier;
  return { ...later, extent: 'passages' };
}

function isChangedBack({ before, after, extent }: ContentChange): boolean {
  const quoteMayHideChange = extent === 'structure' || extent === 'unquoted' || after.endsWith('…');
  return before === after && !quoteMayHideChange;
}

// Telling a person what has changed

/** The changes since the person saw the content, as far as the record still has them. */
export function changesSince(approval: Approval, seen: string): readonly ContentChange[] {
  const { edits = [], changed } = approval;
  // With no logged edit after `seen`, this falls back on the changes since the basis.
  if (edits.length === 0 || seen === seenOf(approval)) return changed?.changes ?? [];
  // If the log no longer has that content (-1), all of its edits count as unseen.
  const firstUnseen = Math.max(
    0,
    edits.findLastIndex(({ from }) => from === seen),
  );
  const logged = mergeByPart(edits.slice(firstUnseen).flatMap(({ changes }) => changes));

  // A direct comparison of the two contents takes precedence. The log adds only the whole values that it lacks.
  const from = digestIn(seen);
  const compared = from === currentContent(approval).digest ? [] : baselineBetween(approval, from)?.changes;
  if (compared === undefined) return logged;
  const comparedParts = compared.map(({ part }) => part);
  return [...compared, ...logged.filter(({ part, extent }) => !extent && !comparedParts.includes(part))];
}

/** How the content differs from what a person was asked about. The versions are page versions. */
export type ChangesSinceRequest = {
  readonly changes: readonly ContentChange[];
  /** The digest of the earlier content. */
  readonly from?: string;
  readonly fromVersion?: number;
  readonly version?: number;
};

/** How the approved content and fields differ from those at the start. Edits after the outcome are left out. */
export function changesBeforeOutcome(approval: Approval): ChangesSinceRequest {
  const { fields, terms } = approval;
  const leading = editsBeforeOutcome(approval);

  // A field that is only shown can change without changing the digest, so its stored values are compared instead.
  const isOnlyShown = ({ part }: ContentChange) =>
    !allWatchedParts(terms.changes).includes(part) && currentFields(approval).some((field) => field.part === part);
  const logged = mergeByPart(leading.flatMap(({ changes }) => changes));
  const ofContent = logged.filter((change) => !isOnlyShown(change) && !isChangedBack(change));
  const ofFields = fieldChanges(fields?.atStart ?? [], approvedFields(approval)).filter(
    ({ part }) => !ofContent.some((change) => change.part === part),
  );
  const [first] = leading;
  return { changes: [...ofContent, ...ofFields], from: first && digestIn(first.from), fromVersion: first?.fromVersion };
}

function editsBeforeOutcome(approval: Approval): readonly Edit[] {
  const { edits = [] } = approval;
  const { digest } = closingContent(approval);
  const firstLater = edits.findIndex(({ from }) => digestIn(from) === digest);
  return firstLater === -1 ? edits : edits.slice(0, firstLater);
}

/** Whether Baton knows that this person made every change before the outcome. Only a page's text has authors. */
export function isOnlyEditedBy(approval: Approval, person: PersonId | undefined): boolean {
  const isOnlyText = changesBeforeOutcome(approval).changes.every(({ part }) => part === 'title' || part === 'body');
  return isOnlyText && editsBeforeOutcome(approval).every(({ by }) => by !== undefined && by === person);
}

/**
 * The changes that an undecided reader must see before deciding. Without a reader, as in a channel, covers everyone the
 * step is still waiting for.
 */
export function changedSinceAsked(
  approval: Approval,
  index: number,
  reader?: PersonId,
): ChangesSinceRequest | undefined {
  const step = approval.steps[index];
  // `checksSeen` is false if edits are ignored and no details are shown, so that people may decide on older content.
  if (step?.status !== 'open' || !checksSeen(approval)) return undefined;
  const seats = undecidedSeatsOf(step, reader);
  const staleMarks = seats.flatMap(({ askedAbout }) =>
    askedAbout && askedAbout !== seenOf(approval) ? [askedAbout] : [],
  );
  const { edits = [] } = approval;
  const position = (seen: string) => edits.findLastIndex(({ from }) => from === seen);
  const [oldestMark] = staleMarks.sort((one, other) => position(one) - position(other));
  if (oldestMark === undefined) return undefined;
  const { fromVersion } = edits[Math.max(0, position(oldestMark))] ?? {};
  return {
    changes: changesSince(approval, oldestMark),
    from: digestIn(oldestMark),
    fromVersion,
    version: currentContent(approval).version,
  };
}

/** The reader's own seat, or else those for which they are a delegate. */
function undecidedSeatsOf({ approvers }: Step, reader: PersonId | undefined): readonly Approver[] {
  const undecided = approvers.filter(isUndecided);
  if (reader === undefined) return undecided;
  const ownSeats = undecided.filter(({ id }) => id === reader);
  if (ownSeats.length > 0) return ownSeats;
  return undecided.filter(({ delegates }) => delegates.some(({ id }) => id === reader));
}
