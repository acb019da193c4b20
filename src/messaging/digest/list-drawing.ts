import type { Clock } from '../../base/ports';
import { causedBy } from '../../base/runtime/tracing';
import { inParallelUpTo } from '../../base/shared/parallel';
import type { Message } from '../../clients/slack/client';
import type { Directory } from '../../site/people/directory';
import { activityOf } from '../blocks/click-progress';
import { peopleInWorkspace } from '../blocks/elements';
import type { SlackBehavior } from '../core/delivery';
import { linesOf, MAX_LINES, shownLines } from '../core/list';
import type { ListLines, Notification } from '../core/model';
import { clicksOn, type ListEntry, type Notifier, type RenderContext, type Snapshot } from '../core/notifier';
import { markClaimed } from '../core/progress';
import { toStoredAccess } from '../core/stored-access';
import { latestCorrelation } from '../core/trace';
import { checkReadersAccess, type ReadersAccessDeps } from '../delivery/hiding/hide-subject';
import { ROWS_AT_ONCE } from '../delivery/lists/collect';
import { isOpenLine } from '../delivery/lists/list-rows';
import type { NotificationStore } from '../delivery/store';
import { partsIn } from '../templates/content';
import { accountsNamed, type Phrase } from '../templates/phrase';
import { type DrawnLine, renderList } from './list-blocks';
import { sortFacts } from './list-facts';
import { listOpening } from './list-message';

/**
 * Builds a list's Slack message from the present state of its lines. Each line is another notification's row, whose
 * engine supplies its text, and whose reader's access is checked as for a message of its own.
 */

export type ListDrawingDeps = ReadersAccessDeps & {
  clock: Clock;
  notifications: NotificationStore;
  directory: Pick<Directory, 'find'>;
  loadSnapshot: Notifier['snapshot'];
};

/** A line whose `row.hidden` says whether the reader is kept from seeing the subject of this snapshot. */
export type CheckedLine = { readonly row: Notification; readonly snapshot: Snapshot };

/** The rows that the list has room for now. A row that retention has deleted is left out. */
export async function loadLines(
  deps: ListDrawingDeps,
  list: Notification,
  { members }: ListLines,
): Promise<readonly CheckedLine[]> {
  const allLines = linesOf(members);
  const keysInFirstPost = new Set(allLines.slice(0, MAX_LINES).map(([key]) => key));
  const rows = await deps.notifications.loadAll(shownLines(allLines).map(([key]) => key));
  const lines = await inParallelUpTo(ROWS_AT_ONCE, rows, async (row) => {
    const snapshot = await deps.loadSnapshot(row.record);
    // A row stops hiding its subject before the list is redrawn, and its reader may lose access again in between.
    const wasHidden = row.revealedAt !== undefined;
    const isNew = list.claim?.doing !== 'update' || !keysInFirstPost.has(row.key) || wasHidden;
    return snapshot ? [{ snapshot, row: await recheckAccess(deps, { row, snapshot }, isNew) }] : [];
  });
  return lines.flat();
}

/** Checks access for a line that is new to the message, is hidden, or may have changed. Others keep their result. */
async function recheckAccess(
  deps: ListDrawingDeps,
  { row, snapshot }: CheckedLine,
  isNew: boolean,
): Promise<Notification> {
  // A title can change without an event, and another line's update would show it.
  const showsLatest = row.shown >= snapshot.sequence && !snapshot.hasUnshownContent?.(row);
  const isUpToDate = !isNew && row.claim === undefined && showsLatest;
  if (isUpToDate && !row.hidden) return row;
  // This claim isn't stored. It only tells the check whether to treat the line as a new message or as an update.
  const claimed = markClaimed(row, isNew ? 'post' : 'update', deps.clock.now());
  const readerAccess = await causedBy(latestCorrelation(row), () => checkReadersAccess(deps, claimed, snapshot));
  return { ...row, ...toStoredAccess(readerAccess) };
}

/** Undefined unless the line is open, and the reader may see its subject or the line needs no name. */
function visibleEntryOf({ row, snapshot }: CheckedLine): ListEntry | undefined {
  const entry = isOpenLine(row, snapshot) ? snapshot.listEntryOf?.(row) : undefined;
  if (!row.hidden) return entry;
  return entry?.unnamed && { ...entry, ...entry.unnamed };
}

/** Draws the list of `context.row`. `lines` are those that fit. For the rest, `stored` says which are open. */
export async function drawList(
  { clock, directory }: Pick<ListDrawingDeps, 'clock' | 'directory'>,
  { stored, lines }: { stored: ListLines; lines: readonly CheckedLine[] },
  context: RenderContext,
  behavior: SlackBehavior,
): Promise<Message> {
  const { key, slack } = context.row;
  const allLines = linesOf(stored.members);
  const unshown = allLines.filter(([lineKey]) => !lines.some(({ row }) => row.key === lineKey));
  const openShown = lines.filter(({ row, snapshot }) => isOpenLine(row, snapshot));
  const openUnshown = unshown.filter(([, isOpen]) => isOpen);
  const openCount = openShown.length + openUnshown.length;

  const isAboutPages = lines.every(({ snapshot }) => snapshot.subject?.kind === 'page');
  const entries = lines.flatMap((line) => visibleEntryOf(line) ?? []);
  const { shared, noteOf, isMarked } = sortFacts(entries, { at: clock.now(), timeZone: context.timeZone });
  const opening = listOpening(stored, { entries, left: openCount, isAboutPages, shared });

  const drawn = await inParallelUpTo(ROWS_AT_ONCE, lines, async (line): Promise<readonly DrawnLine[]> => {
    const { row, snapshot } = line;
    const content = await snapshot.texts.line?.({ ...context, row }, behavior);
    const entry = visibleEntryOf(line);
    const [waitingClick] = clicksOn(snapshot, row);
    if (content === undefined) return [];
    if (waitingClick !== undefined) return [{ subject: content.subject, note: [activityOf(waitingClick)] }];
    return [{ ...content, note: entry && noteOf(entry), isChanged: entry && isMarked(entry) }];
  });

  const parts = drawn.flat().flatMap(phraseOfLine);
  const people = await directory.find(accountsNamed([...partsIn(opening), ...parts]), slack?.team);
  const hasWorkLeft = openCount > 0 && stored.topic !== 'news';
  const linksToHome = slack !== undefined && hasWorkLeft && behavior.actionButtons;
  const home = linksToHome ? { team: slack.team, appId: stored.appId } : undefined;
  return renderList(
    { key, opening, lines: drawn.flat(), more: unshown.length, home },
    { ...context, people: peopleInWorkspace(slack?.team, people) },
  );
}

const phraseOfLine = ({ state, note = [] }: DrawnLine): Phrase => [
  ...note,
  ...(state?.title ?? []),
  ...(state?.lines.flat() ?? []),
];
