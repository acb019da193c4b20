import { describe, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Place, step } from '../../support/story';

const { ben, cleo } = PEOPLE;

const anyOf = (name: string, people: readonly PersonName[], more = {}) =>
  step(people, { name, quorum: { type: 'any' }, exclude: ['requester'], ...more });
const OR_CLEO = { instead: { type: 'user', people: [cleo.accountId] } };
const TERMS = { terms: { changes: { onChange: 'ask-again' }, undoMinutes: 5 } };

describe('“If no one is left, ask…”', () => {
  it('asks Cleo about the budget owner’s own order, and says why', async () => {
    const story = await openStory();
    const place: Place = { kind: 'work-item', id: await story.createItem(ben.accountId, { summary: 'A laptop' }) };
    await story.define('Order', [anyOf('Budget', ['ben'], OR_CLEO)], TERMS);
    await story.start('Order', { place });

    expect(story.messages('ben')).toEqual([]);
    expect(JSON.stringify(story.requests('cleo'))).toMatch(/You’re asked because \S.* can’t approve their own work\./);
    expect((await story.approval('ada', place)).steps[0]?.approvers).toMatchObject([
      { id: ben.accountId, left: 'Not asked: this person reported the work item.' },
      { id: cleo.accountId, isInstead: true },
    ]);
    const approvalId = (await story.approval('ada', place)).id;
    expect(JSON.stringify(await story.at(place, 'approvals/history', 'ada', { approvalId }))).toContain(
      'Asked in “Budget” because too few other approvers were left',
    );
    expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: false });
    expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');

    expect(accepted(await story.withdraw('cleo', place)).state).toBe('pending');
    expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: false });
  });

  it('asks Cleo once the only approver has edited the work item', async () => {
    const story = await openStory();
    const place: Place = {
      kind: 'work-item',
      id: await story.createItem(PEOPLE.ada.accountId, { summary: 'A laptop' }),
    };
    await story.define('Order', [anyOf('Budget', ['ben'], OR_CLEO)], TERMS);
    await story.start('Order', { place });
    expect(story.messages('cleo')).toEqual([]);

    await story.editItem(place.id, ben.accountId, { summary: 'Two laptops' });
    await story.settle(10);

    expect(JSON.stringify(story.messages('ada'))).not.toContain('stuck');
    expect(story.requests('cleo')).toHaveLength(1);
    expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');
  });

  it('asks a group, which Test shows, but reads it only when it is needed', async () => {
    const story = await openStory();
    const { id, name } = story.sandbox.world.groups[0];
    const instead = { type: 'group', groups: [{ id, name }] };
    await story.define('By Dev', [anyOf('Budget', ['dev'], { instead })]);
    const before = story.sandbox.invocations().length;
    await story.start('By Dev');
    const calls = () =>
      JSON.stringify(
        story.sandbox
          .invocations()
          .slice(before)
          .flatMap(({ restCalls }) => restCalls),
      );
    expect(calls()).not.toContain('group/member');

    const definition = { name: 'By Ada', steps: [anyOf('Budget', ['ada'], { instead })] };
    const subject = { kind: 'work-item', id: story.sandbox.world.workItems[0].id };
    const [tested] = accepted(await story.admin('definitions/dry-run', { definition, subject })).steps;

    expect(calls()).toContain('group/member');
    expect(tested?.problem).toBeUndefined();
    expect(tested?.people).toMatchObject([ben, cleo].map(({ accountId }) => ({ id: accountId, isInstead: true })));
  });

  it('is announced by a later step whose only approver has made the request', async () => {
    const story = await openStory();
    await story.define('Order', [anyOf('Manager', ['ben']), anyOf('Budget', ['ada'], OR_CLEO)]);

    expect((await story.start('Order')).steps[1]).toMatchObject({
      state: 'waiting',
      approvers: [{ id: PEOPLE.ada.accountId }, { id: cleo.accountId, isInstead: true }],
    });
  });

  it('isn’t announced if its person is excluded too', async () => {
    const story = await openStory();
    const instead = { type: 'user', people: [PEOPLE.ada.accountId] };
    await story.define('Order', [anyOf('Manager', ['ben']), anyOf('Budget', ['ada'], { instead })]);

    expect((await story.start('Order')).steps[1]).toMatchObject({ asks: '1 person', approvers: [{}] });
  });

  it.each([
    ['before', 0],
    ['after', 26],
  ])('gives way to a leaver’s successor %s Baton has noticed the deactivation', async (_when, hours) => {
    const story = await openStory();
    await story.define('Order', [anyOf('Budget', ['ben'], OR_CLEO)]);
    const places = [{ kind: 'approval', id: (await story.start('Order')).id }];
    story.sandbox.jira.setActive(ben.accountId, false);
    story.sandbox.clock.advance(hours * 3_600_000);
    await story.hours(1);
    expect(story.requests('cleo')).toHaveLength(hours === 0 ? 0 : 1);
    const { rows } = accepted(await story.admin('person/approvals', { accountId: ben.accountId }));
    expect(rows).toMatchObject([{ isNeeded: false, isStuck: false }]);

    const replacement = {
      person: ben.accountId,
      to: PEOPLE.dev.accountId,
      reason: 'Left',
      places,
      requestId: 'request-1',
    };
    accepted(await story.admin('replacement/start', replacement));
    await story.settle(10);

    expect(accepted(await story.admin('replacement/status', { person: ben.accountId }))).toMatchObject({ replaced: 1 });
    expect(story.messages('cleo').map(wordsOf)).toEqual(
      hours === 0 ? [] : [expect.stringContaining('no longer an approver')],
    );
    expect(await story.inbox('cleo')).toEqual([]);
    expect(await story.inbox('dev')).toHaveLength(1);
    expect(accepted(await story.decide('dev', 'approve')).state).toBe('approved');
  });

  it('is named to the definition’s owner when a step is stuck without it', async () => {
    const story = await openStory();
    await story.define('Order', [anyOf('Manager', ['ben']), anyOf('Budget', ['ada'])]);
    await story.start('Order');
    await story.decide('ben', 'approve');
    await story.settle(10);

    expect(JSON.stringify(story.messages('ada'))).toContain('add “If no one is left, ask…” to this step');
  });
});

it('tells the only approver of two steps why he is asked again', async () => {
  const story = await openStory();
  await story.define('Order', [anyOf('Manager', ['ben']), anyOf('Budget', ['ben'])]);
  await story.start('Order');
  accepted(await story.decide('ben', 'approve'));
  await story.settle(10);

  expect(JSON.stringify(story.messages('ben'))).toContain('You approved as Manager. You are also asked as Budget.');
});
