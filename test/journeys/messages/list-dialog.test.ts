import { afterEach, describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { type Handbook, OWNER_STEP, openHandbook, pageIdAt } from '../../support/handbook';
import { lineAbout, listTo, pressLine } from '../../support/lists';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
let story: Handbook;
afterEach(() => story.sandbox.close());

const page = (n: number) => ({ kind: 'page', id: pageIdAt(n - 1) }) as const;
const shown = () => wordsOf(story.modal('ben'));
const offered = () => actionsOf(story.modal('ben'));
const stateOf = async (n: number) => (await story.approval('cleo', page(n))).state;
const titleAt = (index: number) => /\|(Policy \d+)>/.exec(listTo(story, 'ben').lines[index]?.text ?? '')?.[1] ?? '';
const numberAt = (index: number) => Number(titleAt(index).split(' ')[1]);

/** Ben gets a list of four, and opens its first line. */
async function review(more: object = {}) {
  const steps = [{ ...OWNER_STEP, comment: 'on-reject', ...more }];
  story = await openHandbook(4, {}, { steps, terms: { undoMinutes: 10 } });
  await story.begin(4);
  await story.settle(2);
  await pressLine(story, 'ben', titleAt(0));
}

async function click(actionId: string) {
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ viewId: story.modal('ben').id, user: ben.slack, actionId });
}

async function press(actionId: string): Promise<string> {
  await click(actionId);
  await story.sandbox.drain();
  return shown();
}

describe('the dialog of a list', () => {
  it('leads through all requests in the order of their lines', async () => {
    await review();
    const titles = [0, 1, 2, 3].map(titleAt);
    for (const title of titles) {
      expect(shown().split('\n')[0]).toBe(title);
      expect(await press('approve')).toMatch(`You approved “${title}”.`);
      if (title !== titles.at(-1)) await press('next-request');
    }
    expect(offered()).toEqual(['withdraw']);
    await story.settle(1);
    expect(listTo(story, 'ben').title).toBe('Nothing left to decide');
  });

  it('counts what is left, also after an undo, and says when nothing is', async () => {
    await review();
    const view = () => JSON.stringify(story.modal('ben').blocks);
    for (const left of [4, 3, 2]) {
      expect(shown()).toContain(`\n${left} left · `);
      expect(await press('approve')).not.toContain('Nothing is left');
      expect(view()).toContain(`Next request (${left - 1} left)`);
      await press('next-request');
    }
    expect(await press('approve')).toContain('Nothing is left to decide in this list.');
    expect(await press('withdraw')).not.toContain('Nothing is left');
  });

  it('keeps its own facts in small print, apart from the text', async () => {
    await review();
    const types = story.modal('ben').blocks.map(({ type }) => type);
    expect(types).toEqual(['header', 'context', 'divider', 'rich_text', 'divider', 'actions']);
  });

  it('sends one short line for each decision, also after a form', async () => {
    await review();
    expect(await press('approve')).toMatch(/”\. It’s final at <!date\^\d+\^\{time}\|.*>\.$/);
    await press('next-request');
    await press('reject-form');
    await story.submit('ben', { comment: 'Too old' });

    expect(story.whispers('ben')).toEqual([`You approved “${titleAt(0)}”.`, `You rejected “${titleAt(1)}”.`]);
  });

  it('shows the answer later if Slack fails at first', async () => {
    await review();
    await click('approve');
    story.sandbox.faults.add([{ at: 'slack:views.update', kind: 'server-error' }]);
    await story.settle(1);

    expect([shown(), story.whispers('ben').length]).toEqual([expect.stringMatching(/^You approved/), 1]);
  });

  it.each(['view_too_large', 'invalid_arguments'])('says where to read, and goes on, after %s', async (error) => {
    await review();
    await press('approve');
    await click('next-request');
    story.sandbox.faults.add([{ at: 'slack:views.update', kind: 'slack-error', error }]);
    await story.sandbox.drain();

    expect(shown()).toMatch(/^Baton can’t show this in Slack\. Open the work item or page/);
    expect(await press('next-request')).toMatch(titleAt(2));
  });

  it('says all that a single request would, in the site’s own words', async () => {
    await review({ deadline: { dueInMinutes: 2_880, onExpiry: 'reject' } });
    expect(shown()).toMatch(/\n4 left · Handbook · .*Due Oct 14/);
    expect(offered()).toEqual([
      'approve',
      'reject-form',
      'approve-with-comment',
      'ask-question',
      'reassign-approval',
      'view',
    ]);

    const text = { label: 'Check', body: 'Mind the dates.' };
    accepted(await story.admin('templates/save', { id: 'approval.request-automatic', text }));
    await pressLine(story, 'ben', titleAt(1));
    expect(shown()).toContain('Mind the dates.');
  });

  it('undoes a decision, and offers the request again', async () => {
    await review();
    await press('approve');
    expect(offered()).toEqual(['next-request', 'withdraw']);

    expect(await press('withdraw')).toMatch(/is undone/);
    expect([await stateOf(numberAt(0)), offered()]).toEqual(['pending', ['read', 'next-request']]);
    await press('read');
    expect(await press('approve')).toMatch(/^You approved/);
  });

  it.each([
    ['approve', 0],
    ['reject', 2],
  ] as const)('tells the admin of the run about an undone "%s" only if she knew of it', async (kind, messages) => {
    await review();
    const before = story.messages('cleo').length;
    accepted(await story.decide('ben', kind, { place: page(1), comment: 'Because' }));
    accepted(await story.withdraw('ben', page(1)));
    await story.settle(2);

    expect(story.messages('cleo').length - before).toBe(messages);
  });

  it('returns to a request that was left out', async () => {
    await review();
    await pressLine(story, 'ben', titleAt(3));
    await press('approve');
    expect(await press('next-request')).toMatch(titleAt(0));
  });

  it.each([
    ['reject-form', { comment: 'Too old' }, 'You rejected', ['next-request', 'withdraw']],
    ['approve-with-comment', { comment: 'Fine' }, 'You approved', ['next-request', 'withdraw']],
    ['ask-question', { comment: 'Why?' }, 'Your question', ['read', 'next-request']],
    ['reassign-approval', { person: ada.slack, reason: 'Hers now' }, 'You reassigned', ['next-request']],
  ])('stays open after the form of "%s"', async (action, values, answer, buttons) => {
    await review();
    await press(action);
    const progress = JSON.stringify(await story.submit('ben', values));

    expect(progress).toContain(action === 'ask-question' ? 'Sending your question…' : 'Saving your decision…');
    expect([shown(), offered()]).toEqual([expect.stringContaining(answer), buttons]);
    expect(await press('next-request')).toMatch(titleAt(1));
  });

  it('shows the changes if the page was edited while the form was open', async () => {
    await review();
    await press('reject-form');
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
    await story.editPage(page(numberAt(0)).id, cleo.accountId, { text: 'How we play.' });
    await story.submit('ben', { comment: 'Too old' });

    expect(shown()).toContain('This page changed while you were reading. Your decision wasn’t saved.');
  });

  it('leads back from the details', async () => {
    await review();
    await press('view');
    expect(offered()).toEqual(['open', 'read', 'next-request']);
    expect(await press('read')).toContain('How we work.');
  });

  it('goes on after a refused decision', async () => {
    await review();
    accepted(await story.act('cleo', { type: 'cancel' }, page(numberAt(0))));

    expect([await press('approve'), offered()]).toEqual([expect.stringMatching(/cancelled/), ['next-request']]);
  });

  it.each([
    ['was cancelled', async (n: number) => accepted(await story.act('cleo', { type: 'cancel' }, page(n)))],
    ['is hidden', async (n: number) => story.sandbox.confluence.restrict(page(n).id, [cleo.accountId], cleo.accountId)],
  ])('goes on if the next request %s in the meantime', async (_what, close) => {
    await review();
    const [second, third] = [numberAt(1), titleAt(2)];
    await press('approve');
    await close(second);
    await story.settle(20);

    await press('next-request');
    expect(offered().filter((each) => !each.startsWith('read-'))).toEqual(['next-request']);
    expect(await press('next-request')).toMatch(third);
  });

  it('doesn’t decide the next request on a second tap that arrives late', async () => {
    await review();
    const { slack, clock } = story.sandbox;
    const second = slack.requestOfClick({ viewId: story.modal('ben').id, user: ben.slack, actionId: 'approve' });
    clock.advance(1_000);
    await press('approve');
    const next = await press('next-request');
    await story.sandbox.webTrigger(second.url, { ...second, method: 'POST' });
    await story.sandbox.drain();

    expect(story.whispers('ben').at(-1)).toMatch(/^Too late/);
    expect([await stateOf(numberAt(0)), await stateOf(numberAt(1)), shown()]).toEqual(['approved', 'pending', next]);
  });

  it('has no buttons while the decision waits for Confluence', async () => {
    await review();
    story.sandbox.faults.add([{ at: 'confluence:*', kind: 'server-error', times: 999 }]);

    expect([await press('approve'), offered()]).toEqual([expect.stringMatching(/keeps trying/), []]);
  });

  it('offers nothing more once decisions need a login', async () => {
    await review();
    await click('approve');
    accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, actWithoutLogin: false }));
    await story.sandbox.drain();

    expect([shown(), offered()]).toEqual([expect.stringMatching(/^You approved/), []]);
  });
});

describe('App Home', () => {
  it('has Undo beside the answer for as long as that is possible', async () => {
    await review();
    await story.openHome('ben');
    await story.pressAtHome('ben', 'approve');
    const [answer] = story.home('ben').blocks;
    const title = /You approved “(Policy \d)”\. It’s final at/.exec(wordsOf({ blocks: [answer] }))?.[1] ?? '';
    expect(actionsOf({ blocks: [answer] })).toEqual(['withdraw']);

    await story.pressAtHome('ben', 'withdraw');
    await story.settle(1);
    expect(wordsOf(story.home('ben'))).toMatch(`Your decision on “${title}” is undone.`);
    expect(actionsOf(story.home('ben'))).not.toContain('withdraw');
    expect(lineAbout(story, 'ben', title).button?.action_id).toBe('read');
  });
});
