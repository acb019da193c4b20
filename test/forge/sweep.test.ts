import { build } from 'esbuild';
import { expect, it } from 'vitest';

it('loads no engine and no package except the store and the invocation’s context for an idle sweep', async () => {
  const options = { bundle: true, write: false, metafile: true, platform: 'node', packages: 'external' } as const;
  const { metafile } = await build({ ...options, entryPoints: ['src/sweep.ts'] });

  const loaded = new Set(['src/sweep.ts']);
  for (const file of loaded) {
    for (const { path, kind } of metafile.inputs[file]?.imports ?? []) if (kind !== 'dynamic-import') loaded.add(path);
  }

  const kernel = /^node:|^src\/(base|forge)\/|^src\/messaging\/delivery\/due\.ts$|\/sweep\.ts$/;
  expect([...loaded].filter((path) => !kernel.test(path))).toEqual(['@forge/api/out/api/runtime.js', '@forge/kvs']);
});
