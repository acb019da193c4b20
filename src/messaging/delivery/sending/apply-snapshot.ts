import type { Notification } from '../../core/model';
import { canBeRedrawn, needsRedraw } from '../../core/next-action';
import { clicksOn, type Snapshot } from '../../core/notifier';
import { belongsInInbox, suppressIfObsolete } from '../../core/obsolete';
import { reopenDeadRequest, withWantedSequence } from '../../core/progress';
import { withUpdateCause } from '../../core/trace';

/**
 * Notes on a notification's row what its record now calls for: an update of the message, a place in the reader's inbox,
 * or no message at all. Returns the same row if nothing changes.
 *
 * `row.shown` is the sequence number of the state that the reader sees, and `row.wanted` of the one they should see.
 */
export function applySnapshot(stored: Notification, snapshot: Snapshot): Notification {
  const row = withRedrawAfterClicks(stored, snapshot);
  const { sequence } = snapshot;
  const needsUpdate = sequence > row.wanted && !hasSameContent(row, snapshot);
  let next = needsUpdate ? withWantedSequence(withUpdateCause(row, snapshot), sequence) : row;

  // `asks` means that the reader can still respond. A snapshot that is older than the row must not change it.
  const asks = sequence >= row.wanted ? belongsInInbox(row, snapshot) : row.asks;
  if (asks && !row.asks) next = reopenDeadRequest(next);
  if (asks !== row.asks) next = { ...next, asks };
  return suppressIfObsolete(withRedrawTime(withMentionState(next, snapshot), snapshot), snapshot);
}

/** Makes a mention in a comment due if its words are no longer true. Otherwise returns the same row. */
export function withMentionState(row: Notification, snapshot: Snapshot): Notification {
  if (!row.sent?.isMention || snapshot.sequence < row.wanted) return row;
  const mentionState = snapshot.mentionStateOf?.(row);
  if (mentionState === undefined || mentionState === row.mentionState) return row;
  return { ...row, mentionState, isRewordOwed: true, wanted: snapshot.sequence };
}

/** Makes a message due if time has changed its buttons, or will at another time. Otherwise returns the same row. */
export function withRedrawTime(row: Notification, snapshot: Snapshot): Notification {
  if (snapshot.sequence < row.wanted) return row;
  const redrawAt = redrawTimeOf(row, snapshot);
  if (redrawAt === row.redrawAt) return row;
  // Delivery updates a notice only if it has `isKept`.
  const next: Notification = { ...row, redrawAt, isKept: true };
  return canBeRedrawn(next) ? { ...next, redraw: 'owed' } : next;
}

/** Only a message of its own in Slack has buttons that can be redrawn. */
export const redrawTimeOf = (row: Notification, snapshot: Snapshot): Notification['redrawAt'] =>
  row.slack?.posted === undefined ? undefined : snapshot.redrawAtOf?.(row);

/** A message that says "Saving your decision…" needs a redraw once no click on it is waiting any more. */
const withRedrawAfterClicks = (row: Notification, snapshot: Snapshot): Notification =>
  row.redraw === 'after-click' && clicksOn(snapshot, row).length === 0 ? { ...row, redraw: 'owed' } : row;

/** `row.digest` is the hash of what the message shows. It can be trusted only while no update is running or due. */
function hasSameContent(row: Notification, { contentHash }: Snapshot): boolean {
  if (row.digest === undefined) return false;
  const isAtRest = row.claim === undefined && row.shown >= row.wanted && !needsRedraw(row);
  return isAtRest && row.digest === contentHash?.(row);
}
