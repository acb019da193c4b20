import { z } from 'zod';
import { accountId } from '../../../sandbox/world/world';
import { readJsonLines } from '../../stored/fixtures';
import { step, TEAM } from '../../support/story';
import { TOMS_SHIFT } from './routing-writes';
import { type Api, authorize, type Site, SUPPLIER } from './site';

/** The calls that have no case among the writes. */

// The cast is safe because a test compares all of these names with the declared calls.
const namesOf = (byPrefix: Record<string, readonly string[]>) =>
  Object.entries(byPrefix).flatMap(([prefix, names]) => names.map((name) => `${prefix}/${name}` as keyof Api));

/** The reads of admins and leads, including previews and exports. */
export const READS = namesOf({
  all: ['approvals', 'definitions', 'rights', 'spaces', 'times'],
  api: ['get'],
  approvals: ['corrected', 'history', 'stuck', 'without-access'],
  audit: ['export', 'export-more', 'exports', 'find', 'trace'],
  choices: ['fields', 'groups', 'profile-fields', 'projects', 'roles', 'spaces'],
  definitions: [
    'activity',
    'check',
    'closed-spaces',
    'dry-run',
    'export',
    'find-approvers',
    'for-workflow',
    'gallery',
    'get',
    'list',
    'names',
    'versions',
  ],
  direct: ['get'],
  existing: ['preview', 'progress'],
  health: ['batch', 'figures', 'license', 'names', 'permissions', 'products', 'services'],
  load: ['figures', 'now'],
  mail: ['get'],
  mechanism: ['get'],
  notifications: ['get', 'list', 'preview-replay', 'preview-slack', 'search', 'view'],
  people: ['attention', 'export', 'identify', 'search', 'settings'],
  person: ['approvals', 'get', 'places'],
  pools: ['channels', 'check', 'get', 'list', 'workspaces'],
  privacy: ['find-address', 'report'],
  reconciliation: ['get'],
  replacement: ['check', 'find', 'status'],
  retention: ['get'],
  routing: ['check', 'counts', 'get', 'held-back', 'preview-switch', 'spaces', 'test', 'test-setup', 'versions'],
  schedule: ['get', 'preview-import'],
  settings: ['history'],
  setup: ['check-client', 'contacts', 'get', 'me'],
  'site-check': ['get', 'report'],
  site: ['export', 'preview', 'usage'],
  slack: [
    'attempt',
    'channels',
    'channels-in-use',
    'check-back',
    'check-channel',
    'contacts',
    'get',
    'names',
    'open-requests',
  ],
  'space-definitions': [
    'activity',
    'channels',
    'check',
    'dry-run',
    'export',
    'find-approvers',
    'gallery',
    'get',
    'groups',
    'list',
    'roles',
    'space',
    'versions',
  ],
  'space-policy': ['get'],
  space: ['approvals', 'backfill', 'other-pages'],
  switches: ['list', 'preview'],
  templates: ['export', 'history', 'list', 'preview'],
  trial: ['get', 'suggest'],
  unrouted: ['count', 'preview', 'progress'],
  webhooks: ['check', 'list'],
});

/** What anyone reads or does for themselves, such as deciding. None of it is setup. */
export const OWN_CALLS = namesOf({
  absence: ['ask-to-cover', 'duties', 'hand-over'],
  approvals: [
    'act',
    'decide',
    'done',
    'get',
    'inbox',
    'list',
    'preview',
    'requested',
    'retry-action',
    'sign-offs',
    'start',
    'visit',
    'withdraw',
  ],
  assignments: ['accepted', 'act', 'candidates', 'offers', 'pools', 'retry-write', 'view'],
  delegations: ['definitions', 'list', 'remove', 'save'],
  digest: ['get', 'save', 'turn-off'],
  inbox: ['watch'],
  link: ['enter', 'get', 'look', 'remove'],
  'own-mechanism': ['get', 'save'],
  panel: ['watch'],
  people: ['find'],
  'quiet-hours': ['save', 'turn-off'],
  site: ['pause'],
});

/** These reads need a long export, or a Jira space, so only their refusal is played. */
export const REFUSED_READS: readonly string[] = ['audit/export-more', 'space-definitions/find-approvers'];

const INPUTS = new Map(readJsonLines('../journeys/access/call-inputs.jsonl', z.tuple([z.string(), z.looseObject({})])));

/** Returns an input that the read accepts on the busy site. */
export async function readInputOf(name: keyof Api, site: Site): Promise<object> {
  const {
    pool,
    approvals: { direct, ofSpace },
  } = site;
  const ids: Record<string, string> = { definitions: direct.definitionId, 'space-definitions': ofSpace.definitionId };
  const real: Record<string, unknown> = {
    space: 'SHOP',
    project: 'SHOP',
    poolId: pool,
    approvalId: direct.id,
    definitionId: ofSpace.definitionId,
    address: SUPPLIER,
    to: accountId('tom'),
    id: ids[name.replace(/\/.*/, '')] ?? pool,
  };
  const valid = Object.entries(INPUTS.get(name) ?? {}).map(([member, value]) => [member, real[member] ?? value]);
  return { ...Object.fromEntries(valid), ...(await SPECIAL_INPUTS[name]?.(site)) };
}

const definition = { name: 'Draft', steps: [step(['ben'])] };
const rules = ({ pool }: Site) => ({ table: { rules: [{ name: 'Everything', pool, strategy: 'round-robin' }] } });

const SPECIAL_INPUTS: { readonly [Name in keyof Api]?: (site: Site) => object | Promise<object> } = {
  'audit/trace': () => ({ text: 'SHOP-1' }),
  'definitions/dry-run': () => ({ definition, subject: { kind: 'work-item', id: 'SHOP-1' } }),
  'space-definitions/dry-run': ({ approvals }) => ({ definition, subject: approvals.external.place }),
  'load/now': ({ pool }) => ({ pool }),
  'load/figures': ({ pool }) => ({ pool }),
  'notifications/get': async ({ history }) => ({ key: (await history())[0]?.key }),
  'routing/check': rules,
  'routing/test': rules,
  'routing/test-setup': ({ pool }) => ({
    space: 'WARE',
    setup: { pool, rules: [{ name: 'Everything', strategy: 'least-loaded' }] },
    sample: undefined,
  }),
  'schedule/preview-import': () => ({ text: TOMS_SHIFT }),
  'slack/attempt': (site) => authorize(site, TEAM, 'U0ADA0001'),
  'templates/history': () => ({ id: 'approval.request' }),
  'templates/preview': () => ({ id: 'approval.request' }),
  'unrouted/count': () => ({ space: 'SHOP' }),
  'webhooks/check': () => ({ id: 'hook-2', url: 'https://reports.example/in', events: ['approval.settled'] }),
};
