import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { openApi } from '../../support/api-client';
import { not, openFieldStory } from '../../support/field-story';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, RELEASES, SHOP_1, step } from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

const FINISH = '21';
const CLEO = PEOPLE.cleo.accountId;
const SMALL = { op: 'below', fact: `field:${AMOUNT}`, value: 500 };
const WITH_CONDITION = 'Approved by rule: Amount is below 500';

async function openPurchase(terms: object = {}, more: object = {}) {
  const story = await openFieldStory();
  const definitionId = await story.define('Order', [step(['ben'])], {
    scope: { type: 'chosen', projects: ['SHOP'] },
    terms: { approveWhen: SMALL, changes: { onChange: 'ignore' }, ...terms },
    ...more,
  });
  const gateFor = (id: string) =>
    story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [
      { module: 'approval-gate', configuration: { definitionId: id } },
    ]);
  gateFor(definitionId);
  return {
    ...story,
    definitionId,
    gateFor,
    setAmount: (amount: number | null) => story.set({ id: AMOUNT }, amount),
    finish: () => story.move('SHOP-1', CLEO, FINISH),
    preview: async () => accepted(await story.at(SHOP_1, 'approvals/preview', 'cleo', { definitionId })),
    words: (to) =>
      story
        .messages(to)
        .filter(({ channel }) => channel !== RELEASES)
        .map(wordsOf),
    inChannel: () =>
      story
        .messages('cleo')
        .filter(({ channel }) => channel === RELEASES)
        .map(wordsOf)
        .join('\n'),
  };
}

describe('a purchase that needs no approval below 500', () => {
  it('is approved by rule, until it grows, and goes to people after their rejection', async () => {
    const story = await openPurchase({
      onApproved: [{ type: 'add-label', label: 'approved' }],
      tell: { channel: { id: RELEASES, name: 'releases' } },
    });
    const labels = () => story.sandbox.jira.workItem('SHOP-1')?.labels;
    await addWebhook(story);
    await story.setAmount(300);
    expect(await story.preview()).toMatchObject({
      rule: { text: [`${WITH_CONDITION}. No one will be asked.`] },
      steps: [],
    });

    const { id } = await story.start('Order', { by: 'cleo' });
    await story.setAmount(400);
    expect(await story.approval()).toMatchObject({ byRule: [WITH_CONDITION], outdated: false, steps: [] });
    expect(story.words('cleo')).toEqual([expect.stringContaining(`${WITH_CONDITION}.`)]);
    expect(story.words('ben')).toEqual([]);
    expect(labels()).toContain('approved');
    expect(story.property()).toMatchObject({ state: 'approved', approved: ['Order'] });
    for (const forAll of [story.inChannel(), JSON.stringify(story.comments())]) {
      expect(forAll).toContain('by rule');
      expect(forAll).not.toContain('Amount');
    }
    expect(eventsAt(story.sandbox).at(-1)).toMatchObject({
      type: 'approval.settled',
      data: { holds: true, byRule: true },
    });
    expect(await (await openApi(story)).get(`/v1/approvals/${id}`)).toMatchObject({
      approval: { byRule: true, holds: true, steps: [{ state: 'skipped', approvers: [] }] },
    });
    const { entries } = accepted(await story.at(SHOP_1, 'approvals/history', 'cleo', { approvalId: id }));
    expect(entries.map(({ text }) => text.join(''))).toContain(WITH_CONDITION);

    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await story.setAmount(4_000);
    expect(await story.finish()).toContain('is outdated: the rule that approved it stopped applying');
    await story.settle(5);
    expect(story.words('cleo').at(-1)).toMatch(/stopped applying.*4,000 \(was 300 when approved\)/s);
    expect(actionsOf(story.message('cleo'))).toContain('request-again');
    expect(labels()).not.toContain('approved');
    expect(story.words('ben')).toEqual([]);

    await story.start('Order', { by: 'cleo' });
    accepted(await story.decide('ben', 'reject', 'Too much'));
    await story.settle();
    await story.setAmount(400);
    expect((await story.preview()).rule.text.join('')).toContain('an earlier request was rejected');
    expect((await story.start('Order', { by: 'cleo' })).state).toBe('pending');
  });

  it('follows an automatic start from a forgotten amount to one that needs people', async () => {
    const story = await openPurchase({}, { startWhen: { op: 'is', fact: 'label', values: ['order'] } });
    await story.labelItem('SHOP-1', CLEO, { add: 'order' });
    await story.setAmount(300);
    expect(story.words('ben')).toEqual([expect.stringContaining(`${WITH_CONDITION}.`)]);

    // This edit both outdates the approval and meets the start condition anew.
    await story.labelItem('SHOP-1', CLEO, { remove: 'order' });
    await story.settle(1);
    await story.editItem('SHOP-1', CLEO, { labels: ['order'], [AMOUNT]: 20_000 });
    await story.setAmount(30_000);
    expect((await story.look(SHOP_1, 'ada')).approvals.map(({ state }) => state)).toEqual(['pending', 'approved']);
    expect(await story.inbox('ben')).toHaveLength(1);
    expect(story.words('cleo').join()).not.toMatch(/by rule|outdated/);

    const isNotUrgent = not({ op: 'is', fact: 'priority', values: ['Hihgest'] });
    await story.defineByImport('Mistyped', [step(['ben'])], { terms: { approveWhen: isNotUrgent } });
    expect((await story.start('Mistyped')).state).toBe('pending');

    story.gateFor(await story.define('Large', [step(['ben'], { when: { ...SMALL, value: 5 } })]));
    expect(await story.finish()).toMatch(/no step applies to this work item.*“Approve without asking if…”/);
  });
});
