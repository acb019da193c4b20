import type { AccountId } from '../../../base/shared/brand';
import { unlessRefused } from '../../../base/shared/errors';
import { inChunks, inParallelUpTo } from '../../../base/shared/parallel';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Profiles } from '../../people/profiles';
import type { Access } from '../core/access';
import type { Subject } from '../core/model';
import type { AccessDiagnosis, SubjectAccess } from './access';

export type SpaceAccessDeps = {
  access: Pick<SubjectAccess, 'isOpen'> & Pick<AccessDiagnosis, 'openDiagnosis'>;
  jira: Pick<Jira, 'hasLicense' | 'fetchWorkItemAsApp'>;
  confluence: Pick<Confluence, 'fetchLicense' | 'fetchSpaceId'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
};

/** `unproven` may be able to open the sample only because they are its reporter or assignee. */
type Finding = { readonly access: Access; readonly unproven: readonly AccountId[] };

const CHECKS_AT_ONCE = 10;

/** Finds out whether people can open a space, by checking a sample: one of its unrestricted work items or pages. */
export function createSpaceAccess({ access, jira, confluence, profiles }: SpaceAccessDeps) {
  /** Stops at the first person who can't. People who can't use the product at all don't count. */
  async function checkEveryone(sample: Subject, accounts: readonly AccountId[]): Promise<Finding> {
    const diagnose = await access.openDiagnosis();

    async function check(account: AccountId): Promise<Access> {
      const diagnosis = await diagnose(sample, account);
      if (diagnosis === 'yes' || !(await hasProduct(sample, account))) return 'yes';
      return diagnosis === 'no' ? 'no' : 'unknown';
    }

    for (const group of inChunks(CHECKS_AT_ONCE, accounts)) {
      const lacking = (await inParallelUpTo(CHECKS_AT_ONCE, group, check)).find((each) => each !== 'yes');
      if (lacking !== undefined) return { access: lacking, unproven: [] };
    }
    const involved = await fetchReporterAndAssignee(sample);
    return { access: 'yes', unproven: accounts.filter((account) => involved.includes(account)) };
  }

  /** True unless the account is known to be inactive, or to have no license for the subject's product. */
  async function hasProduct({ kind }: Subject, account: AccountId): Promise<boolean> {
    const isActive = (await unlessRefused(profiles.fetchActiveStatus([account])))?.get(account);
    if (isActive === false) return false;
    if (kind === 'page') return (await confluence.fetchLicense(account)) !== 'none';
    return (await jira.hasLicense(account)) !== false;
  }

  async function fetchReporterAndAssignee({ kind, id }: Subject): Promise<readonly unknown[]> {
    const workItem = kind === 'page' ? undefined : await jira.fetchWorkItemAsApp(id, ['reporter', 'assignee']);
    return [workItem?.fields.reporter, workItem?.fields.assignee].map((person) => asRecord(person).accountId);
  }

  /** Whether the sample is still in its space and unrestricted, so that access to it is access to the space. */
  async function standsForSpace(sample: Subject): Promise<boolean> {
    const spaceId =
      sample.kind === 'page'
        ? await unlessRefused(confluence.fetchSpaceId(sample.id))
        : asRecord((await unlessRefused(jira.fetchWorkItemAsApp(sample.id, ['project'])))?.fields.project).id;
    return spaceId !== undefined && spaceId === sample.containerId && access.isOpen(sample);
  }

  return { checkEveryone, standsForSpace };
}
