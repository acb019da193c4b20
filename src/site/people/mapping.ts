import { type AccountId, type SlackUserId, toAccountId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { inParallel } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { type AccountSearch, findAccountByEmail } from './account-search';
import { normalizeEmail } from './core/identity';
import {
  type CheckedMappingRow,
  checkRows,
  type FileRefusal,
  type LinkLookup,
  type MappingRow,
  type MappingVerdict,
  type ResolvedRow,
  toUserId,
} from './core/mapping';
import type { Link, SlackMember } from './core/model';
import type { Links, ScheduleRelink } from './links';
import { parseMappingCsv, toMappingCsv } from './mapping-file';
import type { Profiles } from './profiles';
import { fetchMemberList, type SearchedWorkspace } from './slack-members';

type Deps = {
  jira: AccountSearch;
  profiles: Pick<Profiles, 'fetchByIds'>;
  links: Pick<Links, 'loadByAccounts' | 'loadByUsers' | 'link' | 'list'>;
  scheduleRelink: ScheduleRelink;
  /** Connected workspaces, the default first. */
  workspaces: () => Promise<readonly NamedWorkspace[]>;
};

/** `names` holds the workspace's name in Slack and the name that administrators chose. */
type NamedWorkspace = SearchedWorkspace & { readonly names: readonly string[] };
const MAX_CONCURRENT = 5;
/** Each address takes up to three Jira searches. */
const MAX_ADDRESSES = 100;
/** If more lookups than this are needed, Baton reads the member list instead. */
const MAX_LOOKUPS = 20;

/** Imports and exports the links between Atlassian accounts and Slack users as a CSV file. */
export function createMapping({ jira, profiles, links, scheduleRelink, workspaces }: Deps) {
  /** Previews an import. Throws if Jira or Slack does not answer. */
  async function check(csv: string): Promise<Result<readonly CheckedMappingRow[], FileRefusal>> {
    const parsed = await parseMappingCsv(csv);
    if (!parsed.ok) return parsed;
    const rows = parsed.value;
    const verdicts = await resolveAndCheckRows(rows.filter(({ fault }) => fault === undefined));
    return ok(
      rows.flatMap((row): CheckedMappingRow[] => {
        const verdict =
          row.fault === undefined ? verdicts.get(row) : ({ type: 'refused', because: row.fault } as const);
        return verdict === undefined ? [] : [{ row, verdict }];
      }),
    );
  }

  async function resolveAndCheckRows(rows: readonly MappingRow[]): Promise<ReadonlyMap<MappingRow, MappingVerdict>> {
    const members = await resolveMembers(rows);
    const accounts = await resolveAccounts(rows, members);
    const resolvedRows = rows.flatMap((row, index): ResolvedRow[] => {
      const account = accounts[index];
      const slack = members[index];
      return account === undefined || slack === undefined ? [] : [{ row, account, slack }];
    });

    const [ofAccounts, ofUsers] = await Promise.all([
      links.loadByAccounts(resolvedRows.flatMap(({ account }) => (account.ok ? [account.value] : []))),
      links.loadByUsers(
        resolvedRows.flatMap(({ slack }) =>
          slack.ok ? [{ team: slack.value.team, user: slack.value.member.id }] : [],
        ),
      ),
    ]);
    const existing: LinkLookup = {
      ofAccount: (account) => ofAccounts.get(account),
      ofUser: ({ team, user }) => ofUsers.get(`${team}:${user}`),
    };
    return checkRows(resolvedRows, existing, await workspaces());
  }

  /** Imports the rows that `check` accepts. Links that changed in the meantime are reported per row. */
  async function apply(csv: string, by: AccountId): Promise<Result<readonly CheckedMappingRow[], FileRefusal>> {
    const checked = await check(csv);
    if (!checked.ok) return checked;
    await scheduleRelink(checked.value.flatMap(({ verdict }) => (verdict.type === 'link' ? [verdict.account] : [])));
    return ok(
      await inParallel(MAX_CONCURRENT, checked.value, async ({ row, verdict }): Promise<CheckedMappingRow> => {
        if (verdict.type !== 'link') return { row, verdict };
        const linked = await links.link({ account: verdict.account, ...verdict.pair, trust: 'admin', by });
        return { row, verdict: linked.ok ? verdict : { type: 'refused', because: linked.error } };
      }),
    );
  }

  /** Returns one result per row. `members` has each row's Slack user, whose name helps Jira find a hidden email. */
  async function resolveAccounts(
    rows: readonly MappingRow[],
    members: readonly ResolvedRow['slack'][],
  ): Promise<readonly ResolvedRow['account'][]> {
    const ids = rows.flatMap(({ accountId }) => (accountId === undefined ? [] : [toAccountId(accountId)]));
    const slackNamesByAddress = new Map<string, string | undefined>();
    for (const [index, { accountId, email }] of rows.entries()) {
      const slack = members[index];
      if (accountId !== undefined || email === undefined) continue;
      slackNamesByAddress.set(normalizeEmail(email), slack?.ok === true ? slack.value.member.fullName : undefined);
    }
    const [profilesById, searchResults] = await Promise.all([
      profiles.fetchByIds(ids),
      inParallel(
        MAX_CONCURRENT,
        [...slackNamesByAddress].slice(0, MAX_ADDRESSES),
        async ([address, name]) => [address, await findAccountByEmail(jira, address, async () => name)] as const,
      ),
    ]);
    const accountsByAddress = new Map(searchResults);
    return rows.map(({ accountId, email = '' }) => {
      if (accountId !== undefined) return orErr(profilesById.get(toAccountId(accountId))?.accountId, 'unknown-account');
      const address = normalizeEmail(email);
      const wasSearched = accountsByAddress.has(address);
      return wasSearched ? orErr(accountsByAddress.get(address), 'unknown-email') : TOO_MANY;
    });
  }

  /** Returns one result per row. Each starts as an error, until the first workspace that has the user replaces it. */
  async function resolveMembers(rows: readonly MappingRow[]): Promise<readonly ResolvedRow['slack'][]> {
    const connected = await workspaces();
    const results = rows.map(({ team }): ResolvedRow['slack'] =>
      team === undefined || connected.some((workspace) => isNamed(workspace, team))
        ? err('unknown-slack-user')
        : err('unknown-workspace'),
    );
    for (const workspace of connected) {
      const unresolved = rows.flatMap((row, index) =>
        results[index]?.ok === false && mayContain(workspace, row.team) ? [{ row, index }] : [],
      );
      for (const { index, member } of await findMembers(workspace, unresolved)) {
        if (member !== undefined) results[index] = ok({ team: workspace.team, member });
      }
    }
    return results;
  }

  async function findMembers(workspace: NamedWorkspace, wanted: readonly { row: MappingRow; index: number }[]) {
    const list = wanted.length > MAX_LOOKUPS ? await fetchMemberList(workspace, neverStopEarly) : undefined;
    return inParallel(MAX_CONCURRENT, wanted, async ({ row, index }) => {
      const listed = list === undefined ? undefined : memberIn(row, list.byId, list.byEmail);
      const isListConclusive = listed !== undefined || list?.complete === true;
      return { index, member: isListConclusive ? listed : await lookUpMember(workspace, row) };
    });
  }

  async function lookUpMember(
    workspace: SearchedWorkspace,
    { slackUserId, slackEmail }: MappingRow,
  ): Promise<SlackMember | undefined> {
    if (slackUserId !== undefined) return workspace.fetchUser(toUserId(slackUserId));
    return slackEmail === undefined ? undefined : workspace.fetchUserByEmail(slackEmail);
  }

  /** All links, in the format that `apply` reads. */
  async function exportAll(): Promise<string> {
    const all: Link[] = [];
    let cursor: string | undefined;
    do {
      const read = await links.list(cursor);
      all.push(...read.links);
      cursor = read.cursor;
    } while (cursor !== undefined);
    return toMappingCsv(all);
  }

  return { check, apply, exportAll };
}

export type Mapping = ReturnType<typeof createMapping>;

const neverStopEarly = (): boolean => false;

const TOO_MANY = err('too-many-addresses' as const);

const orErr = <E extends string>(account: AccountId | undefined, error: E): Result<AccountId, E> =>
  account === undefined ? err(error) : ok(account);

const mayContain = (workspace: NamedWorkspace, team: string | undefined): boolean =>
  team === undefined || isNamed(workspace, team);

const isNamed = ({ team, names }: NamedWorkspace, typed: string): boolean =>
  [team, ...names].some((name) => isSameName(name, typed));

function memberIn(
  { slackUserId, slackEmail }: MappingRow,
  byId: (user: SlackUserId) => SlackMember | undefined,
  byAddress: (email: string) => SlackMember | undefined,
): SlackMember | undefined {
  if (slackUserId !== undefined) return byId(toUserId(slackUserId));
  return slackEmail === undefined ? undefined : byAddress(slackEmail);
}
