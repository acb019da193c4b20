import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { installPlatform } from './platform';
import type { Recorded } from './recording';

/**
 * Runs in a cold process: loads a bundle, passes it one request, and reports when it opened a form or else was
 * acknowledged. Everything that the platform would have ready is prepared before timing starts.
 */
const [, , kind, bundle = '', file = ''] = process.argv;
type Input = { secret: string; request: Recorded; headers: Record<string, string> };
const { secret, request, headers }: Input = JSON.parse(readFileSync(file, 'utf8'));
const require = createRequire(import.meta.url);
const { body } = request;

type Acknowledgment = { statusCode: number };

async function baton(): Promise<Acknowledgment> {
  const lists = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, [value]]));
  return await require(bundle)[request.handler]({ body, headers: lists });
}

async function bolt(): Promise<Acknowledgment> {
  return await require(bundle).handler({ body, headers, isBase64Encoded: false }, {});
}

function measure() {
  const now = performance.now();
  const { user, system } = process.cpuUsage(spent);
  return { loadedMs: now - began, cpuMs: (user + system) / 1_000, processMs: now };
}

let atForm: ReturnType<typeof measure> | undefined;
const { calls, play } = installPlatform({}, () => {
  atForm = measure();
});
play(request.store);
const failures: unknown[] = [];
console.error = (line) => failures.push(line);
// The platform's runtime has already used fetch before the first request.
await new Response('warm').text();
process.env.SLACK_SIGNING_SECRET = secret;

const spent = process.cpuUsage();
const began = performance.now();
const { statusCode } = await (kind === 'baton' ? baton() : bolt());
const times = atForm ?? measure();
process.stdout.write(JSON.stringify({ statusCode, calls, failures, ...times }));
process.exit(0);
