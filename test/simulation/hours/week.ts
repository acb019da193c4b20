import type { SandboxOptions } from '../../../sandbox/model';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { handleOf, ITEMS, OUTSIDERS, PEOPLE, personOf, ZONES, zoneOf } from '../cast';
import { openDay } from '../day';
import { type Day, latestPolls } from '../day-log';
import { awaitedIn, decideOnPanel } from '../deciding';
import type { WEEK_KINDS } from '../own-site-tally';
import { startPlan } from '../panel';
import type { Plan, PlannedDeadline } from '../plan';
import { type Case, type Evidence, gather, nameOf } from '../promises/evidence';
import { messagePromises } from '../promises/messages';
import { noticePromises } from '../promises/notices';
import { createDayRandom, type Random } from '../random';
import { recordsIn, waitsForReader } from '../records';
import { repeatably } from '../repeatable';
import { toDirect } from '../requests';
import { openStage, type Stage } from '../stage';
import type { Outcome } from '../telling/site';
import { hasClockChange, isAtWork, localTimeOf, nextWorkingMoment } from './local-time';
import { hasWaited, hoursPromises, successorsOf, waitingPromises } from './promises';
import { exceptionAt, type Scheduled, scheduledIn } from './scheduled';
import { deliverAt } from './waiting';

/**
 * A week in which daylight saving time ends, and approvers in all three zones leave their requests unanswered. Nothing
 * fails, so every reminder has to arrive, and on time.
 */

export const WEEK_EVERY = 11;
/** The Wednesdays before Berlin and Los Angeles change their clocks. */
const WEEKS = [
  { zone: 'Europe/Berlin', wednesday: Date.UTC(2026, 9, 21) },
  { zone: 'America/Los_Angeles', wednesday: Date.UTC(2026, 9, 28) },
] as const;
const WEEK_MS = 8 * DAY_MS;
const DAY_MINUTES = 24 * 60;
/** The sweep's interval, and the longest wait for a list. */
const ON_TIME_MS = 11 * MINUTE_MS;
const RETURNED = 'Douglas';
const EXTERNAL = 'Fir';
/** It is approved at once, and lapses on the Saturday before its requester's clocks change. */
const LAPSING = 'Ginkgo';

export const judgeWeek = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const { zone, wednesday } = WEEKS[seed % WEEKS.length] ?? WEEKS[0];
    const startAt = wednesday + random.int(1, 23) * HOUR_MS + random.int(0, 45) * MINUTE_MS;
    const stage = await openStage({ seed, app, startAt, plans: plansOf(random, zone) });
    try {
      const day = await openDay(stage, { mayRestart: false, isScenario: true });
      await begin(day);
      await passUntil(stage, startAt + WEEK_MS);
      return judge(gather(day));
    } finally {
      await stage.sandbox.close();
    }
  });

function plansOf(random: Random, changingZone: string): readonly Plan[] {
  function toPlan(name: string, deadline: Partial<PlannedDeadline>, officeHours = false): Plan {
    const requester = random.pick(PEOPLE.filter((each) => name !== LAPSING || zoneOf(each) === changingZone));
    const people = ZONES.map((zone) =>
      random.pick(PEOPLE.filter((each) => zoneOf(each) === zone && each !== requester)),
    );
    const usual = { dueInMinutes: 2 * DAY_MINUTES, remindBeforeMinutes: [60], escalate: [], inWorkingDays: true };
    const step = {
      name: 'first',
      together: false,
      asks:
        name === EXTERNAL ? ({ type: 'external', people: OUTSIDERS } as const) : ({ type: 'user', people } as const),
      quorum: { type: 'all' },
      allow: { requestChanges: true, abstain: false },
      comment: 'never',
      exclude: [],
      deadline: { ...usual, onExpiry: 'wait', ...deadline },
    } as const;
    const terms = {
      undoMinutes: 0,
      onChange: 'ignore',
      ignoreMinorEdits: false,
      watchesAmount: false,
      effects: false,
    } as const;
    const validity = name === LAPSING ? { days: 3, renewDaysBefore: 0 } : undefined;
    const requestId = `request-${name.toLowerCase()}`;
    return {
      name,
      steps: [step],
      place: random.pick(ITEMS),
      requester,
      requestId,
      terms: { ...terms, officeHours, validity },
    };
  }

  const threeTimes = [60, DAY_MINUTES, DAY_MINUTES + 120];
  return [
    toPlan('Alder', {}),
    toPlan('Birch', { onExpiry: 'approve', dueInMinutes: 3 * DAY_MINUTES, remindBeforeMinutes: threeTimes }),
    toPlan('Cedar', { onExpiry: 'expire', remindBeforeMinutes: [60, 12 * 60, DAY_MINUTES], inWorkingDays: false }),
    toPlan(RETURNED, {}),
    toPlan('Elm', { onExpiry: 'expire', remindBeforeMinutes: [120, 900, 1_200, 1_500], inWorkingDays: false }, true),
    toPlan(EXTERNAL, {}),
    toPlan(LAPSING, {}),
    askingEveryone(toDirect(toPlan('Direct', {}), random, 2)),
  ];
}

/** If any one approver is enough, the work item's reporter is left out, and gets no reminders. */
const askingEveryone = (plan: Plan): Plan => ({
  ...plan,
  steps: plan.steps.map((step) => ({ ...step, quorum: { type: 'all' } })),
});

async function begin(day: Day): Promise<void> {
  const { stage } = day;
  await stage.calm();
  for (const plan of stage.plans) day.asked.push(await startPlan(day, plan));
  await stage.sandbox.travel(5 * MINUTE_MS);
  for (const known of latestPolls(day)) {
    const seats = awaitedIn(known.poll);
    if (known.plan.name === LAPSING)
      for (const seat of seats) await decideOnPanel(day, known, { ...seat, kind: 'approve' });
    if (known.plan.name === RETURNED && seats[0])
      await decideOnPanel(day, known, { ...seats[0], kind: 'request-changes' });
  }
  await deliverAt(stage, stage.now());
}

/** Skips the time in which nothing is due, because a week has two thousand sweeps. */
async function passUntil(stage: Stage, end: number): Promise<void> {
  for (;;) {
    const { approvals, rows } = recordsIn(stage.sandbox);
    const unsent = rows.filter(({ status }) => status === 'pending');
    const next = Math.min(...[...approvals, ...unsent].map(({ dueAt }) => dueAt));
    const isAtRest = unsent.every(waitsForReader) && next > stage.now();
    if ((next > end && isAtRest) || stage.now() > end + HOUR_MS) return;
    await deliverAt(stage, unsent.every(waitsForReader) ? next : stage.now());
  }
}

function judge(evidence: Evidence): Outcome {
  const scheduled = scheduledIn(evidence);
  const waited = scheduled.filter(hasWaited);
  const acrossChange = waited.filter(({ row, hours, arrivedAt = 0 }) =>
    hasClockChange(hours.zone, row.createdAt, arrivedAt),
  );
  const atNight = scheduled.filter(({ hours, arrivedAt }) => arrivedAt !== undefined && !isAtWork(hours, arrivedAt));
  const counts: Record<(typeof WEEK_KINDS)[number][0], readonly Scheduled[]> = {
    'message that waited in a week without faults': waited,
    'message that waited while its reader’s clocks changed': acrossChange,
    'reminder that a newer one replaced while it waited': scheduled.filter(
      (message) => message.arrivedAt === undefined && successorsOf(message, scheduled).length > 0,
    ),
    'reminder that couldn’t wait for working hours': atNight,
  };
  const broken = [
    ...hoursPromises(evidence),
    ...waitingPromises(evidence),
    ...scheduled.flatMap((message) => timelyPromises(message, scheduled, evidence)),
    ...evidence.cases.flatMap((each) => (each.plan.name === LAPSING ? [] : remindedPromises(each, scheduled))),
    ...noticePromises(evidence, new Set()),
    ...messagePromises(evidence),
    ...evidence.day.stage.plans.flatMap((plan) =>
      evidence.cases.some((each) => each.plan === plan) ? [] : [`hours: ${plan.name} didn’t start`],
    ),
    ...(waited.some(({ causes }) => causes.length > 0) ? [] : ['hours: no reminder has waited all week']),
    ...(acrossChange.length > 0 ? [] : ['hours: no message has waited while its reader’s clocks changed']),
  ];
  return { broken, tally: new Map(Object.entries(counts).map(([name, { length }]) => [name, length])) };
}

/** A message arrives as soon as it may, unless a newer one has taken its place, or its step has closed by then. */
function timelyPromises(message: Scheduled, all: readonly Scheduled[], evidence: Evidence): string[] {
  const { each, row, name, hours, arrivedAt } = message;
  const { createdAt } = row;
  const mayGoAtOnce = exceptionAt(message, createdAt, evidence) !== undefined;
  // Working hours can end while a message waits for a list.
  const startsAt = Math.max(...[createdAt, createdAt + 5 * MINUTE_MS].map((at) => nextWorkingMoment(hours, at)));
  const latest = (mayGoAtOnce ? createdAt : startsAt) + ON_TIME_MS;
  if (arrivedAt !== undefined)
    return arrivedAt <= latest
      ? []
      : [`hours: ${name} arrived late, at ${localTimeOf(hours.zone, arrivedAt)} in ${hours.zone}`];
  const isReplaced = successorsOf(message, all).some((newer) => newer.row.createdAt <= latest);
  const isNeedless = isReplaced || (each.kept.approval.closedAt ?? Number.POSITIVE_INFINITY) <= latest;
  return isNeedless || evidence.day.stage.now() < latest ? [] : [`hours: ${name} never arrived`];
}

/** Each reminder of a step is for all its approvers, and the one whom an approval waits for is reminded. */
function remindedPromises(each: Case, all: readonly Scheduled[]): string[] {
  const { plan, entries } = each;
  const asks = plan.steps[0]?.asks;
  const approvers = asks !== undefined && 'people' in asks ? asks.people : [];
  const isReturned = plan.name === RETURNED;
  const reminders = entries.filter(({ event }) => event.type === (isReturned ? 'requester.reminded' : 'step.reminded'));
  return (isReturned ? [plan.requester] : approvers).map(personOf).flatMap((person) => {
    const own = all.filter((one) => one.each === each && one.row.recipient === person && one.causes.length > 0);
    const isKept = own.length === reminders.length && own.some(({ arrivedAt }) => arrivedAt !== undefined);
    return isKept
      ? []
      : [`hours: ${nameOf(each)}: ${handleOf(person)} has ${own.length} of ${reminders.length} reminders, or got none`];
  });
}
