import { z } from 'zod';
import type { ConfluenceTwin } from '../confluence/confluence';
import type { Faults } from '../faults';
import type { JiraTwin } from '../jira/jira';
import { REQUEST_TYPE } from '../jira/service-desk/catalog';
import { NotEmulatedError } from '../twin';
import type { World } from '../world/world';
import type { EgressGrants } from './egress-grants';
import type { Manifest, ModuleLocation, UiModule } from './manifest';
import { withoutPoints } from './product-calls';
import type { RealtimeStream } from './realtime-stream';
import type { AccountType, createResolvers } from './resolvers';
import { toSite } from './site';

/** The viewer and the content they have open. Both come from the frame's URL, so users can act as anyone. */
export type Viewer = {
  accountId: string;
  issueKey?: string;
  contentId?: string;
  /** `true` if the page is open in the editor. */
  isEditing?: string;
  project?: string;
  /** The key of a Confluence space. */
  spaceKey?: string;
  /** The transition whose validator is being configured. */
  transition?: string;
};

type Deps = {
  manifest: Manifest;
  resolvers: ReturnType<typeof createResolvers>;
  products: { jira: JiraTwin; confluence: ConfluenceTwin };
  world: World;
  egress: EgressGrants;
  realtime: RealtimeStream;
  faults: Pick<Faults, 'take'>;
  /** The inputs submitted in each automation action's form, by action key. */
  submitted: Map<string, unknown>;
};

export const bridgeCall = z.object({ cmd: z.string(), data: z.unknown().optional() });
const invocation = z.object({
  functionKey: z.string(),
  payload: z.unknown().optional(),
  metadata: z.undefined().optional(),
});
const productCall = z.object({
  product: z.enum(['jira', 'confluence']),
  restPath: z.string().startsWith('/'),
  fetchRequestInit: z.looseObject({
    method: z.string().optional(),
    body: z.string().nullish(),
    headers: z.array(z.tuple([z.string(), z.string()])).default([]),
  }),
  isMultipartFormData: z.literal(false),
});

const configuration = z.record(z.string(), z.unknown());
const ANONYMOUS = 'unidentified';
const MAX_CONFIGURATION = 32 * 1024;
const FULL_PAGES: readonly ModuleLocation[] = ['site', 'project', 'wiki', 'space'];

function transitionOf({ project, transition }: Viewer) {
  if (project !== undefined && transition !== undefined) return { project, transition };
  throw new Error('Add project and transition to the URL.');
}

function requireOpenTo({ place, unlicensedAccess }: UiModule, accountType: AccountType): void {
  if (accountType === 'licensed' || unlicensedAccess?.includes(accountType)) return;
  if (place === 'content') throw new Error('Confluence doesn’t show you this app.');
  if (place === 'portal' || accountType === 'customer') throw new Error('This page isn’t open to you.');
}

/** The @forge/bridge commands that need the host. `bridge-client.js` handles the others in the frame. */
export function createBridge({ manifest, resolvers, products, world, submitted, egress, faults, realtime }: Deps) {
  const isAdmin = (viewer: Viewer): boolean =>
    world.people.some(({ accountId, admin }) => accountId === viewer.accountId && admin);

  const personOf = (id: string) => products.jira.directory().people.find(({ accountId }) => accountId === id);

  function egressFor(viewer: Viewer): EgressGrants {
    if (!isAdmin(viewer)) throw new Error('Only administrators can manage egress.');
    return egress;
  }

  function setEgress(viewer: Viewer, data: unknown) {
    const fault = faults.take('egress:set', ['server-error']);
    if (fault?.kind === 'server-error') throw new Error(`Request failed with status ${fault.status ?? 500}`);
    return egressFor(viewer).set(data);
  }

  function extensionOf(module: UiModule, viewer: Viewer): Record<string, unknown> {
    switch (module.place) {
      case 'issue':
        return issueOf(module, viewer);
      case 'portal':
        return requestOf(viewer);
      case 'content':
        return module.type === 'macro' ? macroOf(viewer) : contentOf(viewer);
      case 'project':
        return projectOf(viewer);
      case 'site':
        return {};
      case 'wiki':
        return { location: addressOf(module, '') };
      case 'space':
        return spaceOf(module, viewer);
      case 'workflow':
        return workflowOf(module, viewer);
      case 'automation':
        return { data: { inputs: submitted.get(module.key) ?? {} } };
    }
  }

  /** The context in the new workflow editor: https://developer.atlassian.com/platform/forge/manifest-reference/modules/jira-workflow-validator/ */
  function workflowOf(module: UiModule, viewer: Viewer) {
    const rule = products.jira.validators(transitionOf(viewer)).find((each) => each.module === module.module);
    const saved = rule && { validatorConfig: JSON.stringify(rule.configuration) };
    return { isNewEditor: true, entryPoint: module.entryPoint, ...saved };
  }

  /** Stores the configuration that the page returned to the editor. */
  function configure(module: UiModule, viewer: Viewer, data: unknown): void {
    const where = transitionOf(viewer);
    if (!isAdmin(viewer) && !products.jira.ownsWorkflow(viewer.accountId, where))
      throw new Error('Only administrators can edit workflows.');
    const text = z.string().max(MAX_CONFIGURATION).parse(data);
    const rule = { module: module.module ?? module.key, configuration: configuration.parse(JSON.parse(text)) };
    const others = products.jira.validators(where).filter((each) => each.module !== rule.module);
    products.jira.setValidators(where, [...others, rule]);
  }

  /** Automation refuses inputs that the manifest doesn't declare. */
  function submit({ key }: UiModule, data: unknown): void {
    const declared = manifest.actions.find((action) => action.key === key)?.inputs ?? {};
    const inputs = configuration.parse(data);
    const unknown = Object.keys(inputs).find((name) => !Object.hasOwn(declared, name));
    if (unknown !== undefined) throw new Error(`manifest.yml has no input ${unknown}`);
    submitted.set(key, inputs);
  }

  /**
   * Jira and Confluence open the app only for people who can see the work item or page. A frame that is already open
   * can still call the app, so that Baton's own check is tested.
   */
  function requireReader({ place }: UiModule, { accountId, issueKey = '', contentId = '' }: Viewer): void {
    if (place === 'issue' && !products.jira.workItem(issueKey)?.readers.includes(accountId))
      throw new Error(`You can’t open ${issueKey}.`);
    // The sandbox treats every page as public, so that the macro can be seen anonymously.
    if (
      place === 'content' &&
      accountId !== ANONYMOUS &&
      !products.confluence.page(contentId)?.readers.includes(accountId)
    )
      throw new Error(`You can’t open the page ${contentId}.`);
  }

  function issueOf({ type }: UiModule, { issueKey = '' }: Viewer) {
    const item = products.jira.workItem(issueKey);
    if (item === undefined) throw new Error(`There is no work item ${issueKey}. Add issueKey to the URL.`);
    if (type === 'jira:issuePanel' && !item.hasPanel) throw new Error(`Add the panel to ${item.key} first.`);
    const project = products.jira.directory().projects.find(({ key }) => key === item.key.split('-')[0]);
    return {
      issue: { id: item.id, key: item.key, type: item.type },
      project: { id: project?.id, key: project?.key, type: 'software' },
    };
  }

  /** The portal names no work item ID. Anyone who is signed in counts as a participant, so that Baton's own check is tested. */
  function requestOf({ accountId, issueKey = '' }: Viewer) {
    if (!personOf(accountId)?.active) throw new Error('Log in to use the portal.');
    const item = products.jira.workItem(issueKey);
    if (item === undefined) throw new Error(`There is no request ${issueKey}. Add issueKey to the URL.`);
    return { portal: { id: 1 }, request: { key: item.key, typeId: Number(item.fields[REQUEST_TYPE] ?? 1) } };
  }

  function projectOf({ project: key = '' }: Viewer): Record<string, unknown> {
    const project = products.jira.directory().projects.find((each) => each.key === key);
    if (project === undefined) throw new Error(`There is no space ${key}. Add project to the URL.`);
    return { project: { id: project.id, key, type: 'software' } };
  }

  function contentOf({ contentId = '' }: Viewer) {
    const page = products.confluence.page(contentId);
    if (page === undefined) throw new Error(`There is no page ${contentId}. Add contentId to the URL.`);
    const space = products.confluence.spaces().find(({ id }) => id === page.spaceId);
    // Live docs are pages with this subtype.
    const subtype = page.kind === 'live' ? 'live' : null;
    const type = page.kind === 'blogpost' ? 'blogpost' : 'page';
    return { content: { id: page.id, type, subtype }, space: { id: page.spaceId, key: space?.key } };
  }

  /** A live doc is always being edited. https://developer.atlassian.com/platform/forge/manifest-reference/modules/macro/ */
  function macroOf(viewer: Viewer) {
    const shown = contentOf(viewer);
    const isEditing = viewer.isEditing === 'true' || shown.content.subtype === 'live';
    return { ...shown, isEditing, references: [], config: {} };
  }

  function accountTypeOf({ type, place }: UiModule, { accountId }: Viewer): AccountType {
    if (accountId === ANONYMOUS) return 'anonymous';
    if (personOf(accountId)?.type === 'customer') return 'customer';
    if (place === 'portal' && !products.jira.isLicensed(accountId)) return 'unlicensed';
    return type === 'macro' && !products.confluence.showsApp(accountId) ? 'unlicensed' : 'licensed';
  }

  /** Unlike Confluence, the sandbox opens a space's settings for all its readers, so that Baton's own check is tested. */
  function spaceOf(module: UiModule, { accountId, spaceKey: key = '' }: Viewer) {
    const space = products.confluence.spaces().find((each) => each.key === key);
    if (space === undefined || !products.confluence.canSeeSpace(space.id, accountId))
      throw new Error(`There is no space ${key}. Add spaceKey to the URL.`);
    const path = `/spaces/${key}${module.type === 'confluence:spaceSettings' ? '/settings' : ''}`;
    return { space: { id: space.id, key }, location: addressOf(module, path) };
  }

  /** https://developer.atlassian.com/platform/forge/manifest-reference/modules/confluence-space-settings/ */
  function addressOf({ route }: UiModule, path: string): string {
    const { url, appId, environmentId } = toSite(world.site, manifest.appId);
    return `${url}/wiki${path}/apps/${appId}/${environmentId}/${route}`;
  }

  /** A product shows the app's modules only to people who have that product. */
  function requireLicense({ type, place }: UiModule, { accountId }: Viewer): void {
    if (type.startsWith('jira:') && !products.jira.isLicensed(accountId))
      throw new Error('You don’t have access to Jira on this site.');
    if ((place === 'wiki' || place === 'space') && !products.confluence.showsApp(accountId))
      throw new Error('Confluence doesn’t show you this app.');
  }

  async function fetchProduct({ accountId }: Viewer, data: unknown) {
    const { product, restPath, fetchRequestInit } = productCall.parse(data);
    const { method = 'GET', body, headers } = fetchRequestInit;
    const request = new Request(`${world.site.url}${restPath}`, { method, headers, body: body || null });
    const caller = { type: 'user', accountId, scopes: manifest.scopes } as const;
    const response = withoutPoints(await products[product].fetch(request, caller));
    return {
      status: response.status,
      statusText: response.statusText,
      headers: Object.fromEntries(response.headers),
      body: await response.text(),
      isAttachment: false,
    };
  }

  return async (moduleKey: string, viewer: Viewer, { cmd, data }: z.infer<typeof bridgeCall>): Promise<unknown> => {
    const module = resolvers.findModule(moduleKey);
    const { accountId } = viewer;
    requireLicense(module, viewer);
    const accountType = accountTypeOf(module, viewer);
    requireOpenTo(module, accountType);
    const context = { extension: extensionOf(module, viewer), accountType };
    switch (cmd) {
      case 'invoke': {
        const { functionKey, payload } = invocation.parse(data);
        return await resolvers.invoke({ module: moduleKey, functionKey, payload, accountId, context });
      }
      case 'getContext':
        requireReader(module, viewer);
        return { ...resolvers.contextOf(module, { accountId, context }), theme: { colorMode: 'light' } };
      case 'createHistory':
        if (FULL_PAGES.includes(module.place)) return undefined;
        throw new Error('Only full pages have a history.');
      case 'subscribeRealtimeChannel':
        return realtime.subscribe(data);
      case 'submit':
        return submit(module, data);
      case 'configure':
        return configure(module, viewer, data);
      case '__permission__egressGet':
        z.strictObject({}).parse(data);
        return { results: egressFor(viewer).all() };
      case '__permission__egressSet':
        return { results: setEgress(viewer, data) };
      case '__permission__egressDeleteGroup':
        return egressFor(viewer).revoke(z.strictObject({ key: z.string() }).parse(data).key);
      case 'fetchProduct':
        if (module.place === 'portal') throw new Error('The portal can’t call Jira as its visitor.');
        return await fetchProduct(viewer, data);
      default:
        throw new NotEmulatedError(`bridge ${cmd}`);
    }
  };
}
