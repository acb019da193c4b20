import { beforeEach, describe, expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, type Story, step } from '../../support/story';

const deadline = { dueInMinutes: 180, onExpiry: 'approve' };
const allow = { requestChanges: true, abstain: false };
const terms = { changes: { onChange: 'ask-again', parts: [], ignoreMinorEdits: false } };
const UNCHANGED = /When this was submitted again, nothing had changed in the summary.* description\./;

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const lastWords = (to: 'ada' | 'ben' | 'cleo') => wordsOf(story.message(to));
const states = async () => (await story.look(SHOP_1)).approvals.map(({ state }) => state);
const retitle = (summary: string) => story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary });
const submitAgain = async () => accepted(await story.act('ada', { type: 'resubmit', step: 0 }));

describe('a step that silence approves, after a request for changes', () => {
  beforeEach(async () => {
    await story.define('Go', [step(['ben', 'cleo'], { deadline, allow })], { terms });
    await story.start('Go');
    accepted(await story.decide('ben', 'request-changes', 'No way at this price.'));
  });

  it('says that nothing has changed, promises nothing, and expires', async () => {
    await submitAgain();

    expect(lastWords('ben')).toMatch(UNCHANGED);
    expect(lastWords('ben')).toContain('this request expires');
    await story.settle(190);
    expect(await states()).toEqual(['expired']);
    expect(lastWords('ada')).toContain('because an approver had already rejected it or requested changes.');
  });

  it('expires after an edit too', async () => {
    await retitle('Checkout, a bit cheaper');
    await submitAgain();

    expect(lastWords('ben')).not.toMatch(/nothing had changed|as approval/);
    await story.settle(190);
    expect(await states()).toEqual(['expired']);
  });

  it('stops saying that nothing has changed after a later edit', async () => {
    await submitAgain();

    await retitle('Checkout, a bit cheaper');
    await story.settle(10);

    expect(lastWords('ben')).not.toContain('nothing had changed');
  });

  it('counts a colleague’s silence once the approver who sent it back has approved', async () => {
    await submitAgain();

    accepted(await story.decide('ben', 'approve'));

    expect(lastWords('cleo')).toContain('that counts as approval');
    await story.settle(200);
    expect(await states()).toEqual(['approved']);
  });
});

describe.each(['reject', 'request-changes'])('a decision to %s in one of two open requests', (decision) => {
  const decideIn = async (approvalId: string, chosen: string) => {
    const input = { approvalId, decision: chosen, comment: 'Mind the price.', requestId: `request-${chosen}` };
    accepted(await story.onItem('approvals/decide', 'ben', input));
    await story.settle(1);
  };

  /** Returns the IDs of the two requests. */
  async function requestTwice(): Promise<readonly [string, string]> {
    await story.define('Go', [step(['ben', 'cleo'], { deadline, allow, quorum: { type: 'any' } })]);
    await story.start('Go');
    const first = await story.approval();
    await story.settle(1);
    await story.start('Go', { by: 'dev' });
    const second = (await story.look(SHOP_1)).approvals.find(({ id }) => id !== first.id);
    return [first.id, second?.id ?? ''];
  }

  it('makes the other one expire', async () => {
    const [first, second] = await requestTwice();

    await decideIn(first, decision);
    await story.settle(190);

    expect((await story.look(SHOP_1)).approvals.find(({ id }) => id === second)?.state).toBe('expired');
  });

  it('reaches the other one’s request and last call, and the same approver can still pass it', async () => {
    const [first, second] = await requestTwice();
    expect(lastWords('cleo')).toContain('that counts as approval');

    await decideIn(first, decision);

    expect(lastWords('cleo')).toContain('this request expires');
    await story.settle(130);
    expect(lastWords('cleo')).toMatch(/still needed.*this request expires/s);
    expect(story.messages('cleo').map(wordsOf).join()).not.toContain('as approval');
    expect(JSON.stringify(await story.inbox('cleo'))).not.toContain('as approval');
    await decideIn(second, 'approve');
    expect(await states()).toContain('approved');
  });
});
