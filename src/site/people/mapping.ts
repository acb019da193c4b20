import { type AccountId, type SlackUserId, toAccountId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { alongside, inParallelUpTo } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { CsvRows } from '../../base/shared/text/csv';
import { findAccountsByEmails } from './account-search';
import { mismatchOf, normalizeEmail } from './core/identity';
import {
  asConfirmed,
  type CheckedMappingRow,
  checkRows,
  type FileRefusal,
  type LinkLookup,
  type MappingRow,
  type MappingVerdict,
  needsConfirmation,
  type ResolvedRow,
  type ShownLink,
  toUserId,
} from './core/mapping';
import type { Link, SlackMember } from './core/model';
import type { Links } from './links';
import { addNamesAndOwners, type MappedPeopleDeps } from './mapped-people';
import { parseMappingCsv, toExportRows } from './mapping-file';
import { fetchMemberList, type MemberList, type SearchedWorkspace } from './slack-members';

type Deps = MappedPeopleDeps & {
  links: Pick<Links, 'loadByAccounts' | 'loadByUsers' | 'linkAll' | 'list'>;
  /** Connected workspaces, the default first. */
  workspaces: () => Promise<readonly NamedWorkspace[]>;
};

/** `isApplied` is false if nothing was linked, because an admin has yet to confirm these rows. */
export type AppliedMapping = { readonly rows: readonly CheckedMappingRow[]; readonly isApplied: boolean };

/** `names` holds the workspace's name in Slack and the name that administrators chose. */
type NamedWorkspace = SearchedWorkspace & { readonly names: readonly string[] };
const MAX_CONCURRENT = 5;
/** Each address takes up to three Jira searches. */
const MAX_ADDRESSES = 100;
/** If more lookups than this are needed, Baton reads the member list instead. */
const MAX_LOOKUPS = 20;

/** Imports and exports the links between Atlassian accounts and Slack users as a CSV file. */
export function createMapping(deps: Deps) {
  const { jira, profiles, links, workspaces } = deps;

  /** Previews an import. Throws if Jira or Slack does not answer. */
  async function check(csv: string): Promise<Result<readonly CheckedMappingRow[], FileRefusal>> {
    const parsed = await parseMappingCsv(csv);
    if (!parsed.ok) return parsed;
    const rows = parsed.value;
    const verdicts = await resolveAndCheckRows(rows.filter(({ fault }) => fault === undefined));
    const checked = rows.flatMap((row): CheckedMappingRow[] => {
      const verdict = row.fault === undefined ? verdicts.get(row) : ({ type: 'refused', because: row.fault } as const);
      return verdict === undefined ? [] : [{ row, verdict }];
    });
    return ok(await addNamesAndOwners(deps, checked));
  }

  async function resolveAndCheckRows(rows: readonly MappingRow[]): Promise<ReadonlyMap<MappingRow, MappingVerdict>> {
    const resolvingMembers = resolveMembers(rows);
    const accounts = await alongside(resolveAccounts(rows, resolvingMembers), resolvingMembers);
    const members = await resolvingMembers;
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

  /**
   * Imports the rows that `check` accepts. `shown` are the new links that the admin has seen and confirmed. Links that
   * changed in the meantime are reported per row.
   */
  async function apply(
    csv: string,
    by: AccountId,
    shown?: readonly ShownLink[],
  ): Promise<Result<AppliedMapping, FileRefusal>> {
    const checked = await check(csv);
    if (!checked.ok) return checked;
    if (needsConfirmation(checked.value, shown)) return ok({ rows: checked.value, isApplied: false });
    const wanted = checked.value.flatMap(({ row, verdict }) =>
      verdict.type === 'link'
        ? [{ row, link: { account: verdict.account, ...verdict.pair, trust: 'admin', by } } as const]
        : [],
    );
    const results = await links.linkAll(wanted.map(({ link }) => link));
    const resultsByRow = new Map(wanted.map(({ row }, index) => [row, results[index]]));
    const rows = checked.value.map(({ row, verdict }): CheckedMappingRow => {
      const linked = resultsByRow.get(row);
      if (linked?.ok === false) return { row, verdict: { type: 'refused', because: linked.error } };
      return { row, verdict: asConfirmed(verdict, shown) };
    });
    return ok({ rows, isApplied: true });
  }

  /** Returns one result per row. `members` has each row's Slack user, whose name helps Jira find a hidden email. */
  async function resolveAccounts(
    rows: readonly MappingRow[],
    members: Promise<readonly ResolvedRow['slack'][]>,
  ): Promise<readonly ResolvedRow['account'][]> {
    const ids = rows.flatMap(({ accountId }) => (accountId === undefined ? [] : [toAccountId(accountId)]));
    const rowIndexByAddress = new Map(
      rows.flatMap(({ accountId, email }, index) =>
        accountId === undefined && email !== undefined ? [[normalizeEmail(email), index] as const] : [],
      ),
    );
    const searched = [...rowIndexByAddress].slice(0, MAX_ADDRESSES).map(([address, index]) => ({
      address,
      async fetchSlackName() {
        const slack = (await members)[index];
        return slack?.ok === true ? slack.value.member.fullName : undefined;
      },
    }));
    const [profilesById, accountsByAddress] = await Promise.all([
      profiles.fetchByIds(ids),
      findAccountsByEmails(jira, searched),
    ]);
    return rows.map(({ accountId, email = '' }) => {
      if (accountId !== undefined) return orErr(profilesById.get(toAccountId(accountId))?.accountId, 'unknown-account');
      const address = normalizeEmail(email);
      const wasSearched = searched.some((each) => each.address === address);
      return wasSearched ? orErr(accountsByAddress.get(address)?.[0], 'unknown-email') : TOO_MANY;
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
    // A member who can't be linked may share their address with one on a later page.
    const hasAll = ({ byId, byEmail }: MemberList): boolean =>
      wanted.every(({ row }) => {
        const member = memberIn(row, byId, byEmail);
        return member !== undefined && mismatchOf(member, workspace.team) === undefined;
      });
    const list = wanted.length > MAX_LOOKUPS ? await fetchMemberList(workspace, hasAll) : undefined;
    return inParallelUpTo(MAX_CONCURRENT, wanted, async ({ row, index }) => {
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

  /** All links, in the columns that `apply` reads. */
  async function exportAll(): Promise<CsvRows> {
    const all: Link[] = [];
    let cursor: string | undefined;
    do {
      const read = await links.list(cursor);
      all.push(...read.links);
      cursor = read.cursor;
    } while (cursor !== undefined);
    return toExportRows(all);
  }

  return { check, apply, exportAll };
}

export type Mapping = ReturnType<typeof createMapping>;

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
