import { MINUTE_MS } from '../../../src/base/shared/durations';
import { type Fact, UNKNOWN_WORKER } from './bounds';
import {
  type Deed,
  type DeedKind,
  deedsOf,
  type History,
  isSurely,
  isTroubled,
  overlaps,
  ruleNamed,
  type Span,
  timeOfChange,
} from './history';
import type { Shown } from './jira-log';
import { accepted, offersOf } from './offers';

/** What one work item adds to the figures apart from its offers: its milestones, its starts, and its changes of hands. */

const HELD = ['claimed', 'in-progress', 'blocked', 'reassigned'];

const shownBefore = ({ shown }: History, at: number): Shown | undefined => shown.findLast((each) => each.at <= at);

/** The pools and rules that the work has been under by then. After a hand-over has failed, either pool may count it. */
function factAt(history: History, at: Span, isSure = false): Fact {
  const { shown, setting, blindSpots } = history;
  const known = shown.filter((each, index) => each.pool !== undefined && timeOfChange(history, index).from <= at.to);
  if (known.length === 0 || (!isSure && blindSpots.some(({ from }) => from <= at.to)))
    return { isSure: false, pools: history.pools, at };
  const [isOnCall, ...others] = new Set(known.map(({ rule }) => ruleNamed(setting, rule)?.isOnCall));
  return { isSure, at, pools: known.map(({ pool }) => pool), isOnCall: others.length === 0 ? isOnCall : undefined };
}

/** The time counts in the hours of the `worker`, who got, accepted, or started the work. */
const fromCreation = ({ createdAt }: History, fact: Fact, worker = UNKNOWN_WORKER): Fact => ({
  ...fact,
  worker,
  person: undefined,
  dated: undefined,
  since: { from: createdAt, to: createdAt },
});

const hasOnly = ({ deeds }: History, kinds: readonly DeedKind[], before: number): boolean =>
  deeds.every((deed) => deed.from >= before || deed.kinds.every((kind) => kinds.includes(kind)));

/** Work that no rule has given to a pool counts nowhere. */
const mayHavePool = ({ shown, blindSpots }: History): boolean =>
  shown.some(({ pool }) => pool !== undefined) || blindSpots.length > 0;

const wasOfferedBefore = (history: History, at: number): boolean =>
  offersOf(history).some(({ made }) => made.to < at) && history.shown.every(({ pool }) => pool !== undefined);

export function toRoute(history: History): readonly Fact[] {
  const { shown, written, blindSpots, isRoutedAtOnce, createdAt } = history;
  const index = shown.findIndex(({ offeredTo, state }) => offeredTo !== undefined || HELD.includes(state));
  const first = shown[index];
  const isChoice = first?.offeredTo !== undefined || written.some(({ at, from }) => !from && at <= (first?.at ?? 0));
  if (first === undefined || !isChoice || !isRoutedAtOnce || !hasOnly(history, [], first.at)) {
    const mayBeRouted = first !== undefined || blindSpots.length + deedsOf(history, 'choose').length > 0;
    const latest = Math.max(createdAt, first?.at ?? 0, written.at(-1)?.at ?? 0, ...blindSpots.map(({ to }) => to));
    const at = { from: createdAt, to: offersOf(history)[0]?.made.to ?? latest };
    return mayBeRouted ? [fromCreation(history, factAt(history, at))] : [];
  }
  const mayBeEarlier = blindSpots.some(({ from }) => from < first.at);
  const at = mayBeEarlier ? { from: createdAt, to: first.at } : timeOfChange(history, index);
  const isOnCall = ruleNamed(history.setting, first.rule)?.isOnCall;
  if (mayBeEarlier) return [fromCreation(history, { isSure: true, at, isOnCall })];
  return [
    fromCreation(history, { isSure: true, at, isOnCall, pools: [first.pool] }, first.offeredTo ?? written[0]?.to),
  ];
}

const isSurelyRouted = (history: History): boolean => toRoute(history).some(({ isSure }) => isSure);

export function toAccept(history: History): readonly Fact[] {
  const answers = accepted(history);
  const [first] = answers;
  if (first === undefined) return [];
  const wasNeverHeld = history.shown.every(({ at, state }) => at > first.at.from || !HELD.includes(state));
  const isFirstHolder = wasNeverHeld && hasOnly(history, ['accept', 'decline', 'go away'], first.at.from);
  if (first.isSure && isFirstHolder && isSurelyRouted(history)) return [fromCreation(history, first, first.person)];
  const at = { from: first.at.from, to: Math.max(...answers.map((answer) => answer.at.to)) };
  return [fromCreation(history, factAt(history, at))];
}

/** The time in which Jira came to show the deed, if nothing else was done to the work meanwhile. */
function timeAlone({ shown, deeds }: History, deed: Deed): Span | undefined {
  const index = shown.findIndex(({ at }) => at > deed.from);
  const [before, next] = [shown[index - 1], shown[index]];
  if (before === undefined || next === undefined) return undefined;
  const isAlone = deeds.every((other) => other === deed || other.from < before.at || other.from > next.at);
  return isAlone ? { from: deed.from, to: next.at } : undefined;
}

/** The first start, if it was of work that its assignee had accepted and kept. */
function plainStartOf(history: History): Span | undefined {
  const [start] = deedsOf(history, 'start');
  if (start === undefined || !isSurely(start, 'start') || !hasOnly(history, ['accept', 'decline'], start.from))
    return undefined;
  const at = timeAlone(history, start);
  const states = [shownBefore(history, start.from), at && shownBefore(history, at.to)].map((each) => each?.state);
  return states.join() === 'claimed,in-progress' ? at : undefined;
}

/** Work that is in a started status can also start later, when it is assigned or unflagged. */
function timeOfStart({ shown }: History, { from, to }: Deed): Span {
  const started = shown.find(({ at, state }) => at > from && state === 'in-progress');
  return { from, to: Math.max(to, started?.at ?? 0) };
}

export function toStart(history: History): readonly Fact[] {
  const [start] = deedsOf(history, 'start');
  if (start === undefined || !mayHavePool(history)) return [];
  const at = isSurelyRouted(history) ? plainStartOf(history) : undefined;
  const holder = at && history.written.findLast((write) => write.at <= at.to)?.to;
  return [fromCreation(history, factAt(history, at ?? timeOfStart(history, start), at !== undefined), holder)];
}

const timesToStartOf = ({ shown, setting }: History): readonly number[] =>
  shown.flatMap(({ rule }) => ruleNamed(setting, rule)?.startMinutes ?? []);

export function startedInTime(history: History): readonly Fact[] {
  const minutes = timesToStartOf(history);
  if (minutes.length === 0) return [];
  const plain = plainStartOf(history);
  const isEarly = plain !== undefined && plain.to < history.createdAt + Math.min(...minutes) * MINUTE_MS;
  const isSure = isEarly && minutes.length === history.shown.length && isSurelyRouted(history);
  return deedsOf(history, 'start').map((start, index) =>
    isSure && index === 0 ? factAt(history, plain, true) : factAt(history, timeOfStart(history, start)),
  );
}

/** Counts once for each holder. */
export function startedLate(history: History): readonly Fact[] {
  const { written, remindedAt, createdAt, now } = history;
  if (timesToStartOf(history).length === 0) return [];
  const changesOfHands = [...written, ...deedsOf(history, 'assign in Jira'), ...deedsOf(history, 'edit')];
  const holders = changesOfHands.length - startedInTime(history).filter(({ isSure }) => isSure).length;
  const possible = Array.from({ length: holders }, () => factAt(history, { from: createdAt, to: now }));
  const isSure = remindedAt !== undefined && isSurelyRouted(history) && hasOnly(history, ['accept'], remindedAt);
  return isSure ? [factAt(history, { from: createdAt, to: remindedAt }, true), ...possible.slice(1)] : possible;
}

/** Baton replaced one assignee with another. It also does that for work whose holder has left, which is no hand-over. */
export function handOvers(history: History): readonly Fact[] {
  const { written, setting, createdAt } = history;
  const yeses = accepted(history).filter(({ isSure, offer }) => isSure && offer?.shown.state === 'reassigned');
  const replacements = written.filter(({ from, to }) => from !== undefined && to !== undefined && from !== to);
  // A holder who is replaced before Jira shows them leaves no trace there.
  const mayBeUnwritten = deedsOf(history, 'choose').filter(
    (deed) => deed.kinds[0] === 'choose' && isTroubled(setting, deed) && timeAlone(history, deed) === undefined,
  );
  // If a person accepts and also assigns the work to themselves in Jira, Baton may have no assignee left to write.
  const takings = deedsOf(history, 'assign in Jira');
  const yesesOfTakers = deedsOf(history, 'accept').filter((yes) =>
    takings.some((taking) => taking.by === yes.by && overlaps(taking, yes)),
  );
  return [
    ...replacements.map(({ at, to }) => {
      const yes = yeses.find((each) => each.person === to && written.find((one) => one.at >= each.at.from)?.at === at);
      const from = isTroubled(setting, { from: at, to: at }) ? createdAt : at - MINUTE_MS;
      return factAt(history, { from, to: at }, yes !== undefined && wasOfferedBefore(history, at));
    }),
    ...[...mayBeUnwritten, ...yesesOfTakers].map((deed) => factAt(history, deed)),
  ];
}

export function overrides(history: History): readonly Fact[] {
  if (!mayHavePool(history)) return [];
  return deedsOf(history, 'assign in Jira').map((deed) => {
    const isPlain = isSurely(deed, 'assign in Jira') && wasOfferedBefore(history, deed.from);
    const at = isPlain ? timeAlone(history, deed) : undefined;
    return factAt(history, at ?? deed, at !== undefined);
  });
}

/**
 * A drift is surely repaired if Baton then wrote to Jira without a fault, and nothing else could have made it look.
 * Otherwise, it may have caught up through a later event.
 */
export function repairs(history: History): readonly Fact[] {
  if (!mayHavePool(history)) return [];
  return deedsOf(history, 'drift').map((deed) => {
    const at = isSurely(deed, 'drift') ? timeAlone(history, deed) : undefined;
    const isSure = at !== undefined && !isTroubled(history.setting, at);
    return factAt(history, isSure ? at : deed, isSure);
  });
}
