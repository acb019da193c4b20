import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { Answer, SiteCheckView } from '../../../../../src/app/contract';
import { query, useChange } from '../../api';

const POLL_MS = 2_000;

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
    refetchInterval: ({ state: { data } }) => data?.ok === true && data.value.isRunning && POLL_MS,
  });
  const run = useChange('site-check/run', { updates: 'site-check/get', outdates: ['site/usage'] });
  const view = results.data?.ok ? results.data.value : undefined;
  return { results, view, run, isRunning: run.isPending || view?.isRunning === true };
}
