import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import {
  openStory,
  PEOPLE,
  type PersonName,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ada, ben, cleo } = PEOPLE;

async function givenApprovers(approvers: readonly PersonName[], terms: object = {}): Promise<Story> {
  const story = await openStory();
  await story.define('Launch check', [step(approvers, { allow: { requestChanges: true, abstain: true } })], { terms });
  await story.start('Launch check');
  return story;
}

const labels = (story: Story, who: PersonName) => story.headlines(who).map((each) => each?.split(':')[0]);

async function remind(story: Story): Promise<void> {
  await story.act('ada', { type: 'remind', step: 0 });
  await story.settle(1);
}

function showOnlyTo(story: Story, ...people: readonly PersonName[]): void {
  const users = [APP_ACCOUNT.accountId, ...people.map((each) => PEOPLE[each].accountId)];
  story.sandbox.jira.restrict(SHOP_1.id, { users }, ada.accountId);
}

describe('a reminder', () => {
  it('replaces the request, which loses its buttons and links to the reminder', async () => {
    const story = await givenApprovers(['ben', 'cleo']);

    await remind(story);

    expect(story.messages('ben').map(choicesOf)).toEqual([
      [],
      ['approve', 'request-changes-form', 'reject', 'abstain'],
    ]);
    expect(story.requests('ben').flatMap(buttonsOf)).toMatchObject([
      { url: expect.stringContaining(story.message('ben').ts.replace('.', '')) },
    ]);
    await story.press('ben', 'approve');
    expect(labels(story, 'ben')).toEqual(['Replaced', 'You approved']);
    await story.press('ben', 'withdraw');
    expect(labels(story, 'ben')).toEqual(['Replaced', 'Approval still needed']);
    expect(await story.inbox('ben')).toHaveLength(1);
  });

  it('accepts no decision after the approver is asked again', async () => {
    const story = await givenApprovers(['ben', 'cleo']);
    await remind(story);
    const { channel, ts } = story.message('ben');
    const { url, headers, body } = story.sandbox.slack.requestOfClick({
      team: TEAM,
      channel,
      ts,
      user: ben.slack,
      actionId: 'approve',
    });
    await story.decide('cleo', 'request-changes', 'Add a date.');
    await story.act('ada', { type: 'resubmit', step: 0 });

    await story.sandbox.webTrigger(url, { method: 'POST', headers, body });
    await story.settle(1);

    expect(story.whispers('ben').at(-1)).toContain('newer');
    expect(labels(story, 'ben')).toEqual(['Replaced', 'Replaced', 'Approval requested again']);
  });
});

it('quotes the definition’s watched fields, except fields that contain people', async () => {
  const story = await openStory();
  const fields = { customfield_10103: 1200, customfield_10100: { accountId: PEOPLE.cleo.accountId } };
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, fields);
  await story.define('Budget', [step(['ben', 'dev'])], {
    terms: { changes: { parts: ['summary', ...Object.keys(fields)] } },
  });
  await story.start('Budget');

  for (const text of [wordsOf(story.message('ben')), story.mailsTo('dev')[0]?.text]) {
    expect(text).toContain('Amount: 1,200');
    expect(text).not.toMatch(/Approver:|Summary:/);
  }
});

it('doesn’t notify a requester who is also an approver of their own actions', async () => {
  const story = await givenApprovers(['ada', 'ben']);

  await remind(story);
  await story.decide('ada', 'request-changes', 'Not ready.');

  expect(labels(story, 'ada')).toEqual(['You requested changes']);
});

describe('the Reassign… action', () => {
  async function reassignToCleo(story: Story): Promise<void> {
    await story.press('ben', 'reassign-approval');
    await story.submit('ben', { person: cleo.slack, reason: 'You wrote the plan.' });
  }

  it('hands the approval over to the chosen colleague', async () => {
    const story = await givenApprovers(['ben']);

    await reassignToCleo(story);

    expect(labels(story, 'ben')).toEqual(['Reassigned']);
    expect(story.message('cleo').text).toContain('Ben Castle reassigned this approval to you: “You wrote the plan.”');
    await story.press('cleo', 'approve');
    expect(story.property()).toMatchObject({ state: 'approved' });
  });

  it.each(['ben', 'cleo'] as const)('is refused if only %s can open the work item', async (who) => {
    const story = await givenApprovers(['ben']);
    showOnlyTo(story, 'ada', who);

    await reassignToCleo(story);

    expect(story.messages('cleo')).toEqual([]);
    expect(JSON.stringify(story.sandbox.slack.open({ team: TEAM, user: ben.slack }))).toMatch(
      /has no access|you no longer have access/,
    );
  });
});

it('shows the outcome’s comments and details only to people who still have access', async () => {
  const story = await givenApprovers(['ben', 'cleo']);
  showOnlyTo(story, 'ada', 'ben');

  await story.decide('ben', 'reject', 'Too risky.');
  await story.press('ada', 'view');

  expect(wordsOf(story.message('ada'))).toContain('“Too risky.”');
  expect(wordsOf(story.modal('ada'))).toContain('Too risky.');
  expect(JSON.stringify(story.messages('cleo'))).not.toContain('Too risky.');
  story.sandbox.jira.hideProject('SHOP', [ben.accountId]);
  await story.press('ben', 'view');
  expect(wordsOf(story.modal('ben'))).toContain('only to people with access');
});

describe('the thread in a channel', () => {
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  const repliesIn = ({ sandbox }: Story) =>
    sandbox.slack
      .messages(TEAM)
      .filter(({ threadTs }) => threadTs !== undefined)
      .map(wordsOf);

  it('gets a reply after each decision, and only simultaneous decisions share one', async () => {
    const story = await givenApprovers(['ada', 'ben', 'cleo', 'dev'], { delivery });

    await story.decide('ben', 'approve', 'Between us.');
    await story.decide('cleo', 'approve');
    story.sandbox.clock.advance(1_000);
    await story.decide('dev', 'approve');
    story.sandbox.clock.advance(1_000);
    await story.decide('ada', 'reject');

    expect(repliesIn(story)).toEqual([
      'Ben Castle approved. Cleo Dale approved. 2 of 4 approvals.',
      'Dev Ellis approved. 3 of 4 approvals.',
      'Ada Brook rejected. 3 of 4 approvals.\nRejected, and final.',
    ]);
  });

  it('reports the closing decision if it can be undone, and leaves earlier replies unchanged', async () => {
    const story = await givenApprovers(['ben'], { delivery, undoMinutes: 10 });

    await story.decide('ben', 'approve');
    story.sandbox.clock.advance(1_000);
    await story.withdraw('ben');
    story.sandbox.clock.advance(1_000);
    await story.decide('ben', 'reject');
    await story.settle(15);

    expect(repliesIn(story)).toEqual([
      expect.stringMatching(/^Ben Castle approved\.\nApproved, final at /),
      'Ben Castle’s decision no longer counts.\nIt was undone, which reopened the approval.',
      expect.stringMatching(/^Ben Castle rejected\.\nRejected, final at /),
    ]);
  });

  it('reports a closing abstention along with the outcome', async () => {
    const story = await givenApprovers(['ben', 'cleo'], { delivery });

    await story.decide('ben', 'approve');
    story.sandbox.clock.advance(1_000);
    await story.decide('cleo', 'abstain');
    await story.settle(1);

    expect(repliesIn(story).slice(1)).toEqual(['Cleo Dale abstained. 1 of 1 approval.\nApproved, and final.']);
  });
});

it('adds only one comment to a page if there is no mail service, and notifies each person once', async () => {
  const story = await openStory({ prepare: false });
  const place = RETURN_POLICY;
  const comments = () => story.sandbox.confluence.page(place.id)?.comments.map(({ text }) => text);
  await story.define('Policy check', [step(['ben', 'cleo'])]);

  await story.start('Policy check', { place });
  await story.settle(5);
  expect(comments()).toEqual([expect.stringContaining('needs your approval')]);
  await story.decide('ben', 'approve', { place });
  await story.decide('cleo', 'approve', { place });
  await story.settle(5);

  expect(comments()).toEqual([expect.stringContaining('Policy check: approved')]);
  expect(comments()?.[0]).not.toContain('needs your approval');
  const mentioned = story.sandbox.mail.ofProducts().map(({ to }) => to.name);
  expect(mentioned.toSorted()).toEqual(['Ada Brook', 'Ben Castle', 'Cleo Dale']);
});
