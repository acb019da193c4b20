import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { RecordedInvocation } from './cold-screens';
import { installPlatform } from './platform';

/** Runs in a cold process: loads a bundle, replays one invocation, and reports what that took. */
const [, , bundle = '', file = ''] = process.argv;
const { handler, input, at, runtime, answers }: RecordedInvocation = JSON.parse(readFileSync(file, 'utf8'));
const require = createRequire(import.meta.url);

installPlatform(runtime).play(answers);
Date.now = () => at;
const failures: unknown[] = [];
console.error = (line) => failures.push(line);
console.warn = console.error;
// The platform's runtime has already used fetch before the first request.
await new Response('warm').text();

const spent = process.cpuUsage();
const result: unknown = await require(bundle)[handler](...input);
const { user, system } = process.cpuUsage(spent);
const files = Object.keys(require.cache);
const measured = {
  cpuMs: (user + system) / 1_000,
  memoryMB: process.memoryUsage.rss() / 2 ** 20,
  files: files.length,
  codeKB: files.reduce((sum, each) => sum + statSync(each).size, 0) / 1_024,
};
process.stdout.write(JSON.stringify({ result, failures, ...measured }), () => process.exit(0));
