import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { Day } from '../day-log';
import type { Records, StoredEntry, StoredRow } from '../records';
import { type SeenMessage, workMessagesIn } from '../slack-message';
import type { Pool, Ticket } from './log';
import { type StoredAssignment, type WorkRecords, workEvent, workRecordsIn } from './records';
import { type ScheduleEvent, scheduleLogOf } from './schedules';

export type WorkEvent = ReturnType<typeof workEvent.parse> & Pick<StoredEntry, 'at' | 'sequence' | 'list'>;

/** A ticket with its record, its audit log, and what Jira shows now. */
export type WorkCase = Ticket & {
  readonly kept: StoredAssignment | undefined;
  readonly events: readonly WorkEvent[];
  /** Undefined if the work item was deleted. */
  readonly shown: WorkItemView | undefined;
};

export type WorkEvidence = WorkRecords & {
  readonly day: Day;
  readonly cases: readonly WorkCase[];
  /** Also of work items that are no tickets, and were routed because they moved. */
  readonly acceptances: readonly { readonly record: string; readonly by?: string }[];
  readonly schedules: ReadonlyMap<Pool, readonly ScheduleEvent[]>;
  readonly rows: readonly StoredRow[];
  readonly messages: readonly SeenMessage[];
};

export function gatherWork(day: Day, { audit, rows }: Records): WorkEvidence {
  const { sandbox } = day.stage;
  const records = workRecordsIn(sandbox);
  const cases = day.routing.tickets.map((ticket) => {
    const kept = records.assignments.find(({ item }) => item.id === ticket.id);
    const events = audit
      .filter(({ record }) => record === kept?.key)
      .map(({ at, sequence, list, event }) => ({ sequence, at, list, ...workEvent.parse(event) }))
      .sort((one, other) => one.sequence - other.sequence);
    return { ...ticket, kept, events, shown: sandbox.jira.workItem(ticket.id) };
  });
  const acceptances = audit
    .filter(({ record }) => records.assignments.some(({ key }) => key === record))
    .map(({ record, event }) => ({ record, ...workEvent.parse(event) }))
    .filter(({ type }) => type === 'accepted');
  const own = rows.filter(({ approvalId }) => /^(asg|bdl|sch)-/.test(approvalId));
  const schedules = new Map(day.routing.pools.map((pool) => [pool, scheduleLogOf(pool, audit)]));
  return { ...records, day, cases, acceptances, schedules, rows: own, messages: workMessagesIn(sandbox) };
}

/** The maximum age of the data that an invocation acts on. */
export const LAG_MS = 60_000;

/** Returns the descriptions (keys) of the checks whose value is true. */
export const brokenOf = (checks: Readonly<Record<string, boolean | undefined>>): string[] =>
  Object.keys(checks).filter((text) => checks[text]);

export const inEachCase = ({ cases }: WorkEvidence, topic: string, check: (each: WorkCase) => string[]): string[] =>
  cases.flatMap((each) => check(each).map((text) => `${topic}: ${each.titles[0]}: ${text}`));

/** Whether Baton assigned, offered or suggested the work to a person. */
export const isChoice = ({ outcome = '' }: WorkEvent): boolean =>
  ['offered', 'assigned', 'suggested'].includes(outcome);

/**
 * Whether the event at `index` ends Baton's own choice because the person's shift ended or their absence began. That
 * doesn't use up their turn in the round.
 */
export function isInterruption(events: readonly WorkEvent[], index: number): boolean {
  const { type, because = '', who } = events[index] ?? {};
  if (type !== 'rejected' || !['off-shift', 'away'].includes(because)) return false;
  const choice = events.slice(0, index).findLast((each) => each.to === who && each.type !== 'page-ended');
  return choice !== undefined && isChoice(choice) && choice.why !== 'named';
}

/** Whether the event at `index` asks again, or asks one more person, after a question went unanswered. */
export function isRepeatedQuestion(events: readonly WorkEvent[], index: number): boolean {
  const [before, event] = [events[index - 1]?.type, events[index]?.type];
  return event === 'paged' || (event === 'escalated' && (before === 'escalated' || before === 'paged'));
}

/** The request that began the latest search. A new round continues that search. */
export const requestIn = (events: readonly WorkEvent[]): WorkEvent | undefined =>
  events.findLast(({ type, cause }) => type === 'requested' && cause !== 'new-round');

/** Whether the last word on the work was a release through Baton. Emptying the assignee in Jira is none. */
export const isReleased = ({ events }: WorkCase): boolean =>
  events.findLast(({ type }) => ['released', 'overridden', 'requested', 'reassigned'].includes(type))?.type ===
  'released';

const KEEPS_OFFER = [
  'started',
  'blocked',
  'stopped',
  'written',
  'forbidden',
  'repaired',
  'refused',
  'extended',
  'rechecked',
  'reminded',
  'warned',
  'paged',
  'page-ended',
];

/** The offer or suggestion that is open after these events. */
export function openOfferAfter(events: readonly WorkEvent[]): WorkEvent | undefined {
  const last = events.findLast(({ type, who }, index) =>
    type === 'rejected' ? who === events.slice(0, index).findLast(isChoice)?.to : !KEEPS_OFFER.includes(type),
  );
  return last?.outcome === 'offered' || last?.outcome === 'suggested' ? last : undefined;
}

/** For each state of the ticket's access in this period, returns whether the person or the app could see it. */
export const sightsOf = (
  { world }: Day,
  { id }: Ticket,
  handle: string,
  from: number,
  to: number,
): readonly boolean[] =>
  (world.readers.get(id)?.between(from, to) ?? [])
    // A ticket has no readers before it is created.
    .filter((people) => people.length > 0)
    .map((people) => people.includes(handle));

/** Adds records, logs and rows to the story, to help debug a broken promise. */
export function addWorkToStory({ day: { stage }, cases, rows, bundles, schedules }: WorkEvidence): void {
  for (const { titles, kept, events } of cases) {
    stage.story.detail(`the record of ${titles[0]}: ${JSON.stringify(kept)}`);
    for (const { at, ...event } of events) {
      stage.story.detail(
        `the log of ${titles[0]}: ${new Date(at).toISOString().slice(8, 23)} ${JSON.stringify(event)}`,
      );
    }
  }
  for (const each of [...bundles, ...schedules.values(), ...rows])
    stage.story.detail(`stored for routing: ${JSON.stringify(each)}`);
}
