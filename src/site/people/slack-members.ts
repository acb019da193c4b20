import type { SlackTeamId, SlackUserId } from '../../base/shared/brand';
import { mismatchOf, normalizeEmail } from './core/identity';
import type { KnownWorkspace, SlackMember } from './core/model';

type Page = { readonly items: readonly SlackMember[]; readonly cursor: string | undefined };

/** A Slack workspace to look up people in. Its methods throw if Slack does not answer. */
export type SearchedWorkspace = KnownWorkspace & {
  /** Returns how much longer lookups by email are rate limited, or 0 if they are allowed now. */
  waitMs(): Promise<number>;
  fetchUserByEmail(email: string): Promise<SlackMember | undefined>;
  fetchUser(user: SlackUserId): Promise<SlackMember | undefined>;
  listUsers(cursor?: string): Promise<Page>;
};

export type MemberList = {
  byEmail(email: string): SlackMember | undefined;
  byId(user: SlackUserId): SlackMember | undefined;
  /** False if the list was too long to read to the end. */
  readonly complete: boolean;
};

/** Slack allows 20 of these calls a minute, each for up to 200 people. */
const MAX_PAGES = 20;

/** Calls `enough` after each page and stops early if it returns true. */
export async function fetchMemberList(
  workspace: SearchedWorkspace,
  enough: (members: MemberList) => boolean,
): Promise<MemberList> {
  const members: SlackMember[] = [];
  let cursor: string | undefined;
  for (let page = 1; ; page += 1) {
    const read = await workspace.listUsers(cursor);
    members.push(...read.items);
    cursor = read.cursor;
    const roster = toMemberList(members, workspace.team, cursor === undefined);
    if (cursor === undefined || page === MAX_PAGES || enough(roster)) return roster;
  }
}

/** Deactivated members may share an email with an active one, so active members are added last and win. */
function toMemberList(members: readonly SlackMember[], team: SlackTeamId, complete: boolean): MemberList {
  const bestLast = [...members].sort((a, b) => rankOf(a, team) - rankOf(b, team));
  const byEmail = new Map(
    bestLast.flatMap((member) => (member.email === undefined ? [] : [[normalizeEmail(member.email), member] as const])),
  );
  const ids = new Map(members.map((member) => [member.id, member]));
  return { complete, byEmail: (email) => byEmail.get(normalizeEmail(email)), byId: (user) => ids.get(user) };
}

const rankOf = (member: SlackMember, team: SlackTeamId): number => (mismatchOf(member, team) === undefined ? 1 : 0);
