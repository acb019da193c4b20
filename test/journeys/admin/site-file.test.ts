import { afterEach, beforeEach, expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { routingWorld } from '../../../sandbox/world/checkout';
import type { ItemView, SiteItem } from '../../../src/app/contract';
import type { ScheduleView } from '../../../src/assignments/settings/on-call/contract';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { DEFAULT_SETTINGS, SLACK_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { confirming } from '../../support/confirming';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory({ world: routingWorld });
});
afterEach(() => story.sandbox.close());

async function exported(): Promise<readonly SiteItem[]> {
  return accepted(parseSiteFile(accepted(await story.admin('site/export')).json));
}

const imported = async (item: SiteItem): Promise<ItemView> => accepted(await story.admin('site/import', { item }));
const named = async (name: string): Promise<SiteItem | undefined> =>
  (await exported()).find((each) => each.name === name);

const definition = (more: Record<string, unknown>): SiteItem => ({
  kind: 'definition',
  name: 'Imported',
  value: { steps: [step(['ben'], more)] },
  names: { customfield_99999: 'Approvers', customfield_99998: 'Cost center' },
});

it('copies the setup to a new site without secrets, and changes nothing on a second import', async () => {
  accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
  accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, delivery: 'both', actionButtons: false }));
  accepted(await story.admin('people/save-settings', { actTrust: 'admin' }));
  accepted(await story.admin('mechanism/save', { usual: 'both', allowed: [] }));
  accepted(await story.admin('retention/save', { days: 200 }));
  accepted(await story.admin('routing/switch', { space: 'SHOP', isOn: false }));
  accepted(await story.admin('templates/save', { id: 'approval.request', text: { label: 'Yours', body: 'Decide.' } }));
  const ofPages = { id: 'approval.request@confluence', text: { label: 'Deins', body: 'Lies.', language: 'de' } };
  accepted(await story.admin('templates/save', ofPages));
  const [pool] = accepted(await story.admin('pools/list')).pools;
  accepted(await story.admin('pools/switch', { id: pool?.id, position: 'shadow' }));
  const items = await exported();
  expect(items.find(({ kind }) => kind === 'templates')?.value[ofPages.id]).toEqual(ofPages.text);
  expect(items.flatMap(({ value }) => value.position ?? [])).toEqual(['shadow', 'off']);
  const secrets = { botToken: routingWorld.workspaces[0]?.app.token, signingSecret: story.sandbox.signingSecret };
  for (const secret of [...Object.values(secrets), SANDBOX_MAIL_KEY])
    expect(JSON.stringify(items)).not.toContain(secret);
  await story.sandbox.close();
  story = await openStory({ world: routingWorld, prepare: false, seed: 2 });
  accepted(await story.admin('slack/connect', { ...secrets, signingSecret: story.sandbox.signingSecret }));

  const entries = story.stored('audit').length;
  const previews: string[] = [];
  for (const item of items)
    previews.push(accepted(await story.admin('site/preview', { item, earlier: items })).outcome);
  expect(story.stored('audit')).toHaveLength(entries);
  for (const [index, item] of items.entries()) expect((await imported(item)).outcome).toBe(previews[index]);

  expect(await exported()).toEqual(items);
  expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
    expect.objectContaining({ what: 'Imported from a file', after: 'SHOP (routing)', by: PEOPLE.ada.accountId }),
  );
  const audit = story.stored('audit');
  for (const item of items) expect((await imported(item)).outcome).toBe('same');
  expect(story.stored('audit')).toEqual(audit);
});

it.each(Object.entries(SLACK_SETTINGS))('exports, imports and audits the Slack setting %s', async (key, setting) => {
  accepted(await story.admin('slack/set-channel', { teamId: TEAM, channel: RELEASES }));
  const item = (await exported()).find(({ kind }) => kind === 'slack');
  if (item === undefined) throw new Error('The file has no message settings');
  expect(item.value[key]).toBe(setting.default);
  const other = Object.keys(setting.choices ?? {}).find((each) => each !== setting.default) ?? !setting.default;

  await imported({ ...item, value: { ...item.value, [key]: other } });

  expect(accepted(await story.admin('slack/get')).settings).toEqual({ ...DEFAULT_SETTINGS, [key]: other });
  expect(accepted(await story.admin('settings/history')).rows.map(({ what }) => what)).toContain(setting.label);
});

it('uses the default for each setting that an older file lacks', async () => {
  const value = { actionButtons: false, actWithoutLogin: true, delivery: 'direct' };

  await imported({ kind: 'slack', name: 'Message settings', value });

  expect(accepted(await story.admin('slack/get')).settings).toEqual({ ...DEFAULT_SETTINGS, ...value });
});

it('finds groups, roles, fields and channels by name where their IDs differ', async () => {
  const field = accepted(await story.admin('choices/fields')).find(({ name }) => name === 'Approvers')?.id;
  const stepsWith = (ids: Record<string, string | undefined>): object[] => [
    step([], { name: 'A', asks: { type: 'group', groups: [{ id: ids.group, name: 'finance' }] } }),
    step([], { name: 'B', asks: { type: 'role', role: { id: ids.role, name: 'Approvers' } } }),
    step([], {
      name: 'C',
      asks: { type: 'field', field: { id: ids.field, name: 'Approvers' } },
      when: { op: 'exists', fact: `field:${ids.field}` },
      delivery: { mode: 'channel', workspace: ids.team, channel: { id: ids.channel, name: 'releases' } },
    }),
  ];
  const steps = stepsWith({
    group: 'other',
    role: '7',
    field: 'customfield_99999',
    team: 'T0OTHER',
    channel: 'C0OTHER',
  });

  const view = await imported({
    ...definition({}),
    value: { steps, scope: { type: 'chosen', projects: ['OPS', 'SHOP'] } },
  });

  expect(view.notes).toEqual([
    expect.stringContaining('no space OPS'),
    expect.stringContaining('Everyone in #releases'),
  ]);
  expect((await named('Imported'))?.value.steps).toMatchObject(
    stepsWith({ group: routingWorld.groups[1]?.id, role: '10101', field, team: TEAM, channel: RELEASES }),
  );
});

const routing = (name: string, pool: string, statusMap = {}): SiteItem => ({
  kind: 'routing',
  name,
  value: { statusMap, rules: [{ name: 'All', pool, strategy: 'round-robin' }] },
});

it.each([
  ['group', 'legal', definition({ asks: { type: 'group', groups: [{ id: 'x', name: 'legal' }] } })],
  ['field', 'Cost center', definition({ when: { op: 'exists', fact: 'field:customfield_99998' } })],
  ['space', 'OPS', routing('OPS', 'Checkout')],
  ['pool', 'Night', routing('WARE', 'Night')],
  ['status', 'Parked', routing('WARE', 'Checkout', { Parked: 'blocked' })],
])('names a missing %s and skips the item that needs it', async (kind, name, item) => {
  expect(await imported(item)).toMatchObject({ outcome: 'blocked', missing: [{ kind, name }] });
  expect(await named(item.name)).toBeUndefined();
});

it('imports a pool but leaves out a missing member and channel, and reports both', async () => {
  const [ben, dev] = [PEOPLE.ben.accountId, PEOPLE.dev.accountId];
  story.sandbox.jira.setActive(dev, false);
  const value = {
    lead: ben,
    people: [{ id: ben }, { id: dev }],
    channel: { id: 'C0X', name: 'night', workspace: TEAM },
  };

  const { notes } = await imported({ kind: 'pool', name: 'Night', value, names: { [dev]: 'Dev Ellis' } });

  expect(notes.join()).toMatch(/can’t find #night.*Left out.*Dev Ellis/);
  expect((await named('Night'))?.value.people).toMatchObject([{ id: ben }]);
});

it('blocks an item of an unknown kind or with an invalid value', async () => {
  for (const kind of [
    'robot',
    'definition',
    'pool',
    'schedule',
    'routing',
    'webhook',
    'retention',
    'slack',
    'templates',
  ]) {
    expect(await imported({ kind, name: 'SHOP', value: { days: 1 } })).toMatchObject({
      outcome: 'blocked',
      notes: [expect.any(String)],
    });
  }
});

it('imports and exports a rule’s options', async () => {
  const options = { waitSeconds: 30, handsOver: true, keepsCapacity: true, startMinutes: 90 };
  const rules = [{ name: 'All', pool: 'Checkout', strategy: 'on-call', ...options }];

  await imported({ kind: 'routing', name: 'SHOP', value: { rules } });

  expect((await named('SHOP'))?.value).toMatchObject({ rules });
});

it('switches a live space to shadow mode before importing rules that are meant for shadow mode', async () => {
  const { value } = (await named('SHOP')) ?? {};

  await imported({ kind: 'routing', name: 'SHOP', value: { ...value, position: 'shadow' } });

  const entries = story.stored('audit').filter(({ value: entry }) => JSON.stringify(entry).includes('"type":"routing'));
  expect(entries.toSorted((a, b) => a.key.localeCompare(b.key)).slice(-2)).toMatchObject([
    { value: { data: { event: { type: 'routing.switched' } } } },
    { value: { data: { event: { type: 'routing-table.saved' } } } },
  ]);
});

it('imports and exports a pool’s summary setting', async () => {
  const value = { lead: PEOPLE.ada.accountId, people: [{ id: PEOPLE.ben.accountId }], summaries: 'off' };

  expect((await imported({ kind: 'pool', name: 'Quiet', value })).outcome).toBe('new');

  expect((await named('Quiet'))?.value.summaries).toBe('off');
});

async function schedule(): Promise<ScheduleView> {
  const [pool] = accepted(await story.admin('pools/list')).pools;
  return accepted(await story.admin('schedule/get', { poolId: pool?.id }));
}

async function moveToNewSite(): Promise<void> {
  await story.sandbox.close();
  story = await openStory({ world: routingWorld, prepare: false, seed: 2 });
}

const ofKinds = async (...kinds: readonly string[]): Promise<readonly SiteItem[]> =>
  (await exported()).filter(({ kind }) => kinds.includes(kind));

async function importAll(items: readonly SiteItem[]): Promise<readonly ItemView[]> {
  const views: ItemView[] = [];
  for (const item of items) views.push(await imported(item));
  return views;
}

it('puts the same person on call on a new site, even weeks later and with a member missing', async () => {
  const items = await ofKinds('pool', 'schedule', 'routing');
  const [first = '', , third] = (await schedule()).rotation.layers[0]?.people ?? [];
  await moveToNewSite();
  story.sandbox.jira.setActive(first, false);
  story.sandbox.clock.advance(14 * 86_400_000);

  const [, rotation, rules] = await importAll(items);

  expect((await schedule()).now.person).toBe(third);
  expect(rotation?.notes[0]).toContain('Left out');
  expect(rules?.notes).toEqual(['Routing in SHOP is turned on.']);
});

const FINISH = '21';

it('keeps a workflow rule working on a new site', async () => {
  const definitionId = await story.define('Sign-off', [step(['ben'])]);
  await story.settle(1);
  const items = await ofKinds('definition');
  await moveToNewSite();
  const rule = { module: 'approval-gate', configuration: { definitionId } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [rule]);
  const finish = () => story.move('SHOP-1', PEOPLE.ada.accountId, FINISH);
  expect(await finish()).toContain('Ask a Jira admin');

  await importAll(items);

  accepted(await story.onItem('approvals/start', 'ada', { definitionId, requestId: 'request-1' }));
  accepted(await story.decide('ben', 'approve'));
  expect(await finish()).toBe('Done');
});

const withId = (name: string, id: unknown): SiteItem => ({
  kind: 'definition',
  name,
  value: { id, steps: [step(['ben'])] },
});
const idOf = async (name: string): Promise<unknown> => (await named(name))?.value.id;

it('gives a definition a new ID if the file’s is invalid, reserved, or in use, and warns of it', async () => {
  const active = await story.define('Active', [step(['ben'])]);
  const archived = await story.define('Archived', [step(['ben'])]);
  accepted(await story.admin('definitions/archive', { id: archived, archived: true }));
  const invalid = ['', 'def-', 'def-a b', 'def-a#1', `def-${'a'.repeat(77)}`, 'existing-10000', 7, null, {}];

  for (const [index, id] of [active, archived, 'def-direct', 'def-DIRECT', 'trial', ...invalid].entries()) {
    // Stays under the store's limit of reads per minute.
    story.sandbox.clock.advance(60_000);
    const item = withId(`Case ${index}`, id);
    const view = { outcome: 'new', notes: [expect.stringContaining('It gets a new ID')] };
    expect(accepted(await story.admin('site/preview', { item })), item.name).toMatchObject(view);
    expect(await imported(item), item.name).toMatchObject(view);
    expect([await idOf(item.name)], item.name).toEqual([expect.stringMatching(/^def-[\da-f-]{36}$/)]);
    expect(await idOf(item.name), item.name).not.toBe(id);
  }
  expect(await idOf('Active')).toBe(active);
});

it('keeps the ID of a definition with the same name, and warns only if the file has another', async () => {
  expect(await imported(withId('Release', undefined))).toMatchObject({ outcome: 'new', notes: [] });
  const id = await idOf('Release');
  const other = withId('Release', 'def-other');
  const notes = [expect.stringContaining('keeps the ID that it has on this site')];

  for (const inFile of [id, undefined])
    expect(await imported(withId('Release', inFile))).toMatchObject({ outcome: 'same', notes: [] });
  expect(accepted(await story.admin('site/preview', { item: other }))).toMatchObject({ outcome: 'same', notes });
  expect(await imported({ ...other, value: { ...other.value, description: 'New' } })).toMatchObject({
    outcome: 'changed',
    notes,
  });
  expect(await idOf('Release')).toBe(id);
});

it('keeps the ID of a space’s definition in a setup, but never that of a single file', async () => {
  const space = { product: 'jira', key: 'SHOP' };
  const owned = withId('Owned', 'def-owned');
  const single = (name: string) => ({
    newId: 'def-single',
    isImport: true,
    definition: JSON.stringify({ baton: 'approval-definition', format: 1, name, ...withId(name, 'def-single').value }),
  });

  await imported({ ...owned, value: { ...owned.value, space } });
  const ofSite = accepted(await story.admin('definitions/save', single('Of the site')));
  const ofSpace = accepted(await story.admin('definitions/save', { ...single('Of the space'), space }));

  expect(await idOf('Owned')).toBe('def-owned');
  expect([ofSite.id, ofSpace.id]).not.toContain('def-single');
});

it('leaves a former pool member out of an exported rotation', async () => {
  const { poolId: id } = await schedule();
  const { version, draft } = accepted(await story.admin('pools/get', { id }));
  accepted(
    await confirming((shown) =>
      story.admin('pools/save', { id, version, pool: { ...draft, people: draft?.people.slice(0, -1) }, ...shown }),
    ),
  );
  const items = await ofKinds('pool', 'schedule');
  await moveToNewSite();

  expect(await importAll(items)).toMatchObject([{ outcome: 'new' }, { outcome: 'new' }]);
});

it('resets whose turn it is when a rotation is imported', async () => {
  const [items, { poolId, rotation, now }] = [await ofKinds('schedule'), await schedule()];
  const layers = rotation.layers.map((layer) => ({ ...layer, current: layer.people[1] }));
  accepted(await story.admin('schedule/save', { poolId, rotation: { ...rotation, layers } }));

  await importAll(items);

  expect((await schedule()).now.person).toBe(now.person);
});

it('imports a file without schedules, and says which pool needs one', async () => {
  const items = await ofKinds('pool', 'routing');
  await moveToNewSite();

  const [, rules] = await importAll(items);

  expect(rules?.outcome).toBe('new');
  expect(rules?.notes[1]).toContain('Checkout needs an on-call schedule');
});

it('blocks a rotation whose pool is missing, or that includes a person outside the pool', async () => {
  const ben = PEOPLE.ben.accountId;
  const value = { timeZone: 'UTC', layers: [{ people: [ben], start: '2026-01-05', handOver: '09:00' }] };
  const item = { kind: 'schedule', value, names: { [ben]: 'Ben Castle' } };

  expect((await imported({ ...item, name: 'Night' })).missing).toEqual([{ kind: 'pool', name: 'Night' }]);
  expect((await imported({ ...item, name: 'Checkout' })).notes).toEqual(['Add Ben Castle to the pool first.']);
});

const HOST = 'https://hooks.example.com';
const WEBHOOK = { id: 'hook-1', name: 'Deploy', url: `${HOST}/t0ken?key=t0ken`, events: ['approval.started'] };

it('imports webhooks paused and without secrets or paths, even if they share a name', async () => {
  for (const id of ['hook-1', 'hook-2']) accepted(await story.admin('webhooks/create', { ...WEBHOOK, id }));
  const items = await ofKinds('webhook');
  expect(JSON.stringify(items)).not.toMatch(/t0ken|whsec/);
  expect(await importAll(items)).toMatchObject([{ outcome: 'same' }, { outcome: 'same' }]);
  await moveToNewSite();

  await importAll([...items, ...items]);

  expect(accepted(await story.admin('webhooks/list')).webhooks).toMatchObject(
    ['Deploy', 'Deploy 2'].map((name) => ({ name, url: HOST, events: WEBHOOK.events, isPaused: true })),
  );
});

it('pauses a webhook that an import changes, and keeps its URL path', async () => {
  accepted(await story.admin('webhooks/create', WEBHOOK));
  const events = ['decision.made'];

  await imported({ kind: 'webhook', name: 'Deploy', value: { url: HOST, events } });

  expect(accepted(await story.admin('webhooks/list')).webhooks).toMatchObject([{ ...WEBHOOK, events, isPaused: true }]);
});

it('resumes an imported webhook only after its URL was saved', async () => {
  for (const events of [['decision.made'], WEBHOOK.events])
    await imported({ kind: 'webhook', name: 'Deploy', value: { url: HOST, events } });
  const [listed] = accepted(await story.admin('webhooks/list')).webhooks;
  const resume = (): Promise<unknown> => story.admin('webhooks/pause', { id: listed?.id, isPaused: false });

  expect(await resume()).toMatchObject({ error: expect.stringContaining('full URL') });
  accepted(await story.admin('webhooks/update', { ...listed, url: WEBHOOK.url }));
  expect(await resume()).toMatchObject({ ok: true });
});

const DAY_MS = 86_400_000;
const inDays = (days: number): string => new Date(story.sandbox.clock.now() + days * DAY_MS).toISOString();
const during = (from: number, until: number, person?: string) => ({ from: inDays(from), until: inDays(until), person });
const dated = (kind: 'shifts' | 'overrides', entries: readonly object[]): SiteItem => ({
  kind,
  name: 'Checkout',
  value: kind === 'shifts' ? { timeZone: 'UTC', shifts: entries } : { overrides: entries },
});

it('copies overrides and imported shifts, so that the same people are on call', async () => {
  const { poolId, members } = await schedule();
  const [one, other] = members;
  const local = (days: number): string => inDays(days).slice(0, 16);
  accepted(await story.admin('schedule/override', { poolId, person: one, from: local(8), until: local(9) }));
  await imported(dated('shifts', [during(-3, -2, one), during(-1, 2, other), during(3, 4), during(3, 5, one)]));
  const onCall = async () => (await schedule()).shifts.map(({ from, until, person }) => ({ from, until, person }));
  const [items, before] = [await ofKinds('pool', 'schedule', 'shifts', 'overrides'), await onCall()];
  expect(items.map(({ kind }) => kind)).toEqual(['pool', 'schedule', 'shifts', 'overrides']);
  expect(items[2]?.value.shifts).toHaveLength(3);
  await moveToNewSite();

  await importAll(items);

  expect(await onCall()).toEqual(before);
  await story.settle(60);
  expect(new Set((await importAll(items)).map(({ outcome }) => outcome))).toEqual(new Set(['same']));
});

it('replaces the overrides, keeps unchanged ones, and reports how many it removes', async () => {
  const [one = '', other = ''] = (await schedule()).members;
  const kept = during(-1, 1, one);
  await imported(dated('overrides', [kept, during(2, 3, one)]));
  const [first] = (await schedule()).overrides;
  await story.settle(60);

  const { notes } = await imported(dated('overrides', [kept, during(4, 5, other), during(6, 7, other)]));

  const { overrides } = await schedule();
  expect(notes).toContain('Removes 1 of yours that the file doesn’t have.');
  expect(overrides).toMatchObject([{ id: first?.id }, { person: other }, { person: other }]);
  expect(new Set(overrides.map(({ id }) => id)).size).toBe(3);
  expect((await imported(dated('overrides', [during(-3, -2, one)]))).outcome).toBe('same');
});

it('blocks shifts and overrides that a schedule can’t have, and says why', async () => {
  const [one] = (await schedule()).members;
  const blocked = {
    'must be later than the start': dated('shifts', [during(2, 1, one)]),
    'within the next 12 months': dated('shifts', [during(400, 401, one)]),
    'a time with its zone': dated('shifts', [{ ...during(1, 2, one), from: '2027-01-04 09:00' }]),
    'must not overlap': dated('overrides', [during(1, 3, one), during(2, 4, one)]),
    'to the pool first': dated('overrides', [during(1, 2, PEOPLE.ben.accountId)]),
  };
  for (const [why, item] of Object.entries(blocked))
    expect(await imported(item)).toMatchObject({ outcome: 'blocked', notes: [expect.stringContaining(why)] });
});

it('says when it turns on routing, and leaves the switches alone if the file has none', async () => {
  const items = await ofKinds('pool', 'routing');
  accepted(await story.admin('routing/switch', { space: 'SHOP', isOn: false }));
  accepted(await story.admin('pools/switch', { id: (await schedule()).poolId, position: 'shadow' }));

  const older = await importAll(items.map((item) => ({ ...item, value: { ...item.value, position: undefined } })));

  expect(older).toMatchObject([{ outcome: 'same' }, { outcome: 'same' }]);
  expect((await importAll(items)).flatMap(({ turnsOn }) => turnsOn)).toEqual(['the pool Checkout', 'routing in SHOP']);
});

it.each([
  ['slack/stop-channel', 'off'],
  ['slack/shadow-channel', 'shadow'],
] as const)('keeps posting disabled in a channel after %s, even if a definition uses it', async (call, position) => {
  const delivery = { mode: 'channel', channel: { id: RELEASES, name: 'releases' } };
  await story.define('In a channel', [step(['ben'], { delivery })]);
  accepted(await story.admin(call, { teamId: TEAM, channel: RELEASES }));
  const items = await ofKinds('channel', 'definition');
  await story.sandbox.close();
  story = await openStory({ world: routingWorld });

  const earlier: SiteItem[] = [];
  for (const item of items) {
    const { outcome } = accepted(await story.admin('site/preview', { item, earlier }));
    if (outcome === 'new' || outcome === 'changed') earlier.push(item);
  }
  await importAll(earlier);

  expect(await named('In a channel')).toBeDefined();
  expect((await named('#releases'))?.value.posting).toBe(position);
});

it.each(['slack/stop-channel', 'slack/shadow-channel'] as const)('warns before an import undoes %s', async (call) => {
  const delivery = { mode: 'channel', channel: { id: RELEASES, name: 'releases' } };
  await story.define('In a channel', [step(['ben'], { delivery })]);
  const item = await named('#releases');
  accepted(await story.admin(call, { teamId: TEAM, channel: RELEASES }));

  const view = accepted(await story.admin('site/preview', { item }));

  expect(view).toMatchObject({ outcome: 'changed', turnsOn: ['posting in #releases'] });
});

it('flags a definition that would turn on posting in its channel, and the switch that would keep posting off', async () => {
  const delivery = { mode: 'channel', channel: { id: RELEASES, name: 'releases' } };
  await story.define('In a channel', [step(['ben'], { delivery })]);
  const copy = { ...(await named('In a channel')), name: 'A copy' };
  const preview = async (item: unknown) =>
    accepted(await story.admin('site/preview', { item, earlier: [{ kind: 'definition', name: 'A copy' }] }));
  expect((await preview(copy)).alsoTurnsOn).toEqual([]);

  accepted(await story.admin('slack/stop-channel', { teamId: TEAM, channel: RELEASES }));

  expect((await preview(copy)).alsoTurnsOn).toEqual(['posting in #releases']);
  expect((await preview(await named('#releases'))).keepsOff).toBe('posting in #releases');
});

it('never turns on a channel with people from other companies', async () => {
  const channels = async () => accepted(await story.admin('slack/channels-in-use'));
  const launch = { teamId: TEAM, channel: 'C0LAUNCH1' };
  accepted(await story.admin('slack/confirm-channel', launch));
  const items = await ofKinds('channel');
  accepted(await story.admin('slack/shadow-channel', launch));

  expect(await importAll(items)).toMatchObject([
    { outcome: 'blocked', notes: [expect.stringContaining('other companies')] },
  ]);
  expect(await channels()).toMatchObject([{ isShadow: true, isConfirmed: false }]);
});

it('carries Titles only, never turns it off, and has each change in the audit log', async () => {
  const isOn = async () => accepted(await story.admin('slack/get')).settings.titlesOnly;
  const off = await named('Message settings');
  const { titlesOnly: _, ...older } = off.value;
  await imported({ ...off, value: { ...older, titlesOnly: true } });
  expect((await named('Message settings')).value.titlesOnly).toBe(true);

  for (const value of [off.value, older]) {
    const answer = await imported({ ...off, value: { ...value, actionButtons: value === older } });
    expect(JSON.stringify(answer)).toContain('Titles only stays on');
  }
  accepted(
    await story.admin('slack/save-settings', { actionButtons: true, actWithoutLogin: true, delivery: 'direct' }),
  );
  expect(await isOn()).toBe(true);
  accepted(await story.admin('slack/save-settings', { titlesOnly: false }));
  expect(await isOn()).toBe(false);
  expect(JSON.stringify(accepted(await story.admin('settings/history')).rows).match(/Titles only/g)).toHaveLength(2);
});
