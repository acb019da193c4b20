import type { Place } from '../../support/story';
import { VAULT } from '../cast';
import type { Person, Site } from './site';

function readersOf({ sandbox }: Site, { kind, id }: Place): readonly string[] {
  if (kind === 'work-item') return sandbox.jira.workItem(id)?.readers ?? [];
  const page = sandbox.confluence.page(id);
  return page === undefined || page.status === 'trashed' ? [] : page.readers;
}

export const canOpen = (site: Site, accountId: string, place: Place): boolean =>
  readersOf(site, place).includes(accountId);

/** A page's readers can change its restrictions. A security level or a space's permissions take an admin. */
export function takesAdminToAdmit({ sandbox: { confluence } }: Site, newcomer: string, { kind, id }: Place): boolean {
  return kind === 'work-item' || !confluence.canSeeSpace(confluence.page(id, [])?.spaceId ?? '', newcomer);
}

/** Gives one account access in Jira or Confluence, if it lacks that and `by` can give it. Returns whether they did. */
export function admit(site: Site, by: Person, newcomer: string, place: Place): boolean {
  const { jira, confluence } = site.sandbox;
  if (canOpen(site, newcomer, place) || !canOpen(site, by.accountId, place)) return false;
  if (takesAdminToAdmit(site, newcomer, place) && !by.admin) return false;

  if (by.admin) administerVault(site, by, place, [newcomer]);
  if (place.kind === 'work-item') showProject(site, newcomer, place);
  const product = place.kind === 'page' ? confluence : jira;
  if (!canOpen(site, newcomer, place))
    product.restrict(place.id, { users: [...readersOf(site, place), newcomer] }, by.accountId);
  site.story.tell(`${by.name} lets ${newcomer} open ${place.kind} ${place.id}`);
  return true;
}

function showProject({ sandbox: { jira } }: Site, newcomer: string, { id }: Place): void {
  const project = jira.directory().projects.find(({ key }) => jira.workItem(id, [])?.key.startsWith(`${key}-`));
  if (!project?.hiddenFrom?.includes(newcomer)) return;
  jira.hideProject(
    project.key,
    project.hiddenFrom.filter((each) => each !== newcomer),
  );
}

/** One space has few readers and no admin. If the page is there, the site's admin takes that permission. */
export function administerVault(
  site: Site,
  admin: Person,
  { kind, id }: Place,
  newReaders: readonly string[] = [],
): void {
  const { confluence } = site.sandbox;
  if (kind !== 'page' || confluence.page(id, [])?.spaceId !== VAULT.id) return;
  const users = site.colleagues
    .map(({ accountId }) => accountId)
    .filter((account) => newReaders.includes(account) || confluence.canSeeSpace(VAULT.id, account));
  confluence.restrictSpace(VAULT.id, { users, admins: [admin.accountId] });
}
