import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { routingWorld } from '../../../sandbox/world/checkout';
import { accountId } from '../../../sandbox/world/world';
import type { ItemView, SiteItem } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { ITEM_KINDS, type ItemKind } from '../../../src/features/site-file/section';
import { listTurnedOn, turnedOnNotes } from '../../../static/app/src/settings/site-file/turned-on';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM, users } from '../../support/story';

type Value = SiteItem['value'];
type Row = ItemView & { item: SiteItem };

const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const [LENA, SAM, TOM] = [accountId('lena'), accountId('sam'), accountId('tom')];
const CHANNEL = { id: RELEASES, name: 'releases' };
const LABELED = { op: 'is', fact: 'label', values: ['order'] };

let story: Story;

const exported = async (): Promise<readonly SiteItem[]> =>
  accepted(parseSiteFile(accepted(await story.admin('site/export')).json));

const rotationOf = (...people: readonly string[]): Value => ({
  timeZone: 'UTC',
  layers: [{ people, start: '2026-01-05', handOver: '09:00' }],
});

function onDay(day: number, person: string): object {
  const start = story.sandbox.clock.now() + day * DAY_MS;
  return { from: new Date(start).toISOString(), until: new Date(start + DAY_MS).toISOString(), person };
}

describe('the mark “Turns on”', () => {
  /** What is live according to an exported item: each truthy member. */
  const LIVE: Record<ItemKind, (value: Value) => object> = {
    channel: ({ posting }) => ({ posting: posting === 'on' }),
    slack: ({ delivery, actionButtons, commentsInChannels }) => ({
      inChannel: delivery !== 'direct',
      actionButtons,
      commentsInChannels,
    }),
    mechanism: ({ usual }) => ({ slack: usual !== 'email', email: usual !== 'slack' }),
    people: ({ actTrust }) => ({ byAdmin: actTrust !== 'verified', byEmail: actTrust === 'email-match' }),
    retention: ({ days }) => ({ deletesSooner: Number(days) < 30 }),
    templates: () => ({}),
    'space-definitions': ({ allowsExternal }) => ({ allowsExternal }),
    definition: ({ startWhen, terms }) => ({ startWhen, approveWhen: Object(terms).approveWhen }),
    'direct-requests': ({ isOn }) => ({ isOn }),
    pool: ({ position }) => ({ isOn: position === 'on' }),
    schedule: () => ({ callsPeople: true }),
    shifts: () => ({ callsPeople: true }),
    overrides: () => ({ callsPeople: true }),
    routing: ({ position }) => ({ isOn: position === 'on' }),
    webhook: () => ({}),
  };

  async function listLive(): Promise<readonly string[]> {
    const { webhooks } = accepted(await story.admin('webhooks/list'));
    const inFile = (await exported()).flatMap(({ kind, name, value }) =>
      Object.entries(LIVE[kind as ItemKind](value)).flatMap(([what, isLive]) =>
        isLive ? `${kind} ${name} ${what}` : [],
      ),
    );
    return [...inFile, ...webhooks.flatMap(({ name, isPaused }) => (isPaused ? [] : `webhook ${name}`))];
  }

  /** Turns on everything that an item can. */
  function fileOfLiveSite(): readonly SiteItem[] {
    const steps = [step(['ben'])];
    const delivery = { mode: 'channel', workspace: TEAM, channel: CHANNEL };
    const values: Record<ItemKind, Record<string, Value>> = {
      channel: { '#shop-floor': { workspace: TEAM, channel: { id: 'C0SHOPFLR', name: 'shop-floor' }, posting: 'on' } },
      slack: {
        'Message settings': {
          actionButtons: true,
          actWithoutLogin: true,
          commentsInChannels: true,
          delivery: 'channel',
          channel: { id: 'C0SHOPFLR', name: 'shop-floor' },
        },
      },
      mechanism: { 'Slack or email': { usual: 'both', allowed: [] } },
      people: { 'Who can decide from Slack': { actTrust: 'email-match' } },
      retention: { Retention: { days: 10 } },
      templates: { 'Message templates': { 'approval.request': { label: 'Yours', body: 'Decide.' } } },
      'space-definitions': { 'Definitions of spaces': { allowsExternal: true } },
      definition: {
        Requested: { steps },
        Automatic: { steps, startWhen: LABELED },
        'Now automatic': { steps, startWhen: LABELED },
        'By rule': { steps, terms: { approveWhen: { op: 'is', fact: 'type', values: ['Bug'] } } },
        Posting: { steps, terms: { delivery } },
      },
      'direct-requests': { 'Direct requests': { isOn: true, details: [], watched: [] } },
      pool: { Night: { lead: ADA, people: [{ id: SAM }, { id: TOM }] } },
      schedule: { Night: rotationOf(SAM, TOM) },
      shifts: { Night: { timeZone: 'UTC', shifts: [onDay(1, SAM)] } },
      overrides: { Night: { overrides: [onDay(3, TOM)] } },
      routing: { SHOP: { rules: [{ name: 'All', pool: 'Night', strategy: 'round-robin' }], position: 'on' } },
      webhook: { Deploy: { url: 'https://hooks.example.com', events: ['approval.started'] } },
    };
    return ITEM_KINDS.flatMap((kind) => Object.entries(values[kind]).map(([name, value]) => ({ kind, name, value })));
  }

  async function preview(items: readonly SiteItem[]): Promise<readonly Row[]> {
    const rows: Row[] = [];
    for (const item of items) {
      const earlier = rows.map((row) => row.item);
      rows.push({ ...accepted(await story.admin('site/preview', { item, earlier })), item });
    }
    return rows;
  }

  /** Returns what went live. */
  async function importRow({ item }: Row): Promise<readonly string[]> {
    // Stays under the store's limit of reads per minute.
    story.sandbox.clock.advance(60_000);
    const before = await listLive();
    const { outcome, notes } = accepted(await story.admin('site/import', { item }));
    expect(outcome, `${item.name}: ${notes}`).toMatch(/new|changed/);
    return (await listLive()).filter((what) => !before.includes(what));
  }

  beforeAll(async () => {
    story = await openStory({ world: routingWorld });
    await story.define('Now automatic', [step(['ben'])]);
    accepted(await story.admin('slack/stop-channel', { teamId: TEAM, channel: RELEASES }));
    accepted(await story.admin('slack/save-settings', { actionButtons: false }));
    accepted(await story.admin('people/save-settings', { actTrust: 'verified' }));
    accepted(await story.admin('direct/save', { isOn: false }));
    accepted(await story.admin('routing/switch', { space: 'SHOP', isOn: false }));
    return () => story.sandbox.close();
  });

  it('comes with a note that says what goes live', async () => {
    const rows = await preview(fileOfLiveSite().filter(({ kind }) => kind === 'pool' || kind === 'webhook'));

    expect(rows.map((row) => turnedOnNotes(row, rows))).toEqual([['Turns on the pool Night.'], []]);
  });

  it('is on each item that turns something on, so that an import without those turns nothing on', async () => {
    const rows = await preview(fileOfLiveSite());
    const marked = rows.filter((row) => listTurnedOn(row, rows).length > 0);
    const unmarked = rows.filter((row) => !marked.includes(row));

    for (const row of unmarked) expect(await importRow(row), row.item.name).toEqual([]);
    for (const row of marked) expect(await importRow(row), row.item.name).not.toEqual([]);

    expect(unmarked.map(({ item }) => item.name)).toEqual(['Message templates', 'Requested', 'Deploy']);
    expect(new Set((await exported()).map(({ kind }) => kind))).toEqual(new Set(ITEM_KINDS));
  });

  it('is on a change to something live only if that can now take more work', async () => {
    const automatic: SiteItem = {
      kind: 'definition',
      name: 'Live',
      value: { steps: [step(['ben'])], startWhen: LABELED },
    };
    const rules = [{ name: 'All', pool: 'Checkout', strategy: 'round-robin' }];
    const routing: SiteItem = { kind: 'routing', name: 'SHOP', value: { rules, position: 'on' } };
    for (const item of [automatic, routing]) accepted(await story.admin('site/import', { item }));
    const changed = (item: SiteItem, more: Value): SiteItem => ({ ...item, value: { ...item.value, ...more } });

    const rows = await preview([
      changed(automatic, { description: 'Reworded' }),
      changed(automatic, { startWhen: { ...LABELED, values: ['order', 'invoice'] } }),
      changed(routing, { rules: [...rules.map((rule) => ({ ...rule, name: 'Orders', when: LABELED })), ...rules] }),
      changed(routing, { position: 'shadow' }),
    ]);

    expect(rows.map(({ turnsOn }) => turnsOn)).toEqual([
      [],
      ['automatic starts of “Live”'],
      ['new routing rules in SHOP'],
      [],
    ]);
  });
});

describe('someone who is chosen instead of a missing person', () => {
  const REPLACES = 'Sam Reyes replaces Lena Vogt.';
  const HAS_PLACE = 'Sam Reyes already has a place here, and doesn’t take that of Lena Vogt too.';
  const LEFT_OUT = 'Left out, with no active account here: Lena Vogt.';
  const replacements = [{ from: LENA, to: SAM, name: 'Sam Reyes' }];
  const asking = (...people: readonly string[]) => step([], { asks: { ...users(), people } });

  async function importWithSam(kind: ItemKind, name: string, value: Value): Promise<ItemView> {
    const input = { item: { kind, name, value, names: { [LENA]: 'Lena Vogt' } }, replacements };
    const previewed = accepted(await story.admin('site/preview', input));
    expect(accepted(await story.admin('site/import', input))).toEqual(previewed);
    return previewed;
  }

  const valueOnSite = async (kind: ItemKind, name: string): Promise<Value | undefined> =>
    (await exported()).find((item) => item.kind === kind && item.name === name)?.value;

  beforeAll(async () => {
    story = await openStory({ world: routingWorld });
    story.sandbox.jira.setActive(LENA, false);
  });
  afterAll(() => story.sandbox.close());

  it.each([
    ['Member', [{ id: SAM, skills: ['Cart'], sharePercent: 80 }], { skills: ['Cart', 'German'], sharePercent: 80 }],
    ['Newcomer', [], { skills: ['German'], sharePercent: 100 }],
  ])('is in a pool once, with the skills but not the share of that person (%s)', async (name, others, entry) => {
    const people = [{ id: LENA, skills: ['German'], sharePercent: 50 }, ...others];

    expect(await importWithSam('pool', name, { lead: LENA, people })).toMatchObject({
      outcome: 'new',
      notes: expect.arrayContaining([REPLACES]),
    });

    expect(await valueOnSite('pool', name)).toMatchObject({ lead: SAM, people: [{ id: SAM, ...entry }] });
  });

  it.each([
    [[LENA, TOM], [REPLACES]],
    [
      [LENA, SAM, TOM],
      [HAS_PLACE, LEFT_OUT],
    ],
  ])('takes turns in a rotation once (case %#)', async (people, expected) => {
    const { notes } = await importWithSam('schedule', 'Checkout', rotationOf(...people));

    expect(notes.filter((note) => note.includes('Lena'))).toEqual(expected);
    expect(Object(await valueOnSite('schedule', 'Checkout')).layers[0].people.toSorted()).toEqual([SAM, TOM]);
  });

  it.each(['shifts', 'overrides'] as const)('takes %s, unless that means two at once', async (kind) => {
    const notesIfSamHas = async (day: number) => {
      const value = { timeZone: kind === 'shifts' ? 'UTC' : undefined, [kind]: [onDay(1, LENA), onDay(day, SAM)] };
      return (await importWithSam(kind, 'Checkout', value)).notes.filter((note) => note.includes('Lena'));
    };

    expect(await notesIfSamHas(1)).toEqual([HAS_PLACE, LEFT_OUT]);
    expect(await notesIfSamHas(5)).toEqual([REPLACES]);
  });

  it('takes a seat in a definition, and is told once', async () => {
    const value = { steps: [asking(LENA, BEN)], terms: { tell: { people: [LENA, SAM] } } };

    expect((await importWithSam('definition', 'Seat', value)).notes).toEqual([REPLACES]);

    expect(await valueOnSite('definition', 'Seat')).toMatchObject({
      steps: [{ asks: { people: [SAM, BEN] } }],
      terms: { tell: { people: [SAM] } },
    });
  });

  it.each([
    ['one step', [asking(LENA, SAM)]],
    ['two steps', [asking(LENA), { ...asking(SAM), name: 'Second' }]],
  ])('gets no second seat in %s', async (name, steps) => {
    expect(await importWithSam('definition', name, { steps })).toMatchObject({
      outcome: 'blocked',
      missing: [{ id: LENA }],
      notes: [HAS_PLACE],
    });
  });
});
