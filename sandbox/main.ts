import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { hideAppLog } from './app-log';
import { buildPages } from './build-pages';
import { createSandbox, type Sandbox } from './sandbox';
import { companyWorld } from './world/service-desk';

const { PORT = '8787', SANDBOX_DB = '.sandbox/baton.sqlite', SANDBOX_LOG } = process.env;
/** Variables that the app or the sandbox's Slack reads. */
const FORWARDED = [
  'SLACK_API_URL',
  'SLACK_SIGNING_SECRET',
  'SLACK_CLIENT_ID',
  'SLACK_CLIENT_SECRET',
  'BATON_SITE_POINTS',
];

function toPort(text: string): number {
  const port = Number(text);
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return port;
  return fail(`PORT must be a port number, not ${text}.`);
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

async function open(port: number): Promise<Sandbox> {
  const isKept = SANDBOX_DB !== ':memory:';
  if (isKept) mkdirSync(dirname(SANDBOX_DB), { recursive: true });
  // Omit the teams with an external Slack emulator, or their on-call notices would flood the mailbox.
  const hasTeams = !process.env.SLACK_API_URL;
  return await createSandbox({
    database: SANDBOX_DB,
    clock: 'running',
    port,
    servesAfter: buildPages(),
    world: hasTeams ? companyWorld : undefined,
    past: hasTeams && isKept,
    env: Object.fromEntries(FORWARDED.flatMap((name) => (process.env[name] ? [[name, process.env[name]]] : []))),
  });
}

function explain(error: unknown): string {
  const isPortInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
  if (isPortInUse) {
    return `Port ${PORT} is already in use. Set the environment variable PORT to another one, for example 8788, and start again.`;
  }
  return `The sandbox did not start: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
}

const showAppLog = hideAppLog();
const sandbox = await open(toPort(PORT)).catch((error: unknown) => fail(explain(error)));
// Only now, because the past writes hundreds of lines.
if (SANDBOX_LOG === 'on') showAppLog();

let closing: Promise<void> | undefined;
async function close(): Promise<void> {
  closing ??= sandbox.close();
  await closing;
  process.exit(0);
}
for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(event, () => void close());

if (!(await buildPages())) fail('The pages could not be built.');

console.log(`Baton runs at ${sandbox.url}
Open it in a browser. Ctrl+C stops it.`);
