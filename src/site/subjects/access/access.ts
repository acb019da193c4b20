import type { AccountId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { alongside } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Access, AccessFinding, UnknownAccessReason } from '../core/access';
import type { Subject } from '../core/model';
import { checkAccessByLists, type PageReaderDeps } from './page-readers';

type Deps = PageReaderDeps & {
  jira: Pick<Jira, 'mayView' | 'mayBrowseUsers' | 'fetchProfiles' | 'fetchWorkItemAsApp'>;
  confluence: Pick<Confluence, 'mayRead'>;
};

/** Access checks are never cached, and they throw if Jira or Confluence doesn't respond. */
export type SubjectAccess = {
  /** `yes` means that the account is active and may see the subject in its current project or space. */
  fetchAccess(subject: Subject, account: AccountId): Promise<Access>;
  /** Whether everyone who can see the subject's project or space can also see the subject. */
  isOpen(subject: Subject): Promise<boolean>;
};

/** Like `fetchAccess`, but returns the reason instead of `unknown`. */
export type AccessDiagnosis = { diagnose(subject: Subject, account: AccountId): Promise<AccessFinding> };

/** Finds out who may see a subject when Baton can't read it as that person. */
export function createSubjectAccess(deps: Deps): SubjectAccess & AccessDiagnosis {
  const { jira, confluence } = deps;

  const isActive = async (account: AccountId): Promise<boolean> =>
    (await jira.fetchProfiles([account])).some(({ accountId, active }) => accountId === account && active);

  /**
   * Jira's search takes a key, not an ID. An old key normally still finds the work item; if it doesn't, this retries
   * with the current key.
   */
  async function isListed({ id, key }: Subject, account: AccountId): Promise<boolean | undefined> {
    const answer = await jira.mayView(key, account);
    if (answer !== undefined) return answer;
    const present = await jira.fetchWorkItemAsApp(id, ['security']);
    return present && jira.mayView(present.key, account);
  }

  async function checkWorkItemAccess(subject: Subject, account: AccountId): Promise<AccessFinding> {
    const listed = await isListed(subject, account);
    if (listed === undefined) return 'subject-hidden';
    if (listed) return 'yes';
    return (await jira.mayBrowseUsers()) || !(await isActive(account)) ? 'no' : 'users-hidden';
  }

  /** Checks that the account is active too, because deactivated people keep their permissions in Confluence. */
  async function checkPageAccess({ id }: Subject, account: AccountId): Promise<AccessFinding> {
    const asking = confluence.mayRead(id, account);
    if (!(await alongside(isActive(account), asking))) return 'no';
    const mayRead = await asking;
    if (mayRead === undefined) return checkAccessByLists(deps, id, account);
    return mayRead ? 'yes' : 'no';
  }

  async function isUnrestricted({ kind, id }: Subject): Promise<boolean> {
    if (kind === 'page') return (await confluence.fetchViewRestrictions(id)).length === 0;
    const found = await jira.fetchWorkItemAsApp(id, ['security']);
    return found !== undefined && (found.fields.security ?? null) === null;
  }

  const diagnose: AccessDiagnosis['diagnose'] = (subject, account) =>
    (subject.kind === 'page' ? checkPageAccess : checkWorkItemAccess)(subject, account).catch(toUnknownReason);

  return {
    diagnose,
    async fetchAccess(subject, account) {
      const found = await diagnose(subject, account);
      return found === 'yes' || found === 'no' ? found : 'unknown';
    },
    isOpen: async (subject) => (await isUnrestricted(subject).catch(toUnknownReason)) === true,
  };
}

const UNKNOWN_REASONS = new Map<string, UnknownAccessReason>([
  ['jira-403', 'users-hidden'],
  ['confluence-404', 'subject-hidden'],
]);

function toUnknownReason(error: unknown): UnknownAccessReason {
  if (error instanceof PermanentError) return UNKNOWN_REASONS.get(error.code) ?? 'refused';
  throw error;
}
