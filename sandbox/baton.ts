#!/usr/bin/env node
import { spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUILD_PAGES, buildPages } from './build-pages';

/** The Node version that Forge runs. The sandbox also needs it for `node:sqlite`. */
const REQUIRED_NODE = 24;

const HELP = `Usage: baton

Runs Baton on this machine, with stand-ins for Jira, Confluence, Slack and a mailbox. Stop it with Ctrl+C.

Environment variables:
  PORT         port on 127.0.0.1 (default: 8787)
  SANDBOX_DB   file that keeps the data (default: .sandbox/baton.sqlite in the current folder);
               ":memory:" keeps nothing, and begins without the company's past
  SANDBOX_LOG  "on" prints the app's log, one JSON object per line`;

const require = createRequire(import.meta.url);

/** Finds the Node binary installed with Baton: npm picks the optional dependency for this platform. */
function findInstalledNode(): string | undefined {
  const { optionalDependencies } = require('../package.json');
  for (const name of Object.keys(optionalDependencies)) {
    try {
      const manifest = require.resolve(`${name}/package.json`);
      return join(dirname(manifest), require(manifest).bin.node);
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND')) throw error;
    }
  }
  return undefined;
}

/** Reruns this script with another Node binary. The IPC channel lets the child detect when this process ends. */
function runWith(node: string): void {
  const child = spawn(node, [fileURLToPath(import.meta.url), ...process.argv.slice(2)], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  child.once('exit', (code) => process.exit(code ?? 1));
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

async function run([argument]: readonly string[]): Promise<void> {
  if (argument === '--help' || argument === '-h') return console.log(HELP);
  if (argument !== undefined && argument !== BUILD_PAGES) fail(`Unknown argument: ${argument}\n\n${HELP}`);
  if (Number.parseInt(process.versions.node, 10) >= REQUIRED_NODE) {
    void buildPages();
    await import('./main');
    return;
  }
  const node = findInstalledNode();
  if (node === undefined)
    fail(`Baton needs Node ${REQUIRED_NODE} or newer; this is ${process.version}. Install it and try again.`);
  runWith(node);
}

await run(process.argv.slice(2));
