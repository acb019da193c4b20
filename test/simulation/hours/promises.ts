import { MINUTE_MS } from '../../../src/base/shared/durations';
import { hoursOf } from '../plan';
import type { Evidence, Kind } from '../promises/evidence';
import { type StoredRow, waitsForReader } from '../records';
import { timingOf } from './kinds';
import { isAtWork, localTimeOf, nextWorkingMoment, type WorkingHours } from './local-time';
import { ALL_HOURS, exceptionAt, type Scheduled, scheduledIn } from './scheduled';

/** The sweep's interval, and the seconds in which a message is on its way. */
const LAG_MS = 5.5 * MINUTE_MS;

/** No scheduled message arrives outside its reader's working hours, and several that have waited become one. */
export function hoursPromises(evidence: Evidence): string[] {
  const scheduled = scheduledIn(evidence);
  const unknown = evidence.cases.flatMap(({ rows }) => rows.filter((row) => timingOf(row) === undefined));
  return [
    ...unknown.map(({ kind, topic }) => `${kind} ${topic} has no line in hours/kinds.ts`),
    ...scheduled.flatMap((message) => arrivalPromises(message, evidence)),
    ...scheduled
      .filter((message) => isDoubled(message, scheduled))
      .map(({ name }) => `${name} waited, and came beside a newer one`),
  ].map((text) => `hours: ${text}`);
}

function arrivalPromises(message: Scheduled, evidence: Evidence): string[] {
  const { name, hours, arrivedAt } = message;
  if (arrivedAt === undefined) return [];
  const mayGoAt = (at: number) => isAtWork(hours, at) || exceptionAt(message, at, evidence) !== undefined;
  if (mayGoAt(arrivedAt) || mayGoAt(arrivedAt - LAG_MS) || isRepeatedAttempt(message, mayGoAt)) return [];
  // Such a reminder doesn't wait, even if a jump of the clock delays it beyond its deadline.
  if (exceptionAt(message, message.row.createdAt, evidence) === ALL_HOURS) return [];
  return [`${name} arrived outside working hours, at ${localTimeOf(hours.zone, arrivedAt)} in ${hours.zone}`];
}

/** Like quiet hours, working hours hold only the first attempt. What an admin sends again goes at once. */
function isRepeatedAttempt({ row, hours, arrivedAt = 0 }: Scheduled, mayGoAt: (at: number) => boolean): boolean {
  if (row.replayed !== undefined) return true;
  const couldBeTried = mayGoAt(row.createdAt) || nextWorkingMoment(hours, row.createdAt) <= arrivedAt;
  return couldBeTried && hasFailedBefore(row);
}

function hasFailedBefore({ retries, sent, unanswered, mailRefused, status, slack }: StoredRow): boolean {
  const hasChangedRoute = mailRefused !== undefined || (status === 'fallen-back' && slack !== undefined);
  return hasChangedRoute || unanswered || retries > 0 || (sent?.attempts ?? 0) > 1;
}

export const hasWaited = ({ row, hours, arrivedAt }: Scheduled): boolean =>
  arrivedAt !== undefined && !isAtWork(hours, row.createdAt) && nextWorkingMoment(hours, row.createdAt) <= arrivedAt;

/** The newer reminders of the same matter to the same reader. */
export const successorsOf = ({ row }: Scheduled, all: readonly Scheduled[]): readonly Scheduled[] =>
  all.filter((other) => matterOf(other.row) === matterOf(row) && other.row.createdAt > row.createdAt);

const matterOf = ({ approvalId, step, kind, topic, recipient }: StoredRow): string =>
  [approvalId, step, kind, topic, recipient].join();

/** Two rows that share a list's line arrive at the same time, and are one message. */
function isDoubled(message: Scheduled, all: readonly Scheduled[]): boolean {
  const { row, causes, arrivedAt = 0 } = message;
  if (causes.length === 0 || !hasWaited(message) || hasFailedBefore(row) || row.replayed) return false;
  return successorsOf(message, all).some(
    (newer) => newer.row.createdAt < arrivedAt - LAG_MS && ![undefined, arrivedAt].includes(newer.arrivedAt),
  );
}

/** On a site at rest, only a scheduled message still waits, and only until its reader next begins to work. */
export function waitingPromises(evidence: Evidence): string[] {
  const scheduled = scheduledIn(evidence);
  const now = evidence.day.stage.now();
  return evidence.records.rows.filter(waitsForReader).flatMap((row) => {
    const message = scheduled.find((each) => each.row === row);
    if (message === undefined) return unscheduledPromise(row, evidence);
    const exception = exceptionAt(message, now, evidence);
    if (exception !== undefined) return [`hours: ${message.name} waits in spite of ${exception}`];
    const isDueAtStartOf = (hours: WorkingHours) =>
      isAtWork(hours, row.dueAt) && now - LAG_MS <= row.dueAt && row.dueAt <= nextWorkingMoment(hours, now);
    // Until a lookup has found the reader, the deadline's zone is the first that is known.
    const isReaderUnknown = row.slack === undefined && row.progress.fallback === undefined;
    if (isDueAtStartOf(message.hours) || (isReaderUnknown && isDueAtStartOf(hoursOf(message.each.plan)))) return [];
    return [
      `hours: ${message.name} waits until ${localTimeOf(message.hours.zone, row.dueAt)} in ${message.hours.zone}`,
    ];
  });
}

function unscheduledPromise(row: StoredRow, evidence: Evidence): string[] {
  if (isReplacedReminder(row, evidence)) return [];
  return [`hours: ${row.kind} ${row.topic ?? ''} ${row.key} waits, and isn’t scheduled`];
}

/** A reminder by hand that was held up until the next one is never sent, so its row keeps no one waiting. */
const isReplacedReminder = ({ kind, approvalId, step, round }: StoredRow, { cases }: Evidence): boolean =>
  kind === 'reminder' &&
  cases
    .flatMap(({ kept, entries }) => (kept.key === approvalId ? entries : []))
    .some(({ event }) => event.type === 'step.reminded' && event.step === step && Number(event.number) > round);

const countOf =
  (fits: (message: Scheduled) => boolean): Kind[2] =>
  (evidence) =>
    scheduledIn(evidence).filter(fits).length;

/** The lines of the tally that show that days with faults give these promises something to judge. */
export const HOURS_KINDS: readonly Kind[] = [
  ['scheduled message that arrived', 10, countOf(({ arrivedAt }) => arrivedAt !== undefined)],
  ['scheduled message that waited for its reader', 3, countOf(hasWaited)],
];
