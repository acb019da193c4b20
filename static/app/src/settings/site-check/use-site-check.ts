import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { Answer, SiteCheckView } from '../../../../../src/app/contract';
import { query, useChange } from '../../api';
import { polled } from '../../polling/polled';

const QUICK_POLL_MS = 2_000;
const SLOW_POLL_MS = 15_000;

/** The test task usually reports within seconds. Each poll costs API points, so a longer wait polls less often. */
function intervalOf({ isRunning, checkedAt = 0 }: SiteCheckView): number | false {
  if (!isRunning) return false;
  return Date.now() - checkedAt < SLOW_POLL_MS ? QUICK_POLL_MS : SLOW_POLL_MS;
}

export type SiteCheckState = {
  results: UseQueryResult<Answer<SiteCheckView>>;
  /** Undefined until the results have loaded, and if the viewer may not see them. */
  view?: SiteCheckView;
  run: ReturnType<typeof useChange<'site-check/run'>>;
  isRunning: boolean;
};

/** The last results, which are reloaded until the background part of a run has reported. */
export function useSiteCheck(): SiteCheckState {
  const results = useQuery({
    ...query('site-check/get'),
    ...polled<Answer<SiteCheckView>>(({ data }) => data?.ok === true && intervalOf(data.value)),
  });
  const run = useChange('site-check/run', { updates: 'site-check/get', outdates: ['site/usage'] });
  const view = results.data?.ok ? results.data.value : undefined;
  return { results, view, run, isRunning: run.isPending || view?.isRunning === true };
}
