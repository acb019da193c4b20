import type { Fact } from './bounds';
import {
  contains,
  type Deed,
  deedsOf,
  type History,
  isSurely,
  isTroubled,
  LAG_MS,
  overlaps,
  overlapsStorm,
  type Question,
  ruleNamed,
  SHORTEST_OFFER_MS,
  type Span,
  timeOfChange,
} from './history';
import type { Shown } from './jira-log';

/** The offers of one work item, and how each ended. Jira shows those with a deadline, and Slack those that paging adds. */

export type Offer = {
  readonly to: string;
  readonly shown: Shown;
  readonly made: Span;
  readonly acceptBy: number;
  /** The first value of the property without this offer. */
  readonly next?: Shown;
  readonly endedBy: number;
  /** False if it may be an earlier offer that got more time, or was written twice. */
  readonly isNew: boolean;
};

/** `ask` is the latest question to the person, and `offer` is set if that was still open. */
type Answer = Fact & { readonly ask?: Offer | Question; readonly offer?: Offer };

const keyOf = (shown?: Shown): string => [shown?.offeredTo, shown?.acceptBy, shown?.pool, shown?.rule].join();

const knownOffers = new WeakMap<History, readonly Offer[]>();

/** Answers refer to their offers by identity, so each history has one list. */
export const offersOf = (history: History): readonly Offer[] => knownOffers.getOrInsertComputed(history, findOffers);

function findOffers(history: History): readonly Offer[] {
  const { shown, now } = history;
  return shown.flatMap((each, index) => {
    const { offeredTo: to, acceptBy = 0 } = each;
    if (to === undefined || keyOf(shown[index - 1]) === keyOf(each)) return [];
    const next = shown.slice(index).find((later) => keyOf(later) !== keyOf(each));
    const firstInRow = shown.slice(0, index).findLastIndex(({ offeredTo }) => offeredTo !== to) + 1;
    const first = Math.min(
      firstInRow,
      shown.findIndex((other) => keyOf(other) === keyOf(each)),
    );
    const made = { from: timeOfChange(history, first).from, to: each.at };
    return [{ to, shown: each, made, acceptBy, next, endedBy: next?.at ?? now, isNew: first === index }];
  });
}

const lifeOf = ({ made, endedBy }: Offer): Span => ({ from: made.from, to: endedBy });

/** The questions that came without an offer in Jira. */
function pagesOf(history: History): readonly Question[] {
  const offers = offersOf(history);
  return history.questions.filter(
    ({ to, at }) => !offers.some((offer) => offer.to === to && offer.made.from <= at && at <= offer.endedBy + LAG_MS),
  );
}

/** Paging widens in the rule's own pool. */
function poolOfPage({ shown, setting, blindSpots }: History, at: number): Fact['pools'] {
  if (blindSpots.some((span) => contains(span, at))) return undefined;
  const pool = ruleNamed(setting, shown.findLast((each) => each.at <= at + LAG_MS)?.rule)?.pool;
  return pool === undefined ? undefined : [pool];
}

/** Under faults, a page can arrive long after Baton has made it. */
function timeOfPage({ setting, createdAt }: History, at: number): Span {
  const span = { from: at - LAG_MS, to: at };
  return isTroubled(setting, span) ? { from: createdAt, to: at } : span;
}

/** What may have ended an offer early, or restarted the paging. */
const disturbancesOf = ({ deeds, setting }: History): readonly Span[] => [
  ...deeds,
  ...setting.changes.map((at) => ({ from: at, to: at })),
];

const wasDisturbed = (history: History, span: Span): boolean =>
  disturbancesOf(history).some((each) => overlaps(each, span));

/** A person's first question is an offer. A later one is a repeat, but each disturbance may restart the paging once. */
function offersByPaging(history: History): readonly Fact[] {
  const offers = offersOf(history);
  return [...Map.groupBy(pagesOf(history), ({ to }) => to)].flatMap(([person, pages]) => {
    const asks = pages.map((page, index) => {
      const earlier = [
        ...pages.slice(0, index).map(({ at }) => at),
        ...offers.flatMap(({ to, made }) => (to === person && made.from <= page.at ? [made.from] : [])),
      ];
      const fact = { isSure: false, person, pools: poolOfPage(history, page.at), at: timeOfPage(history, page.at) };
      return { fact, gap: earlier.length === 0 ? undefined : { from: Math.max(...earlier), to: page.at } };
    });
    const firsts = asks.flatMap(({ fact, gap }) => (gap === undefined ? [{ ...fact, isSure: true }] : []));
    const repeatsAfter = (cause: Span) => asks.flatMap(({ fact, gap }) => (gap && overlaps(cause, gap) ? [fact] : []));
    const byCause = disturbancesOf(history)
      .map(repeatsAfter)
      .filter((facts) => facts.length > 0);
    const disturbed = [...new Set(byCause.flat())];
    return [...firsts, ...(disturbed.length <= byCause.length ? disturbed : byCause.map(oneOf))];
  });
}

/** One possible fact in place of several, of which at most one counts. */
const oneOf = (facts: readonly Fact[]): Fact => ({
  isSure: false,
  person: facts[0]?.person,
  pools: facts.every(({ pools }) => pools !== undefined) ? facts.flatMap(({ pools = [] }) => pools) : undefined,
  at: { from: Math.min(...facts.map(({ at }) => at.from)), to: Math.max(...facts.map(({ at }) => at.to)) },
});

/** The times in which Jira showed the same, and no one did anything. Each begins at the value before it. */
function stretchesOf(history: History): readonly (Span & { readonly shown: Shown })[] {
  const { shown, now } = history;
  const disturbances = disturbancesOf(history);
  const firsts = shown.flatMap((each, index) => {
    const before = shown[index - 1];
    const isSame = keyOf(before) === keyOf(each) && before?.state === each.state;
    const span = { from: before?.at ?? each.at, to: each.at };
    return isSame && !disturbances.some(({ from }) => contains(span, from)) ? [] : [{ from: span.from, shown: each }];
  });
  return firsts.map((first, index) => ({ ...first, to: firsts[index + 1]?.shown.at ?? now }));
}

/** While on-call work has no offer in Jira, paging may have asked members without a message in sight. */
function unseenPages(history: History): readonly Fact[] {
  const { setting, questions } = history;
  return stretchesOf(history).flatMap(({ shown, ...at }) => {
    const rule = ruleNamed(setting, shown.rule);
    const pool = setting.pools.find(({ name }) => name === rule?.pool);
    if (!rule?.isOnCall || pool === undefined || shown.offeredTo !== undefined || shown.state === 'closed') return [];
    return [...new Set([...pool.members, ...pool.formerMembers])]
      .filter((person) => !questions.some((seen) => seen.to === person && contains({ ...at, from: shown.at }, seen.at)))
      .flatMap((person) => {
        const to = setting.isReachable(person) ? Math.min(at.to, setting.storm?.to ?? 0) : at.to;
        return to < at.from ? [] : [{ isSure: false, pools: [pool.name], person, at: { ...at, to } }];
      });
  });
}

const unseenOffers = ({ blindSpots, pools }: History): readonly Fact[] =>
  blindSpots.map((at) => ({ isSure: false, pools, at }));

export function offered(history: History): readonly Fact[] {
  const lateYeses = accepted(history).filter(({ offer, at }) => offer === undefined || offer.acceptBy <= at.to);
  return [
    ...offersOf(history).map(({ isNew, shown, to, made }) => ({
      isSure: isNew,
      pools: [shown.pool],
      person: to,
      at: made,
    })),
    ...offersByPaging(history),
    ...unseenPages(history),
    ...unseenOffers(history),
    // A yes after a missed offer counts as an offer of its own.
    ...lateYeses.map((yes) => ({ ...yes, isSure: false })),
  ];
}

/** Relates an answer to what its person had been asked. */
function toAnswer(history: History, deed: Deed): Answer {
  const { setting, createdAt } = history;
  const last = offersOf(history).findLast(({ to, made }) => to === deed.by && made.to <= deed.from);
  const pages = pagesOf(history).filter(({ to, at }) => to === deed.by && at <= deed.from && at > (last?.made.to ?? 0));
  const [firstPage, lastPage] = [pages[0], pages.at(-1)];
  const about = { isSure: false, person: deed.by, at: deed, ask: lastPage ?? last };
  if (last !== undefined && deed.from < last.endedBy) {
    const isOnCall = ruleNamed(setting, last.shown.rule)?.isOnCall;
    const pools = mayBeOfferedAnew(history, last, deed) ? history.pools : [last.shown.pool];
    return { ...about, offer: last, pools, dated: last.made, since: last.made, isOnCall };
  }
  const mayHaveOtherAsk = unseenPages(history).some(({ person, at }) => person === deed.by && at.from <= deed.to);
  if (about.ask === undefined || mayHaveOtherAsk || overlapsStorm(setting, deed)) {
    const since = { from: createdAt, to: deed.to };
    // Under faults, a page can't be told from the message of an offer that Jira shows only later.
    const ask = about.ask ?? history.questions.findLast(({ to, at }) => to === deed.by && at <= deed.from);
    return { ...about, ask, pools: history.pools, dated: since, since };
  }
  return { ...about, ...lateAnswerTo(history, last, [firstPage?.at, lastPage?.at]) };
}

/** What an answer belongs to if the person's last offer has ended, or if they were only paged. */
function lateAnswerTo(
  history: History,
  last: Offer | undefined,
  [firstPagedAt, lastPagedAt]: readonly (number | undefined)[],
): Pick<Answer, 'pools' | 'dated' | 'since' | 'isOnCall'> {
  const pagePools = lastPagedAt === undefined ? [] : poolOfPage(history, lastPagedAt);
  const from = last?.made.from ?? timeOfPage(history, firstPagedAt ?? 0).from;
  const since = { from, to: lastPagedAt ?? last?.made.to ?? from };
  const pools = pagePools && [...pagePools, ...(last === undefined ? [] : [last.shown.pool])];
  const isOnCall = last === undefined || ruleNamed(history.setting, last.shown.rule)?.isOnCall || undefined;
  return { pools, dated: since, since, isOnCall };
}

/** An edit can move the work to another pool, which asks the same person, just before their answer arrives. */
const mayBeOfferedAnew = ({ deeds, blindSpots }: History, { made }: Offer, answer: Deed): boolean =>
  blindSpots.some((spot) => overlaps(spot, answer)) &&
  deeds.some(
    (deed) => deed !== answer && deed.kinds.includes('edit') && overlaps(deed, { from: made.to, to: answer.to }),
  );

/** A question gets one answer. An answer without a question in sight counts only if one may have been missed. */
function oncePerAsk(history: History, answers: readonly Answer[]): readonly Answer[] {
  const unseen = [...unseenOffers(history), ...unseenPages(history)];
  return answers.flatMap((answer) => {
    const alike = answers.filter(({ ask, person }) => ask === answer.ask && person === answer.person);
    const sure = alike.find(({ isSure }) => isSure);
    if (sure === answer) return [answer];
    const [first, ...others] = alike.filter((each) => each !== sure);
    if (answer !== first) return [];

    const at = { from: answer.at.from, to: Math.max(...[answer, ...others].map((each) => each.at.to)) };
    const hasUnseenAsk = unseen.some(
      (offer) =>
        (offer.person ?? answer.person) === answer.person &&
        offer.at.from <= Math.max(...alike.map((each) => each.at.from)) &&
        offer.at.to >= at.from,
    );
    if (!hasUnseenAsk) return sure === undefined && answer.ask !== undefined ? [{ ...answer, at }] : [];
    const since = { from: history.createdAt, to: at.to };
    return [{ isSure: false, pools: history.pools, person: answer.person, at, dated: since, since }];
  });
}

export function accepted(history: History): readonly Answer[] {
  const deeds = deedsOf(history, 'accept');
  const answers = deeds.map((deed, index) => {
    const answer = toAnswer(history, deed);
    const isFirstYes = !deeds.slice(0, index).some(({ by = deed.by }) => by === deed.by);
    const isAsked = answer.offer !== undefined || (answer.ask !== undefined && isFirstYes);
    if (isSurely(deed, 'accept')) return { ...answer, isSure: isAsked };
    const writtenAt = answer.offer && timeOfWrittenYes(history, answer.offer, deed);
    return writtenAt === undefined ? answer : { ...answer, isSure: true, at: { from: deed.from, to: writtenAt } };
  });
  return oncePerAsk(history, answers);
}

/** A click has counted if Baton then made its person the assignee, and nothing else explains that. */
function timeOfWrittenYes({ written, deeds }: History, offer: Offer, click: Deed): number | undefined {
  const write = written.find(({ at }) => at >= click.from);
  const { next, shown, made } = offer;
  const isHeldNext = next?.offeredTo === undefined && next?.rule === shown.rule && next?.pool === shown.pool;
  if (write?.to !== offer.to || !isHeldNext || click.kinds.length > 1) return undefined;
  const others = deeds.filter(({ from }) => from >= made.from && from <= write.at);
  const isOnlyCause = others.every(({ by, kinds }) => by === offer.to && kinds.join() === 'accept');
  return isOnlyCause && write.at <= offer.endedBy + LAG_MS ? write.at : undefined;
}

export function declined(history: History): readonly Answer[] {
  const answers = deedsOf(history, 'decline').map((deed) => {
    const answer = toAnswer(history, deed);
    const { offer } = answer;
    if (offer === undefined || !isSurely(deed, 'decline') || offer.acceptBy <= deed.to) return answer;
    // After an earlier deed, the person may have been passing on work that was already theirs.
    const isFirst = !history.deeds.some(({ from }) => from >= offer.made.from && from < deed.from);
    return { ...answer, isSure: isFirst };
  });
  return oncePerAsk(history, answers);
}

type Ending = { readonly fact: Fact; readonly may: readonly ('missed' | 'moved')[] };

/** How each offer ended that wasn't surely answered in time. */
function endingsOf(history: History): readonly Ending[] {
  const answers = [...accepted(history), ...declined(history)].filter(({ isSure }) => isSure);
  return offersOf(history)
    .filter((offer) => !answers.some((answer) => answer.offer === offer && answer.at.to < offer.acceptBy))
    .map((offer) => {
      const sure = sureEndingOf(history, offer);
      const at = { from: offer.made.from, to: offer.endedBy };
      const fact = { isSure: sure !== undefined, pools: [offer.shown.pool], person: offer.to, at, dated: offer.made };
      if (sure !== undefined) return { fact, may: [sure] };
      return { fact, may: offer.endedBy < offer.acceptBy ? ['moved'] : ['missed', 'moved'] };
    });
}

function sureEndingOf(history: History, offer: Offer): 'missed' | 'moved' | undefined {
  const { setting, deeds, id } = history;
  const { to, next, shown, made, acceptBy } = offer;
  const life = lifeOf(offer);
  if (next === undefined || next.offeredTo === to || !offer.isNew || isTroubled(setting, life)) return undefined;
  const [deed, ...others] = deeds.filter(({ from }) => from > made.to && from <= life.to);
  const hasGoneAway = deed?.by === to && isSurely(deed, 'go away') && others.length === 0;
  if (hasGoneAway && next.at < acceptBy) return 'moved';

  const isLeftAlone = !wasDisturbed(history, { ...life, from: made.to + LAG_MS }) && deed === undefined;
  if (!isLeftAlone || !setting.couldTake(to, shown.pool ?? '', id, life)) return undefined;
  return endingByTime(history, offer, next);
}

/** Before the deadline, only the end of a shift explains why a colleague has the offer. */
function endingByTime({ questions }: History, offer: Offer, next: Shown): 'missed' | 'moved' | undefined {
  const { to, shown, made, acceptBy } = offer;
  if (next.at < acceptBy) return next.offeredTo !== undefined && next.rule === shown.rule ? 'moved' : undefined;
  const wasReached = questions.some((each) => each.to === to && contains({ ...made, to: made.to + LAG_MS }, each.at));
  return wasReached ? 'missed' : undefined;
}

const endedAs = (history: History, outcome: 'missed' | 'moved'): readonly Fact[] => [
  ...endingsOf(history).flatMap(({ fact, may }) => (may.includes(outcome) ? [fact] : [])),
  ...unseenOffers(history).filter(({ at }) => outcome === 'moved' || at.to - at.from >= SHORTEST_OFFER_MS),
];

export const missed = (history: History): readonly Fact[] => endedAs(history, 'missed');
export const moved = (history: History): readonly Fact[] => endedAs(history, 'moved');
