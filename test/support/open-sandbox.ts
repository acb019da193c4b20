import type { Snapshot } from '../../sandbox/documents';
import { createSandbox, type Sandbox, type SandboxOptions } from '../../sandbox/sandbox';

/** The sites that this worker has set up, by their options. */
const sites = new Map<string, { snapshot: Snapshot; takenAt: number }>();

/** A running clock goes on in a copy. A site's first sweep comes after five minutes, and must not fall into a test. */
const MAX_RUNNING_AGE_MS = 2 * 60_000;

/**
 * Opens a silent sandbox for a test. Setting up a site takes longer than many tests, so each worker does it once, and
 * each test gets a copy. That is like a restarted sandbox: it doesn't list the set-up's invocations.
 */
export async function openSandbox({ port, ...setUp }: SandboxOptions = {}): Promise<Sandbox> {
  // The first test gets a copy too, so that no result depends on the order of the tests.
  const from = canBeCopied(setUp) ? await setUpOnce(setUp) : undefined;
  return createSandbox({ log: () => {}, from, port, ...setUp });
}

/** The other options, such as `log` and `app`, let a test watch or change the set-up. */
function canBeCopied({ world, startAt, clock, past, prepare, indexLagMs, ...others }: SandboxOptions): boolean {
  return Object.values(others).every((value) => value === undefined);
}

async function setUpOnce(options: SandboxOptions): Promise<Snapshot> {
  const key = JSON.stringify(Object.entries(options).sort(([one], [other]) => one.localeCompare(other)));
  const known = sites.get(key);
  const maxAgeMs = options.clock === 'running' ? MAX_RUNNING_AGE_MS : Number.POSITIVE_INFINITY;
  if (known !== undefined && Date.now() - known.takenAt < maxAgeMs) return known.snapshot;

  const original = await createSandbox({ ...options, log: () => {} });
  // A task that is running would be cut off, and its lease would hold up every copy.
  if (options.clock === 'running') await original.drain();
  const snapshot = original.snapshot();
  await original.close();
  sites.set(key, { snapshot, takenAt: Date.now() });
  return snapshot;
}
