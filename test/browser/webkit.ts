import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { Builder, type WebDriver } from 'selenium-webdriver';
import { vi } from 'vitest';

/** Drives WebKitGTK, which has Safari's engine. Debian's packages are named in `.ci/run`. */

const DRIVER = '/usr/bin/WebKitWebDriver';

function findBrowser(): string | undefined {
  if (!existsSync(DRIVER)) return undefined;
  return readdirSync('/usr/lib')
    .flatMap((folder) => ['4.1', '4.0'].map((version) => `/usr/lib/${folder}/webkit2gtk-${version}/MiniBrowser`))
    .find((file) => existsSync(file));
}

export const hasWebKit = (): boolean => findBrowser() !== undefined;

export type WebKit = {
  readonly driver: WebDriver;
  /** The errors that the sandbox's `bridge-client.js` has kept since the last call. */
  takeErrors(): Promise<readonly string[]>;
  close(): Promise<void>;
};

/** Without a language, the engine reports the locale "C", which `Intl` refuses. */
const ENVIRONMENT = { WEBKIT_DISABLE_COMPOSITING_MODE: '1', LANGUAGE: 'en_US', LANG: 'en_US.UTF-8' };

const TAKE_ERRORS = `
  const errors = sessionStorage.getItem('errors') ?? '';
  sessionStorage.removeItem('errors');
  return errors;`;

export async function openWebKit(): Promise<WebKit> {
  const port = await findFreePort();
  const command = ['dbus-run-session', DRIVER, '--host=127.0.0.1', `--port=${port}`];
  const server = spawn('xvfb-run', ['--auto-servernum', '--server-args=-screen 0 1400x1100x24', ...command], {
    env: { ...process.env, ...ENVIRONMENT },
    stdio: 'ignore',
    // The display, the bus, and the browser form one process group, so that they can be ended together.
    detached: true,
  });
  const stop = (): void => void (server.pid && process.kill(-server.pid));

  try {
    const url = `http://127.0.0.1:${port}`;
    await vi.waitFor(() => fetch(`${url}/status`), { timeout: 20_000 });
    const options = { binary: findBrowser(), args: ['--automation'] };
    const capabilities = { browserName: 'MiniBrowser', 'webkitgtk:browserOptions': options };
    const driver = await new Builder().usingServer(url).withCapabilities(capabilities).build();
    return {
      driver,
      async takeErrors() {
        const errors: string = await driver.executeScript(TAKE_ERRORS);
        return errors.split('\n').filter(Boolean);
      },
      close: () => driver.quit().finally(stop),
    };
  } catch (error) {
    stop();
    throw error;
  }
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}
