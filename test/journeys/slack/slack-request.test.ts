import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { REMOTE_WORK, withAuthor } from '../../../sandbox/world/author';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_1_NAME,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const SITE = defaultWorld.site.url;
const BATON = APP_ACCOUNT.accountId;
const HANA = 'U0HANA001';
const NOTE = 'We need *this* by Friday. <!channel>';
const ASK_BOTH = { 'chosen.0': [ben.slack, cleo.slack], note: NOTE };

const OTHERS = [
  { userId: 'U0ROBOT', name: 'Deploy', email: 'deploy@lighthouse.example', bot: true },
  { userId: 'U0VISIT', name: 'Gil Moss', email: 'gil@partner.example', guest: true },
  { userId: 'U0LEFT', name: 'Lou Nash', email: 'lou@lighthouse.example', deactivated: true },
  { userId: 'U0SALES', name: 'Sam Reyes', email: 'sam@lighthouse.example' },
];

function withOthers({ workspaces, ...rest }: World): World {
  return {
    ...rest,
    workspaces: workspaces.map((each) =>
      each.teamId === TEAM ? { ...each, members: [...each.members, ...OTHERS] } : each,
    ),
  };
}

let story: Story;
beforeEach(async () => {
  story = await openStory({ world: withOthers(withAuthor(defaultWorld)) });
});
afterEach(() => story.sandbox.close());

const shown = () => wordsOf(story.modal('ada'));
const fields = () => story.modal('ada').blocks.flatMap(({ type, block_id }) => (type === 'input' ? [block_id] : []));
const approvals = async () => (await story.panel()).approvals;

/** Under load, a check can miss Slack's deadline. Its problem is then a block below the field. */
function problemAt(field: string): string | undefined {
  const { errors, blocks } = story.modal('ada');
  const below = blocks.filter(({ block_id }) => block_id === `problem:${field}`);
  return errors[field] ?? wordsOf({ blocks: below }).split('\n')[1];
}

async function choose(actionId: string, value: string): Promise<void> {
  await story.sandbox.slack.click({ viewId: story.modal('ada').id, user: ada.slack, actionId, value });
  await story.sandbox.drain();
}

/** Delivers the submission as if a cold start had used up the time for checks. The queue hasn't run yet. */
async function submitLate(values: Record<string, unknown>): Promise<void> {
  const { slack, clock } = story.sandbox;
  const submitted = slack.submit({ viewId: story.modal('ada').id, user: ada.slack, values });
  clock.advance(2_600);
  expect((await submitted).error).toBeUndefined();
  expect(shown()).toContain('Sending your request');
}

const allowDirect = async (isOn: boolean, details: readonly string[] = []) =>
  accepted(await story.admin('direct/save', { isOn, details, watched: [] }));

describe('/baton request', () => {
  it('asks the chosen people, with the note and the due date', async () => {
    await allowDirect(true, ['status']);
    await story.command('ada', 'Request  shop-1 please');
    expect([shown(), fields()]).toEqual([SHOP_1_NAME, ['mode', 'chosen.0', 'mustApprove', 'note', 'dueOn']]);

    await story.submit('ada', { ...ASK_BOTH, dueOn: '2026-10-16' });

    expect(shown()).toContain('Baton is asking Ben Castle and Cleo Dale');
    expect(wordsOf(story.message('ben')).split('\n')).toEqual([
      `Approval requested: ${SHOP_1_NAME}`,
      `<@${ada.slack}> needs your approval by Fri, Oct 16.`,
      `Note: ${NOTE}`,
      'New payment page, tested on staging. Rollback plan is attached.',
      'Status: In review',
      '0 of 2 approvals · Also asked: Cleo Dale',
    ]);
  });

  it('proposes a due date, which a restart renews once it has passed', async () => {
    await story.command('ada', 'request SHOP-1');
    await story.submit('ada', ASK_BOTH);
    expect((await story.approval()).dueOn).toBe('2026-10-15');

    story.sandbox.clock.advance(7 * 86_400_000);
    expect(accepted(await story.act('ada', { type: 'restart' })).dueOn).toBe('2026-10-22');
  });

  it('leaves a cleared due date empty through a refusal, a refill, and a restart', async () => {
    await story.define('Launch', [step(['ben'])]);
    await story.command('ada', 'request SHOP-1');
    await submitLate({ 'chosen.0': [ada.slack], dueOn: null });
    await story.sandbox.drain();
    await choose('mode', 'definition');
    await choose('mode', 'people');
    await story.submit('ada', ASK_BOTH);

    expect((await story.approval()).dueOn).toBeUndefined();
    expect(accepted(await story.act('ada', { type: 'restart' })).dueOn).toBeUndefined();
  });

  it('starts nothing once an admin requires sign-in, even from a form that is already open', async () => {
    await story.command('ada', 'request SHOP-1');
    const settings = { actWithoutLogin: false, actionButtons: true, delivery: 'direct', commentsInChannels: false };
    accepted(await story.admin('slack/save-settings', settings));

    await story.submit('ada', ASK_BOTH);

    expect(shown()).toContain('An admin has turned off acting from Slack');
    expect(await approvals()).toEqual([]);
  });

  it('says so if the chosen people are already asked in an open request', async () => {
    await story.command('ada', 'request SHOP-1');
    await story.submit('ada', ASK_BOTH);
    await story.command('ada', 'request SHOP-1');
    async function blocksAfterChoosing(value: readonly string[]): Promise<string> {
      await story.sandbox.slack.click({ viewId: story.modal('ada').id, user: ada.slack, actionId: 'chosen.0', value });
      await story.sandbox.drain();
      return JSON.stringify(story.modal('ada').blocks);
    }

    expect(await blocksAfterChoosing([cleo.slack, ben.slack])).toContain('is already open');
    expect(await blocksAfterChoosing([ben.slack, HANA])).not.toContain('is already open');
  });

  it('lets a person without Jira request a page’s approval from either of two people', async () => {
    const { slack } = story.sandbox;
    const text = `request <${SITE}/wiki/x/VMM|Remote work>`;
    slack.join({ team: TEAM, channel: RELEASES, user: HANA });
    await slack.command({ team: TEAM, channel: RELEASES, user: HANA, command: '/baton', text });
    await story.sandbox.drain();
    const [{ id: viewId = '', blocks = [] } = {}] = slack.open({ team: TEAM, user: HANA }).views;
    expect(wordsOf({ blocks })).toBe('Remote work, version 1');

    await slack.submit({ viewId, user: HANA, values: { ...ASK_BOTH, mustApprove: 'anyone' } });
    await story.sandbox.drain();
    await story.press('cleo', 'approve');

    expect((await story.approval('ada', { kind: 'page', id: REMOTE_WORK.id })).state).toBe('approved');
  });

  it('shows a definition’s steps, and keeps the entered values when the person switches modes', async () => {
    const deadline = { dueInMinutes: 2_880, inWorkingDays: true };
    const when = { op: 'at-least', fact: `field:${AMOUNT}`, value: 1_000 };
    const finance = step(['cleo', 'dev'], { name: 'Finance', quorum: { type: 'any' } });
    const id = await story.define('Supplies', [
      step([], { name: 'Manager', asks: { type: 'chosen' }, deadline }),
      finance,
      step(['dev'], { name: 'CFO', when }),
    ]);
    await story.command('ada', 'request SHOP-1');
    await story.submit('ada', { 'chosen.0': [ben.slack], note: NOTE, dueOn: '2026-01-05' });

    await choose('mode', 'definition');
    expect(fields()).toEqual(['mode', 'definitionId', 'note']);
    expect(JSON.stringify(story.modal('ada').blocks)).toMatch(/External approvers.* don’t see the note/);
    await choose('mode', 'people');
    expect(JSON.stringify(story.modal('ada').blocks)).toContain('"initial_date":"2026-01-05"');
    await choose('mode', 'definition');
    await choose('definitionId', id);
    expect(shown()).toContain('2. Finance\nCleo Dale or Dev Ellis');
    expect(shown()).toContain('Only if Amount is at least 1,000. Asked anyway, because “Amount” is empty.');
    expect(JSON.stringify(story.modal('ada').blocks)).toContain('You choose who approves. Due in 2 working days.');
    await story.submit('ada', {});

    expect(await approvals()).toMatchObject([{ definitionName: 'Supplies', note: NOTE }]);
    expect(wordsOf(story.message('ben'))).toContain('Supplies, step Manager');
    await story.command('ada', 'request SHOP-1');
    expect(shown()).toContain('2. Finance');
  });

  it('doesn’t start a definition unless the person has seen its steps', async () => {
    await allowDirect(false);
    const definitionId = await story.define('Supplies', [step(['dev'])]);
    await story.command('ada', 'request SHOP-1');

    await story.submit('ada', { definitionId });

    expect(await approvals()).toEqual([]);
    expect(shown()).toContain('Review\nDev Ellis');
  });

  it('shows each error on its field, and keeps the other values', async () => {
    await story.command('ada', 'request SHOP-1');
    for (const [user, problem] of [
      [ada.slack, 'You can’t approve your own request.'],
      ['U0ROBOT', 'Deploy is an app'],
      ['U0VISIT', 'Gil Moss is a guest'],
      ['U0LEFT', 'Lou Nash is deactivated'],
      ['U0SALES', 'Baton can’t find an Atlassian account for Sam Reyes.'],
    ] as const) {
      await story.submit('ada', { 'chosen.0': [ben.slack, user], note: NOTE, dueOn: '2026-10-11' });

      expect(problemAt('chosen.0')).toContain(problem);
      expect(problemAt('dueOn')).toBe('Choose today or a later date.');
    }
    await story.submit('ada', { 'chosen.0': [ben.slack], dueOn: '2026-10-12' });

    expect(await approvals()).toMatchObject([{ note: NOTE }]);
  });

  it('responds the same way for a hidden page and a missing page', async () => {
    story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ben.accountId, BATON] }, ben.accountId);
    await story.command('ada', `request ${SITE}/wiki/spaces/POL/pages/${RETURN_POLICY.id}`);
    const hidden = story.modal('ada').blocks.map(({ text }) => text);
    await story.command('ada', `request ${SITE}/wiki/spaces/POL/pages/404404`);

    expect(story.modal('ada').blocks.map(({ text }) => text)).toEqual(hidden);
    expect(shown()).toContain('Baton can’t find this page, or you can’t open it.');
  });

  it('rechecks access on submission, and gives the person their note back', async () => {
    await story.command('ada', `request ${SITE}/wiki/pages/viewpage.action?pageId=${RETURN_POLICY.id}`);
    story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ben.accountId, BATON] }, ben.accountId);

    await story.submit('ada', ASK_BOTH);

    expect([shown().includes(NOTE), shown().includes('Return policy')]).toEqual([true, false]);
    expect(story.stored('approval')).toEqual([]);
  });

  it('explains why when it can’t show the request form', async () => {
    expect(await story.command('ada', 'request')).toContain('`/baton request SHOP-12`');
    expect(await story.command('ada', `request ${SITE}/wiki/spaces/POL/blog/1`)).toContain('Blog posts');
    await story.command('ada', 'request https://other.atlassian.net/browse/SHOP-1');
    expect(shown()).toContain('another site');
    await allowDirect(false);
    for (const { id } of (await story.panel()).definitions)
      accepted(await story.admin('definitions/archive', { id, archived: true }));
    await story.command('ada', 'request SHOP-1');
    expect(shown()).toContain('No approval can be requested here yet.');
    accepted(await story.admin('people/save-settings', { actTrust: 'verified' }));
    await story.command('ada', 'request SHOP-1');
    expect(shown()).toContain('Only people with a linked account');
  });

  it('reports an outage or a pause, and keeps the form open', async () => {
    await story.command('ada', 'request SHOP-1');
    story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 1_000 }]);
    await story.submit('ada', ASK_BOTH);
    expect(problemAt('form')).toContain('Jira isn’t responding.');

    story.sandbox.faults.clear();
    story.sandbox.quota.leave(0);
    await story.submit('ada', {});
    expect(problemAt('form')).toContain('Baton is paused until');

    await story.hours(1);
    await story.submit('ada', {});
    expect(await approvals()).toMatchObject([{ note: NOTE }]);
  });
});

describe('a submission that Baton can’t check in time', () => {
  beforeEach(() => story.command('ada', 'request SHOP-1'));

  it('shows the form again with the error and the entered values', async () => {
    await submitLate({ ...ASK_BOTH, mustApprove: 'anyone', dueOn: '2026-10-01' });
    await story.sandbox.drain();
    expect(problemAt('dueOn')).toBe('Choose today or a later date.');

    await story.submit('ada', { dueOn: '2026-10-20' });

    expect(wordsOf(story.message('cleo'))).toContain(`Note: ${NOTE}\n`);
    expect(wordsOf(story.message('cleo'))).toContain('1 approval needed');
  });

  it('returns the note in a message if the modal was closed', async () => {
    await submitLate({ ...ASK_BOTH, dueOn: '2026-10-01' });
    await story.sandbox.slack.close({ viewId: story.modal('ada').id, user: ada.slack });
    await story.sandbox.drain();

    expect(wordsOf(story.message('ada'))).toMatch(/Choose today or a later date.*We need \*this\*/s);
  });

  it('starts one approval if its task runs twice', async () => {
    story.sandbox.faults.add([{ at: 'queue:deliver:*', kind: 'duplicate', times: 5 }]);
    await submitLate(ASK_BOTH);
    await story.sandbox.drain();

    expect([(await approvals()).length, story.messages('ben').length]).toEqual([1, 1]);
    expect(shown()).toContain('Approval requested');
  });
});

it('starts one approval for a double submission, and another for a new form', async () => {
  await story.command('ada', 'request SHOP-1');
  const submission = { viewId: story.modal('ada').id, user: ada.slack, values: ASK_BOTH };
  await Promise.all([story.sandbox.slack.submit(submission), story.sandbox.slack.submit(submission)]);
  await story.sandbox.drain();
  expect(await approvals()).toHaveLength(1);

  await story.command('ada', 'request SHOP-1');
  await story.submit('ada', ASK_BOTH);
  expect(await approvals()).toHaveLength(2);
});
