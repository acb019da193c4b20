import { deepStrictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { createSandbox } from '../sandbox/sandbox';
import { parseJson } from '../src/base/shared/http-answer';
import { handlers } from '../test/support/handlers';
import { openMacro } from '../test/support/sign-offs';
import { PEOPLE, RETURN_POLICY, SHOP_1, step, storyOf } from '../test/support/story';
import { atMost, type Section } from './budget';
import { type Bundles, bundleScript } from './bundles';
import type { StoreAnswer } from './recording';
import { median, printTable, round } from './table';

const RUNS = 5;
const HANDLERS = ['productEvents', 'userResolver', 'adminResolver'] as const;

/** An invocation in the sandbox, with everything that the store and the products answered. */
export type RecordedInvocation = {
  readonly handler: (typeof HANDLERS)[number];
  readonly input: readonly unknown[];
  readonly at: number;
  readonly runtime: { readonly aaid?: string; readonly appContext: { readonly functionKey: string } };
  readonly answers: readonly StoreAnswer[];
  readonly result: unknown;
};

type Case = { readonly name: string; readonly invocation: RecordedInvocation; readonly allowedMB: number };

const runResult = z.object({
  result: z.optional(z.unknown()),
  failures: z.tuple([]),
  cpuMs: z.number(),
  memoryMB: z.number(),
  files: z.number(),
  codeKB: z.number(),
});
type RunResult = z.infer<typeof runResult>;

/** Measures the first call of each screen in a cold process, and an edit that concerns no approval. */
export async function raceColdScreens({ folder }: Pick<Bundles, 'folder'>): Promise<readonly Section[]> {
  const child = join(folder, 'cold-screen-child.mjs');
  await bundleScript('bench/cold-screen-child.ts', child);
  const cases = (await recordCases()).map((each) => ({ ...each, runs: [] as RunResult[] }));
  for (let run = 0; run < RUNS; run += 1) {
    for (const { invocation, runs } of cases) runs.push(replay(invocation, child, folder));
  }

  const measured = cases.map(({ runs, ...each }) => ({
    ...each,
    of: (figure: 'cpuMs' | 'memoryMB' | 'files' | 'codeKB') => round(median(runs.map((run) => run[figure])), 0),
  }));
  printTable(
    `First invocation of a cold process, median of ${RUNS}`,
    ['what', 'processor time, ms', 'files', 'code, KB', 'memory, MB'],
    measured.map(({ name, of }) => [name, of('cpuMs'), of('files'), of('codeKB'), of('memoryMB')]),
  );
  return [
    {
      title: 'Memory of a cold process, in percent of what the manifest gives its function',
      lines: measured.map(({ name, of, allowedMB }) => atMost(name, round((100 * of('memoryMB')) / allowedMB, 0), 80)),
    },
  ];
}

function replay(invocation: RecordedInvocation, child: string, folder: string): RunResult {
  const file = join(folder, 'invocation.json');
  writeFileSync(file, JSON.stringify(invocation));
  const output = execFileSync(process.execPath, [child, join(folder, 'index.cjs'), file]);
  const run = runResult.parse(JSON.parse(output.toString()));
  // A panel leaves out a part that fails, which must not count as a fast start.
  deepStrictEqual(withoutVersions(run.result), withoutVersions(invocation.result));
  return run;
}

/** A view's version holds the exact time of the call. */
const withoutVersions = (result: unknown): string =>
  JSON.stringify(result, (key, value) => (key === 'version' ? undefined : value));

export async function recordCases(): Promise<readonly Case[]> {
  const recorded: RecordedInvocation[] = [];
  const recording = Object.fromEntries(HANDLERS.map((name) => [name, recordInto(recorded, name)]));
  const sandbox = await createSandbox({ log: () => {}, app: { ...handlers, ...recording } });
  const story = storyOf(sandbox);
  const cases: Case[] = [];

  /** Records the second time, when the site's keys and caches exist. */
  async function add(name: string, act: () => Promise<unknown>): Promise<void> {
    await act();
    recorded.length = 0;
    await act();
    const [invocation] = recorded;
    const ran = sandbox.invocations().findLast((each) => each.function === invocation?.runtime.appContext.functionKey);
    if (invocation === undefined || ran === undefined) throw new Error(`nothing ran for ${name}`);
    cases.push({ name, invocation, allowedMB: ran.memoryMB });
  }

  const panel = () => story.onItem('panel/watch', 'ben');
  const macro = () => openMacro(story, 'ben');
  await story.define('Sign-off', [step(['ben', 'cleo'])]);
  await add('an event', async () => {
    const fields = { summary: `Summary ${sandbox.invocations().length}` };
    await sandbox.jira.edit(SHOP_1.id, { fields }, PEOPLE.ada.accountId);
    await sandbox.drain();
  });
  await add('an empty panel', panel);
  await add('an empty macro', macro);
  await story.start('Sign-off');
  await story.start('Sign-off', { place: RETURN_POLICY });
  await add('a panel with an approval', panel);
  await add('a macro with an approval', macro);
  await add('the list of definitions', () => story.admin('definitions/list'));
  await sandbox.close();
  return cases;
}

/** Wraps a handler. Its invocations must not overlap, because each replaces the platform's fetch while it runs. */
const recordInto =
  (recorded: RecordedInvocation[], handler: RecordedInvocation['handler']) =>
  async (...input: unknown[]): Promise<unknown> => {
    const { aaid, appContext } = Reflect.get(globalThis, '__forge_runtime__');
    const forgeFetch = Reflect.get(globalThis, '__forge_fetch__');
    const at = Date.now();
    const answers: StoreAnswer[] = [];
    setForgeFetch(async (target: unknown, path: string, init?: RequestInit) => {
      const response: Response = await forgeFetch(target, path, init);
      const { status, headers } = response;
      const text = await response.text();
      answers.push({ path, asked: String(init?.body ?? ''), status, body: parseJson(text) });
      return new Response(text || null, { status, headers });
    });
    try {
      const result: unknown = await Reflect.apply(handlers[handler], undefined, input);
      recorded.push({ handler, input, at, runtime: { aaid, appContext }, answers, result });
      return result;
    } finally {
      setForgeFetch(forgeFetch);
    }
  };

const setForgeFetch = (value: unknown) => Object.defineProperty(globalThis, '__forge_fetch__', { value });
