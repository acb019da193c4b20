import { channel } from 'node:diagnostics_channel';
import type { SandboxClock } from '../clock';
import type { Faults } from '../faults';
import type { RunningInvocation } from './gate';
import { outsideInvocation, type Scope, withScope } from './globals';
import type { FunctionModule, Manifest } from './manifest';
import type { Invocation, Meter } from './meter';
import { createProcesses } from './processes';
import { LOAD_TIME_RUNTIME, toRuntime } from './runtime';
import { contextAri, installationOf, type Site } from './site';
import { createStopwatches, type Stopwatch } from './stopwatches';

/** Gets the record of each invocation that has ended, from every sandbox in this process. */
export const ENDED_INVOCATIONS = channel('sandbox:ended-invocations');

/** The exports of one of the app's files, handlers included. */
export type AppModule = Readonly<Record<string, unknown>>;

export type FunctionCall = {
  /** For a function that the sandbox's page calls after each change, so that it doesn't report another. */
  changesNothing?: boolean;
  /** Runs in a process that no other invocation uses. */
  hasOwnProcess?: boolean;
  module: { type: string; key: string };
  function: string;
  about?: Invocation['about'];
  body: unknown;
  limitMs: number;
  accountId?: string;
  refusesAsUser?: boolean;
  lineage?: string;
  lateMs?: number;
  /** The product in whose context the function runs. Default: Jira. */
  product?: 'jira' | 'confluence';
};

export type FunctionResult =
  { outcome: 'returned'; value: unknown } | { outcome: 'threw'; error: unknown } | { outcome: 'timed-out' | 'died' };

/** Connects an invocation to the outside world. */
export type Connect = (running: RunningInvocation) => Pick<Scope, 'fetch' | 'forgeFetch' | 'wait'>;

type Deps = {
  manifest: Manifest;
  site: Site;
  clock: SandboxClock;
  manualClock: boolean;
  faults: Faults;
  meter: Meter;
  env: NodeJS.ProcessEnv;
  app: AppModule | undefined;
  processes?: number;
  connect: Connect;
  nextId(): string;
  log(line: string): void;
  ended(): void;
};

export type Functions = {
  run(call: FunctionCall): Promise<FunctionResult>;
  find(key: string): FunctionModule;
  /** Ends invocations that exceeded their time limit. Call it after the clock has jumped. */
  checkDeadlines(): void;
  /** Ends all running and future invocations. */
  abort(): void;
};

export function createFunctions(deps: Deps): Functions {
  const { manifest, site, clock, meter } = deps;
  const files = new Map<string, Promise<AppModule>>();
  const active = new Set<RunningInvocation>();
  const nextProcess = createProcesses(deps.processes);
  const createStopwatch = deps.manualClock ? createStopwatches(clock) : undefined;
  let aborted = false;

  function find(key: string): FunctionModule {
    const found = manifest.functions.find((each) => each.key === key);
    if (found === undefined) throw new Error(`manifest.yml has no function ${key}`);
    return found;
  }

  function load(file: string): Promise<AppModule> {
    const known = files.get(file);
    if (known !== undefined) return known;
    const loading = withScope(loadScope(deps), () => importFile(file));
    files.set(file, loading);
    return loading;
  }

  async function handlerOf(key: string): Promise<Handler> {
    const [file = '', name = ''] = find(key).handler.split('.');
    const handler = (deps.app ?? (await load(file)))[name];
    if (!isHandler(handler)) throw new Error(`the app has no ${file}.${name}, the handler of function ${key}`);
    return handler;
  }

  async function run(call: FunctionCall): Promise<FunctionResult> {
    const handler = await handlerOf(call.function);
    const startedAt = performance.now();
    const memoryMB = find(call.function).runtime?.memoryMB ?? manifest.memoryMB;
    const stopwatch: Stopwatch | undefined = createStopwatch?.(() => running.ended);
    const { running, interrupted } = start(deps, call, { memoryMB, stopwatch });
    active.add(running);
    if (aborted) running.end('died');
    const timer = setTimeout(() => running.end('timed-out'), call.limitMs);

    const memory = call.hasOwnProcess ? new Map() : nextProcess(call.function);
    const scope = { ...toScope(deps, call, running), memory };
    const returned = withScope(scope, () => settle(handler, call, contextOf(site, call)));
    const result = await Promise.race([returned, interrupted]);
    clearTimeout(timer);
    active.delete(running);
    return report(call, running, result, performance.now() - startedAt);
  }

  /** A result that arrives after the time limit counts as a timeout. */
  function report(
    call: FunctionCall,
    running: RunningInvocation,
    result: FunctionResult,
    realMs: number,
  ): FunctionResult {
    running.ended = true;
    const clockMs = clock.now() - running.record.startedAt;
    const late = result.outcome === 'returned' && running.stopwatch !== undefined && clockMs > call.limitMs;
    const reported: FunctionResult = late ? { outcome: 'timed-out' } : result;
    const error = reported.outcome === 'threw' ? { error: messageOf(reported.error) } : {};

    meter.end(running.record, { outcome: reported.outcome, ms: Math.max(Math.round(realMs), clockMs), ...error });
    if (reported.outcome !== 'returned') reportFailure(running.record);
    ENDED_INVOCATIONS.publish(running.record);
    if (!call.changesNothing) deps.ended();
    return reported;
  }

  function reportFailure(record: Invocation): void {
    const message = record.error === undefined ? '' : `: ${record.error}`;
    deps.log(`function ${record.function} ${record.outcome}${message}`);
  }

  return {
    run: (call) => outsideInvocation(() => run(call)),
    find,
    checkDeadlines() {
      for (const running of active) running.check();
    },
    abort() {
      aborted = true;
      for (const running of active) running.end('died');
    },
  };
}

type Handler = (body: unknown, context: unknown) => unknown;

const isHandler = (value: unknown): value is Handler => typeof value === 'function';

/** Imports one of the app's files, as named in the manifest. */
async function importFile(file: string): Promise<AppModule> {
  const module: AppModule = await import(`../../src/${file}.ts`);
  return module;
}

function start(
  { clock, faults, meter, nextId }: Deps,
  call: FunctionCall,
  { memoryMB, stopwatch }: { memoryMB: number; stopwatch: Stopwatch | undefined },
) {
  const id = nextId();
  const lineage = call.lineage ?? id;
  const startedAt = clock.now();
  const death = faults.take(`function:${call.function}`, ['death']);
  let finish: (outcome: 'died' | 'timed-out') => void = () => {};
  const interrupted = new Promise<FunctionResult>((resolve) => {
    finish = (outcome) => resolve({ outcome });
  });
  const running: RunningInvocation = {
    id,
    record: meter.begin({
      id,
      function: call.function,
      module: call.module.key,
      about: call.about,
      lineage,
      memoryMB,
      startedAt,
      limitMs: call.limitMs,
    }),
    accountId: call.refusesAsUser ? undefined : call.accountId,
    lineage,
    lateMs: call.lateMs,
    death: death?.kind === 'death' ? death : undefined,
    stopwatch,
    calls: 0,
    ended: false,
    end(outcome) {
      running.ended = true;
      finish(outcome);
    },
    check() {
      // A running clock jumps when someone sets it ahead, so only the machine's timer ends a function there.
      if (stopwatch !== undefined && clock.now() - startedAt > call.limitMs) running.end('timed-out');
    },
  };
  return { running, interrupted };
}

async function settle(handler: Handler, call: FunctionCall, context: unknown): Promise<FunctionResult> {
  try {
    return { outcome: 'returned', value: roundTrip(await handler(roundTrip(call.body), context)) };
  } catch (error) {
    return { outcome: 'threw', error };
  }
}

function contextOf(site: Site, { accountId, product }: FunctionCall): object {
  const principal = accountId === undefined ? {} : { principal: { accountId } };
  return { installContext: contextAri(site, product), ...principal, installation: installationOf(site) };
}

function toScope({ site, manifest, clock, env, connect }: Deps, call: FunctionCall, running: RunningInvocation) {
  const runtime = toRuntime(site, manifest, {
    invocationId: running.id,
    functionKey: call.function,
    moduleType: call.module.type,
    moduleKey: call.module.key,
    remainingMs: () => Math.max(0, running.record.startedAt + call.limitMs - clock.now()),
    accountId: call.accountId,
  });
  return { runtime, env, now: () => clock.now(), timeout: running.stopwatch?.timeout, ...connect(running) };
}

function loadScope({ env, clock }: Deps): Scope {
  const refuse = async () => {
    throw new Error('The app must not use the network or timers while it is loading.');
  };
  return {
    runtime: LOAD_TIME_RUNTIME,
    env,
    memory: new Map(),
    now: () => clock.now(),
    wait: refuse,
    fetch: refuse,
    forgeFetch: refuse,
  };
}

/** Passes a value through JSON, as Forge does with bodies and results. */
function roundTrip(value: unknown): unknown {
  const text = JSON.stringify(value);
  return text === undefined ? undefined : JSON.parse(text);
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
