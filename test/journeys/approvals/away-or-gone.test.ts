import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { ApprovalView, DryRunView } from '../../../src/app/contract';
import { DAY_MS } from '../../support/builders';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';
import { RELEASE_MANAGERS } from '../../support/work-story';

const { ada, ben, cleo, dev } = PEOPLE;
const MAY_RETURN = { allow: { requestChanges: true, abstain: false } };

let story: Story;
beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

/** Runs the sweep every six hours. */
async function days(count: number): Promise<void> {
  for (let passed = 0; passed < count * 4; passed += 1) {
    story.sandbox.clock.advance(DAY_MS / 4);
    await story.sandbox.drain();
  }
}

const told = (to: PersonName, text: string) =>
  story
    .messages(to)
    .map((each) => wordsOf(each))
    .filter((each) => each.includes(text));
const events = (type: string) => story.audited().filter(({ data }) => Object(data).event.type === type);
const reminders = (to: PersonName) =>
  story.stored('notification').filter(({ value }) => {
    const { kind, recipient } = Object(value.data);
    return kind === 'reminder' && recipient === PEOPLE[to].accountId;
  }).length;

describe('a person who is away', () => {
  const dayIn = (count: number) => new Date(story.sandbox.clock.now() + count * DAY_MS).toISOString().slice(0, 10);
  const direct = (people: readonly PersonName[], more: object = {}) => ({
    definitionId: 'def-direct',
    chosen: [{ step: 0, people: people.map((name) => PEOPLE[name].accountId) }],
    timeZone: 'UTC',
    ...more,
  });

  async function goAway(who: PersonName, ms: number, to: readonly PersonName[] = []): Promise<number> {
    const from = story.sandbox.clock.now();
    const rule = { from, until: from + ms, definitions: 'all', to: to.map((name) => PEOPLE[name].accountId) };
    accepted(await story.own('delegations/save', who, rule));
    await story.sandbox.drain();
    return rule.until;
  }

  function hideFrom(who: PersonName): void {
    const others = Object.values(PEOPLE).filter((person) => person !== PEOPLE[who]);
    const users = [APP_ACCOUNT, ...others].map(({ accountId }) => accountId);
    story.sandbox.jira.restrict(SHOP_1.id, { users }, ada.accountId);
  }

  async function ask(input: object): Promise<void> {
    accepted(await story.at<ApprovalView>(SHOP_1, 'approvals/start', 'ada', { ...input, requestId: 'direct-1' }));
    await story.sandbox.drain();
  }

  it('is shown as away in the form and the panel, is reported once, and gets all reminders after returning', async () => {
    const until = await goAway('ben', 14 * DAY_MS);
    const input = direct(['ben'], { dueOn: dayIn(3) });
    const preview = accepted(await story.at<DryRunView>(SHOP_1, 'approvals/preview', 'ada', input));
    expect(preview.steps[0]?.people).toMatchObject([{ away: { until } }]);

    await ask(input);
    expect((await story.approval('cleo')).steps[0]?.approvers).toMatchObject([{ away: { until } }]);
    await days(13);
    expect(told('ada', 'Not available, back on')).toHaveLength(1);
    expect([reminders('ben'), events('step.reminded'), told('ada', 'stopped sending')]).toEqual([0, [], []]);

    await days(10);
    expect((await story.approval()).steps[0]?.approvers[0]?.away).toBeUndefined();
    expect([reminders('ben'), told('ada', 'stopped sending').length, told('ada', 'No action needed').length]).toEqual([
      5, 1, 1,
    ]);
    expect(told('ada', 'Not available')).toEqual([]);
  });

  it('is said to be back for as long as the approval waits for them', async () => {
    await goAway('ben', 14 * DAY_MS);
    await story.define('Both', [step(['ben', 'cleo'])]);
    await story.start('Both');

    await story.command('ben', 'back');
    expect(told('ada', `<@${ben.slack}> is back. The approval still waits for them.`)).toHaveLength(1);

    accepted(await story.decide('ben', 'approve'));
    await story.sandbox.drain();
    expect([told('ada', 'No action needed').length, told('ada', 'still waits')]).toEqual([1, []]);
  });

  it('is reported once the delegate has used their only vote for someone else', async () => {
    await goAway('ben', 21 * DAY_MS, ['dev']);
    await goAway('cleo', 21 * DAY_MS, ['dev']);
    await story.define('Both', [step(['ben', 'cleo'])]);
    await story.start('Both');
    expect(told('ada', 'Not available')).toEqual([]);

    accepted(await story.decide('dev', 'approve'));
    await story.sandbox.drain();

    expect(told('ada', 'Not available')).toEqual([expect.stringContaining(`<@${cleo.slack}>: Not available`)]);
  });

  it('is reported if the delegate can’t open the work item', async () => {
    await goAway('ben', 21 * DAY_MS, ['dev']);
    hideFrom('dev');
    await story.define('One', [step(['ben'])]);
    await story.start('One');

    expect(told('ada', 'Not available')).toEqual([expect.stringContaining('Dev Ellis is a delegate, but')]);
  });

  it('is reported as a moderator once the delegate has voted for them', async () => {
    await goAway('ben', 21 * DAY_MS, ['dev']);
    const vote = { options: [{ name: 'Yes' }, { name: 'No' }], moderator: ben.accountId };
    await story.define('Vote', [step(['ben'], { vote })]);
    await story.start('Vote');
    expect(told('ada', 'Not available')).toEqual([]);

    accepted(await story.decide('dev', 'vote', { options: [0] }));
    await story.sandbox.drain();

    expect(told('ada', 'Not available')).toHaveLength(1);
  });

  it.each([
    ['is away', () => goAway('cleo', 21 * DAY_MS, ['dev'])],
    ['has no access', () => hideFrom('cleo')],
  ])('has a delegate who is also asked in the next step if her only colleague there %s', async (_name, hinder) => {
    await goAway('ben', 21 * DAY_MS, ['dev']);
    await hinder();
    await story.define('Order', [step(['ben']), step(['cleo', 'dev'], { name: 'Finance', quorum: { type: 'any' } })]);
    await story.start('Order');
    accepted(await story.decide('dev', 'approve'));
    await story.sandbox.drain();

    expect(accepted(await story.decide('dev', 'approve', { step: 1 })).state).toBe('approved');
  });

  it('is reported to the definition’s owner if they are the requester', async () => {
    await story.define('Both', [step(['ben', 'cleo'])]);
    await story.start('Both', { by: 'ben' });
    await goAway('ben', 21 * DAY_MS);
    await days(2);

    expect([told('ada', 'Not available').length, told('ben', 'Not available')]).toEqual([1, []]);
  });

  it('can name a colleague who has named them, and both count as away while that overlaps', async () => {
    await goAway('ben', 21 * DAY_MS, ['cleo']);
    await goAway('cleo', 7 * DAY_MS, ['ben']);

    await ask(direct(['ben']));

    expect((await story.approval()).steps[0]?.approvers[0]?.away).toBeDefined();
  });

  it('is shown as away in the panel if they moderate a vote', async () => {
    const until = await goAway('cleo', 14 * DAY_MS);
    const vote = { options: [{ name: 'Red' }, { name: 'Blue' }], tie: 'moderator', moderator: cleo.accountId };
    await story.define('Color', [step(['ben'], { vote })]);
    await story.start('Color');

    expect((await story.approval()).steps[0]?.vote?.moderatorAway).toEqual({ until });
  });

  it('is shown as away in the Slack form, whether chosen by hand or by the definition', async () => {
    await goAway('ben', 14 * DAY_MS);
    const definition = await story.define('Ben alone', [step(['ben'])]);
    await story.command('ada', 'request SHOP-1');
    async function choose(actionId: string, value: string | readonly string[]): Promise<string> {
      await story.sandbox.slack.click({ viewId: story.modal('ada').id, user: ada.slack, actionId, value });
      await story.sandbox.drain();
      return JSON.stringify(story.modal('ada').blocks);
    }

    expect(await choose('chosen.0', [cleo.slack])).not.toContain('Not available');
    expect(await choose('chosen.0', [cleo.slack, ben.slack])).toContain(
      'Ben Castle: Not available, back on Mon, Oct 26.',
    );
    await choose('mode', 'definition');
    expect(await choose('definitionId', definition)).toContain('Ben Castle: Not available, back on Mon, Oct 26.');
  });

  it.each([
    ['ends before the due date', 2, 4, 0],
    ['lasts two days, with the proposed due date', 2, 3, 1],
    ['lasts half a day, with the proposed due date', 0.5, 3, 0],
    ['lasts half a day, without a due date', 0.5, undefined, 0],
    ['lasts two days, without a due date', 2, undefined, 1],
  ])('is reported only when needed: the absence %s', async (_title, away, due, count) => {
    await ask(direct(['ben'], { dueOn: due && dayIn(due) }));
    await goAway('ben', away * DAY_MS);

    expect(told('ada', 'Not available')).toHaveLength(count);
  });

  it('makes a step expire instead of auto-approving, and the requester is warned beforehand', async () => {
    await goAway('ben', 20 * DAY_MS);
    await story.define('Silent', [step(['ben'], { deadline: { dueInMinutes: 1_440, onExpiry: 'approve' } })]);
    await story.start('Silent');
    expect(told('ada', 'Not available, back on')).toHaveLength(1);

    await days(1.25);
    expect((await story.approval()).state).toBe('expired');
  });

  it('counts as available while a delegate is at work', async () => {
    await goAway('ben', 14 * DAY_MS, ['cleo']);
    await ask(direct(['ben']));
    expect([told('ada', 'Not available'), (await story.approval()).steps[0]?.approvers[0]?.away]).toEqual([
      [],
      undefined,
    ]);

    await goAway('cleo', 14 * DAY_MS);
    expect(told('ada', 'Not available')).toHaveLength(1);
  });

  it('is reminded after an early return, although a colleague has had all reminders', async () => {
    await goAway('ben', 60 * DAY_MS);
    await ask(direct(['ben', 'cleo'], { dueOn: dayIn(1) }));
    await days(10);
    expect([reminders('ben'), reminders('cleo')]).toEqual([0, 5]);

    await story.command('ben', 'back');
    await days(1);
    expect(reminders('ben')).toBeGreaterThan(0);
  });

  it('gets the missed deadline reminder when they return', async () => {
    const deadline = { dueInMinutes: 5 * 1_440, remindBeforeMinutes: [4 * 1_440], onExpiry: 'expire' };
    await story.define('Soon', [step(['ben'], { deadline })]);
    await story.start('Soon');
    await goAway('ben', 3 * DAY_MS);

    await days(2);
    expect(reminders('ben')).toBe(0);
    await days(2);
    expect(reminders('ben')).toBe(1);
  });

  it('is reminded of requested changes only after their return', async () => {
    await story.define('Sign-off', [step(['ben'], MAY_RETURN)]);
    await story.start('Sign-off', { by: 'cleo' });
    await story.decide('ben', 'request-changes', 'Add the date');
    await goAway('cleo', 10 * DAY_MS);

    await days(9);
    expect(told('cleo', 'Changes requested')).toHaveLength(1);
    await days(2);
    expect(told('cleo', 'Changes requested')).toHaveLength(2);
  });
});

describe('a requester who is deactivated', () => {
  const deactivate = (who: PersonName) => story.sandbox.jira.setActive(PEOPLE[who].accountId, false);
  const stuck = async () => accepted(await story.admin('approvals/stuck')).rows.map(({ problem }) => problem);
  const STUCK = [expect.stringContaining('its requester, who is deactivated')];

  async function cleoRequests(more: object = {}, steps = [step(['ben'], { ...MAY_RETURN, exclude: ['requester'] })]) {
    await story.define('Sign-off', steps, { ...more });
    return [{ kind: 'approval', id: (await story.start('Sign-off', { by: 'cleo' })).id }];
  }

  async function replace(from: PersonName, to: PersonName, places: readonly object[]): Promise<void> {
    const input = { person: PEOPLE[from].accountId, to: PEOPLE[to].accountId, reason: 'Has left', places };
    accepted(await story.admin('replacement/start', { ...input, requestId: 'replace-1' }));
    await story.settle(5);
  }

  it('leaves a returned approval stuck until an admin replaces them, and the owner is notified once', async () => {
    const places = await cleoRequests();
    deactivate('cleo');
    await story.decide('ben', 'request-changes', 'Add the date');
    expect(await stuck()).toEqual(STUCK);
    expect((await story.approval()).steps[0]?.deadlock).toEqual(STUCK[0]);
    await days(3);
    expect(told('ada', 'Changes requested')).toEqual([expect.stringMatching(/Add the date.*who is deactivated/s)]);
    expect(story.messages('cleo')).toEqual([]);

    const found = accepted(await story.admin('replacement/find', { person: cleo.accountId }));
    expect(JSON.stringify(found)).toContain('"waits":"stuck"');
    const checked = await story.admin('replacement/check', { person: cleo.accountId, to: ben.accountId, places });
    expect(accepted(checked)).toMatchObject([{ obstacle: 'has-place' }]);
    await replace('cleo', 'dev', places);

    expect(await stuck()).toEqual([]);
    expect(story.mailsTo('dev').at(-1)?.subject).toContain('Changes requested');
    expect(accepted(await story.act('dev', { type: 'resubmit', step: 0 })).requester).toBe(dev.accountId);
  });

  it('is detected within two days while an approval is outdated, and so is their reactivation', async () => {
    await cleoRequests({ terms: { changes: { onChange: 'mark' } } });
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Release on Friday' });
    deactivate('cleo');
    await days(1.75);
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Release on Monday' });
    expect([await stuck(), told('ada', 'Approval outdated').length]).toEqual([STUCK, 1]);

    story.sandbox.jira.setActive(cleo.accountId, true);
    await days(1.75);
    expect(await stuck()).toEqual([]);
  });

  it('doesn’t block an approval that can continue, and gets no outcome message', async () => {
    await cleoRequests();
    deactivate('cleo');
    await story.decide('ben', 'approve');
    await story.settle();

    expect([story.messages('cleo'), story.messages('ada')]).toEqual([[], []]);
    expect((await story.history()).filter(({ recipient }) => recipient === cleo.accountId)).toMatchObject([
      { status: 'suppressed', reason: 'This person had no active account.' },
    ]);
  });

  it('is covered by the contacts if the owner is gone too, and the contacts see only what Jira shows them', async () => {
    await cleoRequests();
    story.sandbox.jira.setAdmin(dev.accountId, true);
    accepted(await story.admin('slack/save-contacts', { accounts: [dev.accountId] }));
    await story.sandbox.jira.restrict('SHOP-1', { users: [ben.accountId, APP_ACCOUNT.accountId] }, ada.accountId);
    deactivate('cleo');
    deactivate('ada');
    await story.decide('ben', 'request-changes', 'Add the date');

    const rows = story.stored('notification').filter(({ value }) => Object(value.data).recipient === dev.accountId);
    expect(rows).toMatchObject([{ value: { data: { topic: 'forwarded-changes-requested', hidden: true } } }]);
  });

  it('stays excluded after being replaced, even after a restart', async () => {
    const steps = [step(['ben', 'cleo'], { exclude: ['requester'], quorum: { type: 'any' } })];
    await replace('cleo', 'dev', await cleoRequests({}, steps));
    await days(1.25);
    expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: false });

    story.sandbox.clock.advance(1_000);
    accepted(await story.act('dev', { type: 'restart' }));
    expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: false });
    expect(await story.approval()).toMatchObject({ state: 'pending', requester: dev.accountId });
  });

  it('has their approval renewed in the owner’s name', async () => {
    await cleoRequests({ terms: { validity: { days: 2, renewDaysBefore: 1 } } });
    await story.decide('ben', 'approve');
    deactivate('cleo');
    await days(1.25);

    expect(await story.approval()).toMatchObject({ state: 'pending', requester: ada.accountId });
  });

  it('is replaced as the owner of a running approval', async () => {
    const places = await cleoRequests();
    await replace('ada', 'dev', places);
    deactivate('ben');
    await days(2.25);

    expect(story.mailsTo('dev').map(({ subject }) => subject)).toEqual([expect.stringContaining('Approval stuck')]);
    expect(told('ada', 'Approval stuck')).toEqual([]);
  });
});

describe('an erased account', () => {
  const keysWith = (text: string) =>
    story.sandbox.kvs
      .dump(story.sandbox.world.site.installationId)
      .flatMap((row) => (JSON.stringify(row).includes(text) ? [row.key] : []));
  const mention = { type: 'mention', attrs: { id: cleo.accountId } };
  const document = (text: string) => ({
    type: 'doc',
    version: 1,
    content: [{ type: 'paragraph', content: [{ type: 'text', text: 'Ask ' }, mention, { type: 'text', text }] }],
  });

  it('isn’t restored by a later read, and doesn’t count as an edit', async () => {
    const person = { accountId: cleo.accountId };
    await story.editItem('SHOP-1', ada.accountId, {
      reporter: person,
      assignee: person,
      description: document('. Pay 500.'),
    });
    const terms = { details: ['reporter'], changes: { onChange: 'ask-again', parts: ['description', 'reporter'] } };
    const managers = step([], {
      name: 'Managers',
      asks: { type: 'group', groups: [RELEASE_MANAGERS] },
      quorum: { type: 'any' },
    });
    await story.define('Sign-off', [step(['ben'], { exclude: ['reporter', 'assignee'] }), managers], { terms });
    await story.start('Sign-off');
    story.sandbox.closeAccount(cleo.accountId);
    await days(3);
    expect(keysWith(cleo.accountId)).toEqual([]);

    accepted(await story.decide('ben', 'approve'));
    expect([keysWith(cleo.accountId), events('fields.changed'), events('content.changed')]).toEqual([[], [], []]);

    await story.editItem('SHOP-1', ada.accountId, { description: document('. Pay 900.') });
    await story.start('Sign-off');
    await story.settle();
    expect(keysWith(cleo.accountId)).toEqual([]);
    expect(events('content.changed')).toMatchObject([
      { data: { event: { changes: [{ before: 'Pay 500.', after: 'Pay 900.' }] } } },
    ]);
  });

  it('doesn’t reappear as a page’s last editor or in a mention on the page', async () => {
    const text = `Ask <ac:link><ri:user ri:account-id="${cleo.accountId}" /></ac:link>.`;
    await story.editPage(RETURN_POLICY.id, cleo.accountId, { text });
    const terms = { changes: { onChange: 'mark' } };
    await story.define('Review', [step(['ben', 'ada'], { exclude: ['last-editor'] })], { terms });
    await story.start('Review', { place: RETURN_POLICY });
    expect(JSON.stringify(story.stored('approval'))).toContain(`[~accountid:${cleo.accountId}]`);
    story.sandbox.closeAccount(cleo.accountId);
    await days(3);

    accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY }));
    await story.start('Review', { place: RETURN_POLICY });
    expect([keysWith(cleo.accountId), events('content.changed')]).toEqual([[], []]);
  });

  it('leaves its returned approval stuck, and the owner is notified', async () => {
    await story.define('Sign-off', [step(['ben'], MAY_RETURN)]);
    await story.start('Sign-off', { by: 'cleo' });
    story.sandbox.closeAccount(cleo.accountId);
    await days(3);
    await story.decide('ben', 'request-changes', 'Add the date');

    expect(accepted(await story.admin('approvals/stuck')).rows).toHaveLength(1);
    expect(told('ada', 'Changes requested')).toHaveLength(1);
  });
});
