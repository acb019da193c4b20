import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { isSameName, nameWords } from '../../base/shared/names';
import { inParallelUpTo } from '../../base/shared/parallel';
import { MAX_NAME_CHARS, MAX_NAMES_AT_ONCE, readAddress } from '../../base/shared/steps/name-lookup';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { call } from '../../features/call';
import { findAccountsByEmails } from '../../site/people/account-search';
import { normalizeEmail } from '../../site/people/core/identity';
import type { NamedChoice } from '../views/editor-contract';
import { createSpaceAdminGuard, type SpaceAdminDeps } from './space-admin';

/** Looks up the names and email addresses that were pasted into a table of approvers, among those the caller can see. */

type Directory = Pick<Jira, 'findPeople' | 'findGroups' | 'fetchEmails'>;
type Match = NamedChoice & { readonly type: 'user' | 'group' };

/** Everyone who has exactly this name or address. The editor chooses none of several. */
type NameMatches = { readonly name: string; readonly matches: readonly Match[] };

const NAMES_AT_ONCE = 20;
/** Jira's search returns no more, so a namesake could be missing from a list of this length. */
const FULL_LIST = 20;
const ONLY_IN_JIRA = refused('A table can’t be pasted in a Confluence space. Choose the approvers in each row.');
const MAY_NOT_BROWSE = refused(
  'To look up approvers, you need the permission “Browse users and groups”. Ask a Jira admin.',
);

const input = z.object({
  names: z.array(z.string().check(z.minLength(1), z.maxLength(MAX_NAME_CHARS))).check(z.maxLength(MAX_NAMES_AT_ONCE)),
});

export function createFindApproverCalls(deps: SpaceAdminDeps & { jira: Directory }) {
  const forAdmins = createSpaceAdminGuard(deps);
  const run = async ({ names }: z.output<typeof input>): Promise<Answer<readonly NameMatches[]>> =>
    answered(await findApprovers(deps.jira, names));
  return {
    'definitions/find-approvers': call({ access: 'admin', input, run }),
    'space-definitions/find-approvers': call({
      access: 'user',
      input,
      run: forAdmins(async (wanted: z.output<typeof input>, { admin }) => {
        if (admin.space.product !== 'jira') return ONLY_IN_JIRA;
        // Without this permission, Jira's search finds no one, as if every name were wrong.
        return admin.permissions?.includes('USER_PICKER') ? run(wanted) : MAY_NOT_BROWSE;
      }),
    }),
  };
}

export async function findApprovers(jira: Directory, names: readonly string[]): Promise<readonly NameMatches[]> {
  const owners = await findOwners(jira, names);
  return inParallelUpTo(NAMES_AT_ONCE, names, async (name) => {
    const address = readAddress(name)?.address;
    const people = address === undefined ? findNamed(jira, name) : (owners.get(normalizeEmail(address)) ?? []);
    const [found, groups] = await Promise.all([people, jira.findGroups(name)]);
    const named = groups.filter((group) => isSameName(group.name, name));
    return { name, matches: [...found, ...named.map((group): Match => ({ type: 'group', ...group }))] };
  });
}

/** The accounts of the addresses among the texts. */
async function findOwners(jira: Directory, texts: readonly string[]): Promise<Map<string, readonly Match[]>> {
  const names = new Map<string, string>();
  async function searchAccounts(text: string) {
    const found = await jira.findPeople(text);
    for (const { accountId, name } of found) names.set(accountId, name);
    return found.map(({ accountId }) => accountId);
  }
  // Jira finds an account with a hidden address only by its name. Here, the pasted name takes the place of Slack's.
  const wanted = texts
    .flatMap((text) => readAddress(text) ?? [])
    .map(({ address, label }) => ({
      address: normalizeEmail(address),
      fetchSlackName: async () => label && firstNameFirst(label),
    }));
  const owners = await findAccountsByEmails({ fetchEmails: jira.fetchEmails, searchAccounts }, wanted);
  const toMatch = (id: string): Match => ({ type: 'user', id, name: names.get(id) ?? '' });
  return new Map([...owners].map(([address, ids]) => [address, ids.map(toMatch)]));
}

async function findNamed(jira: Directory, name: string): Promise<readonly Match[]> {
  const lists = await Promise.all([...new Set([name, firstNameFirst(name)])].map((text) => jira.findPeople(text)));
  const found = [...new Map(lists.flat().map((person) => [person.accountId, person])).values()];
  const named = found.filter((person) => personKey(person.name) === personKey(name));
  const mayHideNamesake = named.length > 0 && lists.some((list) => list.length >= FULL_LIST);
  return (mayHideNamesake ? found : named).map((person) => ({ type: 'user', id: person.accountId, name: person.name }));
}

/** "Lee, Ada" is "Ada Lee". */
const firstNameFirst = (name: string): string => name.replace(/^([^,]+), ?([^,]+)$/, '$2 $1');

const personKey = (name: string): string => nameWords(firstNameFirst(name)).join(' ');
