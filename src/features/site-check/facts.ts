import { lastHoldIn, leaseRef, ROUTER_LEASE } from '../../base/runtime/lease';
import {
  OBSERVED,
  type Observations,
  OPTIONAL_CALLS,
  observationRef,
  observationsIn,
  refusalRef,
  refusalsIn,
} from '../../base/runtime/observations';
import { quotaDocument } from '../../clients/atlassian/quota';
import { usesIn } from '../../clients/atlassian/track-record';
import { isUsable } from '../../messaging/workspaces/model';
import type { Services } from '../module';
import type { SiteFacts } from './core/results';
import { checkState } from './state';

export type SiteFactsDeps = Pick<Services, 'store' | 'clock' | 'connections'>;

export const loadObservations = async ({ store }: SiteFactsDeps): Promise<Observations> =>
  observationsIn(await store.getMany(OBSERVED.map(observationRef)));

/** Reads only Baton's own store, so it costs no REST points. */
export async function loadSiteFacts({ store, clock, connections }: SiteFactsDeps): Promise<SiteFacts> {
  const router = leaseRef(ROUTER_LEASE);
  const [rows, slack] = await Promise.all([
    store.getMany([
      checkState.ref,
      quotaDocument.ref,
      router,
      ...OBSERVED.map(observationRef),
      ...OPTIONAL_CALLS.map(refusalRef),
    ]),
    connections.all(),
  ]);
  return {
    now: clock.now(),
    state: checkState.from(rows).data,
    observed: observationsIn(rows),
    refused: refusalsIn(rows, clock.now()),
    uses: usesIn(quotaDocument.from(rows).data.operations ?? {}, clock.now()),
    routerRun: lastHoldIn(rows.get(router.key)),
    hasSlack: slack.connections.some(isUsable),
  };
}
