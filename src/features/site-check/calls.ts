import { type Answer, answered } from '../../base/shared/answer';
import { call } from '../call';
import type { Services } from '../module';
import type { SiteCheckView, WebTestView } from './contract';

/** Every call of every page loads this file, so the check itself is imported only when it is used. */
export function createSiteCheckCalls(services: Services) {
  const readFacts = async () => (await import('./facts')).readFacts(services);
  const view = async (): Promise<Answer<SiteCheckView>> =>
    answered((await import('./core/view')).toView(await readFacts()));

  return {
    /** The last results. Health's overview lists the failed ones. */
    'site-check/get': call({ access: 'admin', run: view }),

    'site-check/run': call({
      access: 'admin',
      async run(_input, { accountId }) {
        await (await import('./run')).runSiteCheck(services, accountId);
        return view();
      },
    }),

    'site-check/report': call({
      access: 'admin',
      run: async (): Promise<Answer<{ text: string }>> =>
        answered({ text: (await import('./core/view')).toReport(await readFacts()) }),
    }),

    /** Creates the test link and the test call. */
    'site-check/web-test': call({
      access: 'admin',
      run: async (): Promise<Answer<WebTestView>> =>
        answered(await (await import('./web-test')).createWebTest(services).create()),
    }),
  };
}
