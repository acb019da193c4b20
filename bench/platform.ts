import type { StoreAnswer } from './recording';

const json = (status: number, value: unknown) =>
  new Response(value === undefined ? null : JSON.stringify(value), {
    status,
    headers: { 'content-type': 'application/json' },
  });

const noop = () => {};
const VIEW = { ok: true, view: { id: 'V0BENCH', hash: '1.a' } };

/** The platform globals that a web trigger uses. */
const RUNTIME = {
  proxy: { token: 'bench', url: 'https://proxy.example' },
  contextAri: 'ari:cloud:jira::site/bench',
  appContext: {
    appId: 'bench',
    appVersion: '1.0.0',
    environmentId: 'bench',
    environmentType: 'DEVELOPMENT',
    invocationId: '1',
    installationId: 'bench',
    functionKey: 'slack-interactivity',
    moduleType: 'webtrigger',
    moduleKey: 'slack-interactions',
  },
  lambdaContext: { awsRequestId: '1', getRemainingTimeInMillis: () => 55_000 },
  tracing: { traceId: '1', spanId: '1' },
  metrics: {
    counter: () => ({ incr: noop, incrBy: noop, decr: noop, decrBy: noop }),
    timing: () => ({ measure: () => ({ stop: noop }) }),
    gauge: () => ({ set: noop }),
  },
  featureFlags: () => false,
};

/**
 * Replays Forge and Slack without latency: the store returns recorded answers and ignores writes; queues and Slack accept
 * everything. `calls` lists the calls since `play`.
 */
export function installPlatform(runtime: object = {}, onFormOpened: () => void = noop) {
  const calls: string[] = [];
  let exact = new Map<string, StoreAnswer>();
  let byPath = new Map<string, StoreAnswer>();

  function answer(path: string, asked: string): Response {
    if (path.startsWith('/webhook/queue/publish/')) {
      calls.push('queue push');
      return json(201, {});
    }
    calls.push(`kvs ${path.replace('/api/v1/', '')}`);
    const known = exact.get(`${path} ${asked}`) ?? byPath.get(path);
    if (known === undefined) throw new Error(`the store was never asked for ${path} ${asked}`);
    return json(known.status, known.body);
  }

  Object.assign(globalThis, {
    __forge_runtime__: { ...RUNTIME, ...runtime },
    __forge_fetch__: async (_to: unknown, path: string, init?: RequestInit) => answer(path, String(init?.body ?? '')),
    fetch: async (to: unknown) => {
      calls.push('call to Slack');
      if (String(to).endsWith('/views.open')) onFormOpened();
      return String(to).includes('/views.') ? json(200, VIEW) : new Response('ok');
    },
  });
  console.info = noop;

  return {
    calls,
    play(store: readonly StoreAnswer[]): void {
      calls.length = 0;
      exact = new Map(store.map((each) => [`${each.path} ${each.asked}`, each]));
      byPath = new Map(store.map((each) => [each.path, each]));
    },
  };
}
