import type { Snapshot } from '../../../sandbox/documents';
import { createSandbox, type Sandbox } from '../../../sandbox/sandbox';
import { routingWorld } from '../../../sandbox/world/checkout';
import { accountId, person, type World } from '../../../sandbox/world/world';
import type { AdminApi, Answer, UserApi } from '../../../src/app/contract';
import { openCheckout } from '../../support/checkout';
import {
  accepted,
  type Place,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
  storyOf,
  TEAM,
} from '../../support/story';
import { addWebhook } from '../../support/webhooks';

/**
 * A site on which work is open in every way that Baton asks. People are named by their lowercase first name. Ada is the
 * Jira admin, and Lena leads the pool. Dev is only in the second workspace, and Omar isn't in Slack.
 */

export type Api = Omit<UserApi, keyof AdminApi> & AdminApi;
export type ValueOf<Name extends keyof Api> = Extract<ReturnType<Api[Name]>, { ok: true }>['value'];

/** `name` is the text by which a message names the work item or page. */
export type Work = { readonly place: Place; readonly name: string };
export type OpenApproval = Work & { readonly id: string; readonly definitionId: string };

type OpenWork = {
  readonly pool: string;
  readonly approvals: Record<'direct' | 'elsewhere' | 'channel' | 'external' | 'ofSpace', OpenApproval>;
  readonly offer: Work;
  /** Sam is on call, and is being paged for it. */
  readonly incident: Work;
};

export type Site = Story &
  OpenWork & {
    /** Makes a call from the page that has it: as Ada, unless `by` names someone else. */
    send<Name extends keyof Api>(name: Name, input?: unknown, by?: string): Promise<Answer<ValueOf<Name>>>;
    /** Like `send`, but throws if the call is refused. */
    ask<Name extends keyof Api>(name: Name, input?: unknown, by?: string): Promise<ValueOf<Name>>;
  };

export const LEAD = accountId('lena');
export const RETAIL = 'T0RETAIL1';
export const SUPPLIER = 'signatory@supplier.example';
const IN_RELEASES = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
/** How often the incident is paged. */
export const PAGE_MINUTES = 4;

const ADA = accountId('ada');
const world: World = {
  ...routingWorld,
  people: [...routingWorld.people, person('omar', 'Omar Haddad')],
  workspaces: routingWorld.workspaces.map((workspace) => ({
    ...workspace,
    members: workspace.members.map((member) => ({ ...member, email: member.email.toLowerCase() })),
  })),
  spaces: routingWorld.spaces.map((space) => ({ ...space, admins: [ADA] })),
};

/** What Baton has of the Slack app. With only a pasted token, the second workspace isn't connected. */
type SlackApp = 'credentials' | 'pasted-token';

const built: Partial<Record<SlackApp, Promise<{ snapshot: Snapshot; work: OpenWork }>>> = {};

/** Builds the site once, and returns a copy of it. */
export async function openBusySite(app: SlackApp = 'credentials'): Promise<Site> {
  built[app] ??= buildSite(app);
  const { snapshot, work } = await built[app];
  const sandbox = await createSandbox({ from: snapshot, log: () => {} });
  return { ...storyOf(sandbox), ...work, ...callsOf(sandbox) };
}

/** Ada allows the app on Slack's consent page. Returns the input of `slack/claim`. */
export async function authorize({ sandbox, admin }: Story, team: string, user: string) {
  const { url, attempt, token } = accepted(await admin('slack/begin'));
  await sandbox.webTrigger(sandbox.slack.authorize(url, { team, user, allow: true }), { method: 'GET' });
  return { attempt, token };
}

async function buildSite(app: SlackApp): Promise<{ snapshot: Snapshot; work: OpenWork }> {
  const story = await openCheckout({ world });
  const { sandbox, pool } = story;
  const { ask } = callsOf(sandbox);

  if (app === 'credentials') {
    const { clientId, clientSecret, signingSecret } = sandbox.slack.app();
    await ask('slack/save-app', { clientId, clientSecret, signingSecret });
    await ask('slack/claim', await authorize(story, RETAIL, 'U0ADA0002'));
  }
  await ask('slack/confirm-channel', { teamId: TEAM, channel: RELEASES });
  await addWebhook(story);

  accepted(await story.editPool({ lead: LEAD }));
  const { space, table } = await ask('routing/get', { space: 'SHOP' });
  const rules = table?.rules.map((rule) => ({
    ...rule,
    acceptMinutes: rule.strategy === 'on-call' ? PAGE_MINUTES : 240,
  }));
  await ask('routing/save', { space: 'SHOP', version: space?.version, table: { rules } });

  const asks = { type: 'user', people: [accountId('dev'), accountId('omar')] };
  await story.define('Budget', [step([], { asks })]);
  await story.define('Announcement', [step(['ben', 'cleo'], { delivery: IN_RELEASES })]);
  await ask('space-definitions/save', { definition: { name: 'Handbook', steps: [step(['ben'])] } });

  async function start(definition: string, place: Place, name: string): Promise<OpenApproval> {
    const { id, definitionId } = await story.start(definition, { place });
    await story.settle(0.1);
    return { id, definitionId, place, name };
  }

  async function report(fields: object): Promise<Work> {
    const id = await story.createItem(ADA, { summary: 'Cart is empty', ...fields });
    await story.settle(0.5);
    return { place: { kind: 'work-item', id }, name: sandbox.jira.workItem(id)?.key ?? id };
  }

  const launch = await report({ project: { key: 'WARE' }, summary: 'Open the new dock' });
  const approvals = {
    direct: await start('Release approval', SHOP_1, 'SHOP-1'),
    elsewhere: await start('Budget', SHOP_2, 'SHOP-2'),
    channel: await start('Announcement', launch.place, launch.name),
    external: await start('Supplier contract', RETURN_POLICY, 'Return policy'),
    ofSpace: await start('Handbook', { kind: 'page', id: '50003' }, 'Travel and expenses'),
  };
  const offer = await report({});
  const incident = await report({ issuetype: { name: 'Bug' }, priority: { name: 'Highest' } });

  const snapshot = sandbox.snapshot();
  await sandbox.close();
  return { snapshot, work: { pool, approvals, offer, incident } };
}

function callsOf(sandbox: Sandbox): Pick<Site, 'send' | 'ask'> {
  const send: Site['send'] = async (functionKey, payload = {}, by = 'ada') => {
    const answer = await sandbox.invoke({ ...pageOf(functionKey, by), functionKey, payload, accountId: accountId(by) });
    // The cast is safe because the resolvers follow the contract that the front end compiles against.
    return answer as never;
  };
  return { send, ask: async (...call) => accepted(await send(...call)) };
}

function pageOf(call: string, by: string) {
  const inPolicies = { extension: { space: { id: world.spaces.find(({ key }) => key === 'POL')?.id, key: 'POL' } } };
  if (call.startsWith('space-definitions/')) return { module: 'space-definitions', context: inPolicies };
  if (/^(existing|space)\//.test(call)) return { module: 'space-approvals', context: inPolicies };
  return { module: by === 'ada' && !call.startsWith('all/') ? 'settings' : 'my-approvals' };
}
