import { createHmac } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { parseDraftFile } from '../../../src/approvals/schema/definition-draft';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { openApi } from '../../support/api-client';
import { type Checkout, openCheckout } from '../../support/checkout';
import { accepted, TEAM } from '../../support/story';

const empty = (count: number) => Array(count).fill({});
const nestedText = (depth: number) => `${'{"of":'.repeat(depth)}1${'}'.repeat(depth)}`;
const nested = (depth: number): unknown => JSON.parse(nestedText(depth));
const manyKeys = Object.fromEntries(Array.from({ length: 20_000 }, (_, index) => [`k${index}`, 0]));

let story: Checkout;
beforeAll(async () => {
  story = await openCheckout();
});

describe('a call', () => {
  const table = (rules: unknown) => ({ space: 'SHOP', version: 1, table: { rules } });
  const inItem = (value: object) => ({ item: { kind: 'pool', name: 'A', value } });

  it.each([
    ['routing/save', 'at most 200 entries', table(empty(100_000))],
    ['routing/save', 'at most 200.', table(empty(5_000))],
    ['routing/check', 'at most 32 levels deep', table([{ when: nested(1_000) }])],
    ['routing/test', 'at most 30,000 values', table(Array(4).fill({ skills: empty(9_000) }))],
    ['pools/save', 'at most 200 entries', { pool: { people: empty(100_000) } }],
    ['pools/save', 'at most 200 members', { pool: { people: empty(5_000) } }],
    ['definitions/save', 'at most 50 entries', { definition: { steps: empty(100_000) } }],
    ['definitions/save', 'at most 32 levels deep', { definition: nestedText(50_000) }],
    ['definitions/save', 'at most 10,000 entries', { definition: manyKeys }],
    ['templates/import', 'at most 32 levels deep', { json: nestedText(50_000), isDryRun: true }],
    ['site/preview', 'at most 32 levels deep', inItem({ hours: nested(1_000) })],
    ['site/import', 'at most 10,000 entries', inItem({ people: empty(100_000) })],
    ['notifications/replay', 'at most 10,000 entries', { keys: empty(100_000) }],
  ] as const)('to %s is refused with "%s"', async (name, limit, payload) => {
    const answer = await story.admin(name, payload);

    expect(answer).toMatchObject({ ok: false, error: expect.stringContaining(limit) });
    expect(JSON.stringify(answer).length).toBeLessThan(500);
  });

  it('with an oversized calendar names the limit', async () => {
    const poolId = accepted(await story.admin('pools/list')).pools[0]?.id;

    const answer = await story.admin('schedule/preview-import', { poolId, text: 'BEGIN:'.repeat(80_000) });

    expect(answer).toMatchObject({ ok: false, error: expect.stringContaining('400 KB') });
  });
});

describe('a file that the page reads', () => {
  const siteFile = (items: string) => `{"baton":"site","format":1,"items":${items}}`;

  it.each([
    ['at most 32 levels deep', `[{"kind":"pool","name":"A","value":${nestedText(50_000)}}]`],
    ['at most 2,000 entries', JSON.stringify(empty(100_000))],
    ['at most 10,000 entries', JSON.stringify([{ kind: 'pool', name: 'A', value: {}, names: manyKeys }])],
  ])('is refused as a site file with "%s"', (limit, items) => {
    expect(parseSiteFile(siteFile(items))).toEqual({ ok: false, error: expect.stringContaining(limit) });
  });

  it('is refused as a definition if it is nested too deeply', () => {
    expect(parseDraftFile(nestedText(50_000))).toMatchObject({
      error: [{ problem: expect.stringContaining('at most 32 levels deep') }],
    });
  });
});

it('refuses a deeply nested request to the web API', async () => {
  const api = await openApi(story);

  const { outcome, error } = await api.post('/v1/approvals', { subject: nested(1_000) });

  expect([outcome, error?.message]).toEqual(['400 no-json', expect.stringContaining('at most 32 levels deep')]);
});

it.each([
  [
    'at most 10,000 entries',
    `{"type":"event_callback","team_id":"${TEAM}","authorizations":[${Array(250_000).fill(0)}]}`,
  ],
  ['at most 32 levels deep', nestedText(50_000)],
])('refuses a signed event from Slack with "%s"', async (limit, body) => {
  const { sandbox } = story;
  const url = sandbox.state().webTriggers.find(({ moduleKey }) => moduleKey === 'slack-events')?.url ?? '';
  const timestamp = String(Math.floor(sandbox.clock.now() / 1_000));
  const signature = createHmac('sha256', sandbox.signingSecret).update(`v0:${timestamp}:${body}`).digest('hex');
  const headers = { 'x-slack-request-timestamp': timestamp, 'x-slack-signature': `v0=${signature}` };

  const answer = await sandbox.webTrigger(url, { headers, body });

  expect([answer.status, await answer.text()]).toEqual([413, expect.stringContaining(limit)]);
});
