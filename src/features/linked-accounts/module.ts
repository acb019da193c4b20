import type { AccountId } from '../../base/shared/brand';
import type { Module, Services } from '../module';
import type { ExportedModule } from '../site-file/section';

const openCalls = async (services: Services) => (await import('./calls')).createLinkedAccountCalls(services);

/** Moves these people's open requests to the right Slack user after their links have changed. */
async function redirectOpenRequests(services: Services, accounts: readonly AccountId[]): Promise<void> {
  const { createRedirect } = await import('../../messaging/delivery/sending/redirect');
  const { checkTrust } = services.people.trust;
  const redirect = createRedirect({
    ...services,
    isTheirs: async (...accountAndSlackUser) => (await checkTrust(...accountAndSlackUser)).trust !== undefined,
  });
  await redirect(accounts);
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
    return [relinkedTask.handledBy(({ relinked }) => redirectOpenRequests(services, relinked))];
  },
} satisfies Module & ExportedModule;
