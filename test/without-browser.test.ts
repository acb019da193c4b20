import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { setup } from './browser/browser';
import { launchFirstUsable } from './browser/launch';

const folder = mkdtempSync(join(tmpdir(), 'baton-browser-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.unstubAllEnvs());

function program(name: string, content: string): string {
  writeFileSync(join(folder, name), content, { mode: 0o755 });
  return join(folder, name);
}

describe.each([
  ['is missing', join(folder, 'missing')],
  ['lacks a library', program('slim', '#!/bin/sh\necho "libnss3.so: cannot open shared object file" >&2\nexit 127\n')],
  ['was built for another system', program('foreign', '\u007fELF\0\0\0\0')],
])('if the browser %s', (_, path) => {
  it('lets the other tests run, also in CI', async () => {
    vi.stubEnv('CHROMIUM_PATH', path).stubEnv('CI', 'true').stubEnv('REQUIRE_BROWSER', undefined);
    const provide = vi.fn();

    await setup({ provide });

    expect(provide.mock.calls).toEqual([['browser', '']]);
  });

  it('fails with advice where a browser is required', async () => {
    vi.stubEnv('CHROMIUM_PATH', path).stubEnv('REQUIRE_BROWSER', 'true');

    await expect(setup({ provide: vi.fn() })).rejects.toThrow('Install Chrome');
  });
});

it('uses an installed Chromium if no other browser starts', async () => {
  const installed = program('chromium', '');
  vi.stubEnv('CHROMIUM_PATH', undefined).stubEnv('PATH', folder);

  const launched = launchFirstUsable(async ({ executablePath }) =>
    executablePath === installed ? 'started' : Promise.reject(new Error('can’t start')),
  );

  expect(await launched).toBe('started');
});
