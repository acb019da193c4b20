import { describe, expect, it, onTestFinished } from 'vitest';
import { proposeStatusMap } from '../../../src/assignments/definition/status-proposal';
import { nearestSla } from '../../../src/assignments/events/item';
import { asRecord } from '../../../src/base/shared/parse';
import { read, slackUser } from '../../support/help-desk';
import { ofType, openServiceDesk } from '../../support/service-desk';
import { accepted, TEAM } from '../../support/story';
import { ACCEPT, ANA, BERT, EVA } from './given-desk';

const [SUPPORT, PROGRESS, CUSTOMER] = ['Waiting for support', 'In progress', 'Waiting for customer'];

type Given = { agents?: readonly string[]; pool?: object; rule?: object; isMapped?: boolean };

/** Sets up one pool and one rule in the service space, with the status map that Baton proposes. */
async function givenServiceDesk({ agents, pool, rule, isMapped = true }: Given = {}) {
  const desk = await openServiceDesk({ agents, indexLagMs: 1_000 });
  onTestFinished(() => desk.sandbox.close());
  const rules = [{ pool: await desk.pool(pool), ...rule }];
  const { proposedStatusMap } = accepted(await desk.story.admin('routing/get', { space: 'HELP' }));
  const map = () => desk.rules(rules, { statusMap: proposedStatusMap });
  await (isMapped ? map() : desk.rules(rules));
  return {
    ...desk,
    map,
    jql: (id: string) => asRecord(desk.sandbox.jira.workItem(id)?.properties['baton-assignment']).state,
    async held(fields: object = {}) {
      const id = await desk.report(fields);
      await desk.act(id, desk.asked(id) ?? 'no one', ACCEPT);
      return id;
    },
  };
}

it('shows the SLA’s time with an offer in App Home', async () => {
  const desk = await givenServiceDesk();
  const member = { team: TEAM, user: slackUser(desk.asked(await desk.report()) ?? '') };

  await desk.after(desk.sandbox.slack.home(member));

  expect(JSON.stringify(desk.sandbox.slack.open(member).home)).toMatch(/Time to [\w ]+: due <!date\^\d+/);
});

describe('a request that arrives in a status in progress', () => {
  it('has not started when it is accepted, so a colleague can take it over without a reason', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.held();
    expect(desk.jql(id)).toBe('claimed');

    await desk.act(id, 'bert', { type: 'take-over' });

    expect(desk.assignee(id)).toBe('bert');
  });

  it('starts when it moves to another in-progress status while it has a holder', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.held();

    await desk.setStatus(id, PROGRESS, 'ana');
    await desk.act(id, 'bert', { type: 'take-over' });

    expect([desk.jql(id), desk.assignee(id), desk.audit(id).at(-1)?.type]).toEqual([
      'in-progress',
      'ana',
      'assignment.started',
    ]);
  });

  it('does not start while no one holds it', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.report();

    await desk.setStatus(id, PROGRESS, 'eva');
    await desk.act(id, 'ana', ACCEPT);

    expect(desk.jql(id)).toBe('claimed');
  });

  it('is taken back from its initial assignee', async () => {
    const desk = await givenServiceDesk({ rule: { takesBack: true } });

    expect(desk.asked(await desk.report({ assignee: { accountId: EVA } }))).toBe('ana');
  });

  it('goes to the next person if its holder leaves the pool', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.held();

    await desk.pool({ people: [{ id: BERT }] }, desk.state(id).routing?.pool);

    expect(desk.asked(id)).toBe('bert');
  });

  it('has not started after a customer reopens it', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.held();
    await desk.setStatus(id, PROGRESS, 'ana');
    await desk.setStatus(id, 'Resolved', 'ana');

    await desk.setStatus(id, SUPPORT, 'eva');

    expect([desk.assignee(id), desk.jql(id)]).toEqual(['ana', 'claimed']);
  });
});

describe('a request that waits for a customer', () => {
  it('uses no capacity, and returns to its holder even if that exceeds their capacity', async () => {
    const desk = await givenServiceDesk({ agents: ['ana'], pool: { capacity: 2 } });
    const waiting = [await desk.held(), await desk.held()];
    const third = await desk.report();
    expect(desk.asked(third)).toBeUndefined();

    for (const id of waiting) await desk.setStatus(id, CUSTOMER, 'ana');
    expect([desk.asked(third), desk.load('ana'), waiting.map(desk.jql)]).toEqual(['ana', 1, ['blocked', 'blocked']]);
    for (const id of waiting) await desk.setStatus(id, SUPPORT, 'eva');

    expect([waiting.map(desk.assignee), desk.load('ana')]).toEqual([['ana', 'ana'], 3]);
  });

  it('is explained in the panel', async () => {
    const desk = await givenServiceDesk();
    const id = await desk.held();

    await desk.setStatus(id, CUSTOMER, 'ana');

    expect((await desk.view(id))?.details.map(read)).toContainEqual(expect.stringMatching(/^Waiting for a customer/));
  });

  it.each([
    [[], 'claimed'],
    [[PROGRESS], 'in-progress'],
  ])('returns to its previous state when the customer replies (earlier statuses: %j)', async (earlier, state) => {
    const desk = await givenServiceDesk();
    const id = await desk.held();
    for (const status of [...earlier, CUSTOMER]) await desk.setStatus(id, status, 'ana');

    await desk.setStatus(id, SUPPORT, 'eva');

    expect(desk.jql(id)).toBe(state);
  });

  it('frees capacity as soon as the status map is published', async () => {
    const desk = await givenServiceDesk({ isMapped: false });
    await desk.setStatus(await desk.held(), CUSTOMER, 'ana');
    expect(desk.load('ana')).toBe(1);

    await desk.after(desk.map());

    expect(desk.load('ana')).toBe(0);
  });

  it('pauses the time to start until the customer replies', async () => {
    const desk = await givenServiceDesk({ rule: { startMinutes: 60 } });
    const id = await desk.held();
    await desk.story.settle(40);
    await desk.setStatus(id, CUSTOMER, 'ana');
    await desk.story.hours(3);
    await desk.setStatus(id, SUPPORT, 'eva');
    await desk.story.settle(15);
    expect(desk.told('ana')).toHaveLength(1);

    await desk.story.settle(10);

    expect(desk.told('ana').at(-1)).toMatch(/^Work not started/);
  });
});

describe('the proposed status map', () => {
  const proposalFor = (name: string, projectTypeKey = 'service_desk') =>
    proposeStatusMap({ projectTypeKey }, [{ id: '1', name, category: 'indeterminate' }]);

  it.each([CUSTOMER, 'Pending', 'Waiting on vendor', 'Awaiting approval'])('maps "%s" to waiting', (name) => {
    expect(proposalFor(name)).toEqual({ 1: 'waiting' });
  });

  it.each([SUPPORT, 'Waiting for triage', 'Customer escalation'])('leaves "%s" alone', (name) => {
    expect(proposalFor(name)).toBeUndefined();
  });

  it('is omitted outside service spaces', () => {
    expect(proposalFor(CUSTOMER, 'software')).toBeUndefined();
  });
});

describe('SLAs', () => {
  it('order waiting work after priority and before age, in the router and in the index', async () => {
    const desk = await givenServiceDesk({ agents: ['ana'], pool: { capacity: 1 }, rule: { needsAcceptance: false } });
    const first = await desk.report();
    const [none, later, sooner, urgent] = [
      await desk.report(ofType('question')),
      await desk.report(ofType('hardware')),
      await desk.report(ofType('problem')),
      await desk.report({ ...ofType('question'), priority: { name: 'Highest' } }),
    ];
    const line = [urgent, sooner, later, none];
    const rows = desk.story.stored('assignment').filter(({ value }) => value.state === 'waiting');
    expect(rows.sort((a, b) => Number(a.value.since) - Number(b.value.since)).map(({ key }) => key)).toEqual(
      line.map((id) => `asg-${id}`),
    );

    for (const [n, id] of [first, urgent, sooner].entries()) {
      await desk.after(desk.sandbox.jira.setStatus(id, 'Resolved', ANA));
      expect(line.filter(desk.assignee)).toEqual(line.slice(0, n + 1));
    }
  });

  it('are named in an offer', async () => {
    const desk = await givenServiceDesk();

    await desk.report();

    const [offer] = desk.sandbox.slack
      .open({ team: TEAM, user: slackUser('ana') })
      .conversations.flatMap(({ messages }) => messages);
    expect(JSON.stringify(offer?.blocks)).toContain('Time to resolution: due');
  });

  it.each([
    ['paused', { ongoingCycle: { paused: true, breachTime: { epochMillis: 1 } } }],
    ['completed', { completedCycles: [{ breachTime: { epochMillis: 1 } }] }],
    ['hidden from Baton', { errorMessage: 'No access' }],
  ])('do not count if they are %s', (_name, value) => {
    const running = (name: string, epochMillis: number) => ({
      name,
      ongoingCycle: { paused: false, breachTime: { epochMillis } },
    });
    const fields = {
      customfield_1: { name: 'Other', ...value },
      customfield_2: running('Resolve', 9),
      customfield_3: running('Respond', 5),
    };

    expect(nearestSla({ id: '1', key: 'HELP-1', fields })).toEqual({ name: 'Respond', dueAt: 5 });
  });
});
