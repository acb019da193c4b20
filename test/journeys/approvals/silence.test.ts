import { beforeEach, describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { revokeMailKey } from '../../support/failed-messages';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_1_NAME,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const deadline = { dueInMinutes: 60, onExpiry: 'approve' };
const REVIEW = {
  onApproved: [
    { type: 'transition', to: 'To do' },
    { type: 'add-label', label: 'ok' },
  ],
};
let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

async function ask(only: object, terms: object = {}, place = SHOP_1): Promise<void> {
  await story.define('Go', [only], { terms });
  await story.start('Go', { place });
}
async function stateAtDeadline(place = SHOP_1): Promise<string> {
  await story.settle(66);
  return (await story.approval('ada', place)).state;
}
const item = () => story.sandbox.jira.workItem('SHOP-1');

describe('automatic approval at the deadline', () => {
  const external = { asks: { type: 'external', emails: ['kim@supplier.example'] } };
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };

  it.each([
    ['Jira’s email', step(['dev']), SHOP_1],
    ['an email about a page', step(['dev']), RETURN_POLICY],
    ['a mention in a channel', step(['ben', 'cleo'], { delivery }), SHOP_1],
  ])('happens if the approver was reached by %s', async (_name, only, place) => {
    await ask({ ...only, deadline }, {}, place);

    expect(await stateAtDeadline(place)).toBe('approved');
  });

  it.each([
    ['Jira refuses the email', step(['dev']), 403],
    ['Jira doesn’t confirm the email', step(['ben', 'dev']), 502],
    ['the email service refuses the email', step([], external), 403],
  ])('is skipped, with an immediate warning to the requester, if %s', async (_name, only, status) => {
    await revokeMailKey(story);
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status, times: 2 },
    ]);

    await ask({ ...only, deadline });
    expect(story.headlines('ada')).toContain(`Request not delivered: ${SHOP_1_NAME}`);

    expect(await stateAtDeadline()).toBe('expired');
    expect(story.messages('ada').map(wordsOf).join('\n')).toContain('the request didn’t reach enough approvers');
  });
});

describe('an objection', () => {
  const lastWords = (to: 'ada' | 'ben' | 'cleo') => wordsOf(story.message(to));
  const either = step(['ben', 'cleo'], { deadline, quorum: { type: 'any' } });

  it('keeps a colleague’s silence from approving, and their request stops saying that it would', async () => {
    await ask(either);
    expect(lastWords('cleo')).toContain('that counts as approval');

    accepted(await story.decide('ben', 'reject', 'Too risky.'));

    expect(lastWords('cleo')).toMatch(/Without enough approvals by .*, this request expires/);
    expect(JSON.stringify(await story.inbox('cleo'))).not.toContain('as approval');
    expect(await stateAtDeadline()).toBe('expired');
    expect(story.messages('cleo').map(wordsOf).join()).not.toContain('as approval');
    expect(lastWords('ada')).toContain('Baton didn’t approve automatically, because an approver objected.');
  });

  it('does so too if it got an error', async () => {
    await ask(either);
    const input = {
      approvalId: (await story.approval()).id,
      decision: 'reject',
      comment: 'No.',
      requestId: 'request-no',
    };
    story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 1_000 }]);
    expect(await story.onItem('approvals/decide', 'ben', input)).toMatchObject({ ok: false });
    story.sandbox.faults.clear();

    await story.settle(10);

    expect(lastWords('cleo')).toContain('this request expires');
    expect(await stateAtDeadline()).toBe('expired');
  });

  it('holds up silence in another open request', async () => {
    await ask(either);
    const first = await story.approval();
    await story.settle(1);
    await story.start('Go', { by: 'dev' });
    const input = { approvalId: first.id, decision: 'reject', comment: 'No.', requestId: 'request-no' };
    accepted(await story.onItem('approvals/decide', 'ben', input));

    await story.settle(66);

    expect((await story.look(SHOP_1)).approvals.map(({ state }) => state)).toEqual(['expired', 'expired']);
  });

  it('keeps its reason in view after a later request for changes', async () => {
    await ask(step(['ben', 'cleo'], { allow: { requestChanges: true, abstain: false } }));
    accepted(await story.decide('ben', 'reject', 'The rooms cost too much.'));
    await story.settle(15);
    await story.start('Go');
    accepted(await story.decide('cleo', 'request-changes', 'Add the totals.'));

    accepted(await story.act('ada', { type: 'restart' }));

    expect(lastWords('cleo')).toMatch(/rejected an earlier request.*The rooms cost too much.*You requested changes/s);
  });

  const askElsewhere = () =>
    story.define('Other', [step(['cleo'])]).then(() => story.start('Other', { place: RETURN_POLICY }));
  const changeBensMessage = async () => accepted(await story.decide('cleo', 'approve'));

  it.each<[string, string, () => Promise<unknown>]>([
    ['invalid_auth', 'no longer connected', askElsewhere],
    ['restricted_action', 'does not know this message', changeBensMessage],
  ])('holds up silence if Baton refused the click, after Slack answered %s', async (error, refusal, callSlack) => {
    await ask(step(['ben', 'cleo'], { comment: 'never', deadline: { ...deadline, dueInMinutes: 150 } }));
    await story.settle(135);
    // The click's response URL needs no token, so it still works.
    for (const at of ['slack:auth.*', 'slack:chat.*', 'slack:users.*'])
      story.sandbox.faults.add([{ at, kind: 'slack-error', error, times: 1_000_000 }]);
    await callSlack();
    await story.settle(2);

    const { told } = await story.press('ben', 'reject');

    expect(JSON.stringify(told)).toContain(refusal);
    await story.settle(20);
    expect((await story.approval()).steps[0]?.closedBy).toContain('an approver tried to reject');
  });

  it('outlasts a restart, until people have passed the step', async () => {
    await ask(step(['ben'], { deadline }));
    accepted(await story.decide('ben', 'reject', 'Too risky.'));
    await story.settle(15);

    accepted(await story.act('ada', { type: 'restart' }));

    expect(lastWords('ben')).not.toContain('as approval');
    expect(await stateAtDeadline()).toBe('expired');
    expect(lastWords('ada')).toMatch(
      /because an approver had already rejected it or requested changes\..*Earlier, <@U0BEN0001> rejected it\./s,
    );

    await story.start('Go');
    accepted(await story.decide('ben', 'approve'));
    await story.settle(15);
    await story.start('Go');
    expect(await stateAtDeadline()).toBe('approved');
  });

  it.each(['resubmit', 'restart'] as const)('stays in view after its approver is replaced, and a %s', async (type) => {
    await ask(step(['ben'], { allow: { requestChanges: true, abstain: false } }));
    accepted(await story.decide('ben', 'request-changes', 'Add the totals.'));
    if (type === 'resubmit') accepted(await story.act('ada', { type, step: 0 }));
    else accepted(await story.act('ada', { type }));
    const handover = { type: 'reassign', step: 0, from: PEOPLE.ben.accountId, to: PEOPLE.cleo.accountId } as const;
    accepted(await story.act('ada', { ...handover, reason: 'Ben is busy.' }));
    expect(lastWords('cleo')).toMatch(/Ben.*Add the totals\./s);

    accepted(await story.decide('cleo', 'approve'));
    await story.settle(15);

    expect(lastWords('ada')).toContain('Earlier, <@U0BEN0001> requested changes to it.');
    expect(JSON.stringify(story.comments().at(-1))).toContain('requested changes to it.');
    const panelNote = async (viewer: 'ada' | 'ben') => (await story.approval(viewer)).remarks?.at(-1);
    const label = ['Earlier, ', { person: PEOPLE.ben.accountId }, ' ', 'requested changes to', ' it.'];
    expect(await panelNote('ada')).toEqual({ label, text: '' });
    expect((await panelNote('ben'))?.label.join('')).toBe('Earlier, you requested changes to it.');
  });
});

describe('an outage', () => {
  const breakDown = (at: string) => story.sandbox.faults.add([{ at, kind: 'server-error', times: 1_000_000 }]);
  const stateAfter = async (minutes: number) => {
    story.sandbox.faults.clear();
    await story.settle(minutes);
    return (await story.approval()).state;
  };
  const REMINDER = `Approval still needed: ${SHOP_1_NAME}`;

  it.each([
    ['the store, across the deadline', 'kvs:*', 40, 120],
    ['the store, until just before the deadline', 'kvs:*', 10, 45],
    ['Jira, until just before the deadline', 'jira:*', 10, 45],
    ['Slack, across the deadline', 'slack:*', 40, 60],
  ])('of %s gives the approver a reminder and more time', async (_name, service, from, minutes) => {
    await ask(step(['ben'], { deadline }));
    await story.settle(from);
    const before = story.messages('ben').length;
    breakDown(service);
    await story.settle(minutes);

    expect(await stateAfter(20)).toBe('pending');
    expect(story.headlines('ben').slice(before)).toEqual([REMINDER]);
    const history = await story.at(SHOP_1, 'approvals/history', 'ada', { approvalId: (await story.approval()).id });
    expect(JSON.stringify(history)).toContain('got more time, because an outage');
    expect(await stateAfter(55)).toBe('approved');
    expect(story.messages('ben')).toHaveLength(before + 2);
  });

  it.each<[string, () => Promise<unknown>]>([
    ['in the panel', () => story.decide('ben', 'reject')],
    ['in Slack', () => story.press('ben', 'reject')],
  ])('lets the approver reject %s while the deadline waits', async (_name, reject) => {
    await ask(step(['ben'], { deadline, comment: 'never' }));
    breakDown('slack:users.info');
    await story.settle(90);
    expect(await story.inbox('ben')).toHaveLength(1);

    await reject();

    expect(await stateAfter(0)).toBe('rejected');
  });

  it('approves nothing for an approver who has been away since it ended', async () => {
    // The step is longer than the day that Baton adds, so Ben has had more than half of its time.
    await ask(step(['ben'], { deadline: { ...deadline, dueInMinutes: 30 * 60 } }));
    const from = story.sandbox.clock.now() + 31 * HOUR_MS;
    const absence = { from, until: from + 99 * HOUR_MS, definitions: 'all', to: [] };
    accepted(await story.own('delegations/save', 'ben', absence));
    await story.settle(30 * 60 - 10);
    story.sandbox.clock.advance(2 * HOUR_MS);

    expect([await stateAfter(20), await stateAfter(25 * 60)]).toEqual(['pending', 'expired']);
  });

  it('asks by email if the Slack app was removed, and doesn’t count the time in Slack as silence', async () => {
    await ask(step(['ben'], { deadline }));
    story.sandbox.faults.add([{ at: 'slack:*', kind: 'slack-error', error: 'account_inactive', times: 1_000_000 }]);
    await story.settle(40);

    expect(story.mailsTo('ben').map(({ subject }) => subject)).toEqual([
      expect.stringContaining('still needed'),
      expect.stringContaining('Approval requested'),
    ]);
    await story.settle(26);
    expect((await story.approval()).state).toBe('expired');
  });

  it('gives more time if it keeps the last call from being sent', async () => {
    await ask(step(['dev'], { deadline }));
    breakDown('jira:POST /rest/api/3/issue/{id}/notify');
    await story.settle(55);

    expect(await stateAfter(15)).toBe('pending');
  });

  it.each(['slack:views.open', 'slack:views.update'])('of %s doesn’t turn Reject… into silence', async (call) => {
    await ask(step(['ben'], { deadline, comment: 'always' }));
    breakDown(call);

    await story.press('ben', 'reject-form');

    expect(await stateAtDeadline()).toBe('expired');
  });

  it.each(['slack:users.info', 'jira:GET /rest/api/3/issue/*'])(
    'of %s ends the step after three days',
    async (call) => {
      await ask(step(['ben'], { deadline }));
      breakDown(call);

      story.sandbox.clock.advance(73 * HOUR_MS);
      await story.settle(10);

      expect(story.messages('ada').map(wordsOf).join('\n')).toContain(
        'an outage may have kept approvers from objecting',
      );
    },
  );

  it('moves Friday’s deadline in working days to Monday', async () => {
    await ask(
      step(['ben'], { deadline: { ...deadline, dueInMinutes: 4 * 1_440, inWorkingDays: true, timeZone: 'UTC' } }),
    );
    const dueDate = async () => new Date((await story.approval()).steps[0]?.dueAt ?? 0).toUTCString();
    expect(await dueDate()).toMatch(/^Fri.* 09:00/);

    story.sandbox.clock.advance((4 * 24 + 3) * HOUR_MS);
    await story.settle(5);

    expect(await dueDate()).toMatch(/^Mon.* 11:0/);
  });
});

it('sends each last call by itself, even in quiet hours', async () => {
  const only = step(['ben'], { deadline: { ...deadline, dueInMinutes: 130, remindBeforeMinutes: [120] } });
  for (const name of ['A', 'B', 'C', 'D', 'E']) {
    await story.define(name, [only]);
    await story.start(name);
  }
  await story.openHome('ben');
  await story.pressAtHome('ben', 'settings');
  await story.submit('ben', { 'quiet-from': '20:00', 'quiet-to': '09:00' });

  await story.settle(20);

  expect(story.headlines('ben').filter((line) => line?.startsWith('Approval still needed'))).toHaveLength(5);
});

it.each(['ask-again', 'tell'])(
  'asks again and allows the full time after a late edit, with the policy "%s"',
  async (onChange) => {
    await ask(step(['ben'], { deadline }), { changes: { onChange } });
    await story.settle(50);

    await story.editItem('SHOP-1', ADA, { summary: 'Pay 50,000' });
    await story.settle(4);
    expect(story.messages('ben').slice(0, 2).map(wordsOf)).toEqual([
      expect.stringMatching(/^Replaced/),
      expect.stringContaining('Changed since you were asked'),
    ]);

    await story.settle(2);
    expect(story.headlines('ben').at(-1)).toBe('Approval requested again: SHOP-1 Pay 50,000');
    expect(story.headlines('ben')[0]).toMatch(/^Replaced/);
    await story.settle(58);
    expect((await story.approval()).state).toBe('pending');
    await story.settle(7);
    expect((await story.approval()).state).toBe('approved');
  },
);

describe('silence from an approver who had half of the time or less', () => {
  const edit = (summary: string) => story.editItem('SHOP-1', ADA, { summary });
  const handOn = {
    type: 'reassign',
    step: 0,
    from: PEOPLE.ben.accountId,
    to: PEOPLE.cleo.accountId,
    reason: 'Busy.',
  } as const;

  it.each<[string, () => Promise<unknown>]>([
    [
      'because the seat was handed on late',
      () => story.settle(58).then(async () => accepted(await story.act('ben', handOn))),
    ],
    [
      'because the approval was outdated',
      async () => {
        await edit('Pay 50,000');
        await story.settle(57);
        await edit('Release checkout 2.4 on Thursday');
      },
    ],
    ['because they were away', () => story.command('ben', 'away until 1 nov')],
  ])('%s is not consent', async (_name, happen) => {
    await ask(step(['ben'], { deadline }), { changes: { onChange: 'mark' } });
    await happen();

    expect(await stateAtDeadline()).toBe('expired');
    expect(story.messages('ada').map(wordsOf).join('\n')).toContain('too few approvers had enough time to object');
  });
});

it('doesn’t treat an objection that came after an edit as silence', async () => {
  await ask(step(['ben'], { deadline, comment: 'never' }));
  story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
  await story.editItem('SHOP-1', ADA, { summary: 'Something else' });

  await story.press('ben', 'reject');
  await story.settle(6);

  expect(await stateAtDeadline()).toBe('expired');
  expect((await story.approval()).steps[0]?.closedBy).toContain('an approver tried to reject');
});

it.each([
  ['reject', 'never', 'expired'],
  ['reject-form', 'always', 'expired'],
  ['approve', 'never', 'approved'],
])(
  'after a click on "%s" is refused because a login is required (comment: %s), ends as %s at the deadline',
  async (action, comment, state) => {
    await ask(step(['ben'], { deadline, comment }));
    accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, actWithoutLogin: false }));

    await story.press('ben', action);

    expect(await stateAtDeadline()).toBe(state);
  },
);

it('shows what has changed when a stale Reject… button opens no form, and doesn’t treat the click as silence', async () => {
  await ask(step(['ben'], { deadline, comment: 'always' }), { changes: { onChange: 'tell' } });
  const { channel, ts } = story.message('ben');
  story.sandbox.faults.add([{ at: 'slack:chat.update', kind: 'rate-limited' }]);
  await story.editItem('SHOP-1', ADA, { summary: 'Something else' });

  await story.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId: 'reject-form' });
  await story.sandbox.drain();

  expect(JSON.stringify(story.modal('ben'))).toMatch(/Not recorded.*Something else/);
  await story.settle(6);
  expect(await stateAtDeadline()).toBe('expired');
});

// It is 8:00.
it.each([
  [60, 1],
  [179, 1],
  [181, 0],
])('with quiet hours until 10:00 and %i minutes to decide, sends %i request(s) now', async (dueInMinutes, count) => {
  await story.openHome('ben');
  await story.pressAtHome('ben', 'settings');
  await story.submit('ben', { 'quiet-from': '20:00', 'quiet-to': '10:00' });

  await ask(step(['ben'], { deadline: { dueInMinutes } }));

  expect(story.requests('ben')).toHaveLength(count);
});

describe('a subject that is closed after its approval has started', () => {
  const escalate = [{ afterMinutes: 10, to: PEOPLE.cleo.accountId }];
  const chasing = step(['ben'], { deadline: { ...deadline, remindBeforeMinutes: [50, 45], escalate } });

  it('triggers no reminders, and stays closed at the deadline', async () => {
    await ask(chasing, REVIEW);
    accepted(await story.own('digest/save', 'ben', { at: '08:03', days: [1], timeZone: 'UTC' }));

    await story.closeItem('SHOP-1', ADA);
    await story.settle(25);

    expect(story.messages('ben').map(wordsOf)).toEqual([expect.stringContaining('This work item is closed')]);
    expect(story.messages('cleo')).toEqual([]);
    expect((await story.approval()).paused).toContain('reminders are paused');
    expect(await stateAtDeadline()).toBe('expired');
    expect(item()?.status).toBe('Done');
  });

  it('triggers the missed reminder and escalation when it is restored from the archive', async () => {
    await ask(chasing, {}, RETURN_POLICY);
    story.sandbox.confluence.archive(RETURN_POLICY.id, true, ADA);
    await story.settle(25);
    expect(story.messages('ben').map(wordsOf)).toEqual([expect.stringContaining('This page is archived')]);

    story.sandbox.confluence.archive(RETURN_POLICY.id, false, ADA);
    await story.settle(10);

    expect(story.headlines('ben')).toEqual(['Replaced: Return policy', 'Approval still needed: Return policy']);
    expect(story.requests('cleo')).toHaveLength(1);
  });

  it('isn’t approved at the deadline even if the event for closing it is lost', async () => {
    await ask(step(['ben'], { deadline }));
    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost', times: 9 }]);

    await story.closeItem('SHOP-1', ADA);

    expect(await stateAtDeadline()).toBe('expired');
  });

  it('can still be approved, which runs all actions except the transition', async () => {
    await ask(step(['ben']), { ...REVIEW, undoMinutes: 0 });
    await story.closeItem('SHOP-1', ADA);

    await story.press('ben', 'approve');

    expect(item()).toMatchObject({ status: 'Done', labels: ['ok'] });
    expect(JSON.stringify(story.comments())).toContain('didn’t change its status');
    expect(await story.history('dead')).toEqual([]);
  });

  it('stays closed if it is closed between the outcome and its transition', async () => {
    await ask(step(['ben']), { ...REVIEW, undoMinutes: 0 });
    const at = 'jira:POST /rest/api/3/issue/{id}/transitions';
    story.sandbox.faults.add([{ at, kind: 'rate-limited', retryAfterSeconds: 60 }]);
    await story.decide('ben', 'approve');

    await story.closeItem('SHOP-1', ADA);
    await story.settle(3);

    expect(item()?.status).toBe('Done');
  });
});

it('approves and transitions a work item that was closed before the approval started', async () => {
  await story.closeItem('SHOP-1', ADA);
  await ask(step(['ben'], { deadline }), REVIEW);

  expect(await stateAtDeadline()).toBe('approved');
  expect(item()?.status).toBe('To do');
});
