import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ROOT } from '../../sandbox/static-files';
import { PEOPLE } from '../support/story';

const PATIENCE = { timeout: 180_000, interval: 250 };

/** Runs the script of `npm run dev` in a copy of the checkout, which the test can edit. */
function startInCopy() {
  const folder = mkdtempSync(join(tmpdir(), 'baton-dev-'));
  for (const name of ['src', 'sandbox', 'static', 'docs', 'LICENSE', 'manifest.yml', 'package.json', 'tsconfig.json'])
    cpSync(join(ROOT, name), join(folder, name), { recursive: true, filter: (path) => basename(path) !== 'dist' });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  const env = { PATH: process.env.PATH, PORT: '0', NO_COLOR: '1' };
  const child = spawn(process.execPath, ['sandbox/dev.js'], { cwd: folder, env });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.kill();
    await closed;
    rmSync(folder, { recursive: true });
  }, PATIENCE.timeout);

  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => chunks.push(chunk));
  const output = () => Buffer.concat(chunks).toString();
  const addresses = () => output().match(/(?<=Baton runs at )\S+/g) ?? [];
  return {
    output,
    starts: () => addresses().length,
    save: (file: string, edit: (original: string) => string) =>
      writeFileSync(join(folder, file), edit(readFileSync(join(ROOT, file), 'utf8'))),
    async request(path: string, body?: object): Promise<string> {
      const init = body && { method: 'POST', body: JSON.stringify(body) };
      return (await fetch(`${addresses().at(-1)}${path}`, init)).text();
    },
  };
}

it('serves each good save with its data kept, and names the source of syntax errors and stack traces', async () => {
  const { output, starts, save, request } = startInCopy();
  const FILE = 'src/features/retention/calls.ts';
  const call = { module: 'settings', functionKey: 'retention/get', accountId: PEOPLE.ada.accountId };
  await expect.poll(output, PATIENCE).toContain('Ctrl+C stops it');
  const past = async () => JSON.parse(await request('/sandbox/world')).past.until;
  const pastAtFirstStart = await past();

  save(FILE, (text) => `${text}const = ;`);
  await expect.poll(output, PATIENCE).toContain(FILE);
  expect(await request('/sandbox/invoke', call)).toContain('"ok":true');

  save(FILE, (text) => text.replace('loadPolicy(host)', 'host.missing()'));
  // A save empties the file before it fills it. On a busy machine both are built, so the first restart may not be the last.
  const outputAfterCall = () => request('/sandbox/invoke', call).then(output);
  await expect.poll(outputAfterCall, PATIENCE).toMatch(new RegExp(`resolver-failed: TypeError\n +at .*${FILE}:\\d+`));
  expect(starts()).toBeGreaterThan(1);
  await expect.poll(past, PATIENCE).toBe(pastAtFirstStart);

  save('static/app/index.html', (html) => html.replace('<body', '<body data-saved'));
  await expect.poll(() => request('/apps/settings/'), PATIENCE).toContain('data-saved');
});
