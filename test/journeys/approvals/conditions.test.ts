import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import type { HistoryView } from '../../../src/app/contract';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, RETURN_POLICY, type Story, step, TEAM } from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

const { ada, ben, cleo, dev } = PEOPLE;
const FINISH = '21';
const LARGE = { op: 'at-least', fact: `field:${AMOUNT}`, value: 1_000 };
const MANAGER = step(['ben'], { name: 'Manager' });
const finance = (when: object = LARGE) => step(['cleo'], { name: 'Finance', when });

const setAmount = (story: Story, amount: number) => story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: amount });
const loseEvent = ({ sandbox }: Story) => sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
const finish = (story: Story) => story.move('SHOP-1', ada.accountId, FINISH);
const statesOf = async (story: Story) => (await story.approval()).steps.map(({ state }) => state);

/** An order of 500, which can be finished only once it is approved. */
async function openOrder(terms: object = {}, steps: readonly object[] = [MANAGER, finance()]): Promise<Story> {
  const story = await openStory();
  await setAmount(story, 500);
  const definitionId = await story.define('Order', steps, { terms });
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  await story.start('Order');
  return story;
}

describe.each(['ignore', 'tell', 'mark', 'ask-again'])('500 edited to 50,000 under the policy "%s"', (onChange) => {
  const terms = { changes: { onChange } };

  it('asks Finance after the manager', async () => {
    const story = await openOrder(terms);
    await setAmount(story, 50_000);
    if (onChange === 'mark') accepted(await story.act('ada', { type: 'restart' }));
    const shown =
      { ignore: 'Amount: 50,000 (was 500)', mark: '50,000' }[onChange] ?? 'Amount changed from 500 to 50,000.';
    expect(story.requests('ben').map(wordsOf).at(-1)).toContain(shown);

    accepted(await story.decide('ben', 'approve'));
    expect(await finish(story)).toContain('is still pending');
    await story.press('cleo', 'approve');
    expect(await finish(story)).toBe('Done');
  });

  it('detects the edit when the approver clicks, if the edit event was lost', async () => {
    const story = await openOrder(terms);
    loseEvent(story);
    await setAmount(story, 50_000);

    const { told } = await story.press('ben', 'approve');

    expect(told).toContain(onChange === 'ignore' ? 'You approved' : 'Amount changed from 500 to 50,000.');
    expect(await statesOf(story)).toEqual(onChange === 'ignore' ? ['approved', 'open'] : ['open', 'waiting']);
  });

  it.each([[[]], [[AMOUNT]]])('outdates an approved order until the edit is undone (watching %j)', async (parts) => {
    const story = await openOrder({ changes: { onChange, parts } });
    await addWebhook(story, { events: ['approval.outdated'] });
    await story.press('ben', 'approve');
    const told = story.messages('ada').length;

    await setAmount(story, 50_000);
    await story.settle(1);

    const reason = 'step “Finance” is now needed';
    expect(await finish(story)).toContain(`is outdated: ${reason}.`);
    expect(story.property()).toMatchObject({ state: 'outdated', approved: [] });
    expect(await story.approval()).toMatchObject({ outdated: true, missing: expect.stringContaining(reason) });
    expect(story.messages('ada').slice(told).map(wordsOf)).toEqual([
      expect.stringContaining('step “Finance” became necessary'),
    ]);
    expect(wordsOf(story.message('ben'))).toContain(reason);
    expect(eventsAt(story.sandbox)).toMatchObject([{ type: 'approval.outdated', data: { outdated: true } }]);
    expect(JSON.stringify(eventsAt(story.sandbox))).not.toMatch(/Amount|50,000/);

    await setAmount(story, 500);
    expect(story.property()).toMatchObject({ state: 'approved' });
    expect(wordsOf(story.message('ben'))).not.toContain(reason);
    expect(await finish(story)).toBe('Done');
  });
});

describe('a step that becomes necessary after later steps have opened', () => {
  it('opens at once, and stays open until a restart even if the edit is undone', async () => {
    const story = await openOrder({}, [finance(), MANAGER]);
    await setAmount(story, 50_000);
    expect(story.headlines('cleo')).toEqual([expect.stringContaining('Approval requested')]);

    await setAmount(story, 500);
    expect(await statesOf(story)).toEqual(['open', 'open']);
    accepted(await story.act('ada', { type: 'restart' }));
    expect(await statesOf(story)).toEqual(['left-out', 'open']);
  });

  it('waits if the same edit requires earlier approvers to decide again', async () => {
    const story = await openOrder({ changes: { onChange: 'ask-again', parts: [AMOUNT] } }, [
      MANAGER,
      finance(),
      step(['dev']),
    ]);
    await story.press('ben', 'approve');
    await setAmount(story, 50_000);

    expect(await statesOf(story)).toEqual(['open', 'waiting', 'waiting']);
    expect(story.messages('cleo')).toEqual([]);
  });
});

describe('an approved order', () => {
  it('is blocked at the gate after an edit on the transition screen, or an edit whose event was lost', async () => {
    const story = await openOrder();
    await story.press('ben', 'approve');

    const moved = await story.sandbox.jira.transition(
      'SHOP-1',
      { transition: FINISH, fields: { [AMOUNT]: 50_000 } },
      dev.accountId,
    );
    expect(moved).toMatchObject({ status: 400, message: expect.stringContaining('“Finance” is now needed') });
    loseEvent(story);
    await setAmount(story, 1_000);
    expect(await finish(story)).toContain('“Finance” is now needed');
  });

  it('runs no actions after an edit during the undo period, even if the edit event was lost', async () => {
    const story = await openOrder({ undoMinutes: 5, onApproved: [{ type: 'add-label', label: 'paid' }] });
    await story.press('ben', 'approve');
    loseEvent(story);
    await setAmount(story, 50_000);
    await story.settle(11);

    expect(story.sandbox.jira.workItem('SHOP-1')?.labels).toEqual([]);
    expect(JSON.stringify(story.comments())).toContain('“Finance” is now needed, so Baton skipped the actions');
    expect(JSON.stringify(story.comments())).not.toContain('50,000');
  });

  it('shows both the current and the approved value of a field edited after approval', async () => {
    const story = await openOrder({ changes: { onChange: 'ignore' } });
    await setAmount(story, 600);
    await story.press('ben', 'approve');
    await setAmount(story, 900);

    expect(await story.approval()).toMatchObject({
      outdated: false,
      fields: [['Amount: 900 (was 600 when approved)']],
    });
  });

  it('gains the newly required step when the decision is undone', async () => {
    const story = await openOrder({ undoMinutes: 5 });
    await story.press('ben', 'approve');
    await setAmount(story, 50_000);

    expect(accepted(await story.withdraw('ben'))).toMatchObject({
      wait: expect.not.objectContaining({ isOutdated: true }),
      fields: [['Amount: 50,000']],
      may: { decide: { change: expect.toSatisfy((shown) => JSON.stringify(shown).includes('from 500 to 50,000')) } },
      steps: [{ state: 'open' }, { state: 'waiting' }],
    });
  });

  it('is not outdated by its own actions or its new status', async () => {
    const when = {
      op: 'any',
      of: [LARGE, { op: 'is', fact: 'status', values: ['Done'] }, { op: 'is', fact: 'label', values: ['paid'] }],
    };
    const onApproved = [
      { type: 'add-label', label: 'paid' },
      { type: 'set-field', field: AMOUNT, value: '2000' },
    ];
    const story = await openOrder({ onApproved }, [MANAGER, finance(when)]);
    await story.press('ben', 'approve');

    expect(await finish(story)).toBe('Done');
    expect(story.sandbox.jira.workItem('SHOP-1')).toMatchObject({ labels: ['paid'], fields: { [AMOUNT]: 2_000 } });
    expect(await story.approval()).toMatchObject({
      outdated: false,
      fields: [['Amount: 500'], ['Status: In review'], ['Labels: empty, so Finance wasn’t asked']],
    });
  });
});

describe('a page', () => {
  const place = RETURN_POLICY;
  const label = (story: Story) => story.labelPage(place.id, ada.accountId, 'legal');
  async function move({ sandbox }: Story): Promise<void> {
    sandbox.confluence.move(place.id, sandbox.world.spaces.find(({ key }) => key === 'ENG')?.id ?? '', ada.accountId);
    await sandbox.drain();
  }

  describe.each([
    ['label', 'legal', label, 'Labels: customers, legal, policy'],
    ['space', 'ENG', move, 'Space: ENG (was POL)'],
  ])('with a step that depends on its %s', (fact, value, change, shown) => {
    async function openPage(): Promise<Story> {
      const story = await openStory();
      const terms = { onApproved: [{ type: 'add-label', label: 'approved' }] };
      await story.define('Policy', [MANAGER, finance({ op: 'is', fact, values: [value] })], { terms });
      await story.start('Policy', { place });
      return story;
    }

    it('gains the step once the condition is met', async () => {
      const story = await openPage();
      await change(story);
      await story.press('ben', 'approve');

      expect(wordsOf(story.message('cleo'))).toContain(shown);
    });

    it('becomes outdated and loses its approval label if the condition is met after approval', async () => {
      const story = await openPage();
      await story.press('ben', 'approve');
      await change(story);

      expect((await story.approval('ada', place)).outdated).toBe(true);
      expect(story.sandbox.confluence.page(place.id)?.labels).not.toContain('approved');
    });
  });
});

describe('the fields used in conditions', () => {
  it('appear wherever an approver is asked', async () => {
    const story = await openOrder({ changes: { parts: [AMOUNT] } }, [
      step(['ben', 'dev'], { comment: 'always' }),
      finance(),
    ]);
    await story.press('ben', 'approve-form');

    const surfaces = [
      wordsOf(story.message('ben')),
      story.modal('ben'),
      await story.openHome('ben'),
      story.mailsTo('dev')[0]?.text,
      await story.inbox('ben'),
      await story.approval('ben'),
    ];
    expect(surfaces.map((each) => JSON.stringify(each).match(/Amount: 500/g)?.length)).toEqual([1, 1, 1, 1, 1, 1]);
  });

  it('show people by name', async () => {
    const when = { op: 'is', fact: 'field:assignee', values: [cleo.accountId] };
    const story = await openOrder({}, [step(['ben'], { comment: 'always' }), finance(when)]);
    await story.press('ben', 'approve-form');

    for (const shown of [wordsOf(story.message('ben')), story.modal('ben'), await story.openHome('ben')]) {
      expect(JSON.stringify(shown)).toContain('Assignee: Dev Ellis');
    }
  });

  it('are hidden from channels and external approvers', async () => {
    const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    const supplier = step([], { asks: { type: 'external', emails: ['eve@supplier.example'] }, together: true });
    const story = await openOrder({}, [{ ...MANAGER, delivery }, supplier, finance()]);
    await setAmount(story, 50_000);

    const mails = JSON.stringify(story.sandbox.mail.all().filter(({ to }) => to.accountId === undefined));
    const page = await story.sandbox.webTrigger(/https:[^\s"\\]+\/public\/[^\s"\\]+/.exec(mails)?.[0] ?? '', {
      method: 'GET',
    });
    const posts = JSON.stringify(story.messages('ben').filter(({ channel }) => channel === RELEASES));
    for (const shown of [posts, mails, await page.text()]) {
      expect(shown).toContain('SHOP-1');
      expect(shown).not.toContain('Amount');
    }
  });

  it('are hidden from an approver who has lost access', async () => {
    const story = await openOrder();
    story.sandbox.jira.hideProject('SHOP', [ben.accountId]);
    await setAmount(story, 50_000);

    expect(
      JSON.stringify([story.messages('ben'), await story.openHome('ben'), await story.inbox('ben')]),
    ).not.toContain('50,000');
  });

  it('appear in the history only for people who can open the work item', async () => {
    const story = await openOrder({ changes: { onChange: 'ignore' } });
    await setAmount(story, 50_000);
    const { id: approvalId } = await story.approval();

    const { entries } = accepted(await story.onItem<HistoryView>('approvals/history', 'ben', { approvalId }));
    expect(entries.map(({ text }) => text.join('')).filter((text) => text.includes('Amount'))).toEqual([
      '“Finance” was left out, because its condition wasn’t met. Amount: 500.',
      'The conditions were checked after an edit. Amount changed from 500 to 50,000.',
      '“Finance” joined the approval, because its condition was met. Amount: 50,000.',
    ]);

    story.sandbox.jira.hideProject('SHOP', [ada.accountId]);
    const hidden = JSON.stringify(accepted(await story.admin('approvals/history', { approvalId })));
    expect(hidden).toContain('“Finance” joined');
    expect(hidden).not.toContain('Amount');
  });
});
