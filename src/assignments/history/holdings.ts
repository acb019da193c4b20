import type { Instant } from '../../base/shared/brand';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { Holding } from '../../features/audit/contract';
import { activeHolderOf } from '../core/context';
import { quoted } from '../notify/words';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentEvent, EventContext } from '../schema/event-schema';
import { foundInJira, ruleSentenceOf, sentenceOf } from './audit-words';

export type LoggedEvent = { readonly at: Instant; readonly event: AssignmentEvent; readonly context: EventContext };

/**
 * Lists who held the work item, when, and why. A holding without a `person` is a period in which no one did. `log` is
 * sorted oldest first, and its beginning may be missing.
 */
export function holdingsOf(assignment: Assignment, log: readonly LoggedEvent[]): readonly Holding[] {
  const holdings: Holding[] = [];

  /** Baton can adopt Jira's assignee without an event. Only the next change or the current state reveals that. */
  function addUnloggedHolder(person: string | undefined, since: Instant | undefined): void {
    if (person === undefined || since === undefined || holdings.at(-1)?.person === person) return;
    holdings.push({ person, from: since, reasons: [foundInJira(person)] });
  }

  for (const [index, logged] of log.entries()) {
    const { event, context } = logged;
    const [formerHolder, newHolder] = context.holders?.map((id) => id ?? undefined) ?? [];
    addUnloggedHolder(formerHolder, context.since);

    const latest = holdings.at(-1);
    const from = startOf(logged, latest);
    if (newHolder !== undefined) {
      holdings.push({ person: newHolder, from, reasons: reasonsFor(newHolder, log.slice(0, index + 1)) });
    } else if (formerHolder !== undefined || opensOrCloses(event, latest)) {
      holdings.push({ from, isClosed: event.type === 'assignment.closed', reasons: [sentenceWithReason(event)] });
    } else if (latest !== undefined && isPartOfSearch(event)) {
      holdings[holdings.length - 1] = withSearchStep(latest, event);
    }
  }
  const holder = activeHolderOf(assignment);
  addUnloggedHolder(holder?.id, holder?.since);

  return holdings
    .map((holding, index) => ({ ...holding, until: holdings[index + 1]?.from }))
    .filter(({ from, until }) => from !== until);
}

/** If Baton learned of a change late, the holding starts when the change was made in Jira. */
const startOf = ({ at, event }: LoggedEvent, last: Holding | undefined): Instant =>
  Math.max(('changedAt' in event ? event.changedAt : undefined) ?? at, last?.from ?? 0);

/** Whether the event creates, closes or reopens a work item that has no holder. */
function opensOrCloses(event: AssignmentEvent, last: Holding | undefined): boolean {
  if (event.type === 'assignment.closed') return true;
  if (event.type !== 'assignment.requested') return false;
  return last === undefined ? event.cause === 'created' : last.isClosed === true;
}

const isPartOfSearch = ({ type }: AssignmentEvent): boolean =>
  type === 'assignment.resolved' ||
  type === 'assignment.deferred' ||
  type === 'assignment.rejected' ||
  type === 'assignment.withdrawn' ||
  type === 'assignment.released';

/** The steps of a search explain why the work item had no holder. */
const withSearchStep = (holding: Holding, event: AssignmentEvent): Holding =>
  holding.person === undefined ? { ...holding, reasons: [...holding.reasons, sentenceWithReason(event)] } : holding;

const sentenceWithReason = (event: AssignmentEvent): TextWithPeople =>
  'reason' in event && event.reason !== undefined
    ? [...sentenceOf(event), `:${quoted(event.reason)}`]
    : sentenceOf(event);

/** Explains why the person got the work item. The last event in `log` is the one that gave it to them. */
function reasonsFor(person: string, log: readonly LoggedEvent[]): readonly TextWithPeople[] {
  const events = log.map(({ event }) => event);
  const last = events.at(-1);
  if (last?.type === 'assignment.overridden') return [sentenceOf(last)];
  if (last?.type === 'assignment.reassigned' && (last.how === 'chosen' || last.how === 'taken-over'))
    return [sentenceWithReason(last)];

  const choice = events.findLast((event) => event.type === 'assignment.resolved');
  const cameThroughBaton =
    last?.type === 'assignment.accepted' ||
    last?.type === 'assignment.reassigned' ||
    (last === choice && choice?.outcome === 'assigned');
  if (last === undefined || !cameThroughBaton) return [foundInJira(person)];
  if (choice?.to !== person) return [sentenceWithReason(last)];
  return reasonsForChoice(events, choice, last);
}

/** For a person whom Baton chose: the request, the rule, the choice, and the `last` event, such as their acceptance. */
function reasonsForChoice(
  events: readonly AssignmentEvent[],
  choice: Extract<AssignmentEvent, { type: 'assignment.resolved' }>,
  last: AssignmentEvent,
): readonly TextWithPeople[] {
  const request = events.findLast((event) => event.type === 'assignment.requested');
  const reasons: TextWithPeople[] = [];
  if (request !== undefined && request.cause !== 'created') reasons.push(sentenceWithReason(request));
  if (choice.why !== 'named') reasons.push(ruleSentenceOf(choice));
  reasons.push(sentenceOf(choice));
  if (last !== choice) reasons.push(sentenceOf(last));
  return reasons;
}
