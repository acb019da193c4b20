import { createHmac } from 'node:crypto';
import { expect } from 'vitest';
import { z } from 'zod';
import { clientWith } from '../../support/api-client';
import { whileRefused } from '../../support/failed-messages';
import { PEOPLE, step, TEAM } from '../../support/story';
import { DEPLOYS } from '../../support/webhooks';
import type { Site } from './site';
import { requestId, type Writes } from './write';

const { id } = DEPLOYS;
const TOKEN = { name: 'CI', scopes: ['approvals:read'], days: 30 };
const siteFile = z.object({ items: z.array(z.looseObject({ kind: z.string(), value: z.looseObject({}) })) });

async function exportItem({ ask }: Site, wanted: string) {
  return siteFile.parse(JSON.parse((await ask('site/export')).json)).items.find(({ kind }) => kind === wanted);
}

/** Starts one more approval, whose only approver is Ben. */
async function askBen(site: Site, more: Record<string, unknown> = {}) {
  const summary = 'Paint the floor';
  const workItem = await site.createItem(PEOPLE.ada.accountId, {
    project: { key: 'WARE' },
    summary,
  });
  const place = { kind: 'work-item', id: workItem } as const;
  await site.define('Facilities', [step(['ben'])], more);
  await site.start('Facilities', { place });
  return { place, countInSlack: () => site.requests('ben').filter(({ text }) => text.includes('WARE-2')).length };
}

/** Slack refuses a request, so it goes by email. */
async function askBenByEmail(site: Site) {
  site.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'missing_scope', times: 1 }]);
  return askBen(site);
}

const failedKeys = async ({ history }: Site): Promise<string[]> => (await history('dead')).map(({ key }) => key);

/** A test event arrives with a signature by each of these secrets. */
async function expectSignedWith({ ask, sandbox }: Site, webhook: string, secrets: readonly string[]): Promise<void> {
  await ask('webhooks/test', { id: webhook });
  const { headers = {}, body } = sandbox.receiver.all().at(-1) ?? {};
  const signed = `${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`;
  const sign = (secret: string): string =>
    `v1,${createHmac('sha256', Buffer.from(secret.replace('whsec_', ''), 'base64'))
      .update(signed)
      .digest('base64')}`;
  expect(headers['webhook-signature']?.split(' ')).toEqual(secrets.map(sign));
}

export const SITE_WRITES: Writes = {
  'api/add-token': {
    'a new token': (site) => ({
      input: { ...TOKEN, requestId },
      count: async () => (await site.ask('api/get')).tokens.length,
      async check({ secret }) {
        const client = clientWith(site, { url: (await site.ask('api/get')).url, secret });
        expect((await client.get('/v1/definitions')).outcome).toBe('200');
      },
    }),
  },
  'api/remove-token': {
    'the only token': async ({ ask }) => ({ input: { id: (await ask('api/add-token', TOKEN)).id } }),
  },

  'webhooks/create': {
    'a second webhook'(site) {
      const draft = { id: 'hook-2', name: 'Reports', url: 'https://reports.example/in', events: ['approval.settled'] };
      site.sandbox.egress.allow(draft.id, 'https://reports.example');
      return {
        input: { ...draft, requestId },
        count: async () => (await site.ask('webhooks/list')).webhooks.length,
        check: ({ secret }) => expectSignedWith(site, draft.id, [secret]),
      };
    },
  },
  'webhooks/replace-secret': {
    async 'one that the receiver still uses'(site) {
      const { secret: inUse } = await site.ask('webhooks/replace-secret', { id });
      return {
        input: { id, requestId },
        count: async () =>
          (await site.ask('settings/history')).rows.filter(({ what }) => what.endsWith('secret')).length,
        check: ({ secret }) => expectSignedWith(site, id, [secret, inUse]),
      };
    },
  },
  'webhooks/update': { 'another path': () => ({ input: { id, url: 'https://deploys.example/new' } }) },
  'webhooks/pause': { 'one with events to come': () => ({ input: { id, isPaused: true } }) },
  'webhooks/delete': { 'one with events to come': () => ({ input: { id } }) },
  'webhooks/test': {
    'a working receiver': ({ sandbox }) => ({
      input: { id },
      check: () => expect(JSON.stringify(sandbox.receiver.all())).toContain('webhook.tested'),
    }),
  },

  'notifications/replay': {
    async 'a request that reached no one'(site) {
      let count = (): number => 0;
      await whileRefused(site, async () => {
        count = (await askBen(site)).countInSlack;
      });
      const { rows } = await site.ask('notifications/preview-replay');
      // The requester's warning was refused too, and is needless once the request has arrived.
      return { input: { keys: rows.map(({ key }) => key) }, count, lost: 'notice' };
    },
  },
  'notifications/send-to-slack': {
    async 'a request that was emailed'(site) {
      const { countInSlack } = await askBenByEmail(site);
      const { rows } = await site.ask('notifications/preview-slack');
      return { input: { keys: rows.map(({ key }) => key) }, count: countInSlack };
    },
  },
  'notifications/resolve': {
    async 'an action that failed'(site) {
      await failLabel(site);
      return { input: { key: (await failedKeys(site))[0], choice: 'dismiss' } };
    },
  },
  'notifications/retry-action': {
    async 'an action that failed'(site) {
      const workItem = await failLabel(site);
      return {
        input: { key: (await failedKeys(site))[0] },
        count: () => site.sandbox.jira.workItem(workItem)?.labels.length ?? 0,
      };
    },
  },
  'health/dismiss-refusal': {
    async 'one that is over'(site) {
      await askBenByEmail(site);
      return { input: { team: TEAM, code: 'missing_scope' } };
    },
  },

  'site/import': {
    async 'a pool whose members are then at capacity'(site) {
      const pool = await exportItem(site, 'pool');
      const item = { ...pool, value: { ...pool?.value, capacity: 1 } };
      const announced = await site.ask('site/preview', { item });
      expect(announced.outcome).toBe('changed');
      return { input: { item }, check: (result) => expect(result).toEqual(announced) };
    },
    async 'a new pool'(site) {
      const pool = await exportItem(site, 'pool');
      return {
        input: { item: { ...pool, name: 'Night', value: { ...pool?.value, name: 'Night' } } },
        count: async () => (await site.ask('pools/list')).pools.length,
        isSuccess: ({ outcome }) => outcome !== 'blocked',
      };
    },
  },
  'retention/save': { 'the shortest time': () => ({ input: { days: 7 } }) },
  'site-check/run': { 'on open work': () => ({}) },
  'site-check/web-test': { 'a new link': () => ({}) },
};

/** Ben approves, and Jira refuses the label that follows. Returns the work item's ID. */
async function failLabel(site: Site): Promise<string> {
  const terms = { undoMinutes: 0, onApproved: [{ type: 'add-label', label: 'painted' }] };
  const { place } = await askBen(site, { terms });
  site.sandbox.faults.add([{ at: 'jira:PUT /rest/api/3/issue/{id}', kind: 'server-error', status: 400, times: 1 }]);
  await site.decide('ben', 'approve', { place });
  await site.settle(0.5);
  return place.id;
}
