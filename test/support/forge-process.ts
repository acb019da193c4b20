import { withScope } from '../../sandbox/forge/globals';
import { readManifest } from '../../sandbox/forge/manifest';
import { toRuntime } from '../../sandbox/forge/runtime';
import { toSite } from '../../sandbox/forge/site';
import { defaultWorld } from '../../sandbox/world/world';

const CALL = { invocationId: '1', functionKey: 'f', moduleType: 'macro', moduleKey: 'm', remainingMs: () => 1 };
const unused = () => Promise.reject(new Error('not used'));

type RunInProcess = <T>(work: () => T, installationId?: string) => T;

/** One of Forge's processes, which keeps its memory from one run to the next. */
export function givenProcess(now: () => number = () => 0): RunInProcess {
  const manifest = readManifest();
  const scope = { memory: new Map(), env: {}, now, wait: unused, fetch: unused, forgeFetch: unused };
  return (work, installationId = 'one') => {
    const runtime = toRuntime(toSite({ ...defaultWorld.site, installationId }, 'app'), manifest, CALL);
    return withScope({ ...scope, runtime }, work);
  };
}
