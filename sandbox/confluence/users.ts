import { z } from 'zod';
import { type Account, drawAvatar } from '../atlassian/people';
import type { RestCall } from '../atlassian/rest';
import { readJson, refuseV1 } from './errors';
import type { ConfluenceHandlers, ConfluenceSite } from './site';

const MAX_IDS = 200;
const accounts = z.looseObject({ accountIds: z.array(z.string()).min(1).max(250) });

const NAME_QUERY = /^user\.fullname\s*~\s*"([^"\\]+)"$/;

export function userHandlers({ people, store, siteUrl, clock }: ConfluenceSite) {
  const show = (account: Account) => showUserV1(account, siteUrl);

  /** Real sites have reported the caller's admin rights as another person's, and the app can be an admin. */
  function showExpanded(account: Account, { actor, query }: RestCall) {
    if (!query.get('expand')?.split(',').includes('operations')) return show(account);
    const license = store.licenseOf(account);
    const allowed = license === 'none' ? [] : ['use', ...(actor.admin || actor.type === 'app' ? ['administer'] : [])];
    const operations = allowed.map((operation) => ({ operation, targetType: 'application' }));
    return { ...show(account), operations, isExternalCollaborator: license === 'guest' };
  }

  const showV2 = ({ accountId, type, name, active }: Account) => ({
    displayName: name,
    publicName: name,
    accountId,
    accountType: type,
    accountStatus: active ? 'active' : 'inactive',
    email: '',
    isExternalCollaborator: false,
    profilePicture: { path: `/wiki/aa-avatar/${accountId}`, isDefault: false },
  });

  const toResult = (account: Account) => ({
    user: show(account),
    title: account.name,
    excerpt: '',
    url: `/people/${account.accountId}`,
    breadcrumbs: [],
    entityType: 'user',
    iconCssClass: 'aui-icon content-type-profile',
    lastModified: new Date(clock.now()).toISOString(),
  });

  return {
    /** Lists licensed accounts, including apps. Guests can't search, and are left out by default. */
    'GET /wiki/rest/api/search/user': ({ actor, query }) => {
      if (store.licenseOf(actor) !== 'member') throw refuseV1(403, 'Not permitted to use Confluence');
      const cqlQuery = query.get('cql') ?? '';
      const wanted = cqlQuery === 'type=user' ? '' : NAME_QUERY.exec(cqlQuery)?.[1]?.toLowerCase();
      if (wanted === undefined) throw refuseV1(400, `Could not parse cql : ${cqlQuery}`);
      const found = people
        .all()
        .filter((each) => each.active && store.licenseOf(each) === 'member')
        .filter(({ name }) => ` ${name.toLowerCase()}`.includes(` ${wanted}`));
      const limit = Number(query.get('limit') ?? 25);
      const results = found.slice(0, limit).map(toResult);
      const page = { results, start: 0, limit, size: results.length, totalSize: found.length };
      const body = { ...page, cqlQuery, searchDuration: 1, _links: { base: `${siteUrl}/wiki` } };
      return { status: 200, body, points: 1 + 2 * results.length };
    },
    'GET /wiki/rest/api/user': (call) => {
      const accountId = call.query.get('accountId') ?? '';
      const account = people.find(accountId);
      if (account === undefined) throw refuseV1(404, `No user found with account id ${accountId}`);
      return { status: 200, body: showExpanded(account, call), points: 3 };
    },
    'POST /wiki/api/v2/users-bulk': (call) => {
      const { accountIds } = readJson(call, accounts);
      const results = [...new Set(accountIds)].flatMap((id) => people.find(id) ?? []).map(showV2);
      // Charged as a read, although it's a POST request.
      return { status: 200, body: { results, _links: { base: `${siteUrl}/wiki` } }, points: 1 + 2 * results.length };
    },
    'GET /wiki/rest/api/user/current': (call) => {
      const account = people.find(call.actor.accountId);
      if (account === undefined) throw refuseV1(403, 'Not permitted to use Confluence');
      return { status: 200, body: showExpanded(account, call), points: 3 };
    },
    'GET /wiki/rest/api/user/bulk': (call) => {
      const requested = call.query.getAll('accountId').flatMap((ids) => ids.split(','));
      const results = [...new Set(requested)]
        .slice(0, MAX_IDS)
        .flatMap((id) => people.find(id) ?? [])
        .map(show);
      const page = { results, start: 0, limit: MAX_IDS, size: results.length, _links: { base: `${siteUrl}/wiki` } };
      return { status: 200, body: page, points: 1 + 2 * results.length };
    },
  } satisfies Partial<ConfluenceHandlers>;
}

/** `email` is empty, as it is for accounts that hide their address. */
export function showUserV1({ accountId, type, name }: Account, siteUrl: string) {
  return {
    type: 'known',
    accountId,
    accountType: type,
    email: '',
    publicName: name,
    displayName: name,
    profilePicture: { path: drawAvatar(name), width: 48, height: 48, isDefault: false },
    isExternalCollaborator: false,
    _expandable: { operations: '', personalSpace: '' },
    _links: { self: `${siteUrl}/wiki/rest/api/user?accountId=${encodeURIComponent(accountId)}` },
  };
}
