import type { Pools } from '../assignments/definition/pools';
import type { ScheduleChanges } from '../assignments/schedule/schedule-changes';
import type { Jira } from '../atlassian/jira';
import type { Profiles } from '../people/profiles';
import type { Ports } from '../ports';
import { onDemand } from '../shared/lazily';
import type { Engine } from './engine';

type Parts = Pick<Engine, 'delegations'> & { jira: Jira; profiles: Profiles };

export type OnCall = { readonly pools: Pools; readonly changes: ScheduleChanges };

/** On-call schedules. Every part is loaded on demand. */
export function createOnCall(ports: Ports, parts: Parts): OnCall {
  const deps = { ...ports, ...parts };
  const pools = onDemand(async () => (await import('../assignments/definition/pools')).createPools(deps));
  const changes = onDemand(async () =>
    (await import('../assignments/schedule/schedule-changes')).createScheduleChanges({ ...deps, pools }),
  );
  return { pools, changes };
}
