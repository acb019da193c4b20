import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { LoadView } from '../../../src/assignments/team-load/contract';
import { APP } from '../cast';
import { type Range, rangeOf } from './bounds';
import {
  type DeedKind,
  type History,
  isSurely,
  isTroubled,
  type KnownPool,
  LAG_MS,
  ruleNamed,
  type Setting,
} from './history';
import { propertyIn } from './jira-log';

/** Counts a pool's open and waiting work from one look at Jira. */

export type Look = { readonly at: number; readonly items: readonly WorkItemView[] };

export type UnroutedReason = 'routable' | 'released' | 'withoutRule';
export type Progress = NonNullable<LoadView['progress']>[string];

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

/** After one of these, the work has a holder who has agreed to it, or was released. Baton then looks for no one. */
const SETTLING: readonly DeedKind[] = ['accept', 'start', 'assign in Jira'];
/** Any of these may have ended a search, or left the work unassigned. */
const RELEASING: readonly DeedKind[] = ['assign in Jira', 'edit', 'decline'];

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

  /** Whether no fault, switch, or absence has touched the work item. */
  const isUndisturbed = ({ created }: Item): boolean =>
    !isTroubled(setting, { from: created, to: at }) && setting.changes.every((changedAt) => changedAt < created);

  /** Whether the work is where its first rule put it, as no one has done anything to it. */
  const isUntouched = ({ history, created }: Item): boolean =>
    history?.isRoutedAtOnce === true && history.deeds.length === 0 && setting.changes.every((each) => each < created);

  /** The last deed, if Baton has surely heard of it and nothing can have happened since. */
  function settledBy(item: Item): readonly DeedKind[] | undefined {
    const last = item.history?.deeds.findLast(({ kinds }) => kinds[0] !== 'drift');
    const isSettling = last !== undefined && SETTLING.some((kind) => isSurely(last, kind));
    const hasShifts = setting.pools.some(({ hours, ownHours }) => hours !== undefined || ownHours.size > 0);
    const isPlain = ruleNamed(setting, item.shown?.rule)?.isOnCall === false && !hasShifts && !hasChangedRule(item);
    return isSettling && isPlain && isUndisturbed(item) ? last.kinds : undefined;
  }

  function hasChangedRule(item: Item): boolean {
    const rules = [...(item.history?.shown ?? []).map(({ rule }) => rule), setting.ruleFor(item)?.name];
    return new Set(rules).size > 1;
  }

  /** Jira shows an offer. It doesn't show whether other work waits, was released, or is being passed on. */
  function isWaitingIn({ name }: KnownPool, item: Item): Verdict {
    const { shown, isKnown, isOpen } = item;
    if (!isKnown) return 'maybe';
    if (!isOpen || shown?.pool === undefined) return 'no';
    if (shown.offeredTo !== undefined) return verdictOf(shown.pool === name, false);
    const { pool, fallbackPool } = ruleNamed(setting, shown.rule) ?? {};
    const isPossible = [shown.pool, pool, fallbackPool].includes(name) && settledBy(item) === undefined;
    return verdictOf(isUntouched(item) && shown.state === 'unassigned' && shown.pool === name, isPossible);
  }

  function isNotYetIn({ name }: KnownPool, item: Item): Verdict {
    const held = item.isOpen ? setting.heldBack(item) : undefined;
    const isPossible = !item.isKnown || (held !== undefined && (held.pool ?? name) === name);
    return verdictOf(item.isKnown && held?.pool === name, isPossible);
  }

  /** Held work is overdue once its time to start has passed, or the time to accept of a pool that it has come to. */
  function isOverdueIn({ name }: KnownPool, item: Item): Verdict {
    const { shown, isKnown, isOpen, assignee, statusCategory } = item;
    if (!isKnown) return 'maybe';
    if (!isOpen || assignee === undefined || shown === undefined || setting.waitsForOthers(item)) return 'no';
    if (hasChangedRule(item)) return 'maybe';
    const hasTimeToStart = ruleNamed(setting, shown.rule)?.startMinutes !== undefined;
    const isUnstartedHere = shown.pool === name && statusCategory === 'new';
    const mayCount = hasTimeToStart && (isUnstartedHere || !isUndisturbed(item));
    return verdictOf(isUnstartedHere && isOnlyHolderReminded(item), mayCount);
  }

  function isOnlyHolderReminded(item: Item): boolean {
    const { remindedAt = at, written = [] } = item.history ?? {};
    return remindedAt < at && written.length === 1 && settledBy(item)?.[0] === 'accept';
  }

  function isSurelyHandled(item: Item): boolean {
    const { shown, isKnown } = item;
    const isWaiting = shown?.pool !== undefined && isUntouched(item);
    return isKnown && (shown?.offeredTo !== undefined || isWaiting || setting.heldBack(item)?.pool !== undefined);
  }

  /** The reasons for which Baton may not be routing unassigned work, and whether one of them surely holds. */
  function unroutedAs(item: Item): { readonly reasons: readonly UnroutedReason[]; readonly isSure: boolean } {
    const { history } = item;
    if (isSurelyHandled(item)) return { reasons: [], isSure: false };
    if (settledBy(item)?.includes('unassign')) return { reasons: ['released'], isSure: true };
    // Baton writes its property as soon as it routes a work item.
    const isNeverRouted = !history?.shown.length && !history?.wasOutOfReach && setting.heldBack(item) === undefined;
    if (!isNeverRouted) return { reasons: ['routable', 'released', 'withoutRule'], isSure: false };
    const reason = setting.ruleFor(item)?.isLive ? 'routable' : 'withoutRule';
    const mayBeReleased = history?.deeds.some(({ kinds }) => kinds.some((kind) => RELEASING.includes(kind)));
    return { reasons: mayBeReleased ? [reason, 'released'] : [reason], isSure: true };
  }

  /** Unrouted work is found by a search in Jira, as the viewer or as the app. Without `reason`, all of it counts. */
  function unrouted({ name, spaces }: KnownPool, { viewer = APP, space, reason }: UnroutedQuery = {}): Range {
    const found = items.filter((item) => {
      const isInSpace = (space ? [space] : spaces).some((key) => item.key.startsWith(`${key}-`));
      const isForPool = (setting.ruleFor(item)?.pool ?? name) === name;
      return item.isOpen && item.assignee === undefined && item.readers.includes(viewer) && isInSpace && isForPool;
    });
    return rangeOf(
      found.map(unroutedAs).flatMap(({ reasons, isSure }) => {
        if (reason === undefined) return reasons.length > 0 ? [{ isSure }] : [];
        return reasons.includes(reason) ? [{ isSure: isSure && reasons.length === 1 }] : [];
      }),
    );
  }

  /** When the wait began. Untouched work has waited since Baton first looked at it. */
  function waitingSince(item: Item): Range {
    const { created, history } = item;
    const isPlain = item.isKnown && isUntouched(item);
    const firstLookAt = isUndisturbed(item) ? created + LAG_MS : history?.shown[0]?.at;
    return { min: created, max: (isPlain ? firstLookAt : undefined) ?? at };
  }

  /** When the longest wait began, among the work items that count. */
  function oldestSince(judge: (item: Item) => Verdict): Range {
    const sinceOf = (verdict: Verdict) => items.filter((item) => judge(item) === verdict).map(waitingSince);
    const [sure, possible] = [sinceOf('yes'), sinceOf('maybe')];
    const starts = [...sure, ...possible].map(({ min }) => min);
    return {
      min: Math.min(...starts, ...deleted.map(({ createdAt }) => createdAt)),
      max: Math.min(at, ...sure.map(({ max }) => max)),
    };
  }

  const isOffered = ({ isKnown, shown }: Item): boolean => isKnown && shown?.offeredTo !== undefined;
  const isUnofferedIn = (pool: KnownPool, item: Item): Verdict =>
    isOffered(item) ? 'no' : weakened(isWaitingIn(pool, item), isLoadOf([], item));

  return {
    items,
    isWaitingIn,
    isNotYetIn,
    waitingSince,
    unrouted,
    open: (people: readonly string[]) => count((item) => isLoadOf(people, item)),
    progress: (person: string, progress: keyof Progress) => count((item) => hasProgress(person, progress, item)),
    offered: (pool: KnownPool) =>
      count((item) => (isOffered(item) || isLoadOf([], item) === 'maybe' ? isWaitingIn(pool, item) : 'no')),
    unoffered: (pool: KnownPool) => count((item) => isUnofferedIn(pool, item)),
    unofferedSince: (pool: KnownPool) => oldestSince((item) => isUnofferedIn(pool, item)),
    notYet: (pool: KnownPool) => count((item) => isNotYetIn(pool, item)),
    notYetSince: (pool: KnownPool) => oldestSince((item) => isNotYetIn(pool, item)),
    overdue: (pool: KnownPool) => count((item) => isOverdueIn(pool, item)),
  };
}

type UnroutedQuery = { readonly viewer?: string; readonly space?: string; readonly reason?: UnroutedReason };

/** Work that may be suggested for someone isn't surely without a person. */
const weakened = (verdict: Verdict, isSuggested: Verdict): Verdict =>
  verdict === 'yes' && isSuggested === 'maybe' ? 'maybe' : verdict;
