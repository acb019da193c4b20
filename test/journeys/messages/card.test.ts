import { beforeEach, describe, expect, it } from 'vitest';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY as place,
  SHOP_1_NAME,
  type Story,
  step,
} from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const NOTE = 'Note: I set the limit to 50 euros.';
const TEXT = 'Refunds up to 50 euros need no manager.';
let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const linesTo = (who: PersonName) =>
  wordsOf(story.message(who))
    .replace(/<!date[^>]+>/g, 'today')
    .split('\n');

async function ask(...to: readonly PersonName[]): Promise<void> {
  await story.editPage(place.id, ada.accountId, { text: TEXT });
  const chosen = [{ step: 0, people: to.map((name) => PEOPLE[name].accountId) }];
  const input = { definitionId: 'def-direct', chosen, note: 'I set the limit to 50 euros.', requestId: 'refund-limit' };
  accepted(await story.at(place, 'approvals/start', 'ada', input));
  await story.sandbox.drain();
}

describe('a request about a page', () => {
  it('has the note, the text, the space, and the version in Slack and in an email', async () => {
    await ask('ben', 'dev');

    expect(linesTo('ben').slice(2)).toEqual([
      NOTE,
      TEXT,
      'Policies · Version 2 · 0 of 2 approvals · Also asked: Dev Ellis',
    ]);
    expect(story.sandbox.mail.all().at(-1)?.text).toMatch(/Note: I set.*Refunds up to.*Space: Policies\nVersion: 2/s);
    expect(wordsOf(await story.openHome('ben'))).toContain('Policies · Version 2');
    expect(await story.inbox('ben')).toMatchObject([{ version: 2 }]);
  });

  it('keeps the decisions, the note, and the approved version once it is closed', async () => {
    await ask('ben', 'cleo');
    await story.press('ben', 'approve-with-comment');
    await story.submit('ben', { comment: 'Fine by me.' });
    await story.press('cleo', 'approve');
    await story.settle();

    expect(linesTo('ben')).toEqual([
      'Approved: Return policy',
      '• You approved (today): “Fine by me.”',
      `• <@${cleo.slack}> approved (today)`,
      NOTE,
      'Policies · Version 2 · 2 of 2 approvals',
    ]);
    await story.editPage(place.id, ada.accountId, { text: 'Anything goes.' });
    expect(linesTo('ben').at(-1)).toContain('Version 2');
  });

  it('shows the second round’s change and remarks in the message, App Home, and My work', async () => {
    await ask('ben');
    await story.decide('ben', 'request-changes', { place, comment: 'Too low.' });
    await story.editPage(place.id, ada.accountId, { text: 'Refunds up to 80 euros need no manager.' });
    accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: 'Raised it.' }, place));

    for (const words of [story.message('ben'), await story.openHome('ben')].map(wordsOf)) {
      expect(words).toMatch(/Too low\..*Raised it\./s);
      expect(words).toContain('80 euros');
      expect(words).toContain('Version 3');
      expect(words).not.toContain('I set the limit');
    }
    expect(await story.inbox('ben')).toMatchObject([
      { remarks: [{ text: 'Too low.' }, { by: ada.accountId, text: 'Raised it.' }] },
    ]);
  });

  it('says whose seat was reassigned to the reader', async () => {
    await ask('cleo');
    accepted(
      await story.act(
        'ada',
        { type: 'reassign', step: 0, from: cleo.accountId, to: ben.accountId, reason: 'Away' },
        place,
      ),
    );

    for (const each of [story.message('ben'), await story.openHome('ben')])
      expect(wordsOf(each)).toContain(`in place of <@${cleo.slack}>`);
    expect(await story.inbox('ben')).toMatchObject([{ formerHolder: cleo.accountId }]);
    await story.pressAtHome('ben', 'reassign-approval');
    expect(JSON.stringify(story.modal('ben'))).toContain('Reassign approval');
  });

  it('names a trashed page as the requester knew it, and says how to ask again once it is back', async () => {
    await ask('ben');
    await story.editPage(place.id, cleo.accountId, { title: 'Secret policy', text: TEXT });
    story.sandbox.confluence.trash(place.id, cleo.accountId);
    await story.settle();
    expect(linesTo('ada')[0]).toBe('Cancelled: Return policy');

    await story.editPage(place.id, cleo.accountId, { text: TEXT });

    expect(linesTo('ada').slice(0, 2)).toEqual([
      'Page restored: Secret policy',
      expect.stringContaining('select Request approval'),
    ]);
    expect((await story.approval('ada', place)).state).toBe('cancelled');
  });
});

describe('a notice about a state', () => {
  const labels = (who: PersonName = 'ada') => story.headlines(who).map((each) => each?.split(':')[0]);
  const rename = (summary: string) => story.editItem('SHOP-1', ada.accountId, { summary });

  it.each([
    { type: 'add-approver', step: 0, who: cleo.accountId, reason: 'Stuck' },
    { type: 'cancel' },
    { type: 'restart' },
  ] as const)('is resolved for the requester and the owner of a stuck approval by $type', async (action) => {
    await story.define('Go', [step(['ben'], { exclude: ['requester'] })]);
    await story.start('Go', { by: 'ben' });
    expect(labels()).toEqual(['Approval stuck']);

    accepted(await story.act('ada', action));

    for (const who of ['ada', 'ben'] as const)
      expect(story.messages(who).map(wordsOf)[0]).toBe(
        `No action needed: ${SHOP_1_NAME}\nThis notice no longer applies.\nGo`,
      );
  });

  it('stays resolved when the approval becomes outdated again', async () => {
    await story.define('Go', [step(['ben'])], { terms: { changes: { onChange: 'mark' } } });
    await rename('First');
    await story.start('Go');
    for (const summary of ['Second', 'First', 'Third']) await rename(summary);
    await story.settle();

    expect(labels()).toEqual(['No action needed', 'Approval outdated']);
  });

  it('is resolved when an outdated outcome is restarted', async () => {
    await story.define('Go', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
    await story.start('Go');
    await story.decide('ben', 'approve');
    await rename('Second');
    expect(labels()).toEqual(['Approval outdated', 'Approval outdated']);

    await story.start('Go');

    expect(labels()).toEqual(['Approval outdated', 'Sent for approval']);
  });

  it('is resolved when an approver who wasn’t reached decides, and returns if they undo that', async () => {
    await story.define('Go', [step(['dev', 'ben'])]);
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400, times: 99 },
    ]);
    await story.start('Go');

    accepted(await story.decide('dev', 'approve'));
    expect(labels()).toEqual(['No action needed']);
    accepted(await story.withdraw('dev'));
    expect(labels()).toEqual(['Request not delivered']);
  });

  it('is resolved when the requester runs a refused transition again from the panel', async () => {
    await story.define('Go', [step(['cleo'])], {
      terms: { undoMinutes: 0, onApproved: [{ type: 'transition', to: 'Done' }] },
    });
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/issue/{id}/transitions', kind: 'server-error', status: 400, times: 1 },
    ]);
    const { id: approvalId } = await story.start('Go', { by: 'ben' });
    await story.decide('cleo', 'approve');
    await story.settle(1);
    const retry = (by: PersonName) => story.onItem('approvals/retry-action', by, { approvalId, index: 0 });
    expect((await story.approval('cleo')).failedActions).toEqual([
      { index: 0, text: expect.stringContaining('couldn’t change the status to Done'), canRetry: false },
    ]);
    expect(await retry('cleo')).toMatchObject({ ok: false });

    accepted(await retry('ben'));
    await story.sandbox.drain();

    expect(story.sandbox.jira.workItem('SHOP-1')?.status).toBe('Done');
    expect((await story.approval('ben')).failedActions).toBeUndefined();
    expect([labels(), labels('ben')]).toEqual([['No action needed'], ['Approved', 'No action needed']]);
  });
});

describe('an archived approval', () => {
  const all = () => [...story.messages('ada'), ...story.messages('ben')];
  beforeEach(async () => {
    await story.define('Go', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
    await story.start('Go');
    await story.settle(90);
    accepted(await story.act('ada', { type: 'remind', step: 0 }));
    await story.decide('ben', 'approve');
    await story.settle();
  });

  it('says so in its request, reminder, and notice, until it is restored or deleted', async () => {
    const before = all().map(wordsOf);
    const shown = () => all().map((each) => [wordsOf(each).split('\n')[1], ...actionsOf(each)]);

    accepted(await story.act('ada', { type: 'archive' }));
    expect(shown()).toEqual(Array(3).fill(['This approval was archived.', 'open']));
    accepted(await story.act('ada', { type: 'unarchive' }));
    expect(all().map(wordsOf)).toEqual(before);
    accepted(await story.act('ada', { type: 'archive' }));
    accepted(await story.act('ada', { type: 'delete' }));
    expect(shown()).toEqual(Array(3).fill(['This approval was deleted.', 'open']));
  });

  it('still tells the requester that it is outdated', async () => {
    accepted(await story.act('ada', { type: 'archive' }));
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Other' });

    expect(linesTo('ada')[0]).toBe('Approval outdated: SHOP-1 Other');
  });
});

it.each(['request', 'reminder'])('keeps saying who is next in the %s of a step that has passed', async (kind) => {
  await story.define('Go', [step(['ben']), step(['cleo', 'dev'], { allow: { requestChanges: true } })]);
  await story.start('Go');
  if (kind === 'reminder') accepted(await story.act('ada', { type: 'remind', step: 0 }));
  const index = story.messages('ben').length - 1;
  const said = () => story.messages('ben').map(wordsOf)[index];

  await story.decide('ben', 'approve');
  expect(said()).toMatch(/^You approved: .*\nWaiting for <@\w+> and Dev Ellis\.\n/);
  expect(said()?.match(/approved/gi)).toHaveLength(1);

  await story.decide('cleo', 'approve');
  expect(said()).toContain('Waiting for Dev Ellis.');

  accepted(await story.decide('dev', 'request-changes', 'Add a map.'));
  expect(said()).not.toContain('Waiting for');
});
