import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { definitionParts } from '../../../src/approvals/schema/definition-contract';
import { poolDraft } from '../../../src/assignments/schema/pool-schema';
import { rotationDraft } from '../../../src/assignments/schema/schedule-schema';
import { tableDraft } from '../../../src/assignments/schema/table-schema';
import { setupDraft } from '../../../src/assignments/settings/setup/contract';
import { loadSchemas } from '../../stored/inputs';
import { memberPathsOf } from '../../stored/members';
import { wordsOf } from '../../support/slack-reading';
import { EVERYTHING, named, openSetupStory, type SetupStory } from '../../support/space-pool';
import { accepted, PEOPLE, type PersonName, RELEASES, SHOP_2, step, TEAM } from '../../support/story';

/**
 * A space's titles reach a channel only by the informed choice of someone who answers for that space. Ada is a Jira
 * admin, and Ben administers SHOP. Dev leads the site's pool IT, whose member is Cleo. Ada has confirmed #releases for
 * another use.
 */

const channel = { id: RELEASES, name: 'releases' };
const IN_RELEASES = { channel: { ...channel, workspace: TEAM } };
const delivery = { mode: 'channel', channel };
const TOLD = /Everyone (in|there).* can read the titles/;

let story: SetupStory;
let pools: { it: string; other: string };

beforeEach(async () => {
  story = await openSetupStory();
  accepted(await story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES }));
  const create = async (name: string, member: PersonName) =>
    accepted(await story.admin('pools/save', { pool: { name, lead: PEOPLE.dev.accountId, people: named(member) } })).id;
  pools = { it: await create('IT', 'cleo'), other: await create('Other', 'ben') };
});
afterEach(() => story.sandbox.close());

async function editPool(by: PersonName, changes: object, id = pools.it) {
  const { version, draft } = accepted(await story.admin('pools/get', { id }));
  return story.call(by, 'pools/save', { id, version, pool: { ...draft, ...changes } });
}

const tableWith = (rule: object): object => ({ rules: [{ ...EVERYTHING, ...rule }] });
const route = async (space: string, pool: string) =>
  accepted(await story.admin('routing/save', { space, version: 0, table: tableWith({ pool }) }));

/** SHOP-2 has no assignee, so it can be reassigned without a reason. An offer with one never goes to a channel. */
const offerShop2 = async (pool: string, by: PersonName) => {
  const input = {
    workItemId: SHOP_2.id,
    action: { type: 'reassign', pool },
    requestId: `request-${pool}`,
  };
  accepted(await story.call(by, 'assignments/act', input));
  await story.settle(1);
};

/** Where Cleo reads of work that is offered to her. */
const cleosOffers = (): readonly string[] =>
  story
    .messages('cleo')
    .filter((message) => wordsOf(message).startsWith('Work offered'))
    .map((message) => (message.channel === RELEASES ? 'channel' : 'direct'));

describe('the places that can hold a channel', () => {
  type Choose = (by: PersonName) => Promise<{ ok: boolean }>;

  const inDefinition =
    (parts: object): Choose =>
    (by) => {
      const scope = { type: 'chosen', projects: ['SHOP'] };
      const definition = { name: 'Release', scope, steps: [step(['cleo'])], ...parts };
      return story.admin('definitions/check', { definition }, by);
    };
  const withChannelInPool =
    (choose: Choose): Choose =>
    async (by) => {
      accepted(await editPool('ada', IN_RELEASES));
      return choose(by);
    };
  const inRule = (rule: () => object): Choose =>
    withChannelInPool((by) => story.call(by, 'routing/check', { space: 'SHOP', table: tableWith(rule()) }));

  /** Each returns the answer from which the chooser's page learns what to tell them. */
  const SETTINGS: Record<string, Choose> = {
    'definition steps.delivery.channel': inDefinition({ steps: [step(['cleo'], { delivery })] }),
    'definition terms.delivery.channel': inDefinition({ terms: { delivery } }),
    'definition terms.tell.channel': inDefinition({ terms: { tell: { channel } } }),
    'pool channel': (by) => editPool(by, IN_RELEASES),
    'table rules.pool': inRule(() => ({ pool: pools.it })),
    'table rules.fallbackPool': inRule(() => ({ pool: pools.other, fallbackPool: pools.it })),
    'setup pool': withChannelInPool(async (by) => {
      const setup = { pool: pools.it, rules: [EVERYTHING] };
      const tested = await story.call(by, 'routing/test-setup', { space: 'SHOP', setup });
      return tested.ok ? story.call(by, 'pools/list', { space: 'SHOP' }) : tested;
    }),
  };
  /** For these, the page or its dialog says who can read titles. */
  const FOR_JIRA_ADMINS = ['slack/set-channel', 'slack/confirm-channel', 'pools/confirm-channel'] as const;
  const CONNECT_NOTHING = [
    ...['slack/check-channel', 'slack/stop-channel', 'slack/shadow-channel'].map((name) => `${name} channel`),
    ...['view', 'search', 'preview-replay', 'preview-slack'].map((name) => `notifications/${name} channel`),
    ...['definitions/save', 'space-definitions/save'].map((name) => `${name} confirmsChannels`),
    'slack/save-settings commentsInChannels',
  ];

  it('are all listed here', async () => {
    const find = (pattern: RegExp, schemas: Iterable<readonly [string, z.ZodMiniType | undefined]>): string[] =>
      [...schemas].flatMap(([name, schema]) =>
        (schema ? memberPathsOf(schema) : []).filter((path) => pattern.test(path)).map((path) => `${name} ${path}`),
      );
    const definition = z.object(definitionParts);
    const settings = { definition, pool: poolDraft, table: tableDraft, rotation: rotationDraft, setup: setupDraft };

    // A setting that names a pool leads to that pool's channel.
    expect(new Set(find(/(channel|pool)\w*$/i, Object.entries(settings)))).toEqual(new Set(Object.keys(SETTINGS)));
    expect(new Set(find(/channel\w*$/i, await loadSchemas()))).toEqual(
      new Set([...FOR_JIRA_ADMINS.map((name) => `${name} channel`), ...CONNECT_NOTHING]),
    );
  });

  it.each(Object.entries(SETTINGS))(
    'refuse a lead, and tell an admin who can read titles: %s',
    async (_place, choose) => {
      expect(await choose('dev')).toMatchObject({ ok: false, error: expect.stringContaining('Jira admin') });
      expect(JSON.stringify(await choose('ada'))).toMatch(TOLD);
    },
  );

  it('leave the default channel and confirmations to Jira admins', async () => {
    for (const name of FOR_JIRA_ADMINS)
      expect(await story.admin(name, { teamId: TEAM, channel: RELEASES }, 'ben'), name).toMatchObject({ ok: false });
  });
});

describe('a pool of the site', () => {
  it('keeps a hidden space’s titles out of the channel that its lead wants, and still offers the work', async () => {
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);
    await route('SHOP', pools.it);

    const answer = await editPool('dev', IN_RELEASES);
    const summary = 'Close the accounts of the dismissed manager';
    await story.createItem(PEOPLE.ada.accountId, { project: { key: 'SHOP' }, summary });
    await story.settle(1);

    expect(cleosOffers()).toEqual(['direct']);
    expect(answer).toMatchObject({ field: 'channel', error: expect.stringContaining('Ask one') });
  });

  it('lets its lead keep or remove the channel, but not replace it', async () => {
    accepted(await editPool('ada', IN_RELEASES));
    expect(accepted(await editPool('dev', { capacity: 3 }))).toMatchObject({ draft: IN_RELEASES, warnings: [] });
    const another = { channel: { ...IN_RELEASES.channel, id: 'C0SHOPFLR' } };
    expect(await editPool('dev', another)).toMatchObject({ error: expect.stringContaining('Ask one') });
    expect(accepted(await editPool('dev', { channel: undefined })).draft?.channel).toBeUndefined();
  });

  it.each([
    ['SHOP', 'channel'],
    ['WARE', 'direct'],
  ])('that the rules of %s use offers reassigned work of SHOP by %s', async (space, where) => {
    accepted(await editPool('ada', IN_RELEASES));
    await route(space, pools.it);
    if (space !== 'SHOP') await route('SHOP', pools.other);

    await offerShop2(pools.it, 'ada');

    expect(cleosOffers()).toEqual([where]);
  });

  it('doesn’t name its channel, which may be private, to a space’s admin, and warns only once', async () => {
    accepted(await editPool('ada', IN_RELEASES));
    const input = { space: 'SHOP', version: 0, table: tableWith({ pool: pools.it }) };
    const saved = JSON.stringify(accepted(await story.call('ben', 'routing/save', input)).warnings);

    expect(saved).toMatch(TOLD);
    expect(saved + JSON.stringify(await story.call('ben', 'pools/list', input))).not.toContain('releases');
    expect(JSON.stringify(await story.call('ben', 'routing/check', input))).not.toMatch(TOLD);
  });

  it('is mentioned with its channel before an import sends it a space’s work', async () => {
    accepted(await editPool('ada', IN_RELEASES));
    const item = { kind: 'routing', name: 'SHOP', value: tableWith({ pool: 'IT' }) };
    expect(JSON.stringify(accepted(await story.admin('site/preview', { item })))).toMatch(TOLD);
  });
});

it('lets the lead of a space’s own pool choose a public channel, and tells them who can read titles', async () => {
  const own = await story.setUp({ people: named('cleo'), lead: PEOPLE.dev.accountId });
  story.sandbox.slack.invite({ team: TEAM, channel: 'C0BUDGET1', user: PEOPLE.ada.slack });
  const inPrivate = { channel: { ...IN_RELEASES.channel, id: 'C0BUDGET1' } };
  expect(await editPool('dev', inPrivate, own)).toMatchObject({ error: expect.stringContaining('public channel') });
  expect(JSON.stringify(accepted(await editPool('dev', IN_RELEASES, own)).warnings)).toMatch(TOLD);
  await offerShop2(own, 'ada');
  expect(cleosOffers()).toEqual(['channel']);
});

it('warns when a definition with a channel gets more spaces, and not otherwise', async () => {
  const chosen = (...projects: string[]): object => ({ type: 'chosen', projects });
  const definition = { name: 'Release', scope: chosen('SHOP'), steps: [step(['cleo'])], terms: { delivery } };
  const { id } = accepted(await story.admin('definitions/save', { definition }));
  const isWarned = async (scope: object): Promise<boolean> =>
    TOLD.test(JSON.stringify(await story.admin('definitions/check', { id, definition: { ...definition, scope } })));

  expect(await isWarned(chosen('SHOP'))).toBe(false);
  expect(await isWarned(chosen('SHOP', 'WARE'))).toBe(true);
  expect(await isWarned({ type: 'global' })).toBe(true);
});
