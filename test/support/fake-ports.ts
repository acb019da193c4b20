import type { Clock, Ids, Log, QueueName, TaskQueue, TimeLimit, Wait } from '../../src/base/ports';
import type { Instant } from '../../src/base/shared/brand';
import type { SubjectAccess } from '../../src/site/subjects/access/access';
import type { Vocabulary } from '../../src/site/subjects/conditions/vocabulary';

/** A Monday morning. */
export const START: Instant = Date.UTC(2026, 2, 2, 9);

/** For tests that let days pass within one call. */
export const NO_TIME_LIMIT: TimeLimit = { startedAt: 0, endsAt: Number.POSITIVE_INFINITY };

export type FakeClock = Clock & { advance(ms: number): void };

export function fakeClock(at: Instant = START): FakeClock {
  let now = at;
  return {
    now: () => now,
    timeLimit: NO_TIME_LIMIT,
    advance(ms) {
      now += ms;
    },
  };
}

/** Ids that count up from 1. */
export function fakeIds(): Ids {
  let last = 0;
  return { next: (prefix) => `${prefix}-${++last}` };
}

/** Returns immediately, without advancing the clock. */
export const noWait: Wait = async () => {};

export type QueuedTask = {
  readonly queue: QueueName;
  readonly task: Readonly<Record<string, unknown>>;
  readonly delaySeconds: number;
};

export type FakeQueue = TaskQueue & {
  readonly tasks: QueuedTask[];
  /** Removes and returns the tasks in a queue, oldest first. */
  take(queue: QueueName): readonly QueuedTask[];
};

export function fakeQueue(): FakeQueue {
  const tasks: QueuedTask[] = [];
  return {
    tasks,
    ...taskQueue(async (queue, task, delaySeconds = 0) => {
      tasks.push({ queue, task: JSON.parse(JSON.stringify(task)), delaySeconds });
    }),
    take(queue) {
      const taken = tasks.filter((each) => each.queue === queue);
      tasks.splice(0, tasks.length, ...tasks.filter((each) => each.queue !== queue));
      return taken;
    },
  };
}

/** A queue that rejects every task. */
export const brokenQueue = (error: Error): TaskQueue => taskQueue(() => Promise.reject(error));

/** A queue that pushes a batch of tasks one by one. */
export const taskQueue = (push: TaskQueue['push']): TaskQueue => ({
  push,
  async pushAll(queue, tasks) {
    for (const { task, delaySeconds } of tasks) await push(queue, task, delaySeconds);
  },
});

export type LogLine = { readonly level: keyof Log; readonly event: string; readonly fields: Record<string, unknown> };

export type FakeLog = Log & { readonly lines: LogLine[]; events(): readonly string[] };

export function fakeLog(): FakeLog {
  const lines: LogLine[] = [];
  const writer =
    (level: keyof Log): Log['info'] =>
    (event, fields) => {
      lines.push({ level, event, fields: { ...fields } });
    };
  return {
    lines,
    events: () => lines.map(({ event }) => event),
    info: writer('info'),
    warn: writer('warn'),
    error: writer('error'),
  };
}

/** An access check that lets everyone see every subject. */
export const EVERYONE_SEES: SubjectAccess = { fetchAccess: async () => 'yes', isOpen: async () => true };

export const licensed = async () => true;

/** A vocabulary that resolves no names to IDs. */
export const NO_VOCABULARY: Omit<Vocabulary, 'fetchDraftDictionary' | 'findUnmatched' | 'resolveSpaces'> = {
  resolveDraftSpaces: async (draft) => draft,
  refreshSpaces: async (saved) => saved,
  prefetchSpaces: async () => {},
  prefetchNames: async () => {},
  resolve: async (saved) => saved,
  resolveDraft: async (draft) => draft,
  resolveValues: async (saved) => saved,
  refreshValues: async (saved) => saved,
  resolveDraftValues: async (draft) => draft,
  findDeletedFields: async () => [],
  checkValues: async () => [],
  judgeNames: async () => [],
  noteMatches: async () => {},
  findGoneFacts: async () => ({}),
  areDeleted: async () => false,
  isGroupField: async () => false,
};

/** For tests in which no definition belongs to a space. */
export const NO_CONFINEMENT = { findStartRefusal: async () => undefined, bansExternal: async () => false };
