import type { AccountId, SlackUserId } from '../../../base/shared/brand';
import { PermanentError, unlessRefused } from '../../../base/shared/errors';
import { inChunks, inParallelUpTo } from '../../../base/shared/parallel';
import { asRecord } from '../../../base/shared/parse';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { SlackClient } from '../../../clients/slack/client';
import type { Profiles } from '../../../site/people/profiles';
import type { AccessDiagnosis, SubjectAccess } from '../../../site/subjects/access/access';
import type { Subject } from '../../../site/subjects/core/model';
import { type ChannelObstacle, MEMBERS_PER_TURN, type TurnResult } from '../../core/channel/space-check';
import { type Connection, type Connections, createClientLoader } from '../../workspaces/connections';
import { createMemberAccounts, MEMBERS_HIDDEN, type MemberAccount, type MemberAccountDeps } from './member-accounts';
import type { CheckTarget } from './stored-checks';

export type MemberAccessDeps = MemberAccountDeps & {
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'listChannelMembers' | 'fetchUser'>;
  access: Pick<SubjectAccess, 'isOpen'> & Pick<AccessDiagnosis, 'openDiagnosis'>;
  jira: Pick<Jira, 'hasLicense' | 'fetchWorkItemAsApp'>;
  confluence: Pick<Confluence, 'fetchLicense' | 'fetchSpaceId'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
};

const CHECKS_AT_ONCE = 10;
const UNKNOWN: TurnResult = { obstacle: 'channel-access-unknown', unproven: [] };

/** Finds out whether members of a channel can open a space. Throws if Slack or a product doesn't respond. */
export function createMemberAccess(deps: MemberAccessDeps) {
  const { access, jira, confluence, profiles } = deps;
  const loadClient = createClientLoader(deps);
  const findAccounts = createMemberAccounts(deps);

  /** Checks the members who come after `lastMember`. Starts over if that member has left. */
  const checkTurn = (target: CheckTarget, lastMember: SlackUserId | undefined): Promise<TurnResult> =>
    unlessForbidden(async () => {
      const remaining = await fetchMembersAfter(target, lastMember);
      const members = remaining.slice(0, MEMBERS_PER_TURN);
      const result = await checkUsers(target, members);
      return { ...result, lastMember: remaining.length > members.length ? members.at(-1) : undefined };
    });

  /** Returns more members than one turn takes, unless the channel has no more. */
  async function fetchMembersAfter(
    { team, channel }: CheckTarget,
    lastMember: SlackUserId | undefined,
  ): Promise<readonly SlackUserId[]> {
    const client = await loadClient(team);
    const members: SlackUserId[] = [];
    let cursor: string | undefined;
    for (;;) {
      const page = await client.listChannelMembers(channel, cursor);
      members.push(...page.items);
      cursor = page.cursor;
      const checkedCount = lastMember === undefined ? 0 : members.indexOf(lastMember) + 1;
      const hasFoundStart = lastMember === undefined || checkedCount > 0;
      const remaining = members.slice(checkedCount);
      if (cursor === undefined || (hasFoundStart && remaining.length > MEMBERS_PER_TURN)) return remaining;
    }
  }

  async function checkUsers({ team, sample }: CheckTarget, users: readonly SlackUserId[]): Promise<TurnResult> {
    const subject = toSubject(sample);
    const members = await findAccounts(await loadClient(team), team, users);
    const diagnose = await access.openDiagnosis();

    async function findObstacle({ account }: MemberAccount): Promise<ChannelObstacle | undefined> {
      const finding = await diagnose(subject, account);
      if (finding === 'yes' || !(await hasProduct(subject, account))) return undefined;
      return finding === 'no' ? 'space-closed-to-channel' : 'channel-access-unknown';
    }

    for (const group of inChunks(CHECKS_AT_ONCE, members)) {
      const obstacle = (await inParallelUpTo(CHECKS_AT_ONCE, group, findObstacle)).find((each) => each !== undefined);
      if (obstacle !== undefined) return { obstacle, unproven: [] };
    }
    const involved = await fetchReporterAndAssignee(subject);
    return { unproven: members.filter(({ account }) => involved.includes(account)).map(({ user }) => user) };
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
  async function standsForSpace({ sample }: CheckTarget): Promise<boolean> {
    const spaceId =
      sample.kind === 'page'
        ? await unlessRefused(confluence.fetchSpaceId(sample.id))
        : asRecord((await unlessRefused(jira.fetchWorkItemAsApp(sample.id, ['project'])))?.fields.project).id;
    return spaceId !== undefined && spaceId === sample.containerId && access.isOpen(toSubject(sample));
  }

  return {
    checkTurn,
    recheckUsers: (target: CheckTarget, users: readonly SlackUserId[]): Promise<TurnResult> =>
      unlessForbidden(() => checkUsers(target, users)),
    standsForSpace,
  };
}

const toSubject = (sample: CheckTarget['sample']): Subject => ({ ...sample, title: '', url: '' });

/** Slack's other refusals, such as for a deleted channel, would stop the post too, and so are its reason. */
async function unlessForbidden(check: () => Promise<TurnResult>): Promise<TurnResult> {
  try {
    return await check();
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    const isForbidden =
      [MEMBERS_HIDDEN, 'missing_scope'].includes(error.code) || /^(jira|confluence)-/.test(error.code);
    if (isForbidden) return UNKNOWN;
    throw error;
  }
}
