import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MAX_UPLOAD_MB, withBundles } from '../../bench/bundles';
import { readManifest } from '../../sandbox/forge/manifest';
import { openStory, step } from '../support/story';

/** Loads a bundle outside the checkout, where it can't fall back on node_modules. */
function exportsOf(bundle: string): readonly string[] {
  const script = 'Object.keys(require(process.argv[1])).join()';
  return execFileSync(process.execPath, ['--print', script, bundle], { encoding: 'utf8' }).trim().split(',');
}

it('builds every handler as `forge deploy` does, within the upload’s limit, and runs an approval on it', async () => {
  const handlers = readManifest().functions.map(({ handler }) => handler);
  const files = [...new Set(handlers.map((handler) => handler.split('.')[0]))];

  await withBundles(
    async ({ folder, uploadMb }) => {
      expect(files.filter((file) => !existsSync(join(folder, `${file}.cjs.map`)))).toEqual([]);
      // If this comes near, join the `import()` calls that load the same code, and compare the cold starts.
      expect(uploadMb).toBeLessThanOrEqual(MAX_UPLOAD_MB);

      const built = files.flatMap((file) => exportsOf(join(folder, `${file}.cjs`)).map((name) => `${file}.${name}`));
      expect(built.toSorted()).toEqual(handlers.toSorted());

      const bundles = files.map((file) => createRequire(import.meta.url)(join(folder, `${file}.cjs`)));
      const story = await openStory({ app: Object.assign({}, ...bundles) });
      await story.define('Launch', [step(['ben'])]);
      await story.start('Launch');

      expect((await story.press('ben', 'approve')).told).toContain('You approved');
      expect((await story.approval()).state).toBe('approved');
      expect(story.sandbox.invocations().filter(({ outcome }) => outcome !== 'returned')).toEqual([]);
      await story.sandbox.close();
    },
    { withBolt: false },
  );
});
