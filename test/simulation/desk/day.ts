import type { Snapshot } from '../../../sandbox/documents';
import type { Fault } from '../../../sandbox/faults';
import type { SandboxOptions } from '../../../sandbox/model';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { isOutdated } from '../../support/story';
import { addEnding } from '../ending/ending';
import { prepareOwnSite } from '../own-site';
import { createDayRandom, type Random } from '../random';
import { repeatably } from '../repeatable';
import type { Verdict } from '../verdict';
import { deathAt, faultText } from '../weather';
import {
  ACTIONS,
  approveAndUndo,
  approveAsCleo,
  leaveMessagesOpen,
  raise,
  readAroundEdit,
  restart,
  restore,
  setAddress,
  setManager,
} from './actions';
import { byLink, inSlack, messageWith } from './deciding';
import {
  checkCustomerHears,
  checkCustomerReads,
  checkDomains,
  checkGrounds,
  checkPortal,
  countHeard,
  followConsents,
  watchReader,
} from './promises';
import { type DeskDay, type DeskRequest, EVERYONE, openDeskDay, VISITORS } from './site';

const ROUNDS = 3;
const ACTIONS_PER_ROUND = 6;

/** A service desk on a site of its own. The day ends at the first broken promise, and then adds its story. */
export const judgeDeskDay = (seed: number, app?: SandboxOptions['app']): Promise<Pick<Verdict, 'broken' | 'tally'>> =>
  repeatably(seed, async () => {
    const day = await openDeskDay(createDayRandom(seed), { seed, app });
    const records = prepareOwnSite(day.sandbox);
    const leftOpen = await play(day).finally(() => day.sandbox.close());
    const outcome = records.addTo({
      broken: day.broken.size === 0 ? [] : [...day.broken, day.log.text({ whole: true })],
      tally: day.tally,
    });
    return addEnding(outcome, leftOpen, { seed, app });
  });

/** Returns the site as the random actions left it. */
async function play(day: DeskDay): Promise<Snapshot> {
  const { random, requests } = day;
  const readers = EVERYONE.map((name) => watchReader(day, name));
  async function checked(work: () => Promise<unknown>): Promise<void> {
    if (day.broken.size > 0) return;
    await work();
    followConsents(day);
    checkDomains(day);
    checkCustomerReads(day);
    for (const check of readers) check();
  }

  setManager(day, random.pick(day.candidates));
  await checked(() => day.after(raise(day)));
  // Later in the day, a request seldom waits for an outsider for as long as these take.
  const opening = random.pick([readAroundEdit, approveAndUndo, rejectByLink]);
  await checked(() => day.after(opening(day, random.pick(requests))));
  for (let round = 0; round < ROUNDS; round += 1) {
    for (let done = 0; done < ACTIONS_PER_ROUND; done += 1) await checked(() => act(day, random.pick(requests)));
    await checked(() => recover(day, random.pick([0, 0, HOUR_MS, DAY_MS])));
  }

  const leftOpen = day.sandbox.snapshot();
  const [request, manager] = [random.pick(requests), random.pick(day.candidates)];
  await checked(async () => {
    day.log.tell(`${request.title}: the faults end, and access is restored`);
    restore(day, request);
    setManager(day, manager);
    await setAddress(day, request, VISITORS[manager].email);
  });
  await checked(() => recover(day, DAY_MS));
  await checked(() => finish(day, request));
  await checked(() => recover(day, HOUR_MS));
  countHeard(day);
  return leftOpen;
}

/** The customer reads the reason once the rejection is final. The restart gives the rest of the day an open approval. */
async function rejectByLink(day: DeskDay, request: DeskRequest): Promise<void> {
  for (const name of EVERYONE) await byLink(day, request, name, 'reject');
  await recover(day, HOUR_MS);
  await restart(day, request);
}

function faultFor(random: Random): Fault {
  const call = {
    at: random.pick(['jira:*', 'slack:*', 'kvs:*', 'queue:push']),
    skip: random.int(0, 3),
    times: random.pick([1, 1, 5]),
  };
  return random.pick<Fault>([
    { ...call, kind: 'server-error' },
    { ...call, kind: 'timeout', effect: random.pick(['before', 'after'] as const) },
    { at: 'event:*', kind: random.pick(['lost', 'duplicate'] as const) },
    { at: 'queue:deliver:*', kind: random.pick(['lost', 'duplicate', 'reorder'] as const) },
    { ...deathAt(random), skip: random.int(0, 2) },
  ]);
}

async function act(day: DeskDay, request: DeskRequest): Promise<void> {
  const { random, sandbox } = day;
  const { name, run, isInPanel } = random.weighted(ACTIONS);
  const faults = !isInPanel && random.chance(0.5) ? [faultFor(random)] : [];
  day.log.tell([`${request.title}: ${name}`, ...faults.map((each) => `${each.at} ${faultText(each)}`)].join(' ! '));
  leaveMessagesOpen(day, request);
  const known = new Set(sandbox.invocations());
  sandbox.faults.add(faults);
  await day.after(run(day, request));
  day.count('fault in a service desk', faults.length - sandbox.faults.list().length);
  day.count(
    'death in a service desk',
    sandbox.invocations().filter((each) => !known.has(each) && each.outcome === 'died').length,
  );
  sandbox.faults.clear();
}

/** Lets time pass without faults, and then compares the panel with what people did, and with the portal. */
async function recover(day: DeskDay, pauseMs: number): Promise<void> {
  const { story, sandbox, requests } = day;
  day.log.tell(`${pauseMs / HOUR_MS} hours and some minutes pass`);
  sandbox.clock.advance(pauseMs);
  // Opening the panel makes up for a lost event.
  for (const { place } of requests) await story.look(place);
  await story.settle(11);
  if (pauseMs === DAY_MS) day.managers.splice(0, day.managers.length - 1);
  for (const request of requests) {
    const { approvals } = await story.look(request.place);
    day.log.tell(
      `  ${request.title} is ${approvals.map((each) => `${each.state}${isOutdated(each) ? ' (outdated)' : ''}`).join(', ')}`,
    );
    for (const consent of request.consents) consent.isInFlight = false;
    checkGrounds(day, request, approvals);
    // After several faults in a row, the next attempt can be more than some minutes away.
    checkCustomerHears(day, request, approvals, pauseMs === 0);
    await checkPortal(day, request, approvals);
  }
}

/** The manager must be able to approve now. Ada restarts only an approval that no longer waits for the manager. */
async function finish(day: DeskDay, request: DeskRequest): Promise<void> {
  const { story } = day;
  const { place, title, typed: manager = day.reporter } = request;
  const { state, outdated, steps } = await story.approval('ada', place);
  if (state !== 'pending' || outdated || steps[0]?.state === 'approved' || request.appointed.size > 0) {
    day.log.tell(`${title}: a restart`);
    await day.after(restart(day, request));
  }
  // A post whose answer was lost is never repeated, so the email may be all that the manager has.
  const answer = messageWith(day, request, manager, 'approve') === undefined ? byLink : inSlack;
  await day.after(answer(day, request, manager, 'approve'));
  await approveAsCleo(day, request);
  const ended = await story.approval('ada', place);
  if (ended.state !== 'approved') day.broken.add(`${manager} can’t approve ${title}: ${JSON.stringify(ended.steps)}`);
}
