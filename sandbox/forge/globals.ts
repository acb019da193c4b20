import { AsyncLocalStorage } from 'node:async_hooks';
import { scheduler } from 'node:timers/promises';
import { config } from 'zod/mini';
import type { ProcessMemory } from './processes';

/** The values of Forge's runtime globals during an invocation or while the app is loading. */
export type Scope = {
  runtime: object;
  env: NodeJS.ProcessEnv;
  memory: ProcessMemory;
  now(): number;
  wait(ms: number): Promise<void>;
  /** Stands in for `AbortSignal.timeout`. Without it, timers follow the machine's clock. */
  timeout?: ((ms: number) => AbortSignal) | undefined;
  fetch: typeof fetch;
  forgeFetch(target: unknown, path: string, init?: RequestInit): Promise<Response>;
};

type Installed = { scopes: AsyncLocalStorage<Scope | undefined>; fetch: typeof fetch };

/** Stored on `globalThis`, so that a second copy of this module doesn't wrap the globals again. */
const INSTALLED = Symbol.for('sandbox.forge.globals');

/** The one global that the app keeps between invocations. Each emulated process has its own. */
const APP_GLOBAL = Symbol.for('baton.counts');

/** Must run before any @forge package is loaded, because they capture `fetch`. */
const { scopes, fetch: realFetch } = installOnce();

// The sandbox's own schemas would turn on zod's tracking of cycles for the app's too. Forge runs without it, and JSON has none.
config({ memoizer: { attach() {}, guard() {}, alloc: (_schema, _payload, empty) => empty } });

export const networkFetch: typeof fetch = realFetch;

export const withScope = <T>(scope: Scope, work: () => T): T => scopes.run(scope, work);

/** Runs the host's own work outside the invocation's clock, network, and environment. */
export const outsideInvocation = <T>(work: () => T): T => scopes.run(undefined, work);

function installOnce(): Installed {
  const known: unknown = Reflect.get(globalThis, INSTALLED);
  // The cast is safe because only this module uses the symbol.
  if (known !== undefined) return known as Installed;
  const installed = install();
  Reflect.set(globalThis, INSTALLED, installed);
  return installed;
}

function install(): Installed {
  const scopes = new AsyncLocalStorage<Scope | undefined>();
  const fetch = globalThis.fetch;
  const wait = scheduler.wait.bind(scheduler);
  const timeout = AbortSignal.timeout.bind(AbortSignal);
  let env = process.env;

  define(globalThis, '__forge_runtime__', { get: () => scopes.getStore()?.runtime });
  define(globalThis, '__forge_fetch__', {
    value: async (target: unknown, path: string, init?: RequestInit) => {
      const scope = scopes.getStore();
      if (scope === undefined) throw new Error('This can only be called during a function invocation.');
      return await scope.forgeFetch(target, path, init);
    },
  });
  define(globalThis, APP_GLOBAL, {
    get: () => scopes.getStore()?.memory.get(APP_GLOBAL),
    set: (value: unknown) => scopes.getStore()?.memory.set(APP_GLOBAL, value),
  });
  define(globalThis, 'fetch', {
    writable: true,
    value: (...args: Parameters<typeof fetch>) => (scopes.getStore()?.fetch ?? fetch)(...args),
  });
  define(scheduler, 'wait', {
    value: (...args: Parameters<typeof wait>) => scopes.getStore()?.wait(args[0]) ?? wait(...args),
  });
  define(AbortSignal, 'timeout', {
    writable: true,
    value: (ms: number) => (scopes.getStore()?.timeout ?? timeout)(ms),
  });
  define(globalThis, 'Date', { writable: true, value: virtualDate(Date, scopes) });
  define(process, 'env', {
    enumerable: true,
    get: () => scopes.getStore()?.env ?? env,
    set: (next: NodeJS.ProcessEnv) => {
      env = next;
    },
  });
  return { scopes, fetch };
}

function define(target: object, name: PropertyKey, descriptor: PropertyDescriptor): void {
  Object.defineProperty(target, name, { configurable: true, ...descriptor });
}

/** A `Date` that follows the sandbox's clock in invocations, and the machine's clock elsewhere. */
function virtualDate(real: DateConstructor, scopes: AsyncLocalStorage<Scope | undefined>): DateConstructor {
  const scopeTime = () => {
    const scope = scopes.getStore();
    return scope === undefined ? undefined : scopes.run(undefined, scope.now);
  };
  const now = () => scopeTime() ?? real.now();

  return new Proxy(real, {
    construct(target, args, newTarget) {
      const at = args.length === 0 ? scopeTime() : undefined;
      return Reflect.construct(target, at === undefined ? args : [at], newTarget);
    },
    apply: () => new real(now()).toString(),
    get: (target, name, receiver) =>
      name === 'now' && scopes.getStore() !== undefined ? now : Reflect.get(target, name, receiver),
  });
}
