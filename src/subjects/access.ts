import type { Confluence } from '../atlassian/confluence';
import type { ViewRestriction } from '../atlassian/confluence-restrictions';
import type { Jira } from '../atlassian/jira';
import { type PeopleLists, readerRefs } from '../people/people-lists';
import { type Profiles, profileRef } from '../people/profiles';
import type { StoreRef } from '../ports';
import type { AccountId } from '../shared/brand';
import { PermanentError } from '../shared/errors';
import { lazilyFor } from '../shared/lazily';
import type { Subject } from './core/model';

/** `unknown`: the product does not tell Baton. Anything but `yes` hides title and text. */
export type Access = 'yes' | 'no' | 'unknown';

type Deps = {
  jira: Pick<Jira, 'mayView' | 'workItemAsApp'>;
  confluence: Pick<Confluence, 'viewRestrictions'>;
  lists: Pick<PeopleLists, 'allowedIn' | 'groupsOf'>;
  accounts: Pick<Profiles, 'activeOf'>;
};

/** Confluence lists deactivated people too. What Jira said about an account this long ago still counts. */
const MAX_AGE_MS = 10 * 60_000;

export type PageReader = { readonly account: AccountId; readonly space: string };

/** The cached values on which access to a page depends, for callers that read ahead. */
export const pageAccessRefs = ({ account, space }: PageReader): readonly StoreRef[] => [
  profileRef(account),
  ...readerRefs(space, account),
];

/** Tells who may see a subject, for messages that are sent outside of its product. */
export function createSubjectAccess({ jira, confluence, lists, accounts }: Deps) {
  const restrictionsOn = lazilyFor((pageId: string) => confluence.viewRestrictions(pageId));

  /** Whether the product would show the subject to this person. */
  const accessOf = (subject: Subject, account: AccountId): Promise<Access> =>
    answered(async () => {
      if (subject.kind === 'page') return accessToPage(subject, account);
      return (await jira.mayView(subject.key, account)) ? 'yes' : 'no';
    });

  async function accessToPage({ id, container }: Subject, account: AccountId): Promise<Access> {
    const [restrictions, space, active] = await Promise.all([
      restrictionsOn(id),
      lists.allowedIn(container, 'read-space'),
      accounts.activeOf([account], MAX_AGE_MS),
    ]);
    if (active.get(account) !== true) return 'no';
    const isIn = await membership(account, [...restrictions, space]);
    if (!restrictions.every(isIn)) return 'no';
    // A role can let in people whom Confluence does not name.
    return isIn(space) ? 'yes' : 'unknown';
  }

  /** Whether all who see its project or space see the subject too. */
  const isOpen = async (subject: Subject): Promise<boolean> => {
    const access = await answered(async () => {
      if (subject.kind === 'page') return (await restrictionsOn(subject.id)).length > 0 ? 'no' : 'yes';
      const found = await jira.workItemAsApp(subject.id, ['security']);
      return found === undefined || (found.fields.security ?? null) !== null ? 'no' : 'yes';
    });
    return access === 'yes';
  };

  async function membership(
    account: AccountId,
    all: readonly ViewRestriction[],
  ): Promise<(one: ViewRestriction) => boolean> {
    const isNamed = ({ users }: ViewRestriction) => users.includes(account);
    if (all.every(isNamed)) return isNamed;
    const groups = new Set(await lists.groupsOf(account));
    return (one) => isNamed(one) || one.groups.some((group) => groups.has(group));
  }

  return { accessOf, isOpen };
}

/** A refusal to tell is `unknown`. While the product does not respond, the caller has to wait. */
async function answered(ask: () => Promise<Access>): Promise<Access> {
  try {
    return await ask();
  } catch (error) {
    if (error instanceof PermanentError) return 'unknown';
    throw error;
  }
}

export type SubjectAccess = ReturnType<typeof createSubjectAccess>;
