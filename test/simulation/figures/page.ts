import type { MemberView, PoolView } from '../../../src/assignments/settings/contract';
import type { LoadView, WaitingItem } from '../../../src/assignments/team-load/contract';
import type { UnroutedCount, UnroutedView } from '../../../src/assignments/unrouted/contract';
import { checkEach, compare, exactly, NO_FIGURE, within } from './bounds';
import type { KnownPool } from './history';
import type { OpenWork, Progress, UnroutedReason } from './open-work';

/** Compares what Team load says about the present with one look at Jira. */

export type Page = { readonly work: OpenWork; readonly pool: KnownPool; readonly viewer: string; readonly now: number };

const NO_PROGRESS: Progress = { inProgress: 0, blocked: 0 };

export function checkLoad(view: LoadView, page: Page): readonly string[] {
  const { work, pool } = page;
  return checkEach(view, {
    pool: checkPool(view.pool, page),
    openCount: compare('the open work', view.openCount, work.open(pool.members)),
    progress: pool.members.flatMap((id) => checkProgress(id, view.progress?.[id] ?? NO_PROGRESS, page)),
    waiting: checkRows(view.waiting, work.isWaitingIn, page),
    isWaitingCut: checkWhole('the waiting work', view.isWaitingCut),
    notYet: within('under “not yet”', checkNotYet(view.notYet, page)),
  });
}

export function checkUnrouted(view: UnroutedView, page: Page): readonly string[] {
  const spaces = view.spaces.map(({ space }) => space).toSorted();
  const isEachCounted = spaces.join() === page.pool.spaces.toSorted().join();
  return checkEach(view, {
    spaces: [
      ...(isEachCounted ? [] : [`unrouted work is counted in [${spaces}], not in [${page.pool.spaces}]`]),
      ...view.spaces.flatMap((count) => within(`unrouted in ${count.space}`, checkUnroutedIn(count, page))),
    ],
    moreSpaces: compare('the uncounted spaces', view.moreSpaces, exactly(0)),
    heldUntil: checkWhole('the unrouted work', view.heldUntil !== undefined),
  });
}

function checkUnroutedIn(count: UnroutedCount, { work, pool, viewer }: Page): readonly string[] {
  const { space, routable, released, withoutRule } = count;
  const check = (reason: UnroutedReason) =>
    compare(reason, count[reason], work.unrouted(pool, { viewer, space, reason }));
  return checkEach(count, {
    space: compare('the sum', routable + released + withoutRule, work.unrouted(pool, { viewer, space })),
    routable: check('routable'),
    released: check('released'),
    withoutRule: check('withoutRule'),
    isCut: checkWhole('the count', count.isCut),
    mayRoute: NO_FIGURE,
  });
}

/** No day has enough work to reach a limit. */
const checkWhole = (name: string, isCut: boolean): readonly string[] => (isCut ? [`${name} is cut short`] : []);

function checkPool(view: PoolView, page: Page): readonly string[] {
  const size = exactly(page.pool.members.length);
  return checkEach(view, {
    size: compare('the pool’s size', view.size, size),
    members: [
      ...compare('the number of members', view.members.length, size),
      ...view.members.flatMap((member) => checkMember(member, page)),
    ],
    id: NO_FIGURE,
    name: NO_FIGURE,
    lead: NO_FIGURE,
    space: NO_FIGURE,
    isUnused: NO_FIGURE,
    firstMembers: NO_FIGURE,
    skills: NO_FIGURE,
    maySee: NO_FIGURE,
    mayEdit: NO_FIGURE,
    channelNote: NO_FIGURE,
    version: NO_FIGURE,
    draft: NO_FIGURE,
  });
}

function checkMember(member: MemberView, { work, pool, now }: Page): readonly string[] {
  const { id, open, capacity, sharePercent, backAt = now } = member;
  return checkEach(member, {
    open: compare(`the open work of ${id}`, open, work.open([id])),
    capacity: compare(`the capacity of ${id}`, capacity, exactly(pool.capacity)),
    sharePercent: compare(`the share of ${id}`, sharePercent, exactly(100)),
    backAt: compare(`the return of ${id}`, backAt, { min: now, max: Number.POSITIVE_INFINITY }),
    id: NO_FIGURE,
    skills: NO_FIGURE,
    isOnCall: NO_FIGURE,
    status: NO_FIGURE,
    mayEndAbsence: NO_FIGURE,
    timeZone: NO_FIGURE,
  });
}

const checkProgress = (id: string, shown: Progress, { work }: Page): readonly string[] =>
  checkEach(shown, {
    inProgress: compare(`the started work of ${id}`, shown.inProgress, work.progress(id, 'inProgress')),
    blocked: compare(`the blocked work of ${id}`, shown.blocked, work.progress(id, 'blocked')),
  });

function checkNotYet(shown: LoadView['notYet'], page: Page): readonly string[] {
  const { work, pool } = page;
  if (shown === undefined) return compare('the count', 0, work.notYet(pool));
  return checkEach(shown, {
    count: compare('the count', shown.count, work.notYet(pool)),
    oldestSince: compare('the start of the longest wait', shown.oldestSince, work.notYetSince(pool)),
    isCut: checkWhole('the count', shown.isCut),
    items: [
      ...compare('the number of rows', shown.items.length, { min: 0, max: shown.count }),
      ...checkRows(shown.items, work.isNotYetIn, page),
    ],
  });
}

function checkRows(rows: readonly WaitingItem[], judge: OpenWork['isWaitingIn'], page: Page): readonly string[] {
  const listings = page.work.items
    .filter(({ readers }) => readers.includes(page.viewer))
    .flatMap((item) => {
      const verdict = judge(page.pool, item);
      const times = rows.filter(({ id }) => id === item.id).length;
      return compare(`the rows of ${item.key}`, times, {
        min: Number(verdict === 'yes'),
        max: Number(verdict !== 'no'),
      });
    });
  return [...listings, ...rows.flatMap((row) => checkRow(row, page))];
}

function checkRow(row: WaitingItem, { work, now }: Page): readonly string[] {
  const { id, key, ageMs, offerEndsAt = 0 } = row;
  const item = work.items.find((each) => each.id === id);
  if (item === undefined) return [`${key} is listed, but isn’t routed`];
  const since = work.waitingSince(item);
  return checkEach(row, {
    ageMs: compare(`the age of ${key}`, ageMs, { min: now - since.max, max: now - since.min }),
    offerEndsAt: item.isKnown ? compare(`the deadline of ${key}`, offerEndsAt, exactly(item.shown?.acceptBy ?? 0)) : [],
    id: NO_FIGURE,
    key: NO_FIGURE,
    title: NO_FIGURE,
    url: NO_FIGURE,
    view: NO_FIGURE,
    obstacle: NO_FIGURE,
    busy: NO_FIGURE,
  });
}
