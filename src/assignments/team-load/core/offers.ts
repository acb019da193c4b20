import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignmentEvent } from '../../schema/event-schema';

/**
 * Follows the offers of one work item, and says how each ends. Paging asks several people at once, and each of them has
 * an offer. Only the one with a deadline can be missed. If Ana misses hers, and accepts when she is asked again, that
 * counts as a second offer, so every acceptance has its offer and no miss is taken back.
 */

type CountedOffer = {
  readonly to: AccountId;
  readonly at: Instant;
  readonly pool: string;
  readonly isOnCall?: boolean;
};

export type OfferMeasure = 'offered' | 'accepted' | 'declined' | 'missed' | 'moved';

type Offers = {
  /** The open offer that has a deadline. */
  readonly current?: CountedOffer;
  /** The open offers of the people whom paging has added. */
  readonly pages: readonly CountedOffer[];
  /** All offers, open or not, of people who haven't accepted since. They may still say yes to urgent work. */
  readonly unaccepted: readonly CountedOffer[];
};

/** The offers after an event, and what the event counts as. */
export type OfferStep = {
  readonly offers: Offers;
  readonly counted?: { readonly offer: CountedOffer; readonly measures: readonly OfferMeasure[] };
};

type Circumstances = Pick<CountedOffer, 'at' | 'isOnCall'> & { readonly pool?: string };
type Rejection = Extract<AssignmentEvent, { type: 'assignment.rejected' }>;

export const NO_OFFERS: Offers = { pages: [], unaccepted: [] };

/** The causes that end an offer early, through no fault of its recipient. */
const BLAMELESS_CAUSES: readonly string[] = ['changed', 'not-yet', 'off-shift', 'away'];
const ENDING_ALL: readonly AssignmentEvent['type'][] = [
  'assignment.reassigned',
  'assignment.overridden',
  'assignment.released',
  'assignment.closed',
];

/** The last argument has the event's time, and the pool that the search is in. */
export function followOffers(offers: Offers, event: AssignmentEvent, { at, pool, isOnCall }: Circumstances): OfferStep {
  if (pool === undefined) return { offers: NO_OFFERS };
  const terms = { at, pool, isOnCall };
  if (event.type === 'assignment.resolved') {
    const current = event.outcome === 'offered' && event.to !== undefined ? { ...terms, to: event.to } : undefined;
    return withNewOffer({ ...offers, current }, current);
  }
  if (event.type === 'assignment.paged' && event.isFirst) {
    const page = { ...terms, to: event.to, pool: event.pool ?? pool };
    return withNewOffer({ ...offers, pages: [...without(offers.pages, page.to), page] }, page);
  }
  return endOffers(offers, event);
}

function endOffers(offers: Offers, event: AssignmentEvent): OfferStep {
  if (event.type === 'assignment.page-ended') return { offers: { ...offers, pages: without(offers.pages, event.to) } };
  if (event.type === 'assignment.accepted') return afterAcceptance(offers, event.by);
  if (event.type === 'assignment.rejected') return afterRejection(offers, event);
  if (event.type === 'assignment.withdrawn') return afterWithdrawal(offers, event.because);
  return { offers: ENDING_ALL.includes(event.type) ? { pages: [], unaccepted: offers.unaccepted } : offers };
}

const without = (offers: readonly CountedOffer[], person: AccountId): readonly CountedOffer[] =>
  offers.filter(({ to }) => to !== person);

const openOfferTo = ({ current, pages }: Offers, person: AccountId): CountedOffer | undefined =>
  current?.to === person ? current : pages.find(({ to }) => to === person);

function withNewOffer(offers: Offers, offer: CountedOffer | undefined): OfferStep {
  if (offer === undefined) return { offers };
  const unaccepted = [...without(offers.unaccepted, offer.to), offer];
  return { offers: { ...offers, unaccepted }, counted: { offer, measures: ['offered'] } };
}

/** An assignee can say yes before anyone has asked them, which answers no offer. */
function afterAcceptance(before: Offers, by: AccountId): OfferStep {
  const offers = { pages: [], unaccepted: without(before.unaccepted, by) };
  const open = openOfferTo(before, by);
  if (open !== undefined) return { offers, counted: { offer: open, measures: ['accepted'] } };
  const ended = before.unaccepted.find(({ to }) => to === by);
  return { offers, counted: ended && { offer: ended, measures: ['offered', 'accepted'] } };
}

function afterRejection(before: Offers, rejection: Rejection): OfferStep {
  const offer = openOfferTo(before, rejection.who);
  const current = offer === before.current ? undefined : before.current;
  const offers = { ...before, current, pages: without(before.pages, rejection.who) };
  return { offers, counted: offer && { offer, measures: outcomesOf(rejection) } };
}

/** A person who has left, or lost access, has no outcome. */
function outcomesOf({ because, isUndelivered }: Rejection): readonly OfferMeasure[] {
  if (isUndelivered || BLAMELESS_CAUSES.includes(because)) return ['moved'];
  if (because === 'declined') return ['declined'];
  return because === 'timed-out' ? ['missed'] : [];
}

function afterWithdrawal({ current, ...others }: Offers, because: string): OfferStep {
  const isMoved = current !== undefined && BLAMELESS_CAUSES.includes(because);
  return { offers: others, counted: isMoved ? { offer: current, measures: ['moved'] } : undefined };
}
