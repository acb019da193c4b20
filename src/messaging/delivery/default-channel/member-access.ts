import type { SlackUserId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import { createMemberAccounts, MEMBERS_HIDDEN, type MemberAccountDeps } from '../../../site/people/member-accounts';
import { createSpaceAccess, type SpaceAccessDeps } from '../../../site/subjects/access/space-access';
import type { Subject } from '../../../site/subjects/core/model';
import { type BatchResult, MEMBERS_PER_BATCH } from '../../core/channel/space-check';
import { type Connection, type Connections, createClientLoader } from '../../workspaces/connections';
import type { CheckTarget } from './stored-checks';

export type MemberAccessDeps = MemberAccountDeps &
  SpaceAccessDeps & {
    connections: Pick<Connections, 'findByTeam'>;
    clientOf: (connection: Connection) => Pick<SlackClient, 'listChannelMembers' | 'fetchUser'>;
  };

const UNKNOWN: BatchResult = { obstacle: 'channel-access-unknown', unproven: [] };

/** Finds out whether members of a channel can open a space. Throws if Slack or a product doesn't respond. */
export function createMemberAccess(deps: MemberAccessDeps) {
  const spaces = createSpaceAccess(deps);
  const loadClient = createClientLoader(deps);
  const findAccounts = createMemberAccounts(deps);

  /** Checks the members who come after `lastMember`. Starts over if that member has left. */
  const checkMembersAfter = (target: CheckTarget, lastMember: SlackUserId | undefined): Promise<BatchResult> =>
    unlessForbidden(async () => {
      const remaining = await fetchMembersAfter(target, lastMember);
      const members = remaining.slice(0, MEMBERS_PER_BATCH);
      const result = await checkUsers(target, members);
      return { ...result, lastMember: remaining.length > members.length ? members.at(-1) : undefined };
    });

  /** Returns more members than one batch has, unless the channel has no more. */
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
      if (cursor === undefined || (hasFoundStart && remaining.length > MEMBERS_PER_BATCH)) return remaining;
    }
  }

  async function checkUsers({ team, sample }: CheckTarget, users: readonly SlackUserId[]): Promise<BatchResult> {
    const members = await findAccounts(await loadClient(team), team, users);
    const accounts = members.map(({ account }) => account);
    const { access, unproven } = await spaces.checkEveryone(toSubject(sample), accounts);
    if (access === 'unknown') return UNKNOWN;
    if (access === 'no') return { obstacle: 'space-closed-to-channel', unproven: [] };
    return { unproven: members.filter(({ account }) => unproven.includes(account)).map(({ user }) => user) };
  }

  return {
    checkMembersAfter,
    recheckUsers: (target: CheckTarget, users: readonly SlackUserId[]): Promise<BatchResult> =>
      unlessForbidden(() => checkUsers(target, users)),
    standsForSpace: ({ sample }: CheckTarget): Promise<boolean> => spaces.standsForSpace(toSubject(sample)),
  };
}

const toSubject = (sample: CheckTarget['sample']): Subject => ({ ...sample, title: '', url: '' });

/** Slack's other refusals, such as for a deleted channel, would stop the post too, and so are its reason. */
async function unlessForbidden(check: () => Promise<BatchResult>): Promise<BatchResult> {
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
