import { beforeEach, describe, expect, it } from 'vitest';
import { readManifest } from '../../sandbox/forge/manifest';
import type { Sandbox } from '../../sandbox/sandbox';
import type { AdminApi, UserApi } from '../../src/app/contract';
import { recordConsole } from '../support/app-log';
import { openSandbox } from '../support/open-sandbox';
import { PEOPLE, storyOf } from '../support/story';

const PANEL = 'approval-panel';
const ON_SHOP_1 = { extension: { issue: { id: '10001' } } };
const JIRA_DOWN = 'Jira isn’t responding. Try again. If it keeps happening, give an admin this reference: ';

let sandbox: Sandbox;
let written: ReturnType<typeof recordConsole>;

beforeEach(async () => {
  written = recordConsole();
  sandbox = await openSandbox();
});

const ask = (functionKey: string, payload: unknown = {}, more: object = {}) =>
  sandbox.invoke({ module: PANEL, functionKey, payload, accountId: PEOPLE.ben.accountId, context: ON_SHOP_1, ...more });

const administer = (functionKey: string, payload: unknown = {}, accountId: string = PEOPLE.ada.accountId) =>
  sandbox.invoke({ module: 'settings', functionKey, payload, accountId });

const refused = (error: unknown, field?: string) => ({ ok: false, error, ...(field === undefined ? {} : { field }) });
/** A form shows the problem without the field's name, which isn't the label that people see. */
const invalid = (error: unknown, field: string) => ({
  ...refused(error, field),
  faults: expect.arrayContaining([{ field, problem: expect.any(String) }]),
});
const NOT_ADMIN = 'Only a Jira admin can do this. Ask one, or sign in as one.';
const CHARACTERS = 'Request id must be 8 to 64 letters, digits or hyphens.';
const ON_PAGE = { extension: { content: { id: '20001', type: 'page' }, space: { key: 'HR' } } };
const step = (more: object = {}) => ({
  name: 'A',
  asks: { type: 'user', people: ['712020:a'] },
  quorum: { type: 'all' },
  ...more,
});

const SCHEDULE_CALLS = {
  'schedule/get': true,
  'schedule/save': true,
  'schedule/override': true,
  'schedule/remove-override': true,
  'schedule/request-swap': true,
  'schedule/answer-swap': true,
  'schedule/preview-import': true,
  'schedule/import': true,
  'schedule/remove-import': true,
  'schedule/set-user-group': true,
} as const;

/** The calls are listed as records, so that the compiler reports a missing one. */
const ROUTING_CALLS = {
  'load/now': true,
  'load/figures': true,
  'pools/list': true,
  'pools/get': true,
  'pools/check': true,
  'pools/save': true,
  'pools/archive': true,
  'pools/refresh': true,
  'pools/set-away': true,
  'pools/workspaces': true,
  'pools/channels': true,
  'pools/confirm-channel': true,
  'routing/spaces': true,
  'routing/get': true,
  'routing/versions': true,
  'routing/counts': true,
  'routing/check': true,
  'routing/save': true,
  'routing/switch': true,
  'routing/preview-switch': true,
  'routing/test': true,
  'routing/test-setup': true,
  'routing/set-up': true,
  'unrouted/count': true,
  'unrouted/preview': true,
  'unrouted/start': true,
  'unrouted/progress': true,
  'definitions/names': true,
} as const;
const USER_CALLS: Record<keyof UserApi, true> = {
  ...ROUTING_CALLS,
  'choices/fields': true,
  'choices/profile-fields': true,
  'choices/groups': true,
  ...SCHEDULE_CALLS,
  'assignments/view': true,
  'assignments/act': true,
  'assignments/candidates': true,
  'assignments/pools': true,
  'assignments/retry-write': true,
  'assignments/offers': true,
  'space-definitions/space': true,
  'space-definitions/list': true,
  'space-definitions/activity': true,
  'space-definitions/get': true,
  'space-definitions/versions': true,
  'space-definitions/save': true,
  'space-definitions/check': true,
  'space-definitions/archive': true,
  'space-definitions/dry-run': true,
  'space-definitions/export': true,
  'space-definitions/gallery': true,
  'space-definitions/groups': true,
  'space-definitions/roles': true,
  'space-definitions/find-approvers': true,
  'space-definitions/channels': true,
  'approvals/list': true,
  'all/approvals': true,
  'all/spaces': true,
  'all/definitions': true,
  'all/rights': true,
  'all/remind': true,
  'all/reassign': true,
  'all/times': true,
  'space/approvals': true,
  'space/other-pages': true,
  'space/backfill': true,
  'existing/preview': true,
  'existing/start': true,
  'existing/progress': true,
  'existing/stop': true,
  'approvals/preview': true,
  'approvals/start': true,
  'approvals/decide': true,
  'approvals/withdraw': true,
  'approvals/act': true,
  'approvals/retry-action': true,
  'approvals/history': true,
  'approvals/inbox': true,
  'approvals/get': true,
  'approvals/requested': true,
  'approvals/done': true,
  'assignments/accepted': true,
  'absence/duties': true,
  'absence/hand-over': true,
  'absence/ask-to-cover': true,
  'site/pause': true,
  'panel/watch': true,
  'inbox/watch': true,
  'approvals/visit': true,
  'approvals/sign-offs': true,
  'people/find': true,
  'delegations/list': true,
  'delegations/save': true,
  'delegations/remove': true,
  'delegations/definitions': true,
  'slack/names': true,
  'link/get': true,
  'link/look': true,
  'link/enter': true,
  'link/remove': true,
  'own-mechanism/get': true,
  'own-mechanism/save': true,
  'digest/get': true,
  'digest/save': true,
  'digest/turn-off': true,
  'quiet-hours/save': true,
  'quiet-hours/turn-off': true,
};
const ADMIN_CALLS: Record<keyof AdminApi, true> = {
  ...ROUTING_CALLS,
  ...SCHEDULE_CALLS,
  'slack/get': true,
  'slack/create-app': true,
  'slack/update-app': true,
  'slack/save-names': true,
  'slack/names': true,
  'slack/save-app': true,
  'slack/replace-signing-secret': true,
  'slack/save-settings': true,
  'slack/end-overlap': true,
  'slack/begin': true,
  'slack/attempt': true,
  'slack/claim': true,
  'slack/connect': true,
  'slack/rename': true,
  'slack/set-default': true,
  'slack/delete': true,
  'slack/open-requests': true,
  'slack/check': true,
  'slack/check-back': true,
  'slack/channels': true,
  'slack/check-channel': true,
  'slack/confirm-channel': true,
  'slack/set-channel': true,
  'slack/shadow-channel': true,
  'slack/stop-channel': true,
  'slack/channels-in-use': true,
  'slack/contacts': true,
  'slack/save-contacts': true,
  'space-policy/get': true,
  'space-policy/save': true,
  'definitions/list': true,
  'definitions/activity': true,
  'definitions/get': true,
  'definitions/versions': true,
  'definitions/save': true,
  'definitions/check': true,
  'definitions/archive': true,
  'definitions/export': true,
  'definitions/gallery': true,
  'definitions/find-approvers': true,
  'definitions/dry-run': true,
  'direct/get': true,
  'direct/save': true,
  'choices/groups': true,
  'choices/roles': true,
  'choices/fields': true,
  'choices/profile-fields': true,
  'choices/projects': true,
  'choices/spaces': true,
  'approvals/stuck': true,
  'approvals/confirm-deletion': true,
  'approvals/corrected': true,
  'approvals/without-access': true,
  'definitions/closed-spaces': true,
  'approvals/history': true,
  'mail/get': true,
  'mail/save': true,
  'mail/test': true,
  'api/get': true,
  'api/add-token': true,
  'api/remove-token': true,
  'notifications/list': true,
  'notifications/search': true,
  'notifications/view': true,
  'notifications/get': true,
  'notifications/preview-replay': true,
  'notifications/replay': true,
  'notifications/resolve': true,
  'notifications/retry-action': true,
  'notifications/preview-slack': true,
  'notifications/send-to-slack': true,
  'settings/history': true,
  'audit/find': true,
  'audit/trace': true,
  'audit/export': true,
  'audit/export-more': true,
  'audit/exports': true,
  'people/search': true,
  'people/identify': true,
  'people/attention': true,
  'people/link': true,
  'person/get': true,
  'person/places': true,
  'person/approvals': true,
  'person/reassign': true,
  'person/save-absence': true,
  'person/remove-absence': true,
  'people/settings': true,
  'people/save-settings': true,
  'people/import': true,
  'people/export': true,
  'people/remove': true,
  'switches/list': true,
  'switches/preview': true,
  'pools/switch': true,
  'webhooks/list': true,
  'webhooks/check': true,
  'webhooks/create': true,
  'webhooks/update': true,
  'webhooks/pause': true,
  'webhooks/replace-secret': true,
  'webhooks/test': true,
  'webhooks/delete': true,
  'setup/get': true,
  'setup/choose': true,
  'setup/check-client': true,
  'setup/me': true,
  'setup/link-me': true,
  'site-check/get': true,
  'site-check/run': true,
  'site-check/report': true,
  'site-check/web-test': true,
  'trial/get': true,
  'trial/suggest': true,
  'trial/start': true,
  'site/export': true,
  'site/preview': true,
  'site/import': true,
  'templates/list': true,
  'templates/save': true,
  'templates/test': true,
  'templates/preview': true,
  'templates/history': true,
  'templates/export': true,
  'templates/import': true,
  'health/services': true,
  'health/dismiss-refusal': true,
  'health/products': true,
  'health/names': true,
  'health/batch': true,
  'site/usage': true,
  'health/permissions': true,
  'health/license': true,
  'health/figures': true,
  'mechanism/get': true,
  'mechanism/save': true,
  'routing/held-back': true,
  'reconciliation/get': true,
  'reconciliation/start': true,
  'privacy/report': true,
  'privacy/find-address': true,
  'privacy/erase-address': true,
  'replacement/find': true,
  'replacement/check': true,
  'replacement/start': true,
  'replacement/status': true,
  'replacement/stop': true,
  'replacement/dismiss': true,
  'retention/get': true,
  'retention/save': true,
};

describe('the caller and the subject', () => {
  it("come from the platform's context, whatever the payload says", async () => {
    const story = storyOf(sandbox);
    const { id } = await story.start('Release approval');
    const forged = {
      accountId: PEOPLE.cleo.accountId,
      context: { accountId: PEOPLE.cleo.accountId },
      viewer: PEOPLE.cleo,
    };

    await ask('approvals/decide', { approvalId: id, decision: 'approve', requestId: 'request-abc', ...forged });

    const [approval] = (await story.panel()).approvals;
    const decided = approval?.steps[0]?.approvers.filter(({ decision }) => decision !== undefined);
    expect(decided?.map((each) => each.id)).toEqual([PEOPLE.ben.accountId]);
  });

  it('are not affected by a work item named in the payload', async () => {
    const story = storyOf(sandbox);
    await story.start('Release approval');

    const answer = await ask('approvals/list', ON_SHOP_1, { context: { extension: { issue: { id: '10002' } } } });

    expect(answer).toMatchObject({ ok: true, value: { approvals: [] } });
  });

  it('are rejected in every call if the caller is not signed in', async () => {
    for (const name of Object.keys(USER_CALLS)) {
      const answer = await ask(name, {}, { accountId: 'unidentified' });

      expect.soft(answer, name).toEqual(invalid('Account id must belong to a signed-in person.', 'accountId'));
    }
  });

  it('come from the panel or the byline, while the global page has no subject', async () => {
    const answers = [
      await ask('approvals/list'),
      await ask('approvals/list', {}, { context: ON_PAGE }),
      await ask('approvals/list', {}, { context: { extension: {} } }),
    ];

    expect(answers[0]).toMatchObject({ ok: true, value: { kind: 'work-item' } });
    expect(JSON.stringify(answers[1])).toMatch(/"kind":"page"|You can’t open this page/);
    expect(answers[2]).toEqual(refused(expect.stringContaining('Open the work item or page first')));
  });

  it('are accepted without a site URL in the context', async () => {
    expect(await ask('approvals/list', {}, { context: { ...ON_SHOP_1, siteUrl: null } })).toMatchObject({ ok: true });
  });

  it('are rejected if the subject is a blog post', async () => {
    const onBlogPost = { context: { extension: { content: { id: '20001', type: 'blogpost' } } } };

    expect(await ask('approvals/list', {}, onBlogPost)).toEqual(refused(expect.stringMatching(/^Blog posts can’t/)));
  });

  it('are rejected with the same error for listing and deciding if the work item cannot be opened', async () => {
    const missing = { context: { extension: { issue: { id: '99999' } } } };
    const expected = refused('You can’t open this work item in Jira. Ask for access first.');

    expect(await ask('approvals/list', {}, missing)).toEqual(expected);
    expect(
      await ask('approvals/decide', { approvalId: 'apr-1', decision: 'approve', requestId: 'request-abc' }, missing),
    ).toEqual(expected);
  });
});

describe('an invalid payload', () => {
  const requestId = 'request-abc';

  it.each([
    ['approvals/start', {}, 'definitionId', 'Definition id is missing. Request id is missing.'],
    ['approvals/start', { definitionId: '', requestId }, 'definitionId', 'Definition id must name a definition.'],
    ['approvals/start', { definitionId: 7, requestId }, 'definitionId', 'Definition id must be text in quotes.'],
    ['approvals/start', { definitionId: 'def-1', requestId: 'short' }, 'requestId', CHARACTERS],
    ['approvals/start', { definitionId: 'def-1', requestId: 'not/allowed' }, 'requestId', CHARACTERS],
    ['approvals/start', 'text', 'value', 'Value must be names and values in { }.'],
    [
      'approvals/decide',
      { approvalId: 'a', decision: 'maybe', requestId },
      'decision',
      'Decision must be one of approve, reject, request-changes, abstain, vote.',
    ],
    [
      'approvals/decide',
      { approvalId: 'a', decision: 'reject', comment: 7, requestId },
      'comment',
      'Comment must be text in quotes.',
    ],
    ['approvals/decide', [], 'value', 'Value must be names and values in { }.'],
    ['approvals/withdraw', { approvalId: 'a' }, 'requestId', 'Request id is missing.'],
    [
      'approvals/act',
      { approvalId: {}, requestId, action: { type: 'cancel' } },
      'approvalId',
      'Approval id must be text in quotes.',
    ],
  ])('for %s is rejected with the field and the expected value: %j', async (functionKey, payload, field, error) => {
    expect(await ask(functionKey, payload)).toEqual(invalid(error, field));
  });

  it.each([
    ['slack/connect', { signingSecret: 'a'.repeat(32) }, 'botToken', 'Bot token is missing.'],
    [
      'slack/connect',
      { botToken: 'xoxp-1', signingSecret: 'a'.repeat(32) },
      'botToken',
      expect.stringContaining('it starts with xoxb-'),
    ],
    [
      'slack/connect',
      { botToken: 'xoxb-1', signingSecret: 'short' },
      'signingSecret',
      expect.stringContaining('Basic Information'),
    ],
    ['definitions/get', {}, 'id', 'Id is missing.'],
    ['choices/groups', {}, 'query', 'Query is missing.'],
    ['notifications/list', { status: 'lost' }, 'status', expect.stringContaining('Status must be one of pending, ')],
    ['notifications/list', { cursor: 7 }, 'cursor', 'Cursor must be text in quotes.'],
  ])('for the admin call %s is rejected without any write: %j', async (functionKey, payload, field, error) => {
    const before = sandbox.kvs.dump(sandbox.world.site.installationId);

    const answer = await administer(functionKey, payload);

    expect(answer).toEqual(invalid(error, field));
    expect(sandbox.kvs.dump(sandbox.world.site.installationId)).toEqual(before);
  });

  it.each([
    [{ name: 'A' }, 'steps', 'Steps is missing.'],
    [{ name: '', steps: [step()] }, 'name', 'Name must not be empty.'],
    [{ name: 'A', steps: [step({ asks: { type: 'user', people: [] } })] }, 'steps[0].asks.people', expect.any(String)],
    [{ name: 'A', steps: [step({ quorum: { type: 'most' } })] }, 'steps[0].quorum.type', expect.any(String)],
  ])('for a definition is rejected with the path of each problem: %j', async (definition, field, error) => {
    const before = sandbox.kvs.dump(sandbox.world.site.installationId);

    const answer = await administer('definitions/save', { definition });

    expect(answer).toEqual({ ...refused(error, field), faults: [{ field, problem: expect.any(String) }] });
    expect(sandbox.kvs.dump(sandbox.world.site.installationId)).toEqual(before);
  });

  it('is logged with its field names but not its values', async () => {
    await administer('slack/connect', { botToken: 'xoxp-my-own-token', signingSecret: 'tiny-secret' });

    expect(written.lines().at(-1)).toMatchObject({
      level: 'warn',
      event: 'input-refused',
      fields: ['botToken', 'signingSecret'],
    });
    expect(written.text()).not.toMatch(/my-own-token|tiny-secret/);
  });
});

it('returns a failure with the logged correlation id after an error', async () => {
  sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', status: 503 }]);

  const answer = await ask('approvals/list');

  const line = written.lines().at(-1);
  expect(line).toMatchObject({ level: 'error', event: 'resolver-failed', error: 'TransientError' });
  expect(answer).toEqual({ ...refused(`${JIRA_DOWN}${line?.correlation}`), failed: true });
});

it('refuses every admin call from a person who is not a Jira admin', async () => {
  for (const name of Object.keys(ADMIN_CALLS)) {
    // Jira limits the permission checks per second.
    sandbox.clock.advance(1_000);
    const before = sandbox.kvs.dump(sandbox.world.site.installationId);

    const answer = await administer(name, 'nonsense', PEOPLE.ben.accountId);

    expect.soft(answer, name).toEqual(refused(NOT_ADMIN));
    expect.soft(sandbox.kvs.dump(sandbox.world.site.installationId), name).toEqual(before);
  }
}, 60_000);

it('offers every user call on the panel, without requiring a Jira admin', async () => {
  for (const name of Object.keys(USER_CALLS)) {
    const answer = await ask(name);

    expect.soft(answer, name).toHaveProperty('ok');
    expect.soft(answer, name).not.toEqual(refused(NOT_ADMIN));
  }
}, 60_000);

it('offers setup/contacts on the settings page to people who are not admins', async () => {
  expect(await administer('setup/contacts', {}, PEOPLE.ben.accountId)).toMatchObject({ ok: true });
});

it('does not expose settings-only calls on the panel', async () => {
  for (const name of [...Object.keys(ADMIN_CALLS), 'setup/contacts', 'definitions/for-workflow'].filter(
    (each) => !(each in USER_CALLS),
  )) {
    await expect(ask(name, {}, { accountId: PEOPLE.ada.accountId }), name).rejects.toThrow();
  }
}, 30_000);

it('does not expose panel-only calls on the settings page', async () => {
  for (const name of Object.keys(USER_CALLS).filter((each) => each !== 'site/pause' && !(each in ADMIN_CALLS))) {
    await expect(administer(name), name).rejects.toThrow();
  }
});

it('never calls Jira as the viewer from a Confluence module, even for a Jira admin', async () => {
  const story = storyOf(sandbox);
  const { id: approvalId } = await story.start('Release approval');
  const payload = { approvalId, workItemId: '10001', space: 'SHOP', query: '', text: '', requestId: 'request-0' };
  const extension = { space: { id: '40001', key: 'POL' } };
  const modules = readManifest().ui.filter(({ type }) => type === 'macro' || type.startsWith('confluence:'));

  async function asViewerFrom(module: string, calls: readonly string[]): Promise<readonly string[]> {
    const before = sandbox.invocations().length;
    for (const functionKey of calls) {
      sandbox.clock.advance(100);
      await ask(functionKey, payload, { module, accountId: PEOPLE.ada.accountId, context: { extension } });
    }
    const made = sandbox
      .invocations()
      .slice(before)
      .flatMap(({ restCalls }) => restCalls);
    return made.flatMap(({ label, isAsUser }) => (isAsUser && label.startsWith('jira:') ? [label] : []));
  }

  expect(await asViewerFrom('my-approvals', ['approvals/get'])).not.toEqual([]);
  expect(await asViewerFrom('wiki-approvals', Object.keys(USER_CALLS))).toEqual([]);
  for (const { key } of modules) expect(await asViewerFrom(key, ['approvals/get', 'pools/list']), key).toEqual([]);
});
