import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withBundles } from '../../bench/bundles';
import { readManifest } from '../../sandbox/forge/manifest';

/** Loads a bundle outside the checkout, where it can't fall back on node_modules. */
function exportsOf(bundle: string): readonly string[] {
  const script = 'Object.keys(require(process.argv[1])).join()';
  return execFileSync(process.execPath, ['--print', script, bundle], { encoding: 'utf8' }).trim().split(',');
}

it('builds every handler in the manifest with the bundler that `forge deploy` uses', async () => {
  const handlers = readManifest().functions.map(({ handler }) => handler);
  const files = [...new Set(handlers.map((handler) => handler.split('.')[0]))];

  const built = await withBundles(
    async ({ folder }) =>
      files.flatMap((file) => exportsOf(join(folder, `${file}.cjs`)).map((name) => `${file}.${name}`)),
    { withBolt: false },
  );

  expect(built.toSorted()).toEqual(handlers.toSorted());
});
