import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { MemberView } from '../../../src/assignments/settings/contract';
import type { LoadView, WaitingItem } from '../../../src/assignments/team-load/contract';
import { compare, exactly, type Range, rangeOf } from './bounds';
import { type History, type KnownPool, ruleNamed, type Setting } from './history';
import { propertyIn } from './jira-log';

/** Counts a pool's open and waiting work from one look at Jira. */

export type Look = { readonly at: number; readonly items: readonly WorkItemView[] };

type NumbersOf<T> = { [Name in keyof T]-?: NonNullable<T[Name]> extends number ? Name : never }[keyof T];
type Progress = NonNullable<LoadView['progress']>[string];

/** Whether a work item counts toward a figure. */
type Verdict = 'yes' | 'maybe' | 'no';
const verdictOf = (isSure: boolean, isPossible: boolean): Verdict => (isSure && 'yes') || (isPossible ? 'maybe' : 'no');

type Item = WorkItemView & {
  readonly shown: ReturnType<typeof propertyIn>;
  readonly isOpen: boolean;
  readonly isKnown: boolean;
  /** Everyone whom Jira has ever named for it. */
  readonly people: readonly (string | undefined)[];
  readonly history?: History;
};

export type OpenWork = ReturnType<typeof openWorkIn>;

export function openWorkIn({ at, items: all }: Look, setting: Setting, histories: readonly History[]) {
  const items = all.flatMap((item): Item[] => {
    const standing = setting.standingOf(item, at);
    if (standing === 'ignored') return [];
    const history = histories.find(({ id }) => id === item.id);
    const { shown = [], written = [] } = history ?? {};
    const people = [
      item.assignee,
      ...shown.map((each) => each.offeredTo),
      ...written.flatMap((each) => [each.from, each.to]),
    ];
    const isOpen = item.statusCategory !== 'done';
    return [{ ...item, shown: propertyIn(item.properties), isOpen, isKnown: standing === 'followed', people, history }];
  });
  // Baton may not have heard of a deletion.
  const deleted = histories.filter(
    ({ id, deeds }) => deeds.some(({ to }) => to >= at) && !all.some((one) => one.id === id),
  );

  function count(judge: (item: Item) => Verdict): Range {
    const verdicts = items.map(judge).filter((verdict) => verdict !== 'no');
    const { min, max } = rangeOf(verdicts.map((verdict) => ({ isSure: verdict === 'yes' })));
    return { min, max: max + deleted.length };
  }

  function isLoadOf(people: readonly string[], item: Item): Verdict {
    const { assignee = '', shown, isKnown, isOpen } = item;
    // Jira doesn't show whom Baton has suggested.
    const maySuggest = shown?.offeredTo === undefined && ruleNamed(setting, shown?.rule)?.suggests === true;
    if (!isKnown) return verdictOf(false, true);
    if (!isOpen || setting.waitsForOthers(item)) return 'no';
    const isHolder = people.includes(assignee) && shown?.state !== 'unassigned' && shown?.state !== 'routed';
    return verdictOf(isHolder || people.includes(shown?.offeredTo ?? ''), maySuggest);
  }

  function hasProgress(person: string, progress: keyof Progress, item: Item): Verdict {
    const { assignee, flagged, statusCategory, shown, isKnown } = item;
    if (!isKnown) return verdictOf(false, item.people.includes(person) || item.history !== undefined);
    if (assignee !== person || isLoadOf([person], item) !== 'yes' || flagged !== (progress === 'blocked')) return 'no';
    if (flagged) return 'yes';
    return verdictOf(shown?.state === 'in-progress', statusCategory === 'indeterminate' && shown?.state !== 'claimed');
  }

  /** Jira shows an offer. It doesn't show whether other work waits, was released, or is being passed on. */
  function isWaitingIn({ name }: KnownPool, item: Item): Verdict {
    const { shown, isKnown, isOpen, history } = item;
    if (!isKnown) return 'maybe';
    if (!isOpen || shown?.pool === undefined) return 'no';
    if (shown.offeredTo !== undefined) return verdictOf(shown.pool === name, false);
    const isUntouched = history?.isRoutedAtOnce === true && history.deeds.length === 0 && setting.changes.length === 0;
    return verdictOf(isUntouched && shown.state === 'unassigned' && shown.pool === name, true);
  }

  const isUnassigned = ({ isOpen, assignee, shown }: Item): boolean => isOpen && !assignee && !shown?.offeredTo;
  const isOffered = ({ isKnown, shown }: Item): boolean => isKnown && shown?.offeredTo !== undefined;

  return {
    items,
    isWaitingIn,
    open: (people: readonly string[]) => count((item) => isLoadOf(people, item)),
    progress: (person: string, progress: keyof Progress) => count((item) => hasProgress(person, progress, item)),
    offered: (pool: KnownPool) =>
      count((item) => (isOffered(item) || isLoadOf([], item) === 'maybe' ? isWaitingIn(pool, item) : 'no')),
    unoffered: (pool: KnownPool) =>
      count((item) => (isOffered(item) ? 'no' : weakened(isWaitingIn(pool, item), isLoadOf([], item)))),
    notYet: ({ name }: KnownPool) =>
      count((item) => {
        const held = item.isOpen ? setting.heldBack(item) : undefined;
        return verdictOf(item.isKnown && held?.pool === name, !item.isKnown || held !== undefined);
      }),
    overdue: () =>
      count(({ isKnown, isOpen, assignee, shown }) => verdictOf(false, !isKnown || (isOpen && !!assignee && !!shown))),
    unrouted: () => count((item) => verdictOf(false, isUnassigned(item) || !item.isKnown)),
  };
}

/** Work that may be suggested for someone isn't surely without a person. */
const weakened = (verdict: Verdict, isSuggested: Verdict): Verdict =>
  verdict === 'yes' && isSuggested === 'maybe' ? 'maybe' : verdict;

/** A new figure of the page doesn't compile until it has a line in one of these tables. */
export function checkOpenWork(view: LoadView, work: OpenWork, pool: KnownPool, viewer: string, now: number): string[] {
  const ofMember = ({ id, ...member }: MemberView): Record<NumbersOf<MemberView>, readonly string[]> => ({
    open: compare(`the open work of ${id}`, member.open, work.open([id])),
    capacity: compare(`the capacity of ${id}`, member.capacity, exactly(pool.capacity)),
    sharePercent: compare(`the share of ${id}`, member.sharePercent, exactly(100)),
    backAt: compare(`the return of ${id}`, member.backAt ?? now, { min: now, max: Number.POSITIVE_INFINITY }),
  });
  const ofProgress = (id: string, shown?: Progress): Record<keyof Progress, readonly string[]> => ({
    inProgress: compare(`the started work of ${id}`, shown?.inProgress ?? 0, work.progress(id, 'inProgress')),
    blocked: compare(`the blocked work of ${id}`, shown?.blocked ?? 0, work.progress(id, 'blocked')),
  });
  function ofWaiting({
    id,
    key,
    ageMs,
    offerEndsAt = 0,
  }: WaitingItem): Record<NumbersOf<WaitingItem>, readonly string[]> {
    const { created = 0, shown, isKnown } = work.items.find((item) => item.id === id) ?? {};
    return {
      ageMs: compare(`the age of ${key}`, ageMs, { min: 0, max: now - created }),
      offerEndsAt: isKnown ? compare(`the deadline of ${key}`, offerEndsAt, exactly(shown?.acceptBy ?? 0)) : [],
    };
  }
  const listings = work.items
    .filter(({ readers }) => readers.includes(viewer))
    .flatMap((item) => {
      const verdict = work.isWaitingIn(pool, item);
      const times = view.waiting.filter(({ id }) => id === item.id).length;
      return compare(`the rows of ${item.key}`, times, {
        min: Number(verdict === 'yes'),
        max: Number(verdict !== 'no'),
      });
    });
  const oldest = Math.min(...work.items.map(({ created }) => created));

  const checks: Record<keyof LoadView, readonly string[]> = {
    pool: [
      ...compare('the number of members', view.pool.members.length, exactly(pool.members.length)),
      ...view.pool.members.flatMap((member) => Object.values(ofMember(member)).flat()),
    ],
    openCount: compare('the open work', view.openCount, work.open(pool.members)),
    progress: pool.members.flatMap((id) => Object.values(ofProgress(id, view.progress?.[id])).flat()),
    waiting: [...listings, ...view.waiting.flatMap((item) => Object.values(ofWaiting(item)).flat())],
    isWaitingCut: view.isWaitingCut ? ['the waiting work is cut short'] : [],
    notYet: [
      ...compare('the rows under “not yet”', view.notYet?.items.length ?? 0, { min: 0, max: view.notYet?.count ?? 0 }),
      ...(view.notYet?.items ?? []).flatMap((item) => Object.values(ofWaiting(item)).flat()),
      ...compare('the work under “not yet”', view.notYet?.count ?? 0, work.notYet(pool)),
      ...(view.notYet ? compare('the start of that wait', view.notYet.oldestSince, { min: oldest, max: now }) : []),
    ],
  };
  return Object.values(checks).flat();
}
