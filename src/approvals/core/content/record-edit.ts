import { type AccountId, isExternal } from '../../../base/shared/brand';
import { mergeByPart } from '../../../site/subjects/core/changes';
import type { ContentChange } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import type { ApprovalEvent } from '../event';
import type { Approval, Approver, Step } from '../model';
import type { ContentEdit } from './edit-log';
import { seenOf } from './seen';

/** Writes the log that `edit-log.ts` describes and reads. It stays short, because every decision rewrites the record. */

const MAX_LATEST_EDITS = 3;
const MAX_OLDER_EDITS_ASKED_ABOUT = 3;

/** Records the changes that one read found, so that a person who decides on older content can be told what changed. */
export function withEdit(
  before: Approval,
  after: Approval,
  events: readonly ApprovalEvent[],
  by?: AccountId,
): Approval {
  const from = seenOf(before);
  const to = seenOf(after);
  if (from === to) return after;
  // Until the outcome is final, an undo can bring the requests back.
  if (after.status !== 'pending' && after.settled) return after;

  const changes = events.flatMap((event) => ('changes' in event ? (event.changes ?? []) : []));
  const fromVersion = currentContent(before).version;
  const edit = { from, fromVersion, changes: mergeByPart([...contentChanges(before, after), ...changes]), by };
  const steps = after.steps.map((step, index) => withAskedContent(step, before.steps[index], { from, to }));
  return { ...after, steps, edits: compactEdits([...(after.edits ?? []), edit], steps) };
}

/** The `seen` marks of the content before and after an edit. */
type EditMarks = { readonly from: string; readonly to: string };

/** Sets `askedAbout` for everyone who was asked before the edit. */
function withAskedContent(step: Step, before: Step | undefined, edit: EditMarks): Step {
  // A step that hadn't opened has asked no one.
  if (before === undefined || !('openedAt' in before) || before.openedAt === undefined) return step;
  const approvers = step.approvers.map((approver) =>
    wasAskedIn(before, approver) ? { ...approver, askedAbout: askedAboutAfter(approver, edit) } : approver,
  );
  return { ...step, approvers };
}

/** The mark stays at the first content that the approver was shown, unless the edit goes back to that content. */
function askedAboutAfter({ askedAbout, round, delegates }: Approver, { from, to }: EditMarks): string {
  if (askedAbout === undefined) return from;
  if (askedAbout !== to) return askedAbout;
  // After edits from A to B and back to A, a person who may have been sent B has to hear what changed since B. A later
  // request may have shown B: one that asked the approver again (`round` is then above 0), or one to a delegate.
  const mayHaveSeenEdit = round > 0 || delegates.length > 0;
  return mayHaveSeenEdit ? from : askedAbout;
}

/**
 * Includes a person who has left the step, because they may get a seat again and decide from their old message. An
 * outsider or external approver who has left must not learn more.
 */
function wasAskedIn({ approvers }: Step, { id }: Approver): boolean {
  const hasLeftFromOutside = (seat: Approver): boolean =>
    seat.left !== undefined && Boolean(seat.outside || isExternal(id));
  return approvers.some((seat) => seat.id === id && !hasLeftFromOutside(seat));
}

/**
 * Keeps the first edit, which starts at what was requested, the latest ones, and a few that start at content that
 * someone was asked about. Any other edit is merged into the kept one before it.
 */
function compactEdits(edits: readonly ContentEdit[], steps: readonly Step[]): readonly ContentEdit[] {
  const asked = new Set(steps.flatMap(({ approvers }) => approvers.map(({ askedAbout }) => askedAbout)));
  const older: ContentEdit[] = [];
  for (const edit of edits.slice(0, -MAX_LATEST_EDITS)) {
    const last = older.at(-1);
    const hasRoom = older.filter(({ from }) => asked.has(from)).length < MAX_OLDER_EDITS_ASKED_ABOUT;
    if (last === undefined || (asked.has(edit.from) && hasRoom)) older.push(edit);
    else older[older.length - 1] = mergeEdits(last, edit);
  }
  return [...older, ...edits.slice(-MAX_LATEST_EDITS)];
}

const mergeEdits = (earlier: ContentEdit, later: ContentEdit): ContentEdit => ({
  ...earlier,
  changes: mergeByPart([...earlier.changes, ...later.changes]),
  by: earlier.by === later.by ? later.by : undefined,
});

/** Both states store their changes from the basis, so this reverses the earlier ones and adds the later ones. */
function contentChanges(earlier: Approval, later: Approval): readonly ContentChange[] {
  if (currentContent(earlier).digest === currentContent(later).digest) return [];
  const reversed = (earlier.changed?.changes ?? []).map((change) => ({
    ...change,
    before: change.after,
    after: change.before,
  }));
  return [...reversed, ...(later.changed?.changes ?? [])];
}
