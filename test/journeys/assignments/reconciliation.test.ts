import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { ACCEPT, ANA, BERT, EVA, givenDesk, LEA } from '../../assignments/router/given-desk';
import { accepted, PEOPLE, TEAM } from '../../support/story';

type Desk = Awaited<ReturnType<typeof givenDesk>>;

const lose = (desk: Desk, event: string) =>
  desk.sandbox.faults.add([{ at: `event:avi:jira:${event}:issue`, kind: 'delay', delayMs: 1e10 }]);
const view = async ({ story }: Desk) => accepted(await story.admin('reconciliation/get'));
const drift = async (desk: Desk) =>
  Object.fromEntries((await view(desk)).drift.map(({ cause, count }) => [cause, count]));
const property = (desk: Desk, id: string) => desk.jira.workItem(id)?.properties['baton-assignment'];

async function compare({ story }: Desk) {
  accepted(await story.admin('reconciliation/start'));
  await story.settle(2);
}

async function write(desk: Desk, by: 'baton' | 'eva', path: string, body?: object) {
  const request = new Request(`https://lighthouse.atlassian.net/rest/api/3/issue/${path}`, {
    method: body === undefined ? 'DELETE' : 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  const caller =
    by === 'eva'
      ? ({ type: 'user', accountId: EVA } as const)
      : ({ type: 'app', scopes: ['write:jira-work'] } as const);
  expect((await desk.jira.fetch(request, caller)).ok).toBe(true);
}

it('finds no differences on a site where every event arrives', async () => {
  const desk = await givenDesk();
  const [started, taken] = [await desk.held(), await desk.held()];
  await desk.after(desk.jira.start(started, ANA));
  await desk.after(desk.jira.assign(taken, EVA, EVA));
  await desk.report();

  await desk.story.hours(27);

  expect(await view(desk)).toMatchObject({ drift: [], check: { state: 'done', unreadable: 0 } });
});

describe('a lost event', () => {
  it('for an assignee change is recorded as an override with the actual author and time', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    lose(desk, 'updated');
    const changedAt = desk.sandbox.clock.now();
    await desk.jira.assign(id, EVA, LEA);

    await desk.story.hours(3);

    expect([desk.assignee(id), desk.load('ana'), desk.told('ana').length]).toEqual(['eva', 0, 2]);
    expect(desk.audit(id).slice(-2)).toMatchObject([
      { type: 'assignment.overridden', from: ANA, to: EVA, by: LEA, changedAt },
      { type: 'assignment.repaired', cause: 'missed-event' },
    ]);
    expect(desk.story.stored('audit').filter(({ value }) => value.list === 'repair')).toHaveLength(1);
  });

  it('does not make Baton repeat an unconfirmed write that a person has undone', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add([
      { at: 'jira:PUT /rest/api/3/issue/{id}/assignee', kind: 'timeout', effect: 'after' },
      { at: 'jira:POST /rest/api/3/issue/bulkfetch', kind: 'rate-limited', retryAfterSeconds: 60, skip: 2 },
    ]);
    await desk.act(id, 'ana', ACCEPT);
    expect([desk.assignee(id), desk.state(id).write?.status]).toEqual(['ana', 'owed']);
    lose(desk, 'updated');
    await desk.jira.assign(id, undefined, LEA);

    await desk.story.settle(3);

    expect([desk.assignee(id), desk.state(id).released?.by]).toEqual([undefined, LEA]);
  });

  it('is repaired by an on-demand check, for a new, a closed and a flagged work item', async () => {
    const desk = await givenDesk();
    const [closed, flagged] = [await desk.held(), await desk.held()];
    for (const event of ['created', 'updated', 'updated']) lose(desk, event);
    await desk.jira.close(closed, ANA);
    await desk.jira.flag(flagged, true, BERT);
    const created = await desk.report();
    await desk.story.settle(4);

    await compare(desk);

    expect([created, closed, flagged].map((id) => property(desk, id))).toMatchObject([
      { state: 'routed' },
      { state: 'closed' },
      { state: 'blocked' },
    ]);
    expect(await drift(desk)).toEqual({ 'missed-event': 3 });
  });
});

describe('an assignee set by Baton’s own account', () => {
  async function handedOver() {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', reason: 'Busy' });
    await desk.act(id, 'bert', ACCEPT);
    return { desk, id };
  }

  it('is corrected if it comes from an earlier write that took effect late', async () => {
    const { desk, id } = await handedOver();
    await write(desk, 'baton', `${id}/assignee`, { accountId: ANA });

    await desk.story.hours(2);

    expect([desk.assignee(id), await drift(desk)]).toEqual(['bert', { 'late-write': 1 }]);
  });

  it.each([
    ['an approval set it much later', 'baton', 20],
    ['a person set it instead', 'eva', 0],
  ] as const)('is kept if %s', async (_name, by, minutes) => {
    const { desk, id } = await handedOver();
    await desk.story.settle(minutes);
    lose(desk, 'updated');
    await write(desk, by, `${id}/assignee`, { accountId: ANA });

    await desk.story.hours(2);

    expect([desk.assignee(id), desk.state(id).holder?.id]).toEqual(['ana', ANA]);
  });
});

describe('the assignment property', () => {
  it.each([
    ['changed', { state: 'closed' }],
    ['removed', undefined],
  ])('is restored within a day if it was %s', async (_name, value) => {
    const desk = await givenDesk();
    const id = await desk.held();
    const before = property(desk, id);
    await write(desk, 'eva', `${id}/properties/baton-assignment`, value);

    await desk.story.hours(27);

    expect([property(desk, id), await drift(desk)]).toEqual([before, { 'property-changed': 1 }]);
  });

  it('is restored when a work item is closed again after a reopening that Baton missed', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.after(desk.jira.close(id, ANA));
    const before = property(desk, id);
    lose(desk, 'updated');
    await desk.after(desk.jira.reopen(id, ANA));
    await write(desk, 'eva', `${id}/properties/baton-assignment`);

    await desk.after(desk.jira.close(id, ANA));

    expect([property(desk, id), await drift(desk)]).toEqual([before, { 'missed-event': 1 }]);
  });

  it('does not count as repaired while Jira refuses the write', async () => {
    const desk = await givenDesk();
    await write(desk, 'eva', `${await desk.held()}/properties/baton-assignment`);
    desk.jira.deny('SHOP', 'EDIT_ISSUES', [APP_ACCOUNT.accountId]);

    await compare(desk);

    expect(await view(desk)).toMatchObject({ drift: [], check: { state: 'done', unreadable: 0 } });
  });
});

describe('an offer that ends while Slack is unreachable', () => {
  it('loses its buttons within an hour after a day-long outage ends', async () => {
    const desk = await givenDesk();
    const id = await desk.report();
    desk.sandbox.faults.add([{ at: 'slack:*', kind: 'server-error', times: 9_999 }]);
    await desk.jira.assign(id, EVA, EVA);
    await desk.story.hours(24);
    expect(desk.buttons('ana')).not.toEqual([]);

    desk.sandbox.faults.clear();
    await desk.story.hours(1);

    expect([desk.told('ana').length, desk.buttons('ana'), await drift(desk)]).toEqual([1, [], { 'stale-message': 1 }]);
  });

  it('loses its buttons once an expired token is replaced', async () => {
    const desk = await givenDesk();
    const { slack, webTrigger } = desk.sandbox;
    const { admin } = desk.story;
    const id = await desk.report();
    slack.revoke(TEAM);
    await desk.jira.assign(id, EVA, EVA);
    await desk.story.hours(2);

    const { clientId, clientSecret, signingSecret } = slack.app();
    accepted(await admin('slack/save-app', { clientId, clientSecret, signingSecret }));
    const { url, attempt, token } = accepted(await admin('slack/begin'));
    await webTrigger(slack.authorize(url, { team: TEAM, user: PEOPLE.ada.slack, allow: true }), { method: 'GET' });
    await admin('slack/claim', { attempt, token });
    await desk.story.settle(12);

    expect([desk.buttons('ana'), await drift(desk)]).toEqual([[], { 'stale-message': 1 }]);
  });
});

describe('an on-demand check', () => {
  it('says how many work items Jira did not return, and changes none of them', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    desk.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/bulkfetch', kind: 'server-error', times: 999 }]);

    await compare(desk);

    const { check } = await view(desk);
    expect(check?.unreadable).toBeGreaterThan(0);
    expect([check?.unreadable, desk.state(id).holder?.id]).toEqual([check?.total, ANA]);
  });

  it('never runs twice at the same time, and can be restarted if its task is lost', async () => {
    const desk = await givenDesk();
    // Begins just after the hourly job, which would replace the lost task.
    await desk.until(desk.sandbox.state().schedules.find(({ module }) => module === 'hourly')?.nextRunAt ?? 0);
    await desk.story.settle(2);
    desk.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'delay', delayMs: 1e10 }]);
    await compare(desk);
    await compare(desk);
    expect((await view(desk)).check?.state).toBe('running');
    await desk.story.settle(30);
    expect((await view(desk)).check?.state).toBe('interrupted');

    await compare(desk);

    expect((await view(desk)).check?.state).toBe('done');
  });
});

it('counts the repair of a work item that the admin can’t open, but hides its key', async () => {
  const desk = await givenDesk();
  const id = await desk.held();
  await write(desk, 'eva', `${id}/properties/baton-assignment`);
  await compare(desk);
  expect((await view(desk)).drift).toMatchObject([{ count: 1, keys: [desk.jira.workItem(id)?.key] }]);

  desk.jira.hideProject('SHOP', [PEOPLE.ada.accountId]);

  expect((await view(desk)).drift).toMatchObject([{ count: 1, keys: [] }]);
});
