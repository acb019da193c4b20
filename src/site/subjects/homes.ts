import type { Ports, Product } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Subject } from './core/model';

/** Baton's page with My work and My settings. Its routes are the same in both products. */
export type ProductHome = { readonly product: Product; readonly url: string };

type Deps = Pick<Ports, 'globalPagePath'> & {
  jira: Pick<Jira, 'fetchSiteUrl' | 'hasLicense'>;
  confluence: Pick<Confluence, 'fetchLicense' | 'isConnected'>;
};

/** Chooses the product for every link to Baton's own page. Jira is the default, because every site has it. */
export function createHomes({ globalPagePath, jira, confluence }: Deps) {
  async function resolveProductHome(product: Product): Promise<ProductHome> {
    return { product, url: new URL(await globalPagePath(product), await jira.fetchSiteUrl()).href };
  }

  /** `canOpen` is a kind of subject that the person is known to have access to. Passing it saves the lookup. */
  async function chooseProduct(account: AccountId, canOpen?: Subject['kind']): Promise<Product> {
    if (canOpen !== undefined) return canOpen === 'page' ? 'confluence' : 'jira';
    if ((await jira.hasLicense(account)) !== false) return 'jira';
    const license = await confluence.fetchLicense(account);
    return license === 'member' ? 'confluence' : 'jira';
  }

  async function listProducts(findAccount: () => Promise<AccountId | undefined>): Promise<readonly Product[]> {
    try {
      const account = await findAccount();
      if (account !== undefined) return [await chooseProduct(account)];
      return (await confluence.isConnected()) ? ['jira', 'confluence'] : ['jira'];
    } catch (error) {
      if (error instanceof TransientError || error instanceof PermanentError) return ['jira', 'confluence'];
      throw error;
    }
  }

  return {
    resolveProductHome,
    resolveHome: async (account: AccountId, canOpen?: Subject['kind']) =>
      resolveProductHome(await chooseProduct(account, canOpen)),
    /** Avoids calling Jira for the site's URL. */
    resolvePath: async (account: AccountId, canOpen?: Subject['kind']) =>
      globalPagePath(await chooseProduct(account, canOpen)),
    /**
     * For interactive use, where the account may be unknown. If Baton can't determine the product, the person chooses.
     */
    listChoices: async (findAccount: () => Promise<AccountId | undefined>): Promise<readonly ProductHome[]> =>
      Promise.all((await listProducts(findAccount)).map(resolveProductHome)),
  };
}

export type Homes = ReturnType<typeof createHomes>;
