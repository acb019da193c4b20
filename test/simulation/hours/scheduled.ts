import { z } from 'zod';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { handleOf, OUTSIDERS, zoneOf } from '../cast';
import { hoursOf, keepsWaiting, type Plan } from '../plan';
import { type Case, type Evidence, isMailed, isSame, nameOf } from '../promises/evidence';
import type { StoredEntry, StoredRow } from '../records';
import { brokenOf } from '../routing/evidence';
import { timingOf } from './kinds';
import { nextWorkingMoment, type WorkingHours } from './local-time';

/** Finds the messages that a schedule has caused, and says which of them needn't wait for working hours. */

export type Scheduled = {
  readonly each: Case;
  readonly row: StoredRow;
  readonly name: string;
  /** The step's working hours, read in the reader's zone. */
  readonly hours: WorkingHours;
  /** The log's entries behind a reminder. Parallel steps can share one. Empty for any other notice. */
  readonly causes: readonly StoredEntry[];
  readonly arrivedAt: number | undefined;
};

/** A moderator's reminder has this added to its number. */
const MODERATOR_ROUNDS = 1_000_000;
const LAST_CALL_WITHIN_MS = 2 * HOUR_MS;

export const ALL_HOURS = 'a deadline that counts all hours';

export const scheduledIn = (evidence: Evidence): readonly Scheduled[] =>
  evidence.cases.flatMap((each) =>
    each.rows.flatMap((row) => {
      const timing = timingOf(row);
      const causes = timing === 'reminder' ? causesOf(row, each).filter(isBySchedule) : [];
      if (row.recipient === undefined || (timing !== 'scheduled' && causes.length === 0)) return [];
      const reader = handleOf(row.recipient);
      const name = `${nameOf(each)}: ${row.topic ?? row.kind} ${row.round} to ${reader}`;
      return [{ each, row, name, hours: hoursFor(reader, each.plan), causes, arrivedAt: arrivalOf(row, evidence) }];
    }),
  );

/** An external approver has no profile, so the deadline's zone stands in. */
const hoursFor = (reader: string, plan: Plan): WorkingHours =>
  OUTSIDERS.includes(reader) ? hoursOf(plan) : { ...hoursOf(plan), zone: zoneOf(reader) };

function causesOf({ kind, topic, step, round }: StoredRow, { entries }: Case): readonly StoredEntry[] {
  const reminders = entries.filter(({ event }) => ['step.reminded', 'requester.reminded'].includes(event.type));
  const numbered = (number: number) => reminders.filter(({ event }) => event.step === step && event.number === number);
  if (kind === 'reminder') return numbered(round);
  if (topic?.endsWith('vote-turn')) return numbered(round - MODERATOR_ROUNDS);
  const first = reminders.find(({ sequence }) => sequence === round);
  if (first === undefined) return [];
  if (topic?.endsWith('changes-requested')) return [first];
  return reminders.filter(({ at, event }) => at === first.at && event.type === first.event.type);
}

const byHand = z.object({ by: z.object({ type: z.literal('account') }) });

const isBySchedule = ({ event }: StoredEntry): boolean => !byHand.safeParse(event).success;

/** When the reader first got the message. `notices.ts` checks the rows of emails against the mailbox. */
function arrivalOf(row: StoredRow, { messages }: Evidence): number | undefined {
  const places = [...row.lost, row.stranded?.slack.posted, row.slack?.posted, row.list?.posted];
  const posts = messages.filter((seen) => places.some((place) => isSame(place, seen)));
  const times = [...posts.map(({ postedAt }) => postedAt), ...(isMailed(row) && row.sent ? [row.sent.at] : [])];
  return times.length === 0 ? undefined : Math.min(...times);
}

/** Why the message doesn't wait for working hours at this time, going by the deadline that the web API showed then. */
export function exceptionAt({ each, hours, causes }: Scheduled, at: number, { day }: Evidence): string | undefined {
  const { plan, entries, kept } = each;
  const poll = day.polls.get(kept.key)?.findLast((one) => one.at <= at);
  return causes.flatMap((cause) => {
    const index = Number(cause.event.step);
    const [step, { state, dueAt } = {}] = [plan.steps[index], poll?.steps[index]];
    if (step?.deadline === undefined || state !== 'open' || dueAt === undefined) return [];
    const countsAllHours = !plan.direct && !plan.terms.officeHours && !step.deadline.inWorkingDays;
    return brokenOf({
      'the last call': step.deadline.onExpiry === 'approve' && dueAt - cause.at <= LAST_CALL_WITHIN_MS,
      'an extended deadline': entries.some((entry) => isExtensionWith(cause, entry)),
      [ALL_HOURS]: countsAllHours && at < dueAt,
      'a step that is about to close': !keepsWaiting(step) && dueAt - nextWorkingMoment(hours, at) < HOUR_MS,
    });
  })[0];
}

const isExtensionWith = (reminder: StoredEntry, { at, event }: StoredEntry): boolean =>
  event.type === 'step.extended' && event.step === reminder.event.step && at === reminder.at;
