import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import type { SandboxOptions } from '../../../sandbox/sandbox';
import type { PlaceRef } from '../../../src/app/contract';
import { DAY_MS } from '../../support/builders';
import { allApprovals } from '../../support/filled-site';
import { choicesOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_2, type Story, step } from '../../support/story';
import { RELEASE_MANAGERS } from '../../support/work-story';

/** Ben leaves, and Cleo takes over. */
const { ada, ben, cleo, dev } = PEOPLE;
const [ADA, BEN, CLEO, DEV] = [ada.accountId, ben.accountId, cleo.accountId, dev.accountId] as const;
const REASON = 'Ben has left';

/** Ben approves SHOP-1 alone, and leads a pool in whose rotation he takes turns with Dev. */
async function openCompany(options: SandboxOptions = {}) {
  const story = await openStory(options);
  const definition = await story.define('Sign-off', [step(['ben'])]);
  const { id: approval } = await story.start('Sign-off');
  const people = [{ id: BEN, skills: ['payments'], sharePercent: 50 }, { id: DEV }];
  const { id: pool } = accepted(await story.admin('pools/save', { pool: { name: 'Platform', lead: BEN, people } }));
  const layers = [{ people: [BEN, DEV], start: '2020-01-06', handOver: '09:00' }];
  accepted(await story.admin('schedule/save', { poolId: pool, rotation: { timeZone: 'UTC', layers } }));
  await story.sandbox.drain();
  const places: PlaceRef[] = [
    { kind: 'approval', id: approval },
    { kind: 'definition', id: definition },
    { kind: 'pool', id: pool },
    { kind: 'rotation', id: pool },
  ];
  return { story, places, definition, pool };
}

const start = (story: Story, places: readonly object[], more: object = {}) =>
  story.admin('replacement/start', { person: BEN, to: CLEO, reason: REASON, places, requestId: 'request-1', ...more });
const status = async (story: Story) => accepted(await story.admin('replacement/status', { person: BEN }));
const find = async (story: Story) => accepted(await story.admin('replacement/find', { person: BEN }));
const obstacles = async (story: Story, to: string, places: readonly object[]) =>
  accepted(await story.admin('replacement/check', { person: BEN, to, places })).map(({ obstacle }) => obstacle);
const events = (story: Story) => story.stored('audit').map(({ value }) => ({ ...Object(value.data).event, ...value }));

/** Everything that a replacement changes, and how often. */
async function outcomeOf({ story, definition, pool }: Awaited<ReturnType<typeof openCompany>>) {
  const stored = (entity: string, key: string) => Object(story.stored(entity).find((row) => row.key === key)?.value);
  const { lead, people } = stored('pool', pool).data.pool;
  const { state, replaced, leftCount } = (await status(story)) ?? {};
  return {
    status: [state, replaced, leftCount],
    definition: [stored('definition', definition).version, stored('definition', definition).data.steps[0].asks.people],
    pool: {
      lead,
      people: people.toSorted((one: { skills: [] }, other: { skills: [] }) => other.skills.length - one.skills.length),
    },
    turns: stored('schedule', `sch-${pool}`).data.schedule.layers[0].people,
    requests: story.requests('cleo').filter((message) => choicesOf(message).length > 0).length,
    audited: events(story)
      .map(({ type }) => type)
      .filter((type) => /replace|reassigned/.test(type))
      .sort(),
  };
}

const REPLACED = {
  status: ['done', 4, 0],
  definition: [2, [CLEO]],
  pool: {
    lead: CLEO,
    people: [
      { id: CLEO, skills: ['payments'], sharePercent: 100 },
      { id: DEV, skills: [], sharePercent: 100 },
    ],
  },
  turns: [CLEO, DEV],
  requests: 1,
  audited: ['approver.reassigned', 'person.replaced', 'replacement.finished', 'replacement.started'],
};

describe('Replace everywhere', () => {
  it('gives a deactivated person’s places to someone else, who can then decide', async () => {
    const company = await openCompany();
    const { story, places } = company;
    story.sandbox.jira.setActive(BEN, false);
    story.sandbox.clock.advance(DAY_MS);
    await story.hours(2);
    expect((await find(story)).places).toEqual(
      expect.arrayContaining(places.map((place) => expect.objectContaining(place))),
    );
    expect((await find(story)).places[0]).toMatchObject({ name: 'SHOP-1', waits: 'stuck' });

    accepted(await start(story, places));
    accepted(await start(story, places));
    await story.settle(1);

    expect(await outcomeOf(company)).toEqual(REPLACED);
    expect(events(story)).toContainEqual(
      expect.objectContaining({ type: 'replacement.started', actor: ADA, person: BEN, reason: REASON }),
    );
    accepted(await story.decide('cleo', 'approve'));
    expect((await story.approval()).state).toBe('approved');

    story.sandbox.clock.advance(7 * DAY_MS);
    await story.hours(2);
    expect(await status(story)).toBeNull();
    expect(await start(story, places)).toMatchObject({ ok: false });
  });

  it('leaves no advice in Health or History about a request that the replaced person missed', async () => {
    const story = await openStory();
    const { kvs, world, jira, faults } = story.sandbox;
    await kvs.handle(world.site.installationId, '/api/v1/secret/delete', { key: 'mail' });
    await story.define('Sign-off', [step(['ben'])]);
    jira.hideProject('SHOP', [BEN]);
    faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'user_not_found' }]);
    const { id } = await story.start('Sign-off');
    await story.settle(2);
    const missedBy = async () => (await story.history('dead')).filter(({ recipient }) => recipient === BEN);
    const [missed] = await missedBy();
    const detail = async () => accepted(await story.admin('notifications/get', { key: missed?.key }));
    expect(missed?.isOutdated).toBeUndefined();
    expect(await detail()).toMatchObject({ canResend: true, advice: expect.stringContaining('access') });

    accepted(await start(story, [{ kind: 'approval', id }]));
    await story.settle(1);

    expect((await detail()).advice).toBeUndefined();
    expect(await detail()).toMatchObject({ canResend: false, obstacle: 'The message is no longer needed.' });
    expect(await missedBy()).toMatchObject([{ isOutdated: true }]);
  });

  it.each([
    [[], []],
    [['payments'], ['payments']],
    [['German'], []],
  ])('passes on only chosen skills that the replaced person has: %j', async (skills, passed) => {
    const company = await openCompany();

    accepted(await start(company.story, [{ kind: 'pool', id: company.pool, skills }]));
    await company.story.settle(1);

    expect((await outcomeOf(company)).pool.people).toContainEqual({ id: CLEO, skills: passed, sharePercent: 100 });
  });

  it.each([
    ['Account deactivated', true],
    ['Moves to another team', false],
  ])('tells the panel whose seat the new person has, for the reason "%s"', async (reason, hasLeft) => {
    const { story, places } = await openCompany();

    accepted(await start(story, places, { reason }));
    await story.settle(1);

    const approvers = (await story.approval()).steps[0]?.approvers;
    expect(approvers?.map(({ predecessor }) => predecessor)).toEqual([undefined, { id: BEN, hasLeft }]);
  });

  it('asks for someone else if the new person is the requester, already has a seat, or lacks access', async () => {
    const { story, places } = await openCompany();
    const { id: own } = await story.start('Sign-off', { by: 'cleo', place: SHOP_2 });
    const { id: page } = await story.start('Sign-off', { place: RETURN_POLICY });
    story.sandbox.jira.hideProject('SHOP', [DEV]);
    const [requested, onPage] = [own, page].map((id) => ({ kind: 'approval', id }));

    expect(await obstacles(story, CLEO, [{ ...requested }, { ...onPage }])).toEqual(['requester', undefined]);
    expect(await obstacles(story, DEV, places)).toEqual(['no-access', undefined, undefined, undefined]);

    accepted(await start(story, [{ ...requested, to: ADA }, { ...onPage }]));
    await story.settle(1);

    expect([(await story.inbox('ada')).length, (await story.inbox('cleo')).length]).toEqual([1, 1]);
    expect(story.requests('ben').filter((message) => choicesOf(message).length > 0)).toHaveLength(1);
  });

  it('gives a place in a pool with rules only to someone who can be assigned in one of its spaces', async () => {
    const company = await openCompany();
    const { story, places, pool } = company;
    const table = { rules: [{ name: 'Everything', pool, strategy: 'round-robin' }] };
    for (const space of ['SHOP', 'WARE']) accepted(await story.admin('routing/save', { space, version: 0, table }));
    const inPool = places.slice(2);

    for (const space of ['SHOP', 'WARE']) story.sandbox.jira.deny(space, 'ASSIGNABLE_USER', [CLEO]);
    expect(await obstacles(story, CLEO, inPool)).toEqual(['no-access', 'no-access']);
    accepted(await start(story, inPool));
    await story.settle(1);
    expect(await outcomeOf(company)).toMatchObject({ status: ['done', 0, 2], pool: { lead: BEN }, turns: [BEN, DEV] });

    story.sandbox.jira.deny('WARE', 'ASSIGNABLE_USER', []);
    expect(await obstacles(story, CLEO, inPool)).toEqual([undefined, undefined]);
    accepted(await start(story, inPool, { requestId: 'request-2' }));
    await story.settle(1);
    expect(await outcomeOf(company)).toMatchObject({ status: ['done', 2, 0], pool: REPLACED.pool, turns: [CLEO, DEV] });
  });

  it('names everyone who was chosen for a place', async () => {
    const { story, places } = await openCompany();

    accepted(await start(story, [{ ...places[0], to: DEV }, places[1] ?? {}]));

    expect((await status(story))?.successors.toSorted()).toEqual([CLEO, DEV]);
  });

  it('just removes the person from a rotation if the new person is already in it', async () => {
    const company = await openCompany();
    const { story, places } = company;
    const rotation = { person: BEN, to: DEV, places: places.slice(3) };
    expect(accepted(await story.admin('replacement/check', rotation))).toMatchObject([{ leaves: true }]);

    accepted(await start(story, places, { to: DEV }));
    await story.settle(1);

    expect(await outcomeOf(company)).toMatchObject({ status: ['done', 4, 0], turns: [DEV] });
    expect(accepted(await story.admin('person/places', { accountId: BEN })).pools).toEqual([]);
  });

  it('sends a new request to the deactivated person’s former delegate', async () => {
    const { story, places } = await openCompany();
    const from = story.sandbox.clock.now();
    const absence = { accountId: BEN, from, until: from + 7 * DAY_MS, definitions: 'all', to: [CLEO] };
    accepted(await story.admin('person/save-absence', absence));
    await story.settle(1);
    expect(story.requests('cleo')).toHaveLength(1);
    story.sandbox.jira.setActive(BEN, false);
    story.sandbox.clock.advance(DAY_MS);
    await story.hours(2);
    const before = story.messages('cleo').length;
    expect(await story.inbox('cleo')).toEqual([]);

    accepted(await start(story, places.slice(0, 1)));
    await story.settle(1);

    const canDecide = story.messages('cleo').map((message) => choicesOf(message).length > 0);
    expect(canDecide).toEqual([...Array(before).fill(false), true]);
  });

  it.each([
    ['a group', { type: 'group', groups: [RELEASE_MANAGERS] }, CLEO],
    ['a group in a role', { type: 'role', role: { id: '10101', name: 'Approvers' } }, CLEO],
    ['a field', { type: 'field', field: { id: 'reporter', name: 'Reporter' } }, ADA],
  ])('skips an approval that will already ask the new person through %s', async (_how, asks, to) => {
    const story = await openStory();
    await story.define('Two signatures', [step(['ben']), step([], { name: 'Managers', asks })]);
    const places = [{ kind: 'approval', id: (await story.start('Two signatures', { by: 'dev' })).id }];
    expect(await obstacles(story, to, places)).toEqual(['has-place']);
    expect(await obstacles(story, to === CLEO ? ADA : CLEO, places)).toEqual([undefined]);

    accepted(await start(story, places, { to }));
    await story.settle(1);

    expect(await status(story)).toMatchObject({ replaced: 0, left: [{ because: 'has-place' }] });
  });

  it.each([
    ['its owner', { type: 'page-owner' }],
    ['an admin of its space', { type: 'space-permission', permission: 'administer-space' }],
  ])('skips a page’s approval that will already ask the new person as %s', async (_how, asks) => {
    const story = await openStory();
    await story.define('Two signatures', [step(['ben']), step([], { name: 'Owner', asks })]);
    const { id } = await story.start('Two signatures', { by: 'dev', place: RETURN_POLICY });

    expect(await obstacles(story, ADA, [{ kind: 'approval', id }])).toEqual(['has-place']);
    expect(await obstacles(story, CLEO, [{ kind: 'approval', id }])).toEqual([undefined]);
  });

  it('warns if a later step may escalate to the new person, or still resolves to the replaced person', async () => {
    const story = await openStory();
    const deadline = { dueInMinutes: 120, onExpiry: 'wait', escalate: [{ afterMinutes: 60, to: DEV }] };
    const managers = step([], { name: 'Managers', asks: { type: 'group', groups: [RELEASE_MANAGERS] }, deadline });
    const definition = await story.define('Two signatures', [step(['ben']), managers]);
    const places = [
      { kind: 'approval', id: (await story.start('Two signatures', { by: 'cleo' })).id },
      { kind: 'definition', id: definition },
    ];
    const check = async (to: string) => accepted(await story.admin('replacement/check', { person: BEN, to, places }));

    expect(await check(DEV)).toEqual([{ mayBeAskedTwice: true, staysInLaterStep: true }, { mayBeAskedTwice: true }]);
    expect(await check(ADA)).toMatchObject([{ mayBeAskedTwice: false }, { mayBeAskedTwice: false }]);
  });

  it('covers the same approvals as the person’s page and Health', async () => {
    const story = await openStory();
    await story.define('Pair', [step(['ben', 'dev'], { allow: { requestChanges: true } })]);
    const { id } = await story.start('Pair');
    accepted(await story.decide('ben', 'request-changes', { comment: 'Add a map.' }));
    story.sandbox.jira.setActive(BEN, false);
    const rows = async () => accepted(await story.admin('person/approvals', { accountId: BEN })).rows;

    expect((await find(story)).places).toContainEqual(expect.objectContaining({ id, waits: 'again' }));
    expect(await rows()).toMatchObject([{ approvalId: id, role: 'again', canReassign: false }]);
    expect(accepted(await story.admin('people/attention')).inactive).toMatchObject([{ approvals: 1, stuck: 0 }]);

    accepted(await start(story, [{ kind: 'approval', id }]));
    await story.settle(1);

    expect(await rows()).toEqual([]);
  });

  it('transfers a space’s definition only to an owner who can open that space', async () => {
    const story = await openStory();
    story.sandbox.jira.setAdmin(BEN, true);
    const draft = { definition: { name: 'Own', steps: [step(['ada'])] }, space: { product: 'jira', key: 'SHOP' } };
    const { id } = accepted(await story.admin('definitions/save', draft, 'ben'));
    story.sandbox.jira.hideProject('SHOP', [DEV]);

    expect(await obstacles(story, DEV, [{ kind: 'definition', id }])).toEqual(['no-access']);

    accepted(await start(story, [{ kind: 'definition', id }]));
    await story.settle(1);

    expect(story.stored('definition').find(({ key }) => key === id)?.value.data).toMatchObject({
      owner: CLEO,
      space: { key: 'SHOP' },
    });
  });

  it('rechecks each place just before changing it, and reports what wasn’t replaced', async () => {
    const { story, places } = await openCompany();
    accepted(await start(story, places));
    story.sandbox.jira.hideProject('SHOP', [CLEO]);
    await story.settle(1);

    expect(await status(story)).toMatchObject({ replaced: 3, left: [{ name: 'SHOP-1', because: 'no-access' }] });
  });

  it('neither names nor changes an approval that the admin can’t open', async () => {
    const { story, places } = await openCompany();
    story.sandbox.jira.hideProject('SHOP', [ADA]);
    const found = await find(story);
    accepted(await start(story, places.slice(0, 1)));
    await story.settle(1);

    expect(found.hidden).toBe(1);
    expect(await obstacles(story, ADA, places.slice(0, 1))).toEqual(['gone']);
    expect(await status(story)).toMatchObject({ replaced: 0, left: [{ because: 'hidden' }] });
    expect(JSON.stringify([found, await status(story)])).not.toContain('SHOP-1');
  });

  it('refuses an invalid person, a missing reason, and a concurrent replacement', async () => {
    const { story, places } = await openCompany();
    story.sandbox.jira.setActive(DEV, false);

    expect(await start(story, places, { to: BEN })).toMatchObject({ field: 'to' });
    expect(await start(story, places, { to: DEV })).toMatchObject({ field: 'to' });
    expect(await start(story, places, { reason: ' ' })).toMatchObject({ field: 'reason' });
    accepted(await start(story, places));
    expect(await start(story, places, { requestId: 'request-2' })).toMatchObject({ ok: false });
  });

  it.each([
    ['an admin stops it', (story: Story, id: string) => story.admin('replacement/stop', { person: BEN, id })],
    ['its admin is deactivated', (story: Story) => story.sandbox.jira.setActive(ADA, false)],
  ])('makes no further changes once %s', async (_when, interrupt) => {
    const { story, places } = await openCompany();
    await interrupt(story, accepted(await start(story, places)).id);
    await story.settle(1);

    expect(events(story).filter(({ type }) => /replace|reassigned/.test(type))).toMatchObject([
      { type: 'replacement.started' },
      { type: 'replacement.stopped', replaced: 0 },
    ]);
  });

  it.each<[string, Fault]>([
    ['its task is lost', { at: 'queue:deliver:commands', kind: 'lost' }],
    ['the store fails for a while', { at: 'kvs:transaction', kind: 'server-error', times: 4 }],
  ])('finishes by itself when %s', async (_when, fault) => {
    const company = await openCompany();
    accepted(await start(company.story, company.places));
    company.story.sandbox.faults.add([fault]);
    await company.story.hours(2);

    expect(events(company.story).map(({ type }) => type)).toContain('replacement.finished');
    expect(await outcomeOf(company)).toEqual(REPLACED);
  });

  it('changes each place exactly once, even after a crash before any one of its writes', {
    timeout: 300_000,
  }, async () => {
    let calls: string[] | undefined;
    const pass = async (label: string) => {
      const running = calls && recorded.story.sandbox.invocations().find(({ outcome }) => outcome === 'running');
      if (running?.function === 'run-command') calls?.push(label);
    };
    const recorded: Awaited<ReturnType<typeof openCompany>> = await openCompany({ turnstile: { pass } });
    accepted(await start(recorded.story, recorded.places));
    calls = [];
    await recorded.story.sandbox.drain();
    // Dying at a read has the same effect as dying before the next write.
    const writes = calls.flatMap((label, index) => (/^kvs:transaction|^queue:/.test(label) ? [index + 1] : []));
    expect(writes.length).toBeGreaterThan(8);

    for (const atCall of writes) {
      const company = await openCompany();
      const { sandbox } = company.story;
      accepted(await start(company.story, company.places));
      sandbox.faults.add([{ at: 'function:run-command', kind: 'death', atCall, effect: 'before' }]);
      await company.story.settle(10);

      expect.soft(await outcomeOf(company), `call ${atCall}`).toEqual(REPLACED);
      expect.soft(sandbox.faults.list(), `call ${atCall}`).toEqual([]);
    }
  });
});

it('says that the successor becomes the requester, and then lists the approval under both', async () => {
  const story = await openStory();
  await story.define('Sign-off', [step(['dev'])]);
  const { id } = await story.start('Sign-off', { by: 'ben' });
  await story.settle(1);
  expect((await find(story)).places.filter(({ isRequester }) => isRequester)).toMatchObject([{ id }]);

  accepted(await start(story, [{ kind: 'approval', id }]));
  await story.settle(2);

  for (const requester of [BEN, CLEO]) {
    const { rows } = await allApprovals(story, { requester });
    expect(rows).toMatchObject([{ requester: CLEO, evidence: { originalRequester: BEN } }]);
  }
});
