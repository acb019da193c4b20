import { causedBy } from '../../base/ledger/tracing';
import type { Clock } from '../../base/ports';
import { inParallel } from '../../base/shared/parallel';
import type { Message } from '../../clients/slack/client';
import type { Directory } from '../../site/people/directory';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { activityOf } from '../blocks/click-progress';
import { peopleInWorkspace } from '../blocks/elements';
import type { SlackBehavior } from '../core/delivery';
import { linesOf, MAX_LINES, shownLines } from '../core/list';
import type { ListLines, Notification } from '../core/model';
import { clicksOn, type ListEntry, type Notifier, type RenderContext, type Snapshot } from '../core/notifier';
import { markClaimed } from '../core/progress';
import { toStoredAccess } from '../core/stored-access';
import { latestCorrelation } from '../core/trace';
import { checkReadersAccess } from '../delivery/hiding/hide-subject';
import { ROWS_AT_ONCE } from '../delivery/lists/collect';
import { isOpenLine } from '../delivery/lists/list-rows';
import type { NotificationStore } from '../delivery/store';
import { partsIn } from '../templates/content';
import { accountsNamed } from '../templates/phrase';
import { type DrawnLine, renderList } from './list-blocks';
import { sortFacts } from './list-facts';
import { listOpening } from './list-message';

export type ListDrawingDeps = {
  clock: Clock;
  notifications: NotificationStore;
  access: SubjectAccess;
  directory: Pick<Directory, 'find'>;
  loadSnapshot: Notifier['snapshot'];
};

/** A row says whether its reader may see the subject of this very snapshot. */
export type CheckedLine = { readonly row: Notification; readonly snapshot: Snapshot };

/** The rows that the list has room for now. A row that retention has deleted is left out. */
export async function loadLines(
  deps: ListDrawingDeps,
  list: Notification,
  { members }: ListLines,
): Promise<readonly CheckedLine[]> {
  const all = linesOf(members);
  const firstShown = new Set(all.slice(0, MAX_LINES).map(([key]) => key));
  const rows = await deps.notifications.loadAll(shownLines(all).map(([key]) => key));
  const lines = await inParallel(ROWS_AT_ONCE, rows, async (row) => {
    const snapshot = await deps.loadSnapshot(row.record);
    const isNew = list.claim?.doing !== 'update' || !firstShown.has(row.key);
    return snapshot ? [{ snapshot, row: await recheckAccess(deps, { row, snapshot }, isNew) }] : [];
  });
  return lines.flat();
}

/** The rules of a single message apply: a yes holds for the snapshot that was checked, and a no is checked each time. */
async function recheckAccess(
  { access, clock }: ListDrawingDeps,
  { row, snapshot }: CheckedLine,
  isNew: boolean,
): Promise<Notification> {
  const isUpToDate = !isNew && row.claim === undefined && row.shown >= snapshot.sequence;
  if (isUpToDate && !row.hidden) return row;
  const claimed = markClaimed(row, isNew ? 'post' : 'update', clock.now());
  const found = await causedBy(latestCorrelation(row), () => checkReadersAccess(access, claimed, snapshot));
  return { ...row, ...toStoredAccess(found) };
}

/** The entries of the open lines that the reader may see. */
const entriesOf = (lines: readonly CheckedLine[]): readonly ListEntry[] =>
  lines.flatMap(({ row, snapshot }) => (!row.hidden && isOpenLine(row, snapshot) && snapshot.listEntryOf?.(row)) || []);

/** Draws the list of `context.row`. Lines that aren't shown count as they last reported. */
export async function drawList(
  { clock, directory }: Pick<ListDrawingDeps, 'clock' | 'directory'>,
  { stored, lines }: { stored: ListLines; lines: readonly CheckedLine[] },
  context: RenderContext,
  behavior: SlackBehavior,
): Promise<Message> {
  const { key, slack } = context.row;
  const all = linesOf(stored.members);
  const unshown = all.filter(([each]) => !lines.some(({ row }) => row.key === each));
  const left =
    lines.filter(({ row, snapshot }) => isOpenLine(row, snapshot)).length +
    unshown.filter(([, isOpen]) => isOpen).length;
  const isAboutPages = lines.every(({ snapshot }) => snapshot.subject?.kind === 'page');
  const entries = entriesOf(lines);
  const { shared, noteOf, isMarked } = sortFacts(entries, { at: clock.now(), timeZone: context.timeZone });
  const opening = listOpening(stored, { entries, left, isAboutPages, shared });
  const drawn = await inParallel(ROWS_AT_ONCE, lines, async (line): Promise<readonly DrawnLine[]> => {
    const { row, snapshot } = line;
    const given = await snapshot.texts.line?.({ ...context, row }, behavior);
    const [[entry], [click]] = [entriesOf([line]), clicksOn(snapshot, row)];
    if (given === undefined) return [];
    if (click !== undefined) return [{ subject: given.subject, note: [activityOf(click)] }];
    return [{ ...given, note: entry && noteOf(entry), isChanged: entry && isMarked(entry) }];
  });
  const parts = drawn
    .flat()
    .flatMap(({ state, note = [] }) => [...note, ...(state?.title ?? []), ...(state?.lines.flat() ?? [])]);
  const people = await directory.find(accountsNamed([...partsIn(opening), ...parts]), slack?.team);
  const home = slack && left > 0 && behavior.actionButtons ? { team: slack.team, appId: stored.appId } : undefined;
  return renderList(
    { key, opening, lines: drawn.flat(), more: unshown.length, home },
    { ...context, people: peopleInWorkspace(slack?.team, people) },
  );
}
