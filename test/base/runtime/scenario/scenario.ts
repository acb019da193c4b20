import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import { seenOf } from '../../../../src/approvals/core/content/seen';
import type { Definition } from '../../../../src/approvals/core/definition';
import type { Approval } from '../../../../src/approvals/core/model';
import { seatOf } from '../../../../src/approvals/core/steps/seat';
import { approvalCodec, type StoredApproval } from '../../../../src/approvals/store/store';
import type { QueueName, TaskQueue } from '../../../../src/base/ports';
import type { CommandId } from '../../../../src/base/runtime/record';
import { type AccountId, type ApprovalId, toApprovalId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { withClickedMessage } from '../../../../src/messaging/core/clicked';
import type { Notification } from '../../../../src/messaging/core/model';
import { createNotificationStore } from '../../../../src/messaging/delivery/store';
import { personInSlack, personOutsideSlack, RITA, receipt, subjectState } from '../../../support/builders';
import { fakeClock, fakeLog, taskQueue } from '../../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../../support/memory-store';
import { arrange } from '../../../support/upkeep';
import { createParts, type Parts } from './app';
import { createChance, type FailureCounts } from './chance';
import { createOutsideSurfaces, emptyOutside, type SentMessage } from './outside';
import { createStage, type Invocation } from './stage';

export type Request = { readonly what: ApprovalCommand; readonly way: 'inline' | 'queued'; readonly times: 1 | 2 };
export type Scenario = {
  readonly definition: Definition;
  readonly asks: readonly Request[];
  /** A person without a Slack user. */
  readonly outsider: AccountId;
  readonly failures: FailureCounts;
  readonly seed: number;
};

type Work = {
  readonly dueAt: number;
  /** False if nothing would retry this work. */
  readonly lasting: boolean;
  readonly run: (parts: Parts) => Promise<unknown>;
};

export type Outcome = {
  readonly stored: StoredApproval;
  readonly rows: readonly Notification[];
  readonly audit: ReadonlyMap<string, unknown>;
  readonly outside: ReturnType<typeof emptyOutside>;
  /** The answers to each command, one per attempt. */
  readonly answers: ReadonlyMap<string, readonly string[]>;
  readonly stragglers: number;
  readonly approval: Approval;
  /** The record after each write. */
  readonly history: readonly StoredApproval[];
};

const INDEX_LAG_MS = 1_500;
const MAX_WAIT_MS = 901_000;
const ROUNDS = 40;
const START_ID = 'request-1';

/** Runs a scenario with failures, then continues without any until no work is left. */
export async function runScenario({ definition, asks, outsider, failures, seed }: Scenario): Promise<Outcome> {
  const clock = fakeClock();
  const log = fakeLog();
  const memory = createMemoryStore({ clock, lagMs: INDEX_LAG_MS });
  const chance = createChance(seed, failures);
  const stage = createStage({ clock, random: chance.random });
  const outside = emptyOutside();
  const answers = new Map<string, readonly string[]>();
  const history: StoredApproval[] = [];
  let work: Work[] = [];

  const answered = (id: string, answer: string) => answers.set(id, [...(answers.get(id) ?? []), answer]);
  const add = (run: Work['run'], { delaySeconds = 0, lasting = true } = {}) =>
    work.push({ dueAt: clock.now() + delaySeconds * 1_000, lasting, run });

  function partsFor(invocation: Invocation): Parts {
    const turn = () => stage.turn(invocation);
    const around: StoreInterceptor = async (_call, effect) => {
      await turn();
      if (chance.occurs('storeErrors')) throw new TransientError('store: 500');
      const answer = effect();
      noteRecord();
      if (chance.occurs('answersLost')) throw new TransientError('store: unreachable');
      return answer;
    };
    const personOf = (id: AccountId) => (id === outsider ? personOutsideSlack(id) : personInSlack(id));
    const surfaces = createOutsideSurfaces(outside, chance, turn);
    const ask = async <T>(answer: T): Promise<T> => {
      await turn();
      if (chance.occurs('transientRefusals')) throw new TransientError('jira-503');
      return answer;
    };
    return createParts({
      clock,
      log,
      store: memory.through(around),
      queue: queueFor(turn),
      surfaces,
      personOf,
      ask,
      subject: subjectState(),
    });
  }

  /** Runs after every store call, so that no version of the record is missed. */
  function noteRecord() {
    const [value] = memory.all('approval').values();
    const version = Number(Reflect.get(Object(value), 'version') ?? 0);
    if (version > (history.at(-1)?.version ?? 0)) history.push(approvalCodec.parse(value));
  }

  const queueFor = (turn: () => Promise<void>): TaskQueue =>
    taskQueue(async (name, task, delaySeconds = 0) => {
      await turn();
      if (chance.occurs('pushesFail')) throw new TransientError('queue: 500');
      const lost = isRecoverable(name, task) && chance.occurs('pushesLost');
      if (!lost) add(consumerOf(name, task), { delaySeconds });
      if (chance.occurs('answersLost')) throw new TransientError('queue: unreachable');
    });

  function consumerOf(name: QueueName, task: Readonly<Record<string, unknown>>): Work['run'] {
    switch (name) {
      case 'relay':
        return (parts) => inOrder([task.id].flat(), (id) => parts.relay(String(id)));
      case 'delivery':
        return (parts) => parts.delivery.runTask(task);
      case 'commands':
      case 'daily':
        return async (parts) => {
          if ('upkeep' in task)
            return inOrder([task.upkeep].flat(), (id) => parts.upkeep.run(toApprovalId(String(id))));
          const { approvalId, what, command } = toQueued(task);
          answered(commandIdOf(task), await give(parts, approvalId, what, command));
        };
    }
  }

  /** Starts a piece of work. Failed work is repeated, and finished work is sometimes repeated too. */
  function begin(chosen: Work) {
    work = work.filter((each) => each !== chosen);
    stage.invoke(
      async (invocation) => void (await chosen.run(partsFor(invocation))),
      (ending) => {
        if (chosen.lasting && (ending !== 'done' || chance.occurs('deliveredTwice'))) work.push(chosen);
      },
    );
  }

  const start = async ({ approvals }: Parts) => {
    const about = { state: subjectState(), requester: RITA, requestId: START_ID };
    const begun = await approvals.begin(definition, about, START_ID);
    if (!begun.ok) throw new Error(`the story cannot begin: ${begun.error}`);
    const { id } = begun.value.state;
    if (answers.has(START_ID)) return;
    answered(START_ID, 'accepted');
    for (const [n, ask] of asks.entries()) {
      for (let time = 0; time < ask.times; time += 1) {
        // The same click can arrive twice, with any delay in between.
        add((parts) => put(parts, id, ask, `command-${n}`), { delaySeconds: chance.random() * 120, lasting: false });
      }
    }
  };

  /** Stores a decision as a click, and applies other commands to the approval directly. */
  async function give({ approvals }: Parts, id: ApprovalId, what: ApprovalCommand, cause: CommandId): Promise<string> {
    const stored = await approvals.load(id);
    if (what.type !== 'decide' || stored === undefined) {
      const result = await arrange(approvals, id, what, cause);
      return result.ok ? 'accepted' : result.error;
    }
    const seat = seatOf(stored.state, what.by, { only: what.step });
    const command = {
      ...what,
      via: 'slack',
      step: seat.ok ? seat.value.index : 0,
      seen: seenOf(stored.state),
    } as const;
    const { refusal } = await approvals.submit(stored, { ...cause, ...receipt(clock.now()), by: what.by, command }, 2);
    return refusal ?? 'accepted';
  }

  /** Runs a command directly, or through the queue with the same id. */
  async function put(parts: Parts, id: ApprovalId, { what, way }: Request, commandId: string) {
    const command = { id: commandId, correlation: `c-${commandId}` };
    const enqueue = () => parts.queue.push('commands', { approvalId: id, command, what } as never);
    if (way === 'queued' && isQueueable(what)) return enqueue();
    try {
      answered(commandId, await give(parts, id, what, command));
    } catch (error) {
      if (!isQueueable(what)) throw error;
      await enqueue();
    }
  }

  /** Clicks a message if its row has not recorded where it was posted. */
  async function click({ notifications }: Parts, { row: key, at }: SentMessage) {
    const row = await notifications.load(key);
    if (row === undefined || row.slack?.posted !== undefined) return;
    // The bridge refuses clicks on a message that Slack no longer lets Baton change.
    if (row.lost?.some(({ ts }) => ts === at.posted?.ts)) return;
    // The click erases the reason for the additional email from the row, so the checks need it recorded here.
    if ('fallback' in row.progress || 'reason' in row.progress) outside.unseen.add(key);
    await notifications.replace(withClickedMessage(row, at));
  }

  const once = (run: Work['run']) => begin({ dueAt: 0, lasting: false, run });

  const clickOn = (message: SentMessage | undefined) => {
    if (message !== undefined) once((parts) => click(parts, message));
  };

  /** In a scenario without crashes, time only passes between invocations, so that none times out. */
  function passTime(ms: number) {
    if (failures.deaths === 0 && stage.isBusy()) return;
    clock.advance(ms);
    stage.killOverdue();
  }

  function doNextStep() {
    const draw = chance.random();
    if (draw < 0.04) return passTime(Math.floor(chance.random() * 15_000));
    if (draw < 0.05) return once((parts) => parts.sweep());
    if (draw < 0.06) return clickOn(stage.pick(outside.messages));
    if (draw < 0.3) return beginOne();
    if (chance.occurs('deaths')) return stage.killOne();
    if (!stage.isBusy()) passTime(1_000);
  }

  function beginOne() {
    const due = stage.pick(work.filter(({ dueAt }) => dueAt <= clock.now()));
    if (due !== undefined) begin(due);
  }

  async function finishRunning() {
    for (;;) {
      while (stage.isBusy()) await stage.runOneCall();
      const [next] = work.toSorted((a, b) => a.dueAt - b.dueAt);
      if (next === undefined) return;
      clock.advance(Math.max(0, next.dueAt - clock.now()));
      begin(next);
      await stage.runOneCall();
    }
  }

  async function finishAllWork() {
    for (let round = 0; round < ROUNDS; round += 1) {
      await finishRunning();
      clock.advance(MAX_WAIT_MS);
      let found = -1;
      once(async (parts) => {
        found = await parts.sweep();
      });
      await finishRunning();
      if (found === 0) return;
    }
    throw new Error(`no rest after ${ROUNDS} sweeps`);
  }

  add(start);
  add(start);
  for (let turns = 0; turns < 120 + 30 * asks.length; turns += 1) {
    doNextStep();
    await stage.runOneCall();
  }
  chance.stopFailures();
  await finishAllWork();
  // Clicks about half of the messages, which locates those with an unknown outcome.
  for (const message of outside.messages) {
    if (chance.random() < 0.5) clickOn(message);
  }
  await finishAllWork();

  const [record] = [...memory.all('approval').values()];
  const stored = approvalCodec.parse(record);
  const { parse } = createNotificationStore(memory);
  return {
    stored,
    approval: stored.state,
    rows: [...memory.all('notification')].map(([key, value]) => parse(key, value)),
    audit: memory.all('audit'),
    outside,
    answers,
    history,
    stragglers: stage.stragglers(),
  };
}

async function inOrder(ids: readonly unknown[], run: (id: unknown) => Promise<void>): Promise<void> {
  for (const id of ids) await run(id);
}

/** The sweep recovers these tasks. Forge must deliver all others. */
const isRecoverable = (name: QueueName, task: Readonly<Record<string, unknown>>) =>
  name === 'relay' || 'upkeep' in task || (name === 'delivery' && !('planned' in task));

const isQueueable = (what: ApprovalCommand) =>
  what.type === 'decide' || (what.type === 'cancel' && what.by.type === 'system');

type Queued = { readonly approvalId: ApprovalId; readonly what: ApprovalCommand; readonly command: CommandId };
/** Casts a task back to the type that it was queued with above. */
const toQueued = (task: unknown) => task as Queued;

function commandIdOf({ command }: Readonly<Record<string, unknown>>): string {
  return String(Reflect.get(Object(command), 'id'));
}
