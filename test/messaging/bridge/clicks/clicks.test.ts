import { describe, expect, it } from 'vitest';
import type { ApprovalRefusal } from '../../../../src/approvals/core/command';
import type { Approval } from '../../../../src/approvals/core/model';
import { toAccountId, toSlackTeamId } from '../../../../src/base/shared/brand';
import {
  PermanentError,
  TransientError,
  UnknownOutcomeError,
  UnreadableError,
} from '../../../../src/base/shared/errors';
import { toClickId } from '../../../../src/messaging/bridge/requests/click-id';
import { inSlack, noticeTo } from '../../../support/approval-messages';
import { BEN, CLEO, definition, RITA, terms, userStep } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { approvalAfter, approvalOf, later, type Terms } from '../../../support/running-approvals';
import { buttonsOf, wordsOf } from '../../../support/slack-reading';
import { button, MESSAGE, NOW, PERSON, RESPONSE_URL, TEAM, TOKEN } from '../../../support/slack-requests';
import { givenBridge, posted, type Setting, team, user } from '../given-bridge';

const CLICK_ID = toClickId(TEAM, PERSON, MESSAGE.channel, MESSAGE.ts, '1791792000.000200');
const UNKNOWN = 'Baton does not know this message, so nothing was changed. Open the work item or page to decide there.';
const press = (action: string) => ({ actions: [button({ action_id: action })] });
const DATE = '<!date^';

describe('a click by the person who was asked', () => {
  it.each<[string, string, Terms, string]>([
    ['approves', 'approve', {}, 'You approved OPS-1.'],
    [
      'gives the final approval',
      'approve',
      { decisions: [[CLEO, 'approve']] },
      'You approved OPS-1. The approval is complete.',
    ],
    [
      'approves the first of two steps',
      'approve',
      { steps: [userStep([BEN]), userStep([CLEO, RITA])] },
      'You approved OPS-1.',
    ],
    ['rejects', 'reject', {}, 'You rejected OPS-1.'],
    ['abstains', 'abstain', {}, 'You abstained on OPS-1.'],
    [
      'requests changes',
      'request-changes',
      {},
      'You requested changes to OPS-1. You’ll be asked again when the requester submits them.',
    ],
  ])('%s, and the reply says what happens next', async (_claim, action, before, text) => {
    const { check, click, handled, told, did } = givenBridge({ approval: approvalOf(before) });

    const answer = await click({ ...press(action), message: { text: 'Approve?', blocks: [] } });

    expect(answer).toEqual({ status: 200, body: '' });
    expect(handled).toMatchObject([
      { what: { type: 'decide', by: BEN, kind: action, via: 'slack', step: 0, round: 0 } },
    ]);
    expect(did).toEqual(['secret', 'read', 'decide', 'show progress', 'queue check']);
    await check();
    expect(told).toEqual([text]);
  });

  it('gets a reply that doesn’t name pending approvers, because it is never updated', async () => {
    const people = ['ada', 'cleo', 'dora', 'emil'].map(toAccountId);
    const { check, click, told } = givenBridge({ approval: approvalOf({ steps: [userStep([BEN, ...people])] }) });

    await click();
    await check();

    expect(told).toEqual(['You approved OPS-1.']);
  });

  it('keeps the same command ID when it is delivered again', async () => {
    const { click, handled } = givenBridge();

    await click();
    await click();

    const command = { id: CLICK_ID, correlation: 'correlation-1' };
    expect(handled).toMatchObject([{ command, attempts: 2 }, { command }]);
  });

  it('gets a reply with the title escaped', async () => {
    const title = '<!channel> *now* & <https://evil.example|Jira>';
    const { check, click, told } = givenBridge({ approval: approvalOf({ subject: { kind: 'page', title, key: '' } }) });

    await click();
    await check();

    expect(told[0]?.replace('<@U-cleo>', '')).not.toMatch(/[<>]/);
  });
});

describe('a click with the wrong token', () => {
  const other = { type: 'message', message_ts: '1.1', channel_id: MESSAGE.channel };

  it.each<[string, Setting, object, string]>([
    ['carries a forged token', {}, { actions: [button({ value: 'apr-1:forged' })] }, UNKNOWN],
    ['carries no token', {}, { actions: [button({ value: undefined })] }, UNKNOWN],
    ['carries the token of another message', {}, { container: other }, UNKNOWN],
    ['comes from another channel', {}, { container: { ...other, message_ts: MESSAGE.ts, channel_id: 'C1' } }, UNKNOWN],
    [
      'carries the token of another workspace',
      { row: { slack: { ...posted, team: toSlackTeamId('T2') } } },
      {},
      UNKNOWN,
    ],
    ['carries the token of a state property', { row: { kind: 'state-property' } }, {}, UNKNOWN],
    ['carries the token of a notice', { row: { kind: 'notice' } }, {}, UNKNOWN],
    ['comes from another person', {}, { user: { id: 'U0CLEO001', team_id: TEAM } }, 'These buttons belong to <@U-ben>'],
  ])('records no decision if it %s', async (_claim, setting, payload, text) => {
    const { click, handled, written, told } = givenBridge(setting);

    const answer = await click(payload);

    expect(answer).toEqual({ status: 200, body: '' });
    expect([handled, written]).toEqual([[], []]);
    expect(told).toEqual([expect.stringContaining(text)]);
  });

  it('records no decision if the message’s recipient is unknown', async () => {
    const noUser = givenBridge({ row: { slack: undefined } });
    const noReader = givenBridge({ row: { recipient: undefined } });

    await noUser.click();
    await noReader.click();

    expect([...noUser.handled, ...noReader.handled]).toEqual([]);
  });
});

describe('a click on a message whose post Slack never confirmed', () => {
  const unanswered: Setting = {
    row: { slack: { team, user }, progress: { status: 'pending', fallback: 'answer-not-seen' } },
  };

  it('stores the message’s location and records the decision', async () => {
    const { click, did, written } = givenBridge(unanswered);

    await click();

    expect(did.slice(1, 4)).toEqual(['read', 'write row', 'decide']);
    expect(written).toMatchObject([{ key: TOKEN, slack: posted, progress: { status: 'sent' }, shown: 0 }]);
  });

  it('records the decision even if another write to the row came first', async () => {
    const { click, handled, log } = givenBridge({ ...unanswered, rowMoved: true });

    await click();

    expect(handled).toHaveLength(1);
    expect(log.lines).toMatchObject([{ event: 'notification-healed', fields: { stored: false } }]);
  });

  it('stores nothing if another person clicked', async () => {
    const { click, written } = givenBridge(unanswered);

    await click({ user: { id: 'U0CLEO001', team_id: TEAM } });

    expect(written).toEqual([]);
  });
});

describe('a click that is slow or fails to save', () => {
  const task = {
    type: 'command',
    record: 'apr-1',
    command: { id: CLICK_ID, correlation: 'correlation-1' },
    what: { type: 'decide', by: BEN, kind: 'approve', via: 'slack', step: 0, round: 0 },
    to: {
      team: TEAM,
      user: PERSON,
      responseUrl: RESPONSE_URL,
      row: TOKEN,
      shownIn: { row: TOKEN, ts: posted.posted.ts },
    },
  };

  it.each<[string, Setting, readonly string[]]>([
    ['is still handled inline just before the deadline', { readMs: 1_499 }, ['decide']],
    ['is both stored and queued at the deadline', { readMs: 1_500 }, ['decide', 'enqueue command']],
    [
      'goes to the queue when writing fails',
      { handleFails: new TransientError('store: 503') },
      ['decide', 'enqueue command'],
    ],
  ])('%s', async (_claim, setting, done) => {
    const { click, did } = givenBridge(setting);

    await click();

    expect(did.filter((each) => each === 'decide' || each.startsWith('enqueue'))).toEqual(done);
  });

  it('queues the same command and leaves the reply to its task', async () => {
    const { click, tasks, told } = givenBridge({ readMs: 2_000 });

    await click();

    expect(tasks).toEqual([{ ...task, receivedAt: NOW, what: { ...task.what, seen: approvalOf().basis.digest } }]);
    expect(told).toEqual([]);
  });

  it.each<[string, Setting]>([
    ['the write fails', { handleFails: new TransientError('store: 503') }],
    ['a late write fails', { readMs: 2_000, handleFails: new TransientError('store: 503') }],
    ['a late write gets no answer', { readMs: 2_000, handleHangs: true }],
  ])('is queued, and the person is told that it isn’t saved, if %s', async (_why, setting) => {
    const { click, tasks, told } = givenBridge(setting);

    await click();

    expect([tasks, told]).toMatchObject([[{ type: 'command' }], [expect.stringContaining('hasn’t saved')]]);
  });

  it('is processed from the queue, which replies only if it is refused', async () => {
    const fine = givenBridge({ readMs: 2_000 });
    const late = givenBridge({ readMs: 2_000, meanwhile: approvalOf({ decisions: [[CLEO, 'reject']] }) });

    await fine.click();
    await fine.drain();
    await late.click();
    await late.drain();

    expect(fine.told).toEqual([]);
    expect(late.told).toEqual([expect.stringContaining('Too late: <@U-cleo> rejected')]);
  });

  it('prompts the person to try again if queuing also fails', async () => {
    const { click, told } = givenBridge({ readMs: 2_000, enqueueFails: new TransientError('queue') });

    const answer = await click();

    expect(answer.status).toBe(200);
    expect(told).toEqual([expect.stringContaining('Try again')]);
  });
});

describe('the reply to a click', () => {
  it.each([
    ['there is no response URL', {}, { response_url: undefined }],
    [
      'the click was in a thread',
      {},
      { container: { type: 'message', message_ts: MESSAGE.ts, channel_id: MESSAGE.channel, thread_ts: '1.2' } },
    ],
    ['Slack refused the reply', { replies: false }, {}],
  ])('is sent as a direct message if %s', async (_why, setting, payload) => {
    const { check, click, posts, drain } = givenBridge(setting);

    await click(payload);
    expect(posts).toEqual([]);
    await check();
    await drain();

    expect(posts).toMatchObject([{ to: PERSON, message: { text: 'You approved OPS-1.' } }]);
  });

  it('is retried only if it definitely wasn’t posted', async () => {
    const task = { type: 'answer', team, user, text: 'Done.' } as const;
    const unanswered = givenBridge({ postFails: new UnknownOutcomeError('no-answer') });
    const gone = givenBridge({ postFails: new PermanentError('user_disabled') });
    const later = givenBridge({ postFails: new TransientError('ratelimited') });

    await unanswered.bridge.runTask(task);
    await gone.bridge.runTask(task);

    await expect(later.bridge.runTask(task)).rejects.toThrow('ratelimited');
    expect([unanswered.log.events(), gone.log.events()]).toEqual([['answer-lost'], ['answer-lost']]);
  });
});

describe('the reply to a refused click', () => {
  const reassigned = approvalAfter([userStep([BEN, CLEO])], {
    type: 'reassign',
    by: { id: BEN },
    step: 0,
    from: BEN,
    to: RITA,
    active: true,
    reason: 'Away.',
  });

  it.each<[string, Approval, readonly string[]]>([
    [
      'when the person made their earlier decision',
      approvalOf({ decisions: [[BEN, 'approve']] }),
      ['You already approved', DATE],
    ],
    ['who ended the approval', approvalOf({ decisions: [[CLEO, 'reject']] }), ['<@U-cleo> rejected', DATE]],
    ['when the approval was canceled', approvalOf({ cancelled: 'by-requester' }), ['the approval was cancelled', DATE]],
    [
      'who closed the step',
      approvalOf({ steps: [userStep([BEN, CLEO], { type: 'any' }), userStep([RITA])], decisions: [[CLEO, 'approve']] }),
      ['Too late: <@U-cleo> approved', DATE],
    ],
    ['who the request was reassigned to', reassigned, ['reassigned to <@U-rita>', DATE]],
    [
      'who was asked',
      approvalOf({ steps: [userStep([CLEO])] }),
      ['You’re not an approver', '<@U-cleo>. Wrong account?', '/baton link'],
    ],
  ])('says %s', async (_what, approval, texts) => {
    const { click, told, did, written } = givenBridge({ approval });

    await click();

    for (const text of texts) expect(told[0]).toContain(text);
    expect(did).toEqual(expect.arrayContaining(['write row', 'refresh']));
    expect(written).toMatchObject([{ key: TOKEN, shown: 0, retryAt: 0 }]);
  });

  it('shows a count for approvers beyond the first two, even if names can’t be read', async () => {
    const approval = approvalOf({ steps: [userStep(['ada', 'cleo', 'dora', 'emil'].map(toAccountId))] });
    const { click, told, log } = givenBridge({ approval, peopleFail: new TransientError('store: 503') });

    await click();

    expect(told[0]).toContain('Baton asked a colleague, a colleague, a colleague and a colleague.');
    expect(log.events()).toContain('names-not-read');
  });

  it.each<[ApprovalRefusal, string]>([
    ['step-not-open', 'It’s not your turn yet. Baton will ask you.'],
    ['too-many-clicks', 'Baton is still saving other decisions. Try again in a minute.'],
    ['asked-anew', 'There’s a newer request. Decide there.'],
    ['comment-required', 'Enter a comment.'],
  ])('explains the refusal %s', async (refusal, text) => {
    const { click, told, log } = givenBridge({ refusal });

    await click();

    expect(told).toEqual([text]);
    expect(log.lines).toMatchObject([
      { level: 'warn', event: 'click-refused', fields: { reason: refusal, click: CLICK_ID } },
    ]);
  });

  it('reflects a change made to the approval while the click was being processed', async () => {
    const { click, told } = givenBridge({ meanwhile: approvalOf({ decisions: [[CLEO, 'reject']] }) });

    await click();

    expect(told).toEqual([expect.stringContaining('Too late: <@U-cleo> rejected')]);
  });

  it('needs at most four reads', async () => {
    const { click, did } = givenBridge({ approval: approvalOf({ decisions: [[CLEO, 'reject']] }) });

    await click();

    // One batch reads the row and the approval, and one lookup reads the name.
    expect(did.filter((each) => ['read', 'load'].includes(each) || each.startsWith('names'))).toEqual([
      'read',
      'names 1',
    ]);
  });
});

it('updates a message that hides its subject when "Check again" is clicked', async () => {
  const { click, handled, told, did, written } = givenBridge({ approval: approvalOf() });

  await click(press('check-access'));

  expect(handled).toEqual([]);
  expect(did).toEqual(expect.arrayContaining(['write row', 'refresh']));
  expect(written).toMatchObject([{ key: TOKEN, shown: 0 }]);
  expect(told).toEqual([expect.stringContaining('Baton is checking whether you can open it')]);
});

describe('an old button', () => {
  it.each([
    ['decisions need a login', 'approve', { actWithoutLogin: false, actionButtons: true }],
    ['action buttons are off', 'approve', { actWithoutLogin: true, actionButtons: false }],
    ['action buttons are off', 'withdraw', { actWithoutLogin: true, actionButtons: false }],
  ])('only refreshes its message if %s (button: %s)', async (_why, action, behavior) => {
    const approval = action === 'withdraw' ? approvalOf({ decisions: [[BEN, 'approve']] }) : approvalOf();
    const { click, handled, did, told } = givenBridge({ behavior, approval });

    await click(press(action));

    expect(handled).toEqual([]);
    expect(did).toContain('refresh');
    expect(told).toEqual([expect.stringContaining('Decisions are made in Jira and Confluence here')]);
  });
});

const actionsOf = (approval: Approval, more = {}) =>
  buttonsOf(inSlack(approval, more)).map(({ action_id }) => action_id);

describe('withdrawing a decision', () => {
  const closing = definition({ steps: [userStep([BEN])], terms: terms({ undoMinutes: 10 }) });
  const approve = { type: 'decide', by: BEN, kind: 'approve', via: 'slack' } as const;

  const one = [userStep([BEN])];
  const two = [userStep([BEN]), userStep([CLEO])];
  const lenient = definition({ steps: two, terms: terms({ undoMinutes: 10 }) });

  it.each<[string, Approval, readonly string[]]>([
    ['is offered while the step is open', approvalOf({ decisions: [[BEN, 'approve']] }), ['withdraw', 'open', 'view']],
    [
      'is not offered after the approval has ended',
      approvalOf({ steps: one, decisions: [[BEN, 'approve']] }),
      ['open', 'view'],
    ],
    [
      'is not offered for a closed step if there is no undo period',
      approvalOf({ steps: two, decisions: [[BEN, 'approve']] }),
      ['open', 'view'],
    ],
    ['is offered during the undo period', approvalAfter(closing, approve), ['withdraw', 'open', 'view']],
    [
      'is not offered after the undo period',
      approvalAfter(closing, approve, later(600_000, { type: 'tick' })),
      ['open', 'view'],
    ],
    [
      'is not offered once a later step has been decided',
      approvalAfter(lenient, approve, { ...approve, by: CLEO }),
      ['open', 'view'],
    ],
  ])('%s', (_title, approval, actions) => {
    expect(actionsOf(approval)).toEqual(actions);
  });

  it('is offered only to the person who decided', () => {
    expect(actionsOf(approvalOf({ decisions: [[BEN, 'approve']] }), { recipient: CLEO })).not.toContain('withdraw');
    expect(actionsOf(approvalOf())).not.toContain('withdraw');
  });

  it('is offered along with the undo deadline', () => {
    const text = `You can undo your decision until <!date^${(START + 600_000) / 1_000}^`;

    expect(wordsOf(inSlack(approvalAfter(closing, approve)))).toContain(text);
    expect(wordsOf(inSlack(approvalOf({ decisions: [[BEN, 'approve']] })))).not.toContain('undo');
  });

  it('works with one click', async () => {
    const { check, click, handled, told } = givenBridge({ approval: approvalOf({ decisions: [[BEN, 'approve']] }) });

    await click(press('withdraw'));
    await check();

    expect(handled).toMatchObject([{ what: { type: 'withdraw', by: BEN, step: 0 }, command: { id: CLICK_ID } }]);
    expect(told).toEqual(['Your decision on OPS-1 is undone. You can decide again.']);
  });

  it('is refused after the undo period', async () => {
    const { click, told } = givenBridge({ approval: approvalAfter(closing, approve) });

    await click(press('withdraw'));

    expect(told).toEqual([expect.stringContaining('Too late to undo')]);
  });
});

describe('sending a reminder', () => {
  const notice = (approval: Approval, topic = 'overdue') =>
    buttonsOf(inSlack(approval, noticeTo(topic))).map(({ action_id }) => action_id);

  it('is not offered in a notice that only reports an event', () => {
    expect(notice(approvalOf(), 'content-changed')).toEqual(['open', 'view']);
  });

  it('is offered to the requester while approvers have not decided', () => {
    expect(notice(approvalOf())).toEqual(['remind', 'open', 'view']);
    expect(notice(approvalOf({ decisions: [[CLEO, 'reject']] }))).toEqual(['open', 'view']);
    expect(notice({ ...approvalOf(), outdatedAt: START })).toEqual(['open', 'view']);
  });

  it('reaches the approvers who have not decided', async () => {
    const { check, click, handled, told } = givenBridge({
      row: { kind: 'notice', topic: 'content-changed', recipient: RITA },
      links: {},
    });

    await click(press('remind'));
    await check();

    expect(handled).toMatchObject([{ what: { type: 'remind', by: { id: RITA }, step: 0 } }]);
    expect(told).toEqual(['Reminder sent to <@U-ben> and <@U-cleo> about OPS-1.']);
  });

  it('is confirmed once, even if it was queued', async () => {
    const { check, click, told, drain } = givenBridge({
      row: { kind: 'notice', topic: 'content-changed', recipient: RITA },
      links: {},
      readMs: 2_000,
    });

    await click(press('remind'));
    await drain();
    await check();

    expect(told).toEqual(['Reminder sent to <@U-ben> and <@U-cleo> about OPS-1.']);
  });

  it('is not allowed for approvers', async () => {
    const { click, told } = givenBridge();

    await click(press('remind'));

    expect(told).toEqual([expect.stringContaining('You can’t do this here')]);
  });
});

it('reports unreadable records and unexpected errors', async () => {
  const unreadable = givenBridge({ readFails: new UnreadableError('stored approval', []) });
  const broken = givenBridge({ readFails: new Error('the text of an error') });

  await unreadable.click();
  await broken.click();

  expect(unreadable.told).toEqual([expect.stringContaining('cannot read this at the moment')]);
  expect(broken.told).toEqual([expect.stringContaining('Something went wrong')]);
  expect(JSON.stringify(broken.log.lines)).not.toContain('the text of an error');
});

it('never logs response URLs or tokens', async () => {
  const settings: Setting[] = [{}, { refusal: 'approval-closed' }, { handleFails: new TransientError('store') }];

  for (const setting of settings) {
    const { click, log } = givenBridge(setting);
    await click();
    expect(JSON.stringify(log.lines)).not.toMatch(/hooks\.slack|xoxb|signing/);
  }
});

describe('a click on a message that Slack no longer lets Baton change', () => {
  const lost = [MESSAGE];

  it.each<[string, Setting['row'], string]>([
    [
      'refers the person to the replacement message',
      { lost, slack: { team, user, posted: { ...MESSAGE, ts: '9.9' } } },
      'There’s a newer message from Baton about this. Decide there.',
    ],
    ['is refused if there is no replacement message', { lost, slack: { team, user } }, UNKNOWN],
  ])('%s', async (_what, row, text) => {
    const { click, handled, told, written } = givenBridge({ row });

    await click(press('approve'));

    expect(told).toEqual([text]);
    expect([...handled, ...written]).toEqual([]);
  });
});
