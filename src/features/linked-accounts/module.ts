import type { AccountId } from '../../base/shared/brand';
import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

const openCalls = async (services: Services) => (await import('./calls')).createLinkedAccountCalls(services);

async function redirect(services: Services, accounts: readonly AccountId[]): Promise<void> {
  const { createRedirect } = await import('../../messaging/delivery/sending/redirect');
  const { checkTrust } = services.people.trust;
  await createRedirect({ ...services, isTheirs: async (...pair) => (await checkTrust(...pair)).trust !== undefined })(
    accounts,
  );
}

/** Links between Atlassian accounts and Slack users. */
export const linkedAccounts = {
  callPrefixes: ['link/', 'people/'],
  calls: async (services) => Object.values(await openCalls(services)),
  sections: async (services) => [(await import('./site-file')).trustSection((await openCalls(services)).people)],
  async changeWords() {
    const { linkChangeWords, trustChangeWords } = await import('./change-words');
    return [linkChangeWords, trustChangeWords];
  },
  async tasks(services) {
    const { relinkedTask } = await import('../../site/people/tasks');
    return [relinkedTask.handledBy(({ relinked }) => redirect(services, relinked))];
  },
} satisfies Module & ExportedModule;
