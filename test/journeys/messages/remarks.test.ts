import { beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { openApi } from '../../support/api-client';
import { raiseInPortal } from '../../support/portal';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, RELEASES, type Story, step, TEAM } from '../../support/story';

const { ada, ben, dev } = PEOPLE;
const COMMENT = 'But only the cheaper model.';
const REASON = 'The budget is frozen.';
const SUPPLIER = 'sam@supplier.example';
const MANAGER = step(['ben'], { name: 'Manager' });
const EXTERNAL = step([], { name: 'Supplier', together: true, asks: { type: 'external', emails: [SUPPLIER] } });
let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const slack = (who: PersonName) => wordsOf(story.message(who));
const email = () => story.mailsTo('dev').at(-1)?.text;
const toSupplier = () => story.sandbox.mail.all().findLast(({ to }) => to.address === SUPPLIER)?.text;
const inChannel = () =>
  story
    .messages('ada')
    .filter(({ channel }) => channel === RELEASES)
    .map(wordsOf)
    .join();
const hideFromCleo = () =>
  story.sandbox.jira.restrict(
    'SHOP-1',
    { users: [APP_ACCOUNT, ada, ben, dev].map(({ accountId }) => accountId) },
    ada.accountId,
  );
const lists = async () => [wordsOf(await story.openHome('cleo')), JSON.stringify(await story.inbox('cleo'))];
const everywhere = async () => [
  slack('cleo'),
  email(),
  ...(await lists()),
  JSON.stringify((await story.approval('cleo')).remarks ?? []),
];

async function start(...steps: readonly object[]): Promise<string> {
  await story.define('Laptop', steps, { terms: { changes: { onChange: 'ask-again' } } });
  return (await story.start('Laptop', { by: 'ben' })).id;
}

describe('a comment in an earlier step', () => {
  it('reaches the next approvers on every surface, unless it was undone', async () => {
    await start(step(['ben', 'ada'], { name: 'Manager' }), step(['cleo', 'dev']));
    await story.decide('ada', 'approve', 'Any model.');
    accepted(await story.withdraw('ada'));
    await story.decide('ben', 'approve', COMMENT);
    await story.decide('ada', 'approve');

    expect(email()).toContain(`Ben Castle approved in step Manager: “${COMMENT}”`);
    for (const text of await everywhere()) {
      expect(text).toContain(COMMENT);
      expect(text).not.toContain('Any model');
    }
  });

  it('is in a reminder, an escalation, and the request to a delegate', async () => {
    const deadline = { dueInMinutes: 480, onExpiry: 'wait', escalate: [{ afterMinutes: 60, to: ada.accountId }] };
    const from = story.sandbox.clock.now();
    const delegation = { from, until: from + 86_400_000, definitions: 'all', to: [dev.accountId] };
    accepted(await story.own('delegations/save', 'cleo', delegation));
    await start(MANAGER, step(['cleo'], { deadline }));
    await story.decide('ben', 'approve', COMMENT);
    expect(email()).toMatch(/delegate.*cheaper model/s);
    await story.settle(70);
    expect(slack('ada')).toMatch(/escalated to you.*cheaper model/s);
    accepted(await story.act('ben', { type: 'remind', step: 1 }));
    expect(slack('cleo')).toMatch(/still needed.*cheaper model/s);
  });

  it('reaches no external approver, and no one without access', async () => {
    hideFromCleo();
    await start(MANAGER, step(['cleo']), EXTERNAL);
    await story.decide('ben', 'approve', COMMENT);

    for (const text of [slack('cleo'), ...(await lists()), toSupplier() ?? COMMENT])
      expect(text).not.toContain(COMMENT);
  });

  it('gives way to later ones, with a count, beside the longest reason', async () => {
    const earlier = [1, 2, 3, 4, 5, 6, 7];
    await start(...earlier.map((n) => step(['ben'], { name: `Check ${n}` })), step(['cleo']));
    const reason = 'why '.repeat(124).concat('end.');
    accepted(await story.act('ada', { type: 'restart', reason }));
    for (const n of earlier)
      accepted(await story.decide('ben', 'approve', `Point ${n} ${'<!channel> & '.repeat(150)}`));

    expect(slack('cleo')).toContain(`${reason}”\n2 earlier comments are in the approval’s history.`);
    expect(
      slack('cleo')
        .match(/(?<=Point )\d/g)
        ?.join(''),
    ).toBe('34567');
    const [home] = await lists();
    expect(home).toMatch(/4 earlier comments.*Point 5.*Point 7/s);
    expect(`${home} ${story.message('cleo').text}`).not.toContain('<!channel>');
  });
});

it('quotes a colleague’s comment only in the next round', async () => {
  await start(step(['ben', 'cleo', 'dev']));
  await story.decide('ben', 'approve', COMMENT);
  for (const text of await everywhere()) expect(text).not.toContain(COMMENT);

  // Dev gets another email only if the edit clears his decision.
  await story.decide('dev', 'approve');
  await story.editItem('SHOP-1', ada.accountId, { summary: 'Another laptop' });
  await story.settle(10);

  for (const text of await everywhere()) expect(text).toContain(COMMENT);
});

it('tells everyone of a restart, and doesn’t carry its reason into the next one', async () => {
  await start(step(['cleo', 'dev']), EXTERNAL);
  await story.settle(1);
  accepted(await story.act('ada', { type: 'restart', reason: REASON }));
  for (const text of await everywhere()) expect(text).toMatch(/requested approval again.*budget is frozen/);
  expect(toSupplier()).toContain('This request replaces an earlier one.');

  await story.settle(1);
  accepted(await story.act('ada', { type: 'restart', reason: ' ' }));

  for (const text of await everywhere()) expect(text).toContain('requested approval again.');
});

describe.each(['cancel', 'restart'] as const)('the reason to %s', (type) => {
  it('reaches the approvers, the requester, and the history, but no comment or external approver', async () => {
    await start(step(['cleo', 'dev']), EXTERNAL);
    const { id: approvalId, remarks } = accepted(await story.act('ada', { type, reason: REASON }));
    await story.settle();

    const history = await story.onItem('approvals/history', 'ben', { approvalId });
    for (const each of [slack('ben'), slack('cleo'), email(), remarks, history])
      expect(JSON.stringify(each)).toContain(REASON);
    const outside = story.sandbox.mail.all().filter(({ to }) => to.address === SUPPLIER);
    expect(JSON.stringify([story.comments(), story.property(), outside])).not.toContain(REASON);
  });

  it('stays out of a channel, like an earlier step’s comment', async () => {
    await start(
      MANAGER,
      step(['cleo'], { delivery: { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } }),
    );
    await story.decide('ben', 'approve', COMMENT);
    accepted(await story.act('ada', { type, reason: REASON }));

    expect(inChannel()).toContain('Cancelled');
    expect(inChannel()).not.toMatch(/frozen|cheaper/);
  });

  it('doesn’t reach an approver who has lost access', async () => {
    await start(step(['cleo']));
    hideFromCleo();
    await story.settle();
    accepted(await story.act('ada', { type, reason: REASON }));

    expect(JSON.stringify([story.messages('cleo'), await lists()])).not.toContain(REASON);
  });

  it('doesn’t reach a customer', async () => {
    const { story: desk, sandbox, place, key, status } = await raiseInPortal();
    accepted(await desk.act('ada', { type, reason: REASON }, place));
    await desk.settle();

    expect(JSON.stringify([await status(), sandbox.jira.workItem(key), sandbox.mail.all()])).not.toContain(REASON);
  });

  it('is refused if it is too long, and accepted from a script', async () => {
    const path = `/v1/approvals/${await start(step(['cleo']))}/${type}`;
    const api = await openApi(story);
    const reason = 'x'.repeat(501);
    for (const answer of [await story.act('ada', { type, reason }), await api.post(path, { reason })])
      expect(JSON.stringify(answer)).toContain('reason must be at most 500 characters');
    expect((await story.panel()).approvals).toMatchObject([{ state: 'pending' }]);

    await api.post(path, { reason: REASON });
    await story.sandbox.drain();
    expect(slack('cleo')).toContain(REASON);
  });

  it('is erased with its author’s account', async () => {
    await start(step(['cleo', 'dev']));
    accepted(await story.act('ben', { type, reason: REASON }));
    story.sandbox.closeAccount(ben.accountId);
    await story.hours(72);

    expect(JSON.stringify(['approval', 'audit', 'notification'].map(story.stored))).not.toContain('frozen');
  });
});

it('takes the reason from an automation rule', async () => {
  const inputs = { approvalId: await start(step(['cleo'])), reason: REASON };
  await story.sandbox.automate({ action: 'cancel-approval', inputs, accountId: ada.accountId });
  await story.sandbox.drain();

  expect(slack('cleo')).toContain(`An admin cancelled the approval.\nReason: ${REASON}`);
});

it('says where to ask in emails that bear the requester’s name, without their address', async () => {
  await start(step(['dev']), EXTERNAL);

  const warning = 'Replies to this email don’t reach Ben Castle. To ask a question,';
  expect(email()).toContain(`${warning} use the approval’s menu there.`);
  expect(toSupplier()).toContain(`${warning} select Review and decide.`);
  expect(JSON.stringify(story.sandbox.mail.all())).not.toContain('ben@');
});
