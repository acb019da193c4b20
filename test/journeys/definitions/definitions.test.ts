import { describe, expect, it } from 'vitest';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import { accepted, openStory, PEOPLE, SHOP_1_NAME, type Story, step, TEAM } from '../../support/story';

const { ben, cleo, dev } = PEOPLE;

async function idOf(story: Story, name: string): Promise<string> {
  const found = accepted(await story.admin('definitions/list')).find((each) => each.name === name);
  if (found === undefined) throw new Error(`no definition ${name}`);
  return found.id;
}

it('exports a definition that works on another site', async () => {
  const here = await openStory();
  const { json } = accepted(await here.admin('definitions/export', { id: await idOf(here, 'Policy page') }));

  const there = await openStory({ prepare: false });
  const { id } = accepted(await there.admin('definitions/save', { definition: json }));

  expect(accepted(await there.admin('definitions/export', { id })).json).toBe(json);
  expect(await there.start('Policy page')).toMatchObject({ state: 'pending' });
});

it('finishes a running approval on the version it started with, even after the definition is archived', async () => {
  const story = await openStory();
  await story.start('Release approval');
  const id = await idOf(story, 'Release approval');

  const definition = { name: 'Release approval', steps: [step(['dev'])] };
  expect(accepted(await story.admin('definitions/save', { id, definition })).version).toBe(2);
  accepted(await story.admin('definitions/archive', { id, archived: true }));

  expect((await story.panel()).definitions.map(({ name }) => name)).not.toContain('Release approval');
  expect((await story.approval()).steps[0]?.approvers.map((each) => each.id)).toEqual([ben.accountId, cleo.accountId]);
  await story.decide('ben', 'approve');
  expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: true, value: { state: 'approved' } });
});

it('shows in a dry run who would be asked, how and when, without sending or storing anything', async () => {
  const story = await openStory();
  const { sandbox } = story;
  const from = sandbox.clock.now();
  const delegation = { from, until: from + 1e8, definitions: 'all', to: [cleo.accountId] };
  await story.own('delegations/save', 'ben', delegation);
  const everything = () => ({
    // Any lookup of a person remembers whose address it is.
    kvs: sandbox.kvs
      .dump(sandbox.world.site.installationId)
      .filter(({ entity, key }) => entity !== undefined && !key.startsWith('address:')),
    slack: sandbox.slack.messages(TEAM),
    mail: sandbox.mail.all(),
    item: sandbox.jira.workItem('SHOP-1'),
  });
  // Lets the work end that the delegation has caused.
  await sandbox.travel(5_000);
  const now = sandbox.clock.now();
  const before = everything();
  const definition = {
    name: 'Try me',
    steps: [
      step(['ben', 'dev'], { deadline: { dueInMinutes: 120, remindBeforeMinutes: [30] } }),
      step(['cleo'], { when: { op: 'is', fact: 'type', values: ['Bug'] } }),
      step(['ada'], { exclude: ['requester'] }),
    ],
  };

  const subject = { kind: 'work-item', id: 'SHOP-1' };
  const run = accepted(
    await story.admin('definitions/dry-run', { definition, subject, requester: PEOPLE.ada.accountId }),
  );
  await story.settle(3);

  expect(run.steps).toMatchObject([
    {
      included: true,
      people: [
        { id: ben.accountId, delegates: [cleo.accountId], reachedBy: 'slack-message' },
        { id: dev.accountId, delegates: [], reachedBy: 'email' },
      ],
      dueAt: now + 120 * 60_000,
      reminders: [now + 90 * 60_000],
    },
    { included: false },
    { people: [], problem: expect.stringMatching(/./) },
  ]);
  expect(everything()).toEqual(before);
});

describe('the size limits of an approval', () => {
  const GROUP = { id: 'cccccccc-0000-4000-8000-000000000001', name: 'everyone' };
  const crowd = Array.from({ length: 101 }, (_, n) => `712020:crowd-${String(n).padStart(3, '0')}`);

  /** The default world with a group of this size. */
  const worldWith = (members: number): World => ({
    ...defaultWorld,
    people: [
      ...defaultWorld.people,
      ...crowd.map((accountId, n) => {
        return { accountId, name: `Person ${n}`, email: `person${n}@lighthouse.example`, admin: false, active: true };
      }),
    ],
    groups: [...defaultWorld.groups, { ...GROUP, members: crowd.slice(0, members) }],
  });

  async function askGroup(members: number): Promise<Story> {
    const story = await openStory({ world: worldWith(members) });
    await story.define('Everyone', [step([], { asks: { type: 'group', groups: [GROUP] } })]);
    await story.start('Everyone');
    await story.settle();
    return story;
  }

  it('allow a group of 100 people, each of whom is asked once', async () => {
    const story = await askGroup(100);

    const addresses = story.sandbox.mail.all().map(({ to }) => to.address);
    expect(addresses).toHaveLength(100);
    expect(new Set(addresses).size).toBe(100);
    expect(await story.history('dead')).toEqual([]);
  });

  it('rule out a group of 101 people: no one is asked, and the requester is notified', async () => {
    const story = await askGroup(101);

    expect((await story.approval()).steps[0]?.deadlock).toContain('100');
    expect(story.sandbox.mail.all()).toEqual([]);
    expect(story.headlines('ada')).toEqual([`Approval stuck: ${SHOP_1_NAME}`]);
  });

  it('allow 50 steps', async () => {
    const story = await openStory();
    const steps = Array.from({ length: 50 }, (_, n) => step(['ben'], { name: `Step ${n + 1}` }));
    await story.define('Long', steps);
    await story.start('Long');

    for (let n = 0; n < 50; n += 1) {
      accepted(await story.decide('ben', 'approve'));
      story.sandbox.clock.advance(1_000);
    }

    expect((await story.approval()).state).toBe('approved');
  });
});
