import * as access from './actions/access';
import type { Action } from './actions/action';
import * as channels from './actions/channels';
import * as delegations from './actions/delegations';
import * as edits from './actions/edits';
import * as facts from './actions/facts';
import * as lists from './actions/lists';
import * as mechanism from './actions/mechanism';
import * as messages from './actions/messages';
import * as outcomes from './actions/outcomes';
import * as outsiders from './actions/outsiders';
import * as panel from './actions/panel';
import * as products from './actions/products';
import * as reading from './actions/reading';
import * as repairs from './actions/repairs';
import * as replay from './actions/replay';
import * as requests from './actions/requests';
import * as scripts from './actions/scripts';
import * as series from './actions/series';
import * as slack from './actions/slack';
import * as slackApp from './actions/slack-app';
import * as spaces from './actions/spaces';
import * as world from './actions/world';
import { playBurst, playCalmBurst } from './bursts';
import { PEOPLE } from './cast';
import { catchUp } from './catch-up';
import type { Day } from './day-log';
import { EDITED } from './edit-plans';
import { editText } from './happening';
import { createMechanismLog } from './mechanism-log';
import { prepareMessages } from './message-log';
import { createOversightLog } from './oversight/log';
import { beginOversight } from './oversight/oversight';
import { followPools } from './oversight/replacing';
import { startPlan } from './panel';
import { asksCrowd, usesChannels } from './plans';
import { startPolling } from './polling';
import { createDayRandom } from './random';
import * as answers from './routing/actions/answers';
import * as approvals from './routing/actions/approvals';
import * as attention from './routing/actions/attention';
import * as drift from './routing/actions/drift';
import * as tickets from './routing/actions/jira';
import * as schedules from './routing/actions/schedules';
import * as api from './routing/actions/scripts';
import * as teams from './routing/actions/teams';
import { playEvening } from './routing/evening';
import { createRoutingLog } from './routing/log';
import { playScenario, type Scenario } from './routing/scenario';
import { prepareRouting } from './routing/settings';
import { prepareSite, subscribe } from './settings';
import { playSentBack, playSilence } from './silence';
import { connectOther } from './slack-connect';
import type { Stage } from './stage';
import { playVote } from './voting';
import { createWorldLog, noteReaders } from './world-log';

const ACTIONS = [
  access,
  facts,
  panel,
  delegations,
  outsiders,
  products,
  reading,
  repairs,
  replay,
  scripts,
  slack,
  slackApp,
  world,
].flatMap((each) => Object.values(each));
const IN_CHANNELS = [...ACTIONS, ...Object.values(channels)];
/** Routing needs several tasks for each step, and a form for most answers. */
const ROUTING_ACTIONS = [
  ...[answers, api, approvals, attention, drift, schedules, tickets, teams].flatMap((each) => Object.values(each)),
  { ...world.deliver, weight: 900 },
  { ...slack.sendForm, weight: 25 },
  world.shortWhile,
  world.longWhile,
];
const MAX_CONCURRENT = 4;
const MAX_TURNS = 4_000;
/** The chance that a held call is released before anything new starts. */
const RELEASE_CHANCE = 0.8;
/** The share of days with two workspaces, and the share on which Slack's rate limits are stricter than documented. */
const IN_TWO_WORKSPACES = 0.25;
const WITH_TIGHT_RATE_LIMIT = 0.15;
/** The share of days on which people choose between Slack and email, and of days with a webhook. */
const WITH_EMAIL = 0.35;
const WITH_WEBHOOK = 0.3;

export type Emphasis = {
  readonly routes: boolean;
  /** People also replace someone everywhere, and use All approvals. */
  readonly oversees?: boolean;
  /** One definition is requested many times, and an admin acts on all of its approvals at once. */
  readonly hasBursts?: boolean;
  /** Actions that are far more frequent than usual. */
  readonly often?: readonly Action[];
  /** Replaces the day's random actions and faults. */
  readonly scenario?: Scenario;
};

export async function playDay(
  stage: Stage,
  { mayRestart, scenario, ...emphasis }: Emphasis & { mayRestart: boolean },
): Promise<Day> {
  const day = await openDay(stage, { mayRestart, isScenario: scenario !== undefined });
  await (scenario === undefined ? playAtRandom(day, emphasis) : playScenario(day, scenario));
  return day;
}

/** Sets up the site, and the logs of what people do and see. */
export async function openDay(
  stage: Stage,
  { mayRestart, isScenario }: Pick<Day, 'mayRestart' | 'isScenario'>,
): Promise<Day> {
  const site = await prepareSite(stage);
  const day: Day = {
    stage,
    begunAt: stage.now(),
    ...site,
    polls: startPolling(stage, site.api),
    gates: [],
    webhook: stage.random.chance(WITH_WEBHOOK) ? await subscribe(stage) : undefined,
    asked: [],
    clicks: [],
    kept: [],
    forms: [],
    links: [],
    pages: [],
    calls: [],
    connectionChanges: [],
    consents: [],
    world: createWorldLog(PEOPLE),
    routing: createRoutingLog(),
    oversight: createOversightLog(),
    mechanisms: createMechanismLog(),
    messages: await prepareMessages(stage),
    mayRestart,
    isScenario,
  };
  noteReaders(day.world, stage);
  followPools(day);
  return day;
}

async function playAtRandom(day: Day, { routes, oversees, hasBursts, often = [] }: Emphasis): Promise<void> {
  const { stage } = day;
  if (stage.random.chance(IN_TWO_WORKSPACES)) await connectOther(day);
  if (routes) await beginRouting(day);
  if (stage.random.chance(WITH_TIGHT_RATE_LIMIT)) stage.sandbox.slack.configure({ rateShare: 0.1 });
  const choices = stage.random.chance(WITH_EMAIL) ? Object.values(mechanism) : [];
  for (const choice of [...choices, ...choices, ...choices]) await choice.run(day);
  await playSilence(day);
  stage.scheduler.hold();
  await playSentBack(day);
  const ofOversight = oversees ? await beginOversight(day) : [];
  for (const plan of stage.plans.filter(asksCrowd)) day.asked.push(await startPlan(day, plan));
  await startEarly(day);
  await approveEditedPage(day);
  if (hasBursts) await playBurst(day);
  if (beginsWithOutage(stage, routes)) await messages.askDuringOutage.run(day);
  const frequent = often.map((action) => ({ ...action, weight: 15 }));
  const ofApprovals = [
    ...actionsOn(stage),
    ...choices,
    ...ofOversight,
    ...(hasBursts ? Object.values(lists) : []),
    ...frequent,
  ];
  if (routes) await liveWithRouting(day, ofApprovals);
  else await live(day, [...ofApprovals, ...Object.values(outcomes)], stage.random.int(20, 50));
  await endDay(day, { routes, hasBursts });
}

async function endDay(day: Day, { routes, hasBursts }: Emphasis): Promise<void> {
  await day.stage.calm();
  day.stage.sandbox.receiver.answer(204);
  if (hasBursts) await playAfterCalm(day);
  // Reading takes several clicks and tasks, which faults seldom all let through.
  else if (!routes) await reading.readAndDecide.run(day);
}

async function beginRouting(day: Day): Promise<void> {
  await prepareRouting(day);
  // Most routing decisions happen early in the day, so the schedule is edited first.
  for (const edit of [schedules.requestSwap, schedules.addOverride]) await edit.run(day);
}

/** Without faults, nothing excuses too many messages or a missing answer. */
async function playAfterCalm(day: Day): Promise<void> {
  await playCalmBurst(day);
  for (const action of [slack.click, slack.click, slack.click, slack.sendForm]) {
    await day.stage.sandbox.travel(1_000);
    if (action.isPossible(day)) await action.run(day);
  }
  for (const action of [lists.reviewLine, lists.reviewLine, lists.undoLine]) {
    if (action.isPossible(day)) await action.run(day);
    await day.stage.sandbox.travel(60_000);
  }
}

/** Random starts come too late in the day for a whole series or vote, or for what a space's admin does. */
async function startEarly(day: Day): Promise<void> {
  const { plans, stressesSeries, stressesSpaces, hasVote } = day.stage;
  const early = plans.slice(0, stressesSpaces ? 2 : Number(stressesSeries || hasVote));
  for (const plan of early) day.asked.push(await startPlan(day, plan));
  if (early.length > 0) await catchUp(day);
  if (hasVote) await playVote(day);
}

/** The page first gets a text that a later edit can restore. */
export async function approveEditedPage(day: Day): Promise<void> {
  const plan = day.stage.plans.find(({ name }) => name === EDITED);
  if (plan === undefined) return;
  await editText(day, plan.place);
  day.asked.push(await startPlan(day, plan));
  await catchUp(day);
  await edits.approvePage.run(day);
}

/** A separate random generator makes this choice, so that it doesn't affect the rest of the day. */
const OUTAGE_SEED_MASK = 0x140;
const WITH_EARLY_OUTAGE = 0.4;

/** Most requests and offers are made early in the day, so a later outage would often affect no one. */
const beginsWithOutage = ({ seed, stressesMessages }: Stage, routes: boolean): boolean =>
  stressesMessages && (routes || createDayRandom(seed ^ OUTAGE_SEED_MASK).chance(WITH_EARLY_OUTAGE));

const actionsOn = ({
  plans,
  stressesMessages,
  stressesSeries,
  stressesSpaces,
  stressesEdits,
}: Stage): readonly Action[] => [
  ...(usesChannels(plans) ? IN_CHANNELS : ACTIONS),
  ...(stressesMessages ? Object.values(messages) : []),
  ...(plans.some(({ direct }) => direct) ? Object.values(requests) : []),
  ...(stressesSeries ? Object.values(series) : []),
  ...(stressesSpaces ? Object.values(spaces) : []),
  ...(stressesEdits ? Object.values(edits) : []),
];

async function liveWithRouting(day: Day, ofApprovals: readonly Action[]): Promise<void> {
  await live(day, [...ofApprovals, ...ROUTING_ACTIONS], day.stage.random.int(40, 70));
  await playEvening(day);
}

async function live(day: Day, possible: readonly Action[], actions: number): Promise<void> {
  const { stage } = day;
  const { random, scheduler } = stage;
  let left = actions;
  for (let turn = 0; left > 0 && turn < MAX_TURNS; turn += 1) {
    const full = scheduler.underWay().length >= MAX_CONCURRENT;
    if (scheduler.waiting() > 0 && (full || random.chance(RELEASE_CHANCE))) {
      await stage.release();
      continue;
    }
    await stage.stirQuota();
    const action = random.weighted(possible);
    if (!action.isPossible(day)) continue;
    if (!action.isFree) left -= 1;
    const pauseMs = random.int(1, 900);
    stage.sandbox.clock.advance(pauseMs);
    for (const operation of scheduler.underWay()) operation.heldMs += pauseMs;
    await action.run(day);
  }
}
