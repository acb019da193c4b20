import { splitSeen, withSeenFiles } from '../../../base/shared/attachments/seen-files';
import { isExternal, type PersonId } from '../../../base/shared/brand';
import { watchedMark } from '../../../site/subjects/core/attachments';
import type { ContentChange } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, DecisionSurface, Step } from '../model';
import { isUndecided } from '../steps/steps';
import { isWatchingFiles, listedFilesMark } from './attachments';
import { baselineBetween, digestIn } from './baselines';
import { detailFields, fieldsRevision } from './fields';

type Edit = NonNullable<Approval['edits']>[number];

/** Only the latest edits are stored individually, because every decision rewrites the whole record. */
const KEPT_EDITS = 3;

/** A placeholder for earlier content that the approval no longer stores. */
export const SEEN_EARLIER = 'earlier';

/** Identifies the content that a request shows now: the watched parts, and the field values. */
export function seenOf(approval: Approval): string {
  const { digest } = currentContent(approval);
  const revision = fieldsRevision(approval);
  return revision === 0 ? digest : `${digest}.${revision}`;
}

/** What the buttons of a request carry. Approving it makes the files that it lists watched. */
export function seenInRequest(approval: Approval): string {
  const hasLateFiles = isWatchingFiles(approval) && listedFilesMark(approval) !== watchedMark(approval.basis);
  return withSeenFiles(seenOf(approval), hasLateFiles ? listedFilesMark(approval) : '');
}

/** Whether a decision must be made on current values. Detail fields require this even if changes are ignored. */
export const checksSeen = (approval: Approval): boolean =>
  approval.terms.changes.onChange !== 'ignore' || detailFields(approval).length > 0;

const QUOTED = '.quoted';
/** Identifies the content in an outsider's direct message. No other button has this mark. */
export const seenInQuote = (approval: Approval): string => currentContent(approval).digest + QUOTED;
export const isFromQuote = (seen: string): boolean => seen.endsWith(QUOTED);

type Sighting = { readonly by: PersonId; readonly seen: string; readonly via?: DecisionSurface };

const isFromOutside = ({ by, seen, via }: Sighting): boolean => isExternal(by) || via === 'email' || isFromQuote(seen);

/** The mark of the files that the person had in view. A reader from outside is told the number of all files. */
export const seenFiles = (approval: Approval, sighting: Sighting): string =>
  isFromOutside(sighting) ? listedFilesMark(approval) : splitSeen(sighting.seen).files;

/** Whether the person was shown the current content. External approvers and outsiders aren't shown the fields. */
export function hasSeen(approval: Approval, sighting: Sighting): boolean {
  const seen = splitSeen(sighting.seen).content;
  if (isFromOutside(sighting))
    return (
      approval.terms.changes.onChange === 'ignore' ||
      seen === currentContent(approval).digest ||
      seen === seenInQuote(approval)
    );
  return !checksSeen(approval) || seen === seenOf(approval);
}

/** Records the changes that one read found, so that a person who decides on older content can be told what changed. */
export function withEdit(before: Approval, after: Approval, events: readonly ApprovalEvent[]): Approval {
  const [from, to] = [seenOf(before), seenOf(after)];
  // Until the outcome is final, an undo can bring the requests back.
  if ((after.status !== 'pending' && after.settled) || from === to) return after;
  const changes = events.flatMap((event) => ('changes' in event ? (event.changes ?? []) : []));
  const fromVersion = currentContent(before).version;
  const edit = { from, fromVersion, changes: mergeByPart([...contentChanges(before, after), ...changes]) };
  const steps = after.steps.map((step, index) => withAskedContent(step, before.steps[index], { from, to }));
  return { ...after, steps, edits: withoutOldEdits([...(after.edits ?? []), edit], steps) };
}

/** Records the pre-edit content for everyone who had already been asked. */
function withAskedContent(step: Step, before: Step | undefined, { from, to }: { from: string; to: string }): Step {
  if (before === undefined || !('openedAt' in before) || before.openedAt === undefined) return step;
  // A person who has left may get a seat again, and decide from their old message. An outsider must not learn more.
  const wasAsked = ({ id }: Approver) =>
    before.approvers.some((each) => each.id === id && (!each.left || !(each.outside || isExternal(id))));
  // Reverting to the original content is also a change for anyone who was asked again, and for delegates who joined in
  // between.
  const isNews = ({ round, delegates }: Approver) => round > 0 || delegates.length > 0;
  const approvers = step.approvers.map((each) => {
    const { askedAbout = from } = each;
    return wasAsked(each) ? { ...each, askedAbout: askedAbout === to && isNews(each) ? from : askedAbout } : each;
  });
  return { ...step, approvers };
}

/** Older edits are merged, so that each starts at content that someone was asked about. */
function withoutOldEdits(edits: readonly Edit[], steps: readonly Step[]): readonly Edit[] {
  const asked = new Set(steps.flatMap(({ approvers }) => approvers.map(({ askedAbout }) => askedAbout)));
  const older: Edit[] = [];
  for (const edit of edits.slice(0, -KEPT_EDITS)) {
    const last = older.at(-1);
    if (asked.has(edit.from) && older.length < KEPT_EDITS) older.push(edit);
    else if (last) older.splice(-1, 1, { ...last, changes: mergeByPart([...last.changes, ...edit.changes]) });
  }
  return [...older, ...edits.slice(-KEPT_EDITS)];
}

/** Each approval stores its changes from the basis, so this reverses the changes of `one` and adds those of `other`. */
function contentChanges(one: Approval, other: Approval): readonly ContentChange[] {
  const undone = (one.changed?.changes ?? []).map((each) => ({ ...each, before: each.after, after: each.before }));
  const made = other.changed?.changes ?? [];
  return currentContent(one).digest === currentContent(other).digest ? [] : [...undone, ...made];
}

/** The changes since the person saw the content, as far as the record still has them. */
export function changesSince(approval: Approval, seen: string): readonly ContentChange[] {
  const { edits = [], changed } = approval;
  if (edits.length === 0 || seen === seenOf(approval)) return changed?.changes ?? [];
  const first = edits.findLastIndex(({ from }) => from === seen);
  const merged = mergeByPart(edits.slice(Math.max(0, first)).flatMap(({ changes }) => changes));
  const from = digestIn(seen);
  const watched = from === currentContent(approval).digest ? [] : baselineBetween(approval, from)?.changes;
  if (watched === undefined) return merged;
  return [...watched, ...merged.filter(({ part, extent }) => !extent && !watched.some((each) => each.part === part))];
}

/** One change for each part, from its first value to its last. Of a long text, it has the last quote. */
function mergeByPart(changes: readonly ContentChange[]): readonly ContentChange[] {
  const byPart = new Map<string, ContentChange>();
  for (const each of changes) {
    const first = byPart.get(each.part) ?? each;
    const isWhole = first.extent === undefined && each.extent === undefined;
    if (each.extent === 'unquoted') byPart.set(each.part, each);
    else if (isWhole || first === each) byPart.set(each.part, { ...each, before: first.before });
    else if (each.extent !== 'structure') byPart.set(each.part, { ...each, extent: 'passages' });
  }
  // Identical quotes mean that the part was restored, unless the change isn't visible in a quote.
  const visible = [...byPart.values()].filter(
    ({ before, after, extent }) =>
      before !== after || extent === 'structure' || extent === 'unquoted' || after.endsWith('…'),
  );
  return visible.length > 0 ? visible : [...byPart.values()];
}

/** How the content differs from what a person was asked about. The versions are page versions. */
export type ChangesSinceRequest = {
  readonly changes: readonly ContentChange[];
  /** The digest of the earlier content. */
  readonly from?: string;
  readonly fromVersion?: number;
  readonly version?: number;
};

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
  if (step?.status !== 'open' || !checksSeen(approval)) return undefined;
  const awaited = step.approvers.filter(isUndecided);
  const own = awaited.filter(({ id }) => id === (reader ?? id));
  const seats = own.length > 0 ? own : awaited.filter(({ delegates }) => delegates.some(({ id }) => id === reader));
  const asked = seats.flatMap(({ askedAbout }) => (askedAbout && askedAbout !== seenOf(approval) ? [askedAbout] : []));
  const { edits = [] } = approval;
  const position = (seen: string) => edits.findLastIndex(({ from }) => from === seen);
  const [first] = asked.sort((one, other) => position(one) - position(other));
  if (first === undefined) return undefined;
  const { fromVersion } = edits[Math.max(0, position(first))] ?? {};
  return {
    changes: changesSince(approval, first),
    from: digestIn(first),
    fromVersion,
    version: currentContent(approval).version,
  };
}
