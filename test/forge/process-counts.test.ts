import { expect, it } from 'vitest';
import { withScope } from '../../sandbox/forge/globals';
import { readManifest } from '../../sandbox/forge/manifest';
import { toRuntime } from '../../sandbox/forge/runtime';
import { toSite } from '../../sandbox/forge/site';
import { defaultWorld } from '../../sandbox/world/world';
import { countInMinute } from '../../src/forge/process-counts';

const CALL = { invocationId: '1', functionKey: 'f', moduleType: 'macro', moduleKey: 'm', remainingMs: () => 1 };
const unused = () => Promise.reject(new Error('not used'));

function givenProcess() {
  const manifest = readManifest();
  const scope = { memory: new Map(), env: {}, now: () => 0, wait: unused, fetch: unused, forgeFetch: unused };
  return (event: string, installationId = 'one') => {
    const runtime = toRuntime(toSite({ ...defaultWorld.site, installationId }, 'app'), manifest, CALL);
    return withScope({ ...scope, runtime }, () => countInMinute(event));
  };
}

it('counts each installation apart', () => {
  const count = givenProcess();

  expect([count('page'), count('page'), count('page', 'other')]).toEqual([1, 2, 1]);
});

it('keeps only the 1,000 most recent counts', () => {
  const count = givenProcess();
  for (let nth = 0; nth < 1_000; nth += 1) {
    count('busy page');
    count(`page ${nth}`);
  }

  expect([count('busy page'), count('page 0')]).toEqual([1_001, 1]);
});
