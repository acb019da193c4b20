import type { AccountId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { lazily } from '../../../base/shared/lazily';
import { alongside } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Access, AccessFinding, UnknownAccessReason } from '../core/access';
import type { Subject } from '../core/model';
import { checkAccessByLists, type PageReaderDeps } from './page-readers';

/**
 * Finds out whether a person can open a subject when Baton can't read it as them, as after a click in Slack. The answer
 * is `yes` only for an active account that the product's permissions admit. If Baton isn't allowed to find out, it is
 * `unknown`. A message then hides the subject, but the person can still be assigned to it or named as an approver.
 */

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

export type AccessDiagnosis = {
  /** Like `fetchAccess`, but returns the reason instead of `unknown`. */
  diagnose(subject: Subject, account: AccountId): Promise<AccessFinding>;
  /** Returns a `diagnose` for one list of people, which asks only once what Baton itself may see. */
  openDiagnosis(): Promise<AccessDiagnosis['diagnose']>;
};

export function createSubjectAccess(deps: Deps): SubjectAccess & AccessDiagnosis {
  const { jira, confluence } = deps;

  const isActive = async (account: AccountId): Promise<boolean> =>
    (await jira.fetchProfiles([account])).some(({ accountId, active }) => accountId === account && active);

  /**
   * Asks Jira's search for the people who can view a work item. Undefined if Baton can't see the work item itself. The
   * search takes a key, not an ID, so if an old key finds nothing, this retries with the current one.
   */
  async function isListedAsViewer({ id, key }: Subject, account: AccountId): Promise<boolean | undefined> {
    const answer = await jira.mayView(key, account);
    if (answer !== undefined) return answer;
    const workItem = await jira.fetchWorkItemAsApp(id, ['security']);
    if (workItem === undefined) return undefined;
    return jira.mayView(workItem.key, account);
  }

  async function checkWorkItemAccess(
    subject: Subject,
    account: AccountId,
    mayBrowseUsers: () => Promise<boolean>,
  ): Promise<AccessFinding> {
    const listed = await isListedAsViewer(subject, account);
    if (listed === undefined) return 'subject-hidden';
    if (listed) return 'yes';
    if (await mayBrowseUsers()) return 'no';
    // Without "Browse users and groups", the search lists no one. Only a deactivated account is then a sure "no".
    return (await isActive(account)) ? 'users-hidden' : 'no';
  }

  /** Checks that the account is active too, because deactivated people keep their permissions in Confluence. */
  async function checkPageAccess({ id }: Subject, account: AccountId): Promise<AccessFinding> {
    const permissionCheck = confluence.mayRead(id, account);
    // Both requests go out together. A failed permission check matters only if the account is active.
    const isAccountActive = await alongside(isActive(account), permissionCheck);
    if (!isAccountActive) return 'no';
    const mayRead = await permissionCheck;
    const isCheckRefused = mayRead === undefined;
    if (isCheckRefused) return checkAccessByLists(deps, id, account);
    return mayRead ? 'yes' : 'no';
  }

  async function isUnrestricted({ kind, id }: Subject): Promise<boolean> {
    if (kind === 'page') return (await confluence.fetchViewRestrictions(id)).length === 0;
    const workItem = await jira.fetchWorkItemAsApp(id, ['security']);
    if (workItem === undefined) return false;
    const securityLevel = workItem.fields.security;
    return securityLevel === undefined || securityLevel === null;
  }

  const diagnoseWith =
    (mayBrowseUsers: () => Promise<boolean>): AccessDiagnosis['diagnose'] =>
    (subject, account) => {
      const checkAccess = subject.kind === 'page' ? checkPageAccess : checkWorkItemAccess;
      return checkAccess(subject, account, mayBrowseUsers).catch(toUnknownReason);
    };
  const diagnose = diagnoseWith(() => jira.mayBrowseUsers());

  return {
    diagnose,
    openDiagnosis: async () => diagnoseWith(lazily(() => jira.mayBrowseUsers())),
    async fetchAccess(subject, account) {
      const finding = await diagnose(subject, account);
      return finding === 'yes' || finding === 'no' ? finding : 'unknown';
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
