import { REAL_DURATIONS } from '../../sandbox/forge/durations';
import type { Invocation } from '../../sandbox/forge/meter';
import { createSandbox, type Sandbox, type SandboxOptions, START } from '../../sandbox/sandbox';
import { withListedRequests } from './burst-plans';
import { createWorld, TEAMS } from './cast';
import { type ClickResponse, createClickResponses } from './click-responses';
import { withEditedPage } from './edit-plans';
import { createJiraLog, type JiraLog, watchJira } from './figures/jira-log';
import { withObserverAccess } from './observer';
import type { Plan } from './plan';
import { createPlans, inChannels, withDetails, withWaiting } from './plans';
import { createQuotaTrouble, type Pause, type Shortage } from './quota';
import { createDayRandom, type Random } from './random';
import { withChosenPeople } from './requests';
import { createScheduler, newOperation, type Operation, type Scheduler } from './scheduler';
import { inSpaces, withShortSeries } from './series-plans';
import { withSilentSteps } from './silence-plans';
import { createSlackTrouble, type SlackTrouble } from './slack-trouble';
import { createStory, type Story } from './story';
import { keepStrays } from './strays';
import { createFaultInjector } from './troubles';
import { withModeratedVote } from './vote-plans';

export type Run = {
  readonly operation: Operation;
  readonly begunAt: number;
  readonly invocation: Invocation | undefined;
};

/** `run` is the run that made the write. It is undefined for calls that are not held. */
type WriteListener = (request: unknown, run: Run | undefined) => Promise<void>;

/** A call from outside the app and its answer. The answer is filled in when the call finishes. */
export type Attempt<T> = {
  readonly sentAt: number;
  readonly operation: Operation;
  answeredAt: number | undefined;
  answer: T | undefined;
};

/** The environment of a day: the sandbox, the operations in progress and the faults so far. */
export type Stage = {
  readonly seed: number;
  readonly stressesMessages: boolean;
  readonly stressesSeries: boolean;
  readonly stressesSpaces: boolean;
  readonly stressesEdits: boolean;
  readonly hasVote: boolean;
  readonly slackTrouble: SlackTrouble;
  readonly random: Random;
  readonly story: Story;
  readonly scheduler: Scheduler;
  readonly plans: Plan[];
  readonly runs: readonly Run[];
  readonly responses: readonly ClickResponse[];
  readonly shortages: readonly Shortage[];
  /** The pauses that Baton has stored because the quota was empty. */
  readonly pauses: readonly Pause[];
  readonly jiraLog: JiraLog;
  readonly sandbox: Sandbox;
  now(): number;
  /** Starts an operation, and resolves when it has reached its first call to the host or has finished. */
  begin(name: string, work: (operation: Operation) => Promise<string>): Promise<void>;
  /** Starts an operation and records its answer. `words` describes the answer for the story. */
  attempt<A extends object, T>(
    about: A,
    name: string,
    how: { call(): Promise<T>; words(answer: T): string },
  ): Promise<A & Attempt<T>>;
  /** Releases one call, chosen by the seed, and may inject a fault into it. */
  release(): Promise<void>;
  /** The listener runs after each write to the store, before the app gets the response. */
  afterWrite(listener: WriteListener): void;
  jump(ms: number): Promise<void>;
  /** On a day that exhausts the quota, this may use it up, or jump to its reset. */
  stirQuota(): Promise<void>;
  /** Kills the process, even if operations are in progress, and restarts it with the same stored data. */
  restart(): Promise<void>;
  /** Stops injecting faults and holding calls. */
  calm(): Promise<void>;
};

export type StageOptions = {
  readonly seed: number;
  readonly database?: string;
  readonly exhaustsQuota?: boolean;
  readonly stressesMessages?: boolean;
  /** A definition is requested several times, and people are away while their silence runs. */
  readonly stressesSeries?: boolean;
  /** Spaces have admins and definitions of their own, and get new keys. */
  readonly stressesSpaces?: boolean;
  /** The day begins with an approved page, which several people then edit. */
  readonly stressesEdits?: boolean;
  /** The day begins with deadlines that approve, and with requests that are accepted but never arrive. */
  readonly stressesSilence?: boolean;
  /** The day begins with a vote that has a moderator. */
  readonly hasVote?: boolean;
  /** The last definition leads to lists. */
  readonly hasBursts?: boolean;
  /** Requesters choose approvers, and add a note. */
  readonly choosesPeople?: boolean;
  readonly app?: SandboxOptions['app'];
  /** Changes each definition of the day. */
  readonly replan?: (plan: Plan) => Plan;
  /** Replaces the definitions that the seed would choose. */
  readonly plans?: readonly Plan[];
  readonly startAt?: number;
};

/** The share of days on which many people are asked at once. */
const CROWDED = 0.04;
/**
 * The share of days on which requests go to channels. A separate random generator makes this choice, so that it doesn't
 * affect the other days.
 */
const IN_CHANNELS = 0.5;
/** An outage turns channel requests into direct messages, so days that stress messages use channels more often. */
const IN_CHANNELS_UNDER_STRESS = 0.8;
const CHANNEL_SEED_MASK = 0xc4a;
const WAITING_SEED_MASK = 0x0d3;

function plansOf(
  seed: number,
  random: Random,
  { crowd, stressesMessages }: { crowd: boolean; stressesMessages: boolean },
): readonly Plan[] {
  const plans = withWaiting(createPlans(random, { crowd }), createDayRandom(seed ^ WAITING_SEED_MASK));
  const others = createDayRandom(seed ^ CHANNEL_SEED_MASK);
  if (stressesMessages)
    return (others.chance(IN_CHANNELS_UNDER_STRESS) ? inChannels(plans, others) : plans).map(withDetails);
  return others.chance(IN_CHANNELS) ? inChannels(plans, others) : plans;
}

export async function openStage({
  seed,
  replan = (plan) => plan,
  plans: fixedPlans,
  startAt = START,
  exhaustsQuota = false,
  stressesMessages = false,
  stressesSeries = false,
  stressesSpaces = false,
  stressesEdits = false,
  stressesSilence = false,
  choosesPeople = false,
  hasVote = false,
  hasBursts = false,
  ...rest
}: StageOptions): Promise<Stage> {
  const random = createDayRandom(seed);
  const scheduler = createScheduler(() => sandbox);
  const runs: Run[] = [];
  const crowd = random.chance(CROWDED);
  const quota = createQuotaTrouble(seed, exhaustsQuota);
  const slackTrouble = createSlackTrouble(seed, stressesMessages);
  const options: SandboxOptions = {
    // The promises look at a subject again and again while the clock stands still, which would look like a crowd.
    processes: Number.POSITIVE_INFINITY,
    seed,
    startAt: startAt + quota.startOffsetMs,
    clock: 'manual',
    world: createWorld({ crowd, hasSpaceAdmins: stressesSpaces }),
    turnstile: scheduler.turnstile,
    indexLagMs: random.pick([0, 300, 2_000]),
    log: () => {},
    ...rest,
  };
  const listeners: WriteListener[] = [];
  let released: Run | undefined;
  const responses = createClickResponses(seed, () => released?.operation);
  const jiraLog = createJiraLog();
  async function open(): Promise<Sandbox> {
    const opened = watchJira(await createSandbox(options), jiraLog);
    opened.setDurations(REAL_DURATIONS);
    return withStoreListener(withObserverAccess(responses.watch(opened)), async (request, isWrite) => {
      quota.afterStoreCall(sandbox, request, released?.operation);
      if (isWrite && released && JSON.stringify(request).includes('"owed":[{'))
        released.operation.hasStoredEvent = true;
      if (isWrite) for (const listener of listeners) await listener(request, released);
    });
  }
  let sandbox = await open();
  const now = () => sandbox.clock.now();
  const story = createStory(now);
  const troubles = createFaultInjector({ random, story, scheduler, slackTrouble, sandbox: () => sandbox });
  const newEphemerals = createEphemeralReader(() => sandbox);

  async function begin(operation: Operation, work: (operation: Operation) => Promise<string>): Promise<void> {
    const { name } = operation;
    const begunAt = now();
    const before = sandbox.invocations().at(-1);
    if (troubles.areOver()) newEphemerals();
    story.tell(name);
    await troubles.aroundStart(operation, async () => {
      void scheduler.start(operation, async () => story.tell(`${name} → ${await work(operation).catch(inWords)}`));
      await scheduler.quiet();
    });
    const all = sandbox.invocations();
    const begun = before === undefined ? all : all.slice(all.lastIndexOf(before) + 1);
    // While calls aren't held, the polls that follow the operation's writes are newer than its own invocation.
    const invocation = begun.find(({ outcome }) => outcome === 'died') ?? begun.at(-1);
    runs.push({ operation, begunAt, invocation });
    if (invocation !== undefined) story.detail(`${name} runs ${invocation.function}`);
    if (troubles.areOver()) recordReplies(operation);
  }

  async function release(): Promise<void> {
    const waiter = scheduler.take(random.int(0, Math.max(0, scheduler.waiting() - 1)));
    if (waiter === undefined) return;
    const isReply = /^slack:(response_url|chat\.postEphemeral)$/.test(waiter.label);
    // An action whose calls aren't held may have answered someone else's stored click.
    if (isReply) recordReplies(undefined);
    await troubles.aroundCall(waiter, async () => {
      released = runs.findLast(({ operation }) => operation === waiter.operation);
      waiter.go();
      await scheduler.quiet();
      released = undefined;
    });
    if (isReply) recordReplies(waiter.operation);
  }

  async function jump(ms: number): Promise<void> {
    for (const operation of scheduler.underWay()) operation.mayTimeOut = true;
    await responses.deliverLate(now() + ms);
    sandbox.clock.advance(ms);
    await scheduler.quiet();
    story.tell(`${Math.round(ms / 1_000)} s pass`);
  }

  function recordReplies(operation: Operation | undefined): void {
    for (const text of newEphemerals()) {
      story.tell(`${operation?.name ?? 'a person'} is told: ${text}`);
      operation?.replies.push(text);
    }
  }

  const changes = [
    ...(hasVote ? [withModeratedVote] : []),
    ...(hasBursts ? [withListedRequests] : []),
    ...(choosesPeople ? [withChosenPeople] : []),
    ...(stressesSeries ? [withShortSeries] : []),
    ...(stressesSpaces ? [inSpaces] : []),
    ...(stressesEdits ? [withEditedPage] : []),
    ...(stressesSilence ? [withSilentSteps] : []),
  ];
  const plans =
    fixedPlans ??
    changes.reduce((all, change) => change(all, seed), plansOf(seed, random, { crowd, stressesMessages }));
  return {
    seed,
    stressesMessages,
    stressesSeries,
    stressesSpaces,
    stressesEdits,
    hasVote,
    slackTrouble,
    random,
    story,
    scheduler,
    plans: plans.map(replan),
    runs,
    responses: responses.all,
    pauses: quota.pauses,
    shortages: quota.shortages,
    jiraLog,
    get sandbox() {
      return sandbox;
    },
    now,
    begin: (name, work) => begin(newOperation(name), work),
    async attempt(about, name, { call, words }) {
      const own = { sentAt: now(), operation: newOperation(name), answeredAt: undefined, answer: undefined };
      const attempt: typeof about & Attempt<Awaited<ReturnType<typeof call>>> = { ...about, ...own };
      await begin(attempt.operation, async () => {
        const answer = await call();
        Object.assign(attempt, { answer, answeredAt: now() });
        return words(answer);
      });
      return attempt;
    },
    release,
    afterWrite(listener) {
      listeners.push(listener);
    },
    jump,
    async stirQuota() {
      const ms = quota.beforeAction(sandbox, story);
      if (ms !== undefined && scheduler.underWay().length === 0) await jump(ms);
    },
    async restart() {
      for (const operation of scheduler.underWay()) operation.mayDie = true;
      story.tell('the process ends');
      await sandbox.close();
      await scheduler.quiet();
      scheduler.forget();
      scheduler.letPass();
      sandbox = keepStrays(sandbox, await open());
      scheduler.hold();
      story.tell('and starts again');
    },
    async calm() {
      troubles.end();
      while (scheduler.underWay().length > 0 && scheduler.waiting() > 0) await release();
      scheduler.letPass();
      await scheduler.quiet();
      await responses.deliverLate();
      await quota.waitForReset(sandbox);
      story.tell('calm');
    },
  };
}

export function withStoreListener(
  sandbox: Sandbox,
  listener: (request: unknown, isWrite: boolean) => Promise<void>,
): Sandbox {
  const { handle } = sandbox.kvs;
  sandbox.kvs.handle = async (installation, path, request) => {
    const answer = await handle(installation, path, request);
    await listener(request, answer.usage.writeBytes > 0);
    return answer;
  };
  return sandbox;
}

/** Formats an error for the story. An error that reaches the caller is recorded there and doesn't end the day. */
const inWords = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Creates a function that returns the ephemeral messages posted since its last call. */
function createEphemeralReader(sandbox: () => Sandbox): () => string[] {
  const known = new Map<string, number>();
  return () =>
    TEAMS.flatMap((team) => {
      const all = sandbox()
        .slack.messages(team)
        .filter(({ ephemeralTo }) => ephemeralTo !== undefined);
      const fresh = all.slice(known.get(team) ?? 0).map(({ text }) => text);
      known.set(team, all.length);
      return fresh;
    });
}
