import { type OptionalCall, observeRefusal, refusalRef } from '../../base/runtime/observations';
import type { AccountId } from '../../base/shared/brand';
import { withTimeout } from '../../messaging/bridge/requests/timeout';
import type { Services } from '../module';
import type { SiteFacts } from './core/results';
import { loadSiteFacts, type SiteFactsDeps } from './facts';

type Deps = SiteFactsDeps & Pick<Services, 'log' | 'jira' | 'realtime'>;

/** The retries can follow a run that has used most of Forge's time limit. */
const MAX_RETRY_MS = 3_000;

/** A harmless way to repeat each call that no schedule repeats. */
const RETRIES: Partial<Record<OptionalCall, (deps: Deps, admin: AccountId) => Promise<unknown>>> = {
  realtime: ({ realtime }) => realtime.signal('site-check'),
  'field-names': ({ jira }) => jira.fetchFieldsAsApp(),
  'owner-check': ({ jira }, admin) => jira.isOtherAdmin(admin),
};

/** Repeats refused calls first, so that the admin isn't told of a refusal that has ended. */
export async function retryRefusedAndLoadFacts(deps: Deps, admin: AccountId): Promise<SiteFacts> {
  const facts = await loadSiteFacts(deps);
  const repeatable = facts.refused.filter(({ call }) => call in RETRIES);
  if (repeatable.length === 0) return facts;
  await withTimeout(MAX_RETRY_MS, Promise.all(repeatable.map(({ call }) => retry(deps, call, admin))));
  return loadSiteFacts(deps);
}

async function retry(deps: Deps, call: OptionalCall, admin: AccountId): Promise<void> {
  try {
    await RETRIES[call]?.(deps, admin);
  } catch (error) {
    return observeRefusal(deps, call, error);
  }
  await deps.store.deletePlain([refusalRef(call).key]);
}
