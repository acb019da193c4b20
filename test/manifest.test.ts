import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import type { RestOperation } from '../sandbox/atlassian/rest';
import { CONFLUENCE_OPERATIONS } from '../sandbox/confluence/operations';
import { HOSTED_MODULES, NOT_HOSTED, parseManifest, readManifest } from '../sandbox/forge/manifest';
import { scopesFor } from '../sandbox/forge/product-events';
import { JIRA_OPERATIONS } from '../sandbox/jira/operations';
import { type Caller, POINTS_HEADER, type Twin } from '../sandbox/twin';
import { SEARCH_PROPERTY } from '../src/approvals/notify/subject/state-property';
import { readConfig } from '../src/base/config';
import { ENTITIES, type ProductApi, type ProductRequest } from '../src/base/ports';
import { toAccountId } from '../src/base/shared/brand';
import { document, paragraph, text } from '../src/clients/atlassian/adf';
import { type Confluence, createConfluence } from '../src/clients/atlassian/confluence/confluence';
import { createJira, type Jira } from '../src/clients/atlassian/jira/jira';
import { operationOf } from '../src/clients/atlassian/operations';
import { pointsOf } from '../src/clients/atlassian/points';
import { providerOf } from '../src/clients/mail/mail-api';
import { MAIL_PROVIDERS } from '../src/clients/mail/mail-settings';
import { ADA, APP_FIELDS, app, BEN, openConfluence, openJira, person } from './support/atlassian-twins';

const manifest = readManifest();
const raw = z
  .object({ modules: z.record(z.string(), z.array(z.looseObject({ key: z.string() }))) })
  .parse(parse(readFileSync('manifest.yml', 'utf8')));

type Price = { call: string; estimated: number; counted: number };

/** Records requests and forwards them to the twin, so that calls that make several requests can finish. */
function recordingApi(twin: Twin): { api: ProductApi; made: ProductRequest[]; prices: Price[] } {
  const made: ProductRequest[] = [];
  const prices: Price[] = [];
  const send = (caller: Caller) => async (request: ProductRequest) => {
    made.push(request);
    const { method, path, query = [], body } = request;
    const url = new URL(`https://site.example/${path.map(encodeURIComponent).join('/')}`);
    for (const [name, value] of query) url.searchParams.append(name, value);
    const sent = body === undefined ? {} : { body: JSON.stringify(body) };
    const response = await twin.fetch(new Request(url, { method, ...sent }), caller);
    const text = await response.text();
    const answer = {
      status: response.status,
      body: text.startsWith('{') || text.startsWith('[') ? JSON.parse(text) : undefined,
    };
    const counted = Number(response.headers.get(POINTS_HEADER));
    prices.push({ call: `${method} ${url.pathname}`, estimated: pointsOf(request, answer), counted });
    return answer;
  };
  return { api: { asApp: send(app), asUser: send(person(ADA)) }, made, prices };
}

async function recordingApis() {
  const wiki = openConfluence();
  wiki.confluence.setRoles(true);
  // Attachments are read only for a page that embeds one.
  const body = { representation: 'storage', value: '<ac:image><ri:attachment ri:filename="a.png" /></ac:image>' };
  await wiki.ask('PUT /wiki/api/v2/pages/50001', {
    id: '50001',
    status: 'current',
    title: 'Returns',
    body,
    version: { number: 2 },
  });
  return [recordingApi(openJira(undefined, { appFields: APP_FIELDS }).jira), recordingApi(wiki.confluence)] as const;
}

/** One call for each function of the client. A missing one is a compile error. */
type CallsOf<T> = { [Name in keyof T]: () => Promise<unknown> };

const someone = toAccountId(ADA);
const GROUP = '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01';
const TEXT = document(paragraph(...text('x')));

const jiraCalls = (jira: Jira): CallsOf<Jira> => ({
  fetchWorkItemAsUser: () => jira.fetchWorkItemAsUser('10001'),
  fetchWorkItemAsApp: () => jira.fetchWorkItemAsApp('10001'),
  fetchWorkItemWithHistory: () => jira.fetchWorkItemWithHistory('10001'),
  fetchChanges: () => jira.fetchChanges('10001', { startAt: 0, maxResults: 1 }),
  findAnyGroup: () => jira.findAnyGroup(),
  findAnyRole: () => jira.findAnyRole(),
  fetchOwnAccount: () => jira.fetchOwnAccount(),
  fetchSiteUrl: () => jira.fetchSiteUrl(),
  fetchSiteTitle: () => jira.fetchSiteTitle(),
  fetchTransitions: () => jira.fetchTransitions('10001'),
  transition: () => jira.transition('10001', '21'),
  fetchWorkflowStatuses: () => jira.fetchWorkflowStatuses('SHOP', '10001'),
  fetchOwnPermission: () => jira.fetchOwnPermission('EDIT_ISSUES', { issueId: '10001' }),
  fetchEditableFields: () => jira.fetchEditableFields('10001'),
  setField: () => jira.setField('10001', 'summary', 'x'),
  removeLabel: () => jira.removeLabel('10001', 'x'),
  addLabel: () => jira.addLabel('10001', 'x'),
  isWorkItemReadable: () => jira.isWorkItemReadable('10001'),
  fetchProperty: () => jira.fetchProperty('10001', 'k'),
  fetchProjectsByKey: () => jira.fetchProjectsByKey(['SHOP']),
  fetchProjectsById: () => jira.fetchProjectsById(['10000']),
  setAppProperty: () => jira.setAppProperty('k', {}),
  setAppField: () => jira.setAppField('10001', 'customfield_10900', 'Approved'),
  setProperty: () => jira.setProperty('10001', 'k', {}),
  addComment: () => jira.addComment('10001', TEXT, 'm'),
  findComment: () => jira.findComment('10001', 'm'),
  async editComment() {
    await jira.addComment('10001', TEXT, 'edited');
    return jira.editComment('10001', (await jira.findComment('10001', 'edited'))?.id ?? '', TEXT.content);
  },
  hasComment: () => jira.hasComment('10001', 'm'),
  notify: () => jira.notify('10001', toAccountId(BEN), { subject: 'x', text: 'x', html: 'x' }),
  fetchEmails: () => jira.fetchEmails([someone]),
  fetchProfiles: () => jira.fetchProfiles([someone]),
  searchAccounts: () => jira.searchAccounts('ada'),
  mayBrowseUsers: () => jira.mayBrowseUsers(),
  mayReadGroups: () => jira.mayReadGroups(),
  mayReadRoles: () => jira.mayReadRoles(),
  mayView: () => jira.mayView('SHOP-1', someone),
  mayBrowse: () => jira.mayBrowse('SHOP', someone),
  countMatches: () => jira.countMatches('id in (10001)'),
  countWorkItems: () => jira.countWorkItems({ as: 'asUser', ids: ['10001'] }),
  isBrowsedAsWhole: () => jira.isBrowsedAsWhole('SHOP'),
  countProjects: () => jira.countProjects(),
  listProjects: () => jira.listProjects('asUser', { limit: 10 }),
  hasLicense: () => jira.hasLicense(someone),
  fetchUserGroups: () => jira.fetchUserGroups(someone),
  findPeople: () => jira.findPeople('ada'),
  fetchGroupMembers: () => jira.fetchGroupMembers(GROUP, 10),
  countGroupMembers: () => jira.countGroupMembers(GROUP),
  hasGroup: () => jira.hasGroup(GROUP),
  fetchRoleActors: () => jira.fetchRoleActors('SHOP', '10101'),
  isOtherAdmin: () => jira.isOtherAdmin(someone),
  isAdmin: () => jira.isAdmin(),
  fetchAdministeredProjects: () => jira.fetchAdministeredProjects(['10000']),
  fetchProjectPermissions: () => jira.fetchProjectPermissions('10000'),
  isProjectAdmin: () => jira.isProjectAdmin('SHOP'),
  findGroups: () => jira.findGroups('a'),
  findProjects: () => jira.findProjects('a'),
  fetchProjectRoles: () => jira.fetchProjectRoles('SHOP'),
  fetchFields: () => jira.fetchFields(),
  fetchFieldsAsApp: () => jira.fetchFieldsAsApp(),
  fetchWorkItems: () => jira.fetchWorkItems(['10001'], ['summary']),
  searchWorkItems: () => jira.searchWorkItems({ jql: 'project = SHOP', fields: ['summary'], limit: 1 }),
  isAssignable: () => jira.isAssignable('SHOP', someone),
  assign: () => jira.assign('10001', someone),
  fetchMissingPermissions: () => jira.fetchMissingPermissions('SHOP'),
  fetchProject: () => jira.fetchProject('SHOP'),
  fetchStatuses: () => jira.fetchStatuses('SHOP'),
  fetchQueryErrors: () => jira.fetchQueryErrors(['component = Cart']),
  fetchPriorities: () => jira.fetchPriorities(),
  fetchHighestPriority: () => jira.fetchHighestPriority(),
  fetchOwnLanguage: () => jira.fetchOwnLanguage('asApp'),
  fetchSiteLanguage: () => jira.fetchSiteLanguage(),
  fetchUserLanguage: () => jira.fetchUserLanguage(someone),
  fetchFieldValues: () => jira.fetchFieldValues('status', 'de-DE'),
  fetchWorkItemRights: () => jira.fetchWorkItemRights('1'),
  fetchWorkItemsAsUser: () => jira.fetchWorkItemsAsUser(['1'], ['summary']),
  fetchRoutingFields: () => jira.fetchRoutingFields(),
});

const confluenceCalls = (confluence: Confluence): CallsOf<Confluence> => ({
  fetchPageAsUser: () => confluence.fetchPageAsUser('50001'),
  fetchPageTitleAsUser: () => confluence.fetchPageTitleAsUser('50001'),
  fetchPageLocationAsUser: () => confluence.fetchPageLocationAsUser('50001'),
  fetchPageAsApp: () => confluence.fetchPageAsApp('50001'),
  fetchPageAtVersion: () => confluence.fetchPageAtVersion('viewer', '50001', {}),
  fetchPageAttachments: () => confluence.fetchPageAttachments('viewer', '50001'),
  fetchPageLabels: () => confluence.fetchPageLabels('app', '50001'),
  fetchPageCollaborators: () => confluence.fetchPageCollaborators('50001', 1),
  fetchPageVersionTime: () => confluence.fetchPageVersionTime('50001', 1),
  fetchPageVersions: () => confluence.fetchPageVersions('50001'),
  addPageLabel: () => confluence.addPageLabel('50001', 'x'),
  removePageLabel: () => confluence.removePageLabel('50001', 'x'),
  addPageComment: () => confluence.addPageComment({ id: '50001', url: 'https://site.example/wiki/50001' }, TEXT, 'm'),
  hasPageComment: () => confluence.hasPageComment('50001', 'm'),
  findPageComment: () => confluence.findPageComment('50001', 'm'),
  editPageComment: () => confluence.editPageComment({ id: '60001', version: 1, blocks: [], mentioned: [] }, []),
  isPageReadable: () => confluence.isPageReadable('50001'),
  fetchPageProperty: () => confluence.fetchPageProperty('50001', 'k'),
  setPageProperty: () => confluence.setPageProperty('50001', 'k', {}),
  mayRead: () => confluence.mayRead('50001', someone),
  mayEdit: () => confluence.mayEdit('50001', someone),
  fetchCreatableTypes: () => confluence.fetchCreatableTypes('1'),
  fetchSpaceId: () => confluence.fetchSpaceId('50001'),
  isAdmin: () => confluence.isAdmin(),
  fetchLicense: () => confluence.fetchLicense(someone),
  fetchViewRestrictions: () => confluence.fetchViewRestrictions('50001'),
  listSpaces: () => confluence.listSpaces({ type: 'global' }),
  isConnected: () => confluence.isConnected(),
  findPeople: () => confluence.findPeople('be'),
  fetchPermissionHolders: () => confluence.fetchPermissionHolders('40001'),
  administers: () => confluence.administers('1'),
  findSpaces: () => confluence.findSpaces('id', ['1', '2']),
  findSpace: () => confluence.findSpace('id', '1'),
  isSpaceAdmin: () => confluence.isSpaceAdmin('POL'),
  searchPages: () => confluence.searchPages({ cql: 'label in ("policy")', limit: 1 }),
  searchPagesAsUser: () => confluence.searchPagesAsUser({ cql: 'label in ("policy")', limit: 1 }),
  fetchRecentPages: () => confluence.fetchRecentPages(1),
  fetchSpaceAsUser: () => confluence.fetchSpaceAsUser('40001'),
  findSpacesAsUser: () => confluence.findSpacesAsUser('Pol', 5),
  fetchSpacesAsUser: () => confluence.fetchSpacesAsUser({ keys: 'POL' }),
  fetchPageTitlesAsUser: () => confluence.fetchPageTitlesAsUser(['50001', '50002']),
  fetchPagesAsUser: () => confluence.fetchPagesAsUser(['50001', '50002']),
  fetchSpacePagesAsUser: () => confluence.fetchSpacePagesAsUser('40001', { limit: 2 }),
  findPagesOnSiteAsUser: () => confluence.findPagesOnSiteAsUser('policy', 2),
  findPagesAsUser: () => confluence.findPagesAsUser('POL', 'policy', { limit: 2 }),
  countPagesAsUser: () => confluence.countPagesAsUser('POL', ['50001']),
});

async function neededFor(
  calls: Readonly<Record<string, () => Promise<unknown>>>,
  made: readonly ProductRequest[],
  operations: Readonly<Record<string, RestOperation>>,
): Promise<readonly string[]> {
  for (const [name, call] of Object.entries(calls)) {
    await expect(call(), name).resolves.not.toThrow();
  }
  return made.flatMap((request) => scopesOf(request, operations));
}

/** Returns an operation's granular scopes if it has any, because they grant less than the classic ones. */
function scopesOf(
  { method, path }: ProductRequest,
  operations: Readonly<Record<string, RestOperation>>,
): readonly string[] {
  const operation = Object.entries(operations).find(([name]) => {
    const pattern = name.replace(/\{[^}]+\}/g, '[^/]+');
    return new RegExp(`^${pattern}$`).test(`${method} /${path.join('/')}`);
  });
  if (operation === undefined) throw new Error(`no operation for ${method} /${path.join('/')}`);
  return operation[1].granular ?? operation[1].scopes;
}

/** The front end looks up people's names in Confluence directly. Its Jira requests need no additional scopes. */
const FRONT_END_SCOPES = ['read:confluence-user'];

describe('manifest.yml', () => {
  it.each(['index', 'from-slack', 'sweep'])('names exactly the handlers that src/%s.ts exports', (file) => {
    const source = readFileSync(`src/${file}.ts`, 'utf8');
    const exported = [...source.matchAll(/export \{([^}]+)\}/g)].flatMap(([, names = '']) =>
      names.split(',').map((name) => name.trim()),
    );

    const named = manifest.functions.flatMap(({ handler }) =>
      handler.startsWith(`${file}.`) ? [handler.slice(file.length + 1)] : [],
    );

    expect(named.toSorted()).toEqual(exported.filter(Boolean).toSorted());
  });

  it('has only modules that the sandbox either hosts or explains as unsupported', () => {
    const types = Object.keys(raw.modules);

    expect(types.filter((type) => !HOSTED_MODULES.includes(type) && !(type in NOT_HOSTED))).toEqual([]);
  });

  it('uses every function in a module, and gives every module a unique key', () => {
    const used = JSON.stringify(Object.entries(raw.modules).filter(([type]) => type !== 'function'));
    const keys = Object.values(raw.modules).flatMap((modules) => modules.map(({ key }) => key));

    expect(manifest.functions.filter(({ key }) => !used.includes(`"${key}"`))).toEqual([]);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('requests exactly the scopes that Baton’s calls and event subscriptions need', async () => {
    const [jira, confluence] = await recordingApis();

    const needed = new Set([
      'storage:app',
      'report:personal-data',
      ...manifest.triggers.flatMap(({ events }) => events.flatMap(scopesFor)),
      ...FRONT_END_SCOPES,
      ...(await neededFor(jiraCalls(createJira(jira.api)), jira.made, JIRA_OPERATIONS)),
      ...(await neededFor(confluenceCalls(createConfluence(confluence.api)), confluence.made, CONFLUENCE_OPERATIONS)),
    ]);

    expect(manifest.scopes.toSorted()).toEqual([...needed].toSorted());
  });

  it('allows exactly the hosts that Baton calls', () => {
    const { slackApiUrl, slackResponseOrigins } = readConfig({});
    const mailServices = MAIL_PROVIDERS.map((provider) => providerOf({ provider }).url);

    const called = new Set([slackApiUrl, ...slackResponseOrigins, ...mailServices].map((url) => new URL(url).hostname));

    expect(manifest.egress.toSorted()).toEqual([...called].toSorted());
  });

  it('allocates enough memory for a quick cold start to functions that Slack waits on', () => {
    const awaited = raw.modules.function?.filter(({ handler }) => String(handler).startsWith('from-slack.'));

    expect(new Set(awaited?.map(({ runtime }) => Object(runtime).memoryMB))).toEqual(new Set([1024]));
  });

  it('has an admin page that Jira lists, and a panel that appears without being added', () => {
    const listed = raw.modules['jira:adminPage']?.filter((each) => !each.useAsConfig && !each.useAsGetStarted);

    expect(listed).toHaveLength(1);
    expect(raw.modules['jira:issueContext']).toHaveLength(1);
  });

  it('lets Baton control the title and margins of every full page', () => {
    const pages = manifest.ui.filter(({ place }) => place === 'site' || place === 'project');

    expect(pages.filter(({ layout }) => layout !== 'blank')).toEqual([]);
  });

  it('indexes the page property that Baton writes, under a key without a hyphen', () => {
    const text = readFileSync('manifest.yml', 'utf8');

    expect(manifest.contentProperties).toMatchObject([{ propertyKey: SEARCH_PROPERTY, values: [{ path: 'state' }] }]);
    expect(() => parseManifest(text.replace(SEARCH_PROPERTY, 'baton-approval'))).toThrow('underscores');
  });

  it('opens only the portal and the macro to people without a license', () => {
    expect(
      manifest.ui
        .filter(({ unlicensedAccess }) => unlicensedAccess)
        .map(({ key, unlicensedAccess }) => [key, unlicensedAccess]),
    ).toEqual([
      ['portal-request', ['customer', 'unlicensed']],
      ['sign-offs', ['unlicensed', 'anonymous']],
    ]);
  });

  it('leaves licensing off, because Forge installs a licensed app only from the Marketplace', () => {
    expect(manifest.hasLicensing).toBe(false);
  });

  it('declares the outputs that Automation offers to later steps', () => {
    const action = { outputs: { approvalId: {}, state: {} }, outputContext: { entityName: 'approval' } };
    const route = { outputs: { assignmentId: {}, state: {} }, outputContext: { entityName: 'assignment' } };

    expect(raw.modules.action).toMatchObject([action, action, action, route]);
  });

  it('declares exactly the entities and indexes that the stores use', () => {
    const storage = z
      .object({
        entities: z.array(z.object({ name: z.string(), indexes: z.array(z.object({ name: z.string() })).default([]) })),
      })
      .parse(manifest.storage);
    const declared = storage.entities.flatMap(({ name, indexes }) => indexes.map((index) => `${name}/${index.name}`));
    const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts'))
      .map((path) => readFileSync(`src/${path}`, 'utf8'));

    // An index belongs to the entity named just before it, or else to the first entity in its file. Every entity has
    // `by-key`.
    const asked = sources.flatMap((source) => {
      const entity = /(?:entity: |ENTITY = )'(\w+)'/.exec(source)?.[1];
      const indexes = [...source.matchAll(/(?:entity: '([\w-]+)',\s+index: )?'(by-(?!key')[\w-]+)'/g)];
      return entity === undefined ? [] : indexes.map(([, own = entity, index]) => `${own}/${index}`);
    });

    expect(ENTITIES.toSorted()).toEqual(storage.entities.map(({ name }) => name).toSorted());
    expect([...new Set(asked)].toSorted()).toEqual(declared.toSorted());
  });
});

it('estimates the same points as the sandbox counts for every Jira and Confluence call', async () => {
  const [jira, confluence] = await recordingApis();

  for (const call of Object.values(jiraCalls(createJira(jira.api)))) await call();
  for (const call of Object.values(confluenceCalls(createConfluence(confluence.api)))) await call();

  const prices = [...jira.prices, ...confluence.prices];
  expect(prices.filter(({ estimated, counted }) => estimated !== counted)).toEqual([]);
  expect(prices.some(({ counted }) => counted > 3)).toBe(true);
});

it('has every Jira and Confluence call in the table of operations, which the site check covers', async () => {
  const [jira, confluence] = await recordingApis();

  for (const call of Object.values(jiraCalls(createJira(jira.api)))) await call();
  for (const call of Object.values(confluenceCalls(createConfluence(confluence.api)))) await call();

  expect(jira.made.filter((request) => !operationOf('jira', request))).toEqual([]);
  expect(confluence.made.filter((request) => !operationOf('confluence', request))).toEqual([]);
});
