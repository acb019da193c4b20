import type { Snapshot } from '../../sandbox/documents';
import { createSandbox, type Sandbox, type SandboxOptions } from '../../sandbox/sandbox';

/** The sites that this worker has set up, by their options. */
const snapshots = new Map<string, Promise<Snapshot>>();

/**
 * Opens a silent sandbox for a test. Setting up a site takes longer than many tests, so each worker does it once, and
 * each test gets a copy. That is like a restarted sandbox: it doesn't list the set-up's invocations.
 */
export async function openSandbox({ port, ...setUp }: SandboxOptions = {}): Promise<Sandbox> {
  // The first test gets a copy too, so that no result depends on the order of the tests.
  const from = canBeCopied(setUp) ? await setUpOnce(setUp) : undefined;
  return createSandbox({ log: () => {}, ...setUp, port, from });
}

/** Other options, such as `log`, let a test watch or change the set-up. On a running clock, a copy would be minutes old. */
function canBeCopied({ world, startAt, past, prepare, seed, ...others }: SandboxOptions): boolean {
  return Object.values(others).every((value) => value === undefined);
}

function setUpOnce(options: SandboxOptions): Promise<Snapshot> {
  const key = JSON.stringify(Object.entries(options).sort(([one], [other]) => one.localeCompare(other)));
  const snapshot = snapshots.get(key) ?? takeSnapshot(options);
  snapshots.set(key, snapshot);
  return snapshot;
}

async function takeSnapshot(options: SandboxOptions): Promise<Snapshot> {
  const original = await createSandbox({ ...options, log: () => {} });
  const snapshot = original.snapshot();
  await original.close();
  return snapshot;
}
