import { handleOf } from './cast';
import { makeClick, send } from './clicking';
import { type Emphasis, playDay } from './day';
import { type Day, latestPolls } from './day-log';
import { playEnding } from './ending/ending';
import { tryGate } from './gate';
import { hoursPromises, waitingPromises } from './hours/promises';
import { passWaits } from './hours/waiting';
import { invariantPromises } from './invariants/invariants';
import { createRecordCheck } from './legal-records';
import { listPromises, orderPromises } from './oversight/promises/lists';
import { replacementPromises } from './oversight/promises/replacements';
import { awayPromises, gonePromises, sendApproverAway, stuckPromises } from './promises/absent';
import { accessPromises, homePromises } from './promises/access';
import { afterOutagePromises, sendAllToSlack } from './promises/after-outage';
import { auditPromises } from './promises/audit';
import { channelPromises } from './promises/channels';
import { clickPromises } from './promises/clicks';
import { connectionPromises } from './promises/connections';
import { deactivatedPromises } from './promises/deactivated';
import { commentPromises, detailPromises } from './promises/details';
import { donePromises } from './promises/done';
import { editedPagePromises } from './promises/edits';
import { erasurePromises } from './promises/erasure';
import { type Evidence, gather, nameOf } from './promises/evidence';
import { summaryPromises, unaskedPromises } from './promises/failures';
import { headingPromises } from './promises/headings';
import { invocationPromises, timeOutsCausedBy } from './promises/invocations';
import { linesOfUnconfirmedLists, listTruthPromises } from './promises/lists';
import { manyAtOncePromises } from './promises/many-at-once';
import { mechanismPromises } from './promises/mechanism';
import { frozenIn, isCutOff, isRedrawnCopy, messagePromises, unconfirmedMessages } from './promises/messages';
import { noticePromises } from './promises/notices';
import { pressOldButtons } from './promises/old-buttons';
import { oneAnswerPromises } from './promises/one-answer';
import { overduePromises, passOverdueDays } from './promises/overdue';
import { productPromises } from './promises/products';
import { questionPromises } from './promises/questions';
import { quotaPromises } from './promises/quota';
import { refusalPromises } from './promises/refusals';
import { removedTextPromises } from './promises/removed-text';
import { failedIn, replayAll } from './promises/replay';
import { passRetention } from './promises/retention';
import { startPromises } from './promises/starts';
import { subjectPromises } from './promises/subjects';
import { titlesOnlyPromises } from './promises/titles-only';
import { topicPromises } from './promises/topics';
import { verdictPromises } from './promises/verdicts';
import { webhookPromises } from './promises/webhooks';
import { isDue, type Records, recordsIn, waitsForReader } from './records';
import { repeatably } from './repeatable';
import { withWorkEnding } from './routing/ending';
import { addWorkToStory, gatherWork, isRepeatedQuestion, type WorkEvidence } from './routing/evidence';
import { checkFigures } from './routing/figures';
import { jiraPromises, recordPromises } from './routing/promises/agreement';
import { choicePromises } from './routing/promises/choices';
import { handPromises } from './routing/promises/hands';
import { workMessagePromises } from './routing/promises/messages';
import { acceptancePromises } from './routing/promises/offers';
import { schedulePromises } from './routing/promises/schedules';
import { scriptPromises } from './routing/promises/scripts';
import { switchPromises } from './routing/promises/switches';
import { workRecordsIn } from './routing/records';
import { createWatch, type Watch } from './routing/watch';
import type { SeenMessage } from './slack-message';
import { openStage, type Stage, type StageOptions } from './stage';
import { deletionsIn, laterIn, OLD_BUTTON, type Tally, tallyOf } from './tally';

export type Verdict = {
  readonly seed: number;
  readonly broken: readonly string[];
  readonly tally: Tally;
  story(options: { whole: boolean }): string;
};

export type DayOptions = StageOptions &
  Emphasis & {
    /** Ends the day as soon as a broken promise matches. The verdict is then incomplete, and has no tally. */
    readonly stopsAt?: RegExp;
    /** Also plays the month after the day: retention, overdue steps, and erasure. */
    readonly playsMonth: boolean;
  };

/** Simulates one day, waits until the app is idle, and checks every promise. */
export const judgeDay = ({ routes, oversees, often, scenario, stopsAt, ...options }: DayOptions): Promise<Verdict> =>
  repeatably(options.seed, async (timeOuts) => {
    const stage = await openStage(options);
    const { story } = stage;
    const records = createRecordCheck();
    stage.afterWrite(records.afterWrite);
    try {
      const result = await playAndCheck(stage, {
        ...options,
        routes,
        oversees,
        often,
        scenario,
        stopsAt,
      }).catch(toCrash);
      for (const invocation of timeOutsCausedBy(stage)) timeOuts.delete(invocation);
      const { broken, tally } = records.addTo(result);
      for (const each of broken) story.tell(`BROKEN ${each}`);
      return { seed: options.seed, broken, tally, story: story.text };
    } finally {
      await stage.sandbox.close();
    }
  });

/** Reports an error in the simulation itself together with the story that led to it. */
const toCrash = (error: unknown): DayResult => ({
  broken: [`crash: ${error instanceof Error ? error.stack : String(error)}`],
  tally: new Map(),
});

type DayResult = Pick<Verdict, 'broken' | 'tally'>;

const stoppedEarly = (broken: readonly string[]): DayResult => ({ broken, tally: new Map() });

async function playAndCheck(
  stage: Stage,
  { database, routes, oversees, hasBursts, often, scenario, stopsAt, playsMonth, app }: DayOptions,
): Promise<DayResult> {
  const isEnough = (broken: readonly string[]): boolean => broken.some((text) => stopsAt?.test(text));
  const day = await playDay(stage, {
    mayRestart: database !== undefined,
    routes,
    oversees,
    hasBursts,
    often,
    scenario,
  });
  const calmAt = stage.now();
  const duringPauses = quotaPromises(stage);
  const rest = await waitUntilIdle(day);
  const restedAt = stage.now();
  const minutes = Math.round((restedAt - calmAt) / 60_000);
  stage.story.detail(`at rest after ${minutes} minutes of calm`);
  const before = gather(day);
  const untold = unaskedPromises(before);
  const late = minutes > longestRestMinutes(before, calmAt) ? [`rest: only after ${minutes} minutes of calm`] : [];
  const stuck = rest ? late : ['rest: something is still unfinished after hours of calm'];
  // Check routing now, because most offers will have timed out a few hours later.
  const early = workPromises(before.work, { isFinal: false });
  const watch = createWatch(calmAt);
  watch.look(before.work);
  const atRest = [...stuck, ...duringPauses, ...untold, ...early, ...watch.broken()];
  if (isEnough(atRest)) return stoppedEarly(atRest);
  stage.sandbox.clock.advance(INDEX_LAG_MS);
  const leftOpen = stage.sandbox.snapshot();
  const missed = [...(await replayAll(day)), ...(stage.stressesMessages ? await sendAllToSlack(day) : [])];
  const clickedAt = stage.now();
  await clickUnknown(day, before);
  await waitUntilIdle(day);
  await (day.routing.tickets.length > 0 ? watchWork(day, watch, isEnough) : passHours(day, playsMonth));
  if (isEnough(watch.broken())) return stoppedEarly(watch.broken());
  await waitUntilIdle(day);
  const { work } = gather(day);
  const ofWork = new Set([...early, ...watch.broken(), ...workPromises(work, { isFinal: true })]);
  addWorkToStory(work);
  day.stage.sandbox.clock.advance(INDEX_LAG_MS);
  const evidence = gather(day);
  addLogsToStory(stage, evidence);
  const clicked = new Set(unconfirmedMessages(before).map(({ token }) => token));
  const unrepaired = unconfirmedMessages(evidence).filter(
    (each) =>
      clicked.has(each.token) &&
      !isRedrawnCopy(each, evidence, clickedAt) &&
      each.choices.length > 0 &&
      !isCutOff(day, each) &&
      clickerOf(each, evidence) !== undefined,
  );
  const ofHours = [...hoursPromises(evidence), ...waitingPromises(evidence)];
  for (const plan of stage.plans) await tryGate(day, plan);
  const broken = [
    ...(await invariantPromises(day)),
    ...stuck,
    ...duringPauses,
    ...missed,
    ...untold,
    ...summaryPromises(evidence),
    ...ofWork,
    ...auditPromises(evidence),
    ...startPromises(evidence),
    ...productPromises(evidence),
    ...questionPromises(evidence),
    ...refusalPromises(evidence),
    ...(await connectionPromises(evidence)),
    ...noticePromises(evidence, new Set((await failedIn(day, 'notifications/search')).flat())),
    ...ofHours,
    ...topicPromises(evidence, restedAt),
    ...donePromises(evidence),
    ...editedPagePromises(evidence),
    ...gonePromises(evidence),
    ...deactivatedPromises(evidence),
    ...awayPromises(evidence),
    ...mechanismPromises(evidence),
    ...messagePromises(evidence),
    ...headingPromises(evidence),
    ...accessPromises(evidence),
    ...detailPromises(evidence),
    ...removedTextPromises(evidence),
    ...commentPromises(evidence),
    ...titlesOnlyPromises(evidence),
    ...afterOutagePromises(evidence),
    ...channelPromises(evidence),
    ...unrepaired.map(({ plan, step, handle }) => `messages: ${plan} ${step} to ${handle}: a click did not repair it`),
    ...subjectPromises(evidence),
    ...webhookPromises(evidence),
    ...clickPromises(evidence),
    ...oneAnswerPromises(evidence),
    ...manyAtOncePromises(evidence),
    ...listTruthPromises(evidence),
    ...(await homePromises(evidence)),
    ...(await replacementPromises(evidence)),
    ...orderPromises(evidence),
    ...(await listPromises(evidence)),
    ...invocationPromises(evidence),
    ...(await checkFigures(day, leftOpen, { seed: stage.seed, app })),
  ];
  if (!isEnough(broken)) broken.push(...(await verdictsAtRest(day)));
  if (isEnough(broken)) return stoppedEarly(broken);
  const ending = await playEnding(leftOpen, { seed: stage.seed, app, losesEvents: true, isFrozen: frozenIn(before) });
  stage.story.tell(`the ending, on a copy of the site as it was at rest:\n${ending.story}`);
  broken.push(...ending.broken);
  const tally = new Map([...tallyOf(evidence), ...ending.tally]);
  if (!playsMonth) return withWorkEnding(day, waitUntilIdle, { broken: [...new Set(broken)], tally });
  const monthFrom = stage.now();
  await passWaits(stage);
  const afterWaits = hoursPromises(gather(day));
  const month = await passRetention(day);
  // By now, every deadline has passed, and every approval with a validity period has lapsed.
  for (const plan of stage.plans.filter(({ terms }) => terms.validity)) await tryGate(day, plan);
  const afterMonth = [...month.broken, ...(await stuckPromises(day)), ...(await invariantPromises(day))];
  if (hasApprovedSince(day, monthFrom)) afterMonth.push(...(await verdictsAtRest(day)));
  const overdue = await passOverdueDays(day);
  const later = [
    ...afterWaits,
    ...afterMonth,
    ...hoursPromises(overdue),
    ...overduePromises(overdue),
    ...donePromises(overdue),
    ...headingPromises(overdue),
    ...(await erasurePromises(day)),
  ];
  const old = await pressOldButtons(evidence, month.deleted);
  return withWorkEnding(day, waitUntilIdle, {
    broken: [...new Set([...broken, ...later, ...old.broken])],
    tally: new Map([...tally, ...deletionsIn(month), ...laterIn(overdue), [OLD_BUTTON[0], old.pressed]]),
  });
}

async function verdictsAtRest(day: Day): Promise<string[]> {
  async function rest(): Promise<void> {
    await waitUntilIdle(day);
    day.stage.sandbox.clock.advance(INDEX_LAG_MS);
  }
  await rest();
  return verdictPromises(day, rest);
}

/** Whether an approval was approved, or an approved one has changed. */
const hasApprovedSince = (day: Day, from: number): boolean =>
  latestPolls(day).some(({ poll }) => poll.state === 'approved' && poll.at > from);

const workPromises = (work: WorkEvidence, when: { isFinal: boolean }): string[] => [
  ...choicePromises(work),
  ...handPromises(work),
  ...acceptancePromises(work),
  ...scriptPromises(work),
  ...switchPromises(work),
  ...schedulePromises(work),
  ...recordPromises(work),
  ...jiraPromises(work, when),
  ...workMessagePromises(work, when),
];

/** Adds plans, logs, rows and messages to the story, to help debug a broken promise. */
function addLogsToStory({ story }: Stage, { cases, messages, channels }: Evidence): void {
  for (const { plan, handle, token, versions } of [...messages, ...channels.requests])
    story.detail(`a message on ${plan} to ${handle} (${token}): ${versions().at(-1)?.text}`);
  for (const each of cases) {
    story.detail(`the plan of ${nameOf(each)}: ${JSON.stringify(each.plan)}`);
    for (const { sequence, at, event } of each.entries) {
      const time = new Date(at).toISOString().slice(8, 23);
      story.detail(`the log of ${nameOf(each)}: ${sequence} at ${time} ${JSON.stringify(event)}`);
    }
    for (const { key, kind, step, round, topic, recipient = '', progress, asks } of each.rows) {
      const what = `${kind} ${topic ?? ''} step ${step} round ${round} to ${handleOf(recipient)}`;
      story.detail(`a row of ${nameOf(each)}: ${what} ${JSON.stringify(progress)} asks ${asks} ${key}`);
    }
  }
}

/** Several times the sum of the longest retry interval, the sweep interval and the longest rate-limit pause. */
const LONGEST_REST_MINUTES = 60;
/** How long a webhook event may wait for the access check on its subject. */
const ASKING_MINUTES = 60;
/** The router has timers for work that has begun to wait. The last is due after 15 minutes. */
const SECOND_LOOK_MINUTES = 16;

/** A reminder, a deadline or a timeout after `calm()` is a new event, which gets its own time to finish. */
function longestRestMinutes({ records, work }: Evidence, calmAt: number): number {
  const minutesAfterCalm = (at: number): number => Math.max(0, at - calmAt) / 60_000;
  const asking = records.rows.filter(({ progress }) => progress.reason === 'webhook-access-refused');
  const timeouts = work.cases.flatMap(({ events }) =>
    events.filter(
      (event, index) => event.type === 'reminded' || event.because === 'timed-out' || isRepeatedQuestion(events, index),
    ),
  );
  return Math.max(
    LONGEST_REST_MINUTES,
    ...asking.map(({ createdAt }) => minutesAfterCalm(createdAt) + ASKING_MINUTES + LONGEST_REST_MINUTES),
    ...timeouts.map(({ at }) => minutesAfterCalm(at) + SECOND_LOOK_MINUTES),
  );
}

/** Longer than any query index can lag. */
const INDEX_LAG_MS = 10_000;
const STEP_MS = 61_000;
const MAX_STEPS = 2_000;
const HOURS_MS = 4 * 3_600_000;

/** Lets time pass until the platform has delivered everything and the app has no pending work. */
async function waitUntilIdle({ stage, routing }: Day): Promise<boolean> {
  const { sandbox } = stage;
  const until = stage.now() + HOURS_MS;
  // This parses the whole store, so it is called only when the answer matters.
  const hasWorkLeft = (): boolean =>
    hasPendingWork(recordsIn(sandbox), stage.now()) ||
    (routing.pools.length > 0 && workRecordsIn(sandbox).unfinished.length > 0);
  for (let n = 0; n < MAX_STEPS && stage.now() < until; n += 1) {
    const { waiting, nextDueAt = stage.now() + STEP_MS } = await sandbox.drain();
    if (waiting === 0 && !hasWorkLeft()) return true;
    const toNext = Math.max(1, nextDueAt - stage.now());
    sandbox.clock.advance(toNext > STEP_MS && hasWorkLeft() ? STEP_MS : toNext);
  }
  return false;
}

/** Six runs of the hourly jobs, such as the search for lost events. */
const HOURLY_MINUTES = [70, 70, 70, 70, 70, 70];
/** With these, more than a day passes. */
const DAILY_MINUTES = [1_080, 10];

/** Only the days with a month also wait for the daily lookup of approvers, so that the others keep their open steps. */
async function passHours(day: Day, waitsForLookup: boolean): Promise<void> {
  const { sandbox } = day.stage;
  if (waitsForLookup) await sendApproverAway(day);
  for (const minutes of [...HOURLY_MINUTES, ...(waitsForLookup ? DAILY_MINUTES : [])]) {
    const from = sandbox.clock.now();
    sandbox.clock.advance(minutes * 60_000);
    day.world.jumps.push({ from, until: sandbox.clock.now() });
    await sandbox.drain();
  }
}

/** The minutes between two looks at the work: through the shift changes, and then at varying times of three days. */
const MINUTES_BETWEEN_LOOKS = [35, 70, 70, 70, 70, 70, 70, 660, 660, 660, 660, 660, 660];

/** Leaves the work alone for three days, in which the app also compares its assignments with Jira. */
async function watchWork(day: Day, watch: Watch, isEnough: (broken: readonly string[]) => boolean): Promise<void> {
  const { sandbox } = day.stage;
  for (const minutes of MINUTES_BETWEEN_LOOKS) {
    sandbox.clock.advance(minutes * 60_000);
    await waitUntilIdle(day);
    watch.look(gatherWork(day, recordsIn(sandbox)));
    if (isEnough(watch.broken())) return;
  }
}

const hasPendingWork = ({ approvals, rows }: Records, now: number) =>
  approvals.some(({ owedSince }) => owedSince > 0) ||
  rows.some((row) => isDue(row) && !(waitsForReader(row) && row.dueAt > now));

/** Clicks on messages that Slack never confirmed posting, so that the app discovers them. */
async function clickUnknown(day: Day, evidence: Evidence): Promise<void> {
  for (const seen of unconfirmedMessages(evidence)) {
    const [choice] = seen.choices;
    const handle = clickerOf(seen, evidence);
    if (choice === undefined || handle === undefined) continue;
    day.stage.sandbox.clock.advance(1_000);
    day.clicks.push(await send(day.stage, makeClick(day.stage, { ...seen, handle }, choice.id)));
  }
  for (const line of linesOfUnconfirmedLists(evidence)) {
    day.stage.sandbox.clock.advance(1_000);
    day.clicks.push(await send(day.stage, makeClick(day.stage, line, 'read')));
  }
}

/** Returns the message's recipient or, in a channel, a member whose account the app knows from this step. */
function clickerOf({ handle, token, channel, team }: SeenMessage, { records, day }: Evidence): string | undefined {
  const there = day.world.inChannel.get(channel)?.at(day.stage.now());
  if (there === undefined) return handle;
  const asked = records.rows.find(({ key }) => key === token);
  return records.rows
    .filter(({ approvalId, step, slack, kind }) => {
      const isOfStep = approvalId === asked?.approvalId && step === asked.step;
      return isOfStep && kind === 'approval-request' && slack?.team === team;
    })
    .map(({ recipient = '' }) => handleOf(recipient))
    .find((each) => there.includes(each));
}
