import { type Answer, answered, refused } from '../../base/shared/answer';
import { call } from '../call';
import type { SiteCheckView, WebTestView } from './contract';

const NO_RESULTS: SiteCheckView = { isRunning: false, checks: [] };

export const createSiteCheckCalls = () => ({
  /** The last results. Health's overview lists the failed ones. */
  'site-check/get': call({
    access: 'admin',
    run: async (): Promise<Answer<SiteCheckView>> => answered(NO_RESULTS),
  }),

  'site-check/run': call({
    access: 'admin',
    run: async (): Promise<Answer<SiteCheckView>> => answered(NO_RESULTS),
  }),

  'site-check/report': call({
    access: 'admin',
    run: async (): Promise<Answer<{ text: string }>> => answered({ text: 'Baton site check' }),
  }),

  /** Creates the test link and the test call. */
  'site-check/web-test': call({
    access: 'admin',
    run: async (): Promise<Answer<WebTestView>> => refused('Check this site first.'),
  }),
});
