import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { PEOPLE, TEAM } from '../support/story';

const run = promisify(execFile);
const checkout = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'baton-package-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** PATH without the folders that `npm run` adds, so that commands can't use the checkout's packages. */
const path = (process.env.PATH ?? '').split(delimiter).filter((part) => !/node_modules|node-gyp/.test(part));
const env = {
  ...process.env,
  PATH: path.join(delimiter),
  npm_config_audit: 'false',
  npm_config_prefer_offline: 'true',
};

/** Packing builds the pages anew, so it happens in a copy, where it can't disturb the browser tests. */
async function pack(): Promise<string> {
  const copy = join(folder, 'checkout');
  const isSource = (path: string) => !['.git', '.sandbox', 'dist', 'node_modules'].includes(basename(path));
  cpSync(checkout, copy, { recursive: true, filter: isSource });
  symlinkSync(join(checkout, 'node_modules'), join(copy, 'node_modules'));
  await run('npm', ['pack', '--pack-destination', folder], { cwd: copy, env });
  return join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? 'no package');
}

async function install(source: string): Promise<string> {
  const home = mkdtempSync(join(folder, 'home-'));
  await run('npm', ['install', '--prefix', '.', source], { cwd: home, env });
  return home;
}

async function start(home: string): Promise<string> {
  // `--no` keeps npx from fetching a package when the command is missing.
  const child = spawn('npx', ['--no', 'baton'], { cwd: home, env: { ...env, PORT: '0' }, detached: true });
  onTestFinished(async () => {
    if (child.pid === undefined || child.exitCode !== null) return;
    // Signals the whole process group, as Ctrl+C does, because npx does not forward the signal.
    process.kill(-child.pid);
    await once(child, 'close');
  }, 600_000);
  let output = '';
  return await new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk: Buffer) => {
        output += chunk;
        const url = /Baton runs at (http:\S+)/.exec(output)?.[1];
        if (url !== undefined) resolve(url);
      });
    }
    child.once('close', () => reject(new Error(`the sandbox did not start: ${output}`)));
  });
}

const listed = z.object({ value: z.object({ definitions: z.array(z.object({ id: z.string(), name: z.string() })) }) });

async function post(url: string, body: unknown): Promise<unknown> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
  return await response.json();
}

/** Calls the app as Ada does from the panel of the first work item. */
const invoke = (url: string, functionKey: string, payload: unknown = {}) =>
  post(`${url}/sandbox/invoke`, {
    module: 'approval-panel',
    functionKey,
    accountId: PEOPLE.ada.accountId,
    payload,
    context: { extension: { issue: { id: '10001' } } },
  });

describe.each([
  ['an npm pack tarball', pack],
  ['a git URL', async () => `git+file://${checkout}`],
])('the package installed from %s', (_source, sourceOf) => {
  it('serves the page, sends an approval request in Slack, and refuses to start on a port that is in use', async () => {
    const home = await install(await sourceOf());
    const url = await start(home);

    const page = await (await fetch(url)).text();
    const [, script = 'no script'] = /<script [^>]*src="([^"]+)"/.exec(page) ?? [];
    const bundle = await fetch(new URL(script, url));
    expect(bundle.status).toBe(200);
    expect((await bundle.text()).includes('.jsxDEV)('), 'calls React’s development runtime').toBe(false);
    expect((await fetch(`${url}/apps/approval-panel/?accountId=${PEOPLE.ada.accountId}`)).status).toBe(200);

    const { definitions } = listed.parse(await invoke(url, 'approvals/list')).value;
    const definitionId = definitions.find(({ name }) => name === 'Release approval')?.id;
    const started = await invoke(url, 'approvals/start', { requestId: 'first-request', definitionId });
    expect(started).toMatchObject({ ok: true });
    const slack = () => post(`${url}/sandbox/slack/open`, { team: TEAM, user: PEOPLE.ben.slack });
    await expect.poll(async () => JSON.stringify(await slack()), { timeout: 60_000 }).toContain('SHOP-1');

    const second = run(join(home, 'node_modules/.bin/baton'), [], {
      cwd: home,
      env: { ...env, PORT: new URL(url).port, SANDBOX_DB: ':memory:' },
    });
    await expect(second).rejects.toMatchObject({ stderr: expect.stringContaining('already in use') });
  });
});
