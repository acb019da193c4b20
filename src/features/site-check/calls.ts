import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { call } from '../call';
import type { Services } from '../module';
import type { SiteCheckView, WebTestView } from './contract';

/** Every call of every page loads this file, so the check itself is imported only when it is used. */
export function createSiteCheckCalls(services: Services) {
  const readFacts = async (admin: AccountId) =>
    (await import('./refused-calls')).retryRefusedAndLoadFacts(services, admin);
  const view = async (admin: AccountId): Promise<Answer<SiteCheckView>> =>
    answered((await import('./core/view')).toView(await readFacts(admin)));

  return {
    /** The last results. Health's overview lists the failed ones. */
    'site-check/get': call({ access: 'admin', run: (_input, { accountId }) => view(accountId) }),

    'site-check/run': call({
      access: 'admin',
      async run(_input, { accountId }) {
        await (await import('./run')).runSiteCheck(services, accountId);
        return view(accountId);
      },
    }),

    'site-check/report': call({
      access: 'admin',
      run: async (_input, { accountId }): Promise<Answer<{ text: string }>> =>
        answered({ text: (await import('./core/view')).toReport(await readFacts(accountId)) }),
    }),

    /** Creates the test link and the test call. */
    'site-check/web-test': call({
      access: 'admin',
      run: async (): Promise<Answer<WebTestView>> =>
        answered(await (await import('./web-test')).createWebTest(services).create()),
    }),
  };
}
