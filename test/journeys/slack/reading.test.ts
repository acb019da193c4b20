import { afterEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { Fault } from '../../../sandbox/faults';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { actionsOf, buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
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
const CHANGED = 'This page changed while you were reading.';
const UNSAVED = `${CHANGED} Your decision wasn’t saved.`;
const RAISED = 'up to 150 → 450 euros';
const LOST_EVENTS: Fault = { at: 'event:*', kind: 'lost', times: 99 };
const CONFLUENCE_DOWN: Fault = { at: 'confluence:*', kind: 'server-error', times: 999 };
const IN_CHANNEL = { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } };
const RULES = Array.from({ length: 200 }, (_, n) => `<p>Rule ${n + 1} applies.</p>`).join('');

let story: Story;
afterEach(() => story.sandbox.close());

const policy = (limit: number) => `<h2>Hotels</h2><p>We pay for a room of up to ${limit} euros a night.</p>${RULES}`;
const edit = (storage = policy(450), minor = false) =>
  story.editPage(RETURN_POLICY.id, ada.accountId, { storage, minor });
const fail = (...faults: Fault[]) => story.sandbox.faults.add(faults);
const shown = (who: PersonName = 'ben') => wordsOf(story.modal(who));
const status = async () => (await story.approval('ada', RETURN_POLICY)).state;
const readLabel = (view: { blocks: readonly unknown[] }) =>
  Object(buttonsOf(view).find(({ action_id }) => action_id === 'read')?.text).text;

async function asked({ changes = { onChange: 'ask-again' } as object, more = {}, storage = policy(150) } = {}) {
  story = await openStory();
  await edit(storage);
  await story.define('Check', [step(['ben'], { comment: 'on-reject', ...more })], { terms: { changes } });
  await story.start('Check', { place: RETURN_POLICY });
}

async function reading(options?: Parameters<typeof asked>[0]) {
  await asked(options);
  await story.press('ben', 'read');
}

/** Clicks in the dialog, and runs no task. */
async function click(actionId: string, who: PersonName = 'ben') {
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ viewId: story.modal(who).id, user: PEOPLE[who].slack, actionId });
}

async function press(actionId: string, who: PersonName = 'ben'): Promise<string> {
  await click(actionId, who);
  await story.sandbox.drain();
  return shown(who);
}

describe('reading', () => {
  it('leads through the parts of a page, and approves it', async () => {
    await reading();
    expect([readLabel(story.message('ben')), story.modal('ben').title?.text]).toEqual(['Read page', 'Read and decide']);
    expect(shown()).toMatch(/Part 1 of 3 ·\n<.*\|Version \d>\nHotels\nWe pay/);
    expect(actionsOf(story.modal('ben'))).toEqual([
      'read-next',
      'approve',
      'reject-form',
      'approve-with-comment',
      'ask-question',
    ]);

    const parts = [shown(), await press('read-next'), await press('read-next')];
    expect(parts.join().match(/Rule \d+/g)).toEqual(RULES.match(/Rule \d+/g));
    expect(await press('read-previous')).toBe(parts[1]);

    expect(await press('approve')).toMatch(/^You approved/);
    expect([await status(), choicesOf(story.message('ben'))]).toEqual(['approved', []]);
  });

  it('opens on the changes since the last approval', async () => {
    await reading({ changes: { onChange: 'mark' } });
    await press('approve');
    await story.settle();
    await edit();
    await story.start('Check', { place: RETURN_POLICY });
    await story.press('ben', 'read');

    expect(readLabel(story.message('ben'))).toBe('Read changes');
    expect(shown()).toMatch(/Changed since version \d was approved\nYou approved it on Oct 12/);
    expect(await press('read-text')).toContain('up to 450 euros');
    expect(buttonsOf(story.modal('ben'))[0]).toMatchObject({ text: { text: 'Changes (1)' } });
    expect(await press('read-changes')).toContain(`Hotels\nWe pay for a room of ${RAISED} a night.`);
  });

  it.each(['read', 'read-next', 'reject-form', 'approve'])(
    'reads nothing while Slack waits for "%s"',
    async (actionId) => {
      await reading();
      fail(CONFLUENCE_DOWN, { ...CONFLUENCE_DOWN, at: 'jira:*' });
      const { channel, ts } = story.message('ben');
      await (actionId === 'read'
        ? story.sandbox.slack.click({ team: TEAM, channel, ts, user: ben.slack, actionId })
        : click(actionId));

      expect(shown()).toMatch(/^(Loading|Saving your decision)…/);
      expect(story.sandbox.faults.list()).toMatchObject([{ times: 999 }, { times: 999 }]);
    },
  );

  it.each([
    [
      'a mention by name',
      `<p>Ask <ac:link><ri:user ri:account-id="${cleo.accountId}"/></ac:link>.</p>`,
      'Ask Cleo Dale.',
    ],
    ['that a page is empty', '<p />', 'This page has no text to approve.'],
  ])('shows %s', async (_what, storage, text) => {
    await reading({ storage });
    expect(shown()).toContain(text);
  });

  it('sends the reader to Confluence if the page has become too large', async () => {
    await reading();
    await edit(`<p>${'word '.repeat(410_000)}</p>`);

    expect(await press('read-next')).toContain('Baton can’t show what changed.');
    expect(await press('read-text')).toMatch(/too large to show here\. Read it in Confluence\.$/);
  });

  it('shows a work item’s files, note, and earlier remarks', async () => {
    story = await openStory();
    story.sandbox.jira.attach('SHOP-1', 'quote.pdf', ada.accountId);
    const definitionId = await story.define('Check', [step(['cleo']), step(['ben'], { name: 'Finance' })]);
    accepted(await story.onItem('approvals/start', 'ada', { definitionId, note: 'By Friday', requestId: 'with-note' }));
    await story.sandbox.drain();
    await story.decide('cleo', 'approve', 'Only the cheaper model');
    await story.press('ben', 'read');

    expect(shown()).toMatch(
      /Attachments: <.*quote\.pdf>\nNote: By Friday\nCleo Dale approved in step Review: Only the cheaper/,
    );
  });

  it('works from App Home, and answers there too', async () => {
    await asked();
    await story.openHome('ben');
    await story.pressAtHome('ben', 'read');
    await press('read-next');

    expect(await press('approve')).toMatch(/^You approved/);
    expect(wordsOf(story.home('ben'))).toMatch(/^You approved/);
  });

  it('shows the changes of a page that has moved', async () => {
    await reading();
    story.sandbox.confluence.move(RETURN_POLICY.id, '40002', ada.accountId);
    await edit();

    expect(await press('read-next')).toContain(RAISED);
    expect(await press('approve')).toMatch(/^You approved/);
  });

  it('works from a reminder', async () => {
    await asked();
    accepted(await story.act('ada', { type: 'remind', step: 0 }, RETURN_POLICY));
    await story.press('ben', 'read');

    expect([story.messages('ben').length, await press('approve')]).toEqual([2, expect.stringMatching(/^You approved/)]);
  });

  it('opens from a channel only for participants', async () => {
    await reading({ more: IN_CHANNEL });
    await story.press('cleo', 'read');

    expect(JSON.stringify(story.message('cleo'))).not.toContain('euros');
    expect(shown('cleo')).toBe(
      'Only the requester and approvers can see these details here. Open the work item or page instead.',
    );
    expect(await press('approve')).toMatch(/^You approved/);
  });
});

describe('deciding', () => {
  const vote = { options: [{ name: 'Yes' }, { name: 'No', rejects: true }], choice: 'single', tie: 'first' };

  it.each([
    ['reject-form', {}, {}, 'You rejected'],
    ['approve-with-comment', {}, {}, 'You approved'],
    ['approve-form', { comment: 'always' }, {}, 'You approved'],
    ['request-changes-form', { allow: { requestChanges: true, abstain: true } }, {}, 'You requested changes'],
    ['vote-form', { vote }, { options: '0' }, 'You voted'],
  ])('offers "%s" as the request does', async (action, more, values, answer) => {
    await reading({ more });
    expect(choicesOf(story.modal('ben'))).toEqual(choicesOf(story.message('ben')));
    await press(action);
    await story.submit('ben', { comment: 'Because', ...values });

    expect(story.whispers('ben')).toEqual([expect.stringContaining(answer)]);
  });

  it('lets a delegate decide', async () => {
    await asked();
    const from = story.sandbox.clock.now();
    accepted(
      await story.own('delegations/save', 'ben', {
        to: [cleo.accountId],
        definitions: 'all',
        from,
        until: from + 86_400_000,
      }),
    );
    await story.settle(1);
    await story.press('cleo', 'read');

    expect(shown('cleo')).toContain('You decide for Ben Castle.');
    expect(await press('approve', 'cleo')).toMatch(/^You approved/);
  });

  it('doesn’t count a rejection that an edit interrupted as silence', async () => {
    await reading({ more: { deadline: { dueInMinutes: 240, onExpiry: 'approve' } } });
    await edit();
    await press('reject-form');
    await story.hours(8);

    expect(await status()).not.toBe('approved');
  });

  it('decides again after an undo', async () => {
    await reading({ more: step(['ben', 'cleo']) });
    await press('approve');
    await story.press('ben', 'withdraw');
    await story.press('ben', 'read');

    expect(await press('approve')).toMatch(/^You approved/);
  });
});

describe.each([
  ['a recorded edit', []],
  ['an edit whose event was lost', [LOST_EVENTS]],
])('after %s', (_what, faults) => {
  async function edited(changes?: object, minor = false) {
    await reading({ changes });
    fail(...faults);
    await edit(policy(450), minor);
  }

  it.each([
    ['ask-again', 'approve'],
    ['ask-again', 'reject-form'],
    ['tell', 'approve'],
  ])('returns to the changes under "%s" instead of taking "%s"', async (onChange, action) => {
    await edited({ onChange });
    expect(await press(action)).toContain(`${UNSAVED}\nChanged since you were asked`);
    expect([shown(), await status()]).toEqual([expect.stringContaining(RAISED), 'pending']);
    expect(buttonsOf(story.modal('ben'))[1]).toMatchObject({ action_id: 'approve', confirm: {} });

    // The new request goes out meanwhile.
    await story.settle(10);
    expect(await press('approve')).toMatch(/^You approved/);
  });

  it('offers no decision on an outdated approval', async () => {
    await edited({ onChange: 'mark' });

    expect(await press('approve')).toContain(UNSAVED);
    expect([shown(), choicesOf(story.modal('ben'))]).toEqual([
      expect.stringContaining('Ada Brook can request approval again'),
      [],
    ]);
  });

  it('returns to the changes instead of the next part', async () => {
    await edited();
    expect(await press('read-next')).toContain(`${CHANGED}\nChanged since you were asked`);
  });

  it.each([{ onChange: 'ignore' }, { onChange: 'mark', ignoreMinorEdits: true }])(
    'takes a decision only on what was read, even with %o',
    async (changes) => {
      await edited(changes, true);
      expect(await press('read-next')).toContain(CHANGED);

      await edit(policy(460), true);
      expect(await press('reject-form')).toContain(UNSAVED);
      await edit(policy(470), true);
      expect(await press('approve')).toContain(UNSAVED);
      expect(await press('approve')).toMatch(/^You approved/);
      expect(JSON.stringify(story.audited())).toMatch(/"decision.made"[^}]*"version":5/);
    },
  );

  it('refuses the form that was open, and returns its comment', async () => {
    await reading();
    await press('reject-form');
    fail(...faults);
    await edit();
    await story.submit('ben', { comment: 'Too low' });

    expect([await status(), wordsOf(story.message('ben'))]).toEqual([
      'pending',
      expect.stringMatching(/^Not recorded.*Too low/s),
    ]);
  });

  it('shows a detail field that changed, even if changes are ignored', async () => {
    story = await openStory();
    await story.define('Check', [step(['ben'])], { terms: { details: ['labels'], changes: { onChange: 'ignore' } } });
    await story.start('Check');
    await story.press('ben', 'read');
    fail(...faults);
    await story.labelItem(SHOP_1.id, ada.accountId, { add: 'urgent' });

    expect(await press('approve')).toMatch(
      /This work item changed while you were reading\. Your decision wasn’t saved\.\nLabels: .*urgent/,
    );
  });
});

describe.each(['read-next', 'reject-form', 'approve'])('"%s"', (action) => {
  const turnOff = (name: string) => async () =>
    accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, [name]: false }));
  const reassign = { type: 'reassign', step: 0, from: ben.accountId, to: cleo.accountId, reason: 'Away' } as const;
  const readers = { users: [ada.accountId, APP_ACCOUNT.accountId] };

  it.each<[string, () => unknown, RegExp]>([
    ['a cancellation', () => story.cancel('ada', RETURN_POLICY), /Too late: the approval was cancelled/],
    ['a restart', () => story.act('ada', { type: 'restart' }, RETURN_POLICY), /Too late/],
    ['the reader has left', () => story.sandbox.closeAccount(ben.accountId), /^.*(access|deactivated).*$/],
    ['a reassignment', () => story.act('ada', reassign, RETURN_POLICY), /no longer an approver/],
    [
      'a loss of access',
      () => story.sandbox.confluence.restrict(RETURN_POLICY.id, readers, ada.accountId),
      /^.* access.*$/,
    ],
    ['turning off buttons', turnOff('actionButtons'), /^Decisions are made in Jira and Confluence/],
    ['requiring a login', turnOff('actWithoutLogin'), /^Decisions are made in Jira and Confluence/],
    ['an outage', () => fail(CONFLUENCE_DOWN), /^Baton can’t (confirm your access|check your decision yet)/],
    [
      'a failed read',
      () => fail({ ...CONFLUENCE_DOWN, at: 'confluence:GET /wiki/api/v2/pages*' }),
      /^Baton can’t (read this page|check your decision yet)/,
    ],
    ['a pause', () => story.sandbox.quota.leave(0), /^.*(paused|check your decision yet)/],
  ])('explains itself after %s', async (_what, happen, text) => {
    await reading();
    await happen();

    expect([await press(action), choicesOf(story.modal('ben'))]).toEqual([expect.stringMatching(text), []]);
  });
});

describe('with faults', () => {
  it.each<Fault>([
    { at: 'queue:deliver:*', kind: 'duplicate', times: 99 },
    { at: 'slack:views.update', kind: 'timeout', effect: 'after' },
    { at: 'slack:views.update', kind: 'server-error', times: 2 },
  ])('turns one page and decides once despite %o', async (fault) => {
    await reading();
    for (const [action, text] of [
      ['read-next', 'Part 2 of 3'],
      ['approve', 'You approved'],
    ] as const) {
      fail(fault);
      await click(action);
      await story.settle(5);
      expect(shown()).toContain(text);
    }
    expect(story.whispers('ben')).toHaveLength(1);
  });

  it('keeps the newer part when an older task runs again', async () => {
    await reading();
    fail({ at: 'slack:views.update', kind: 'timeout', effect: 'after', skip: 1 });
    await press('read-next');
    await press('read-next');
    await story.settle(5);

    expect(shown()).toContain('Part 3 of 3');
  });

  it('says so if the task can’t be queued', async () => {
    await reading();
    fail({ at: 'queue:push', kind: 'server-error', times: 9 });
    expect(await press('read-next')).toContain('Couldn’t load');
  });

  it.each([
    ['You approved', () => {}],
    ['Not recorded', () => edit()],
    ['Too late', () => story.cancel('ada', RETURN_POLICY)],
  ])('answers "%s" in the conversation if the dialog is closed before the click arrives', async (answer, happen) => {
    await reading();
    await happen();
    const at = { viewId: story.modal('ben').id, user: ben.slack };
    const { url, ...request } = story.sandbox.slack.requestOfClick({ ...at, actionId: 'approve' });
    await story.sandbox.slack.close(at);
    await story.sandbox.webTrigger(url, { ...request, method: 'POST' });
    await story.sandbox.drain();

    expect(story.whispers('ben')).toEqual([expect.stringContaining(answer)]);
  });
});
