import { describe, expect, it, onTestFinished } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { restore } from '../../stored/fixtures';
import { accepted, openStory, PEOPLE, SHOP_1, type Story, step } from '../../support/story';

/**
 * The page for readers from outside carries the content's digest. If two sites with the same work item showed the same
 * one, a reader could compute it too, and try values of a hidden field until one fits.
 */

const SAM = 'sam@supplier.example';
const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const ASK_AGAIN = { onChange: 'ask-again' };

async function startReview(story: Story, changes: object): Promise<void> {
  await story.define('Review', [step(['ben'])], { terms: { changes } });
  await story.start('Review');
}

async function addSam(story: Story): Promise<void> {
  accepted(await story.act('ada', { type: 'add-approver', step: 0, who: SAM, reason: 'Expert' }));
}

const WAYS_TO_ASK: Record<string, (story: Story) => Promise<unknown>> = {
  async 'is added'(story) {
    await startReview(story, ASK_AGAIN);
    await addSam(story);
  },
  async 'takes an approver’s place'(story) {
    await startReview(story, ASK_AGAIN);
    accepted(await story.act('ada', { type: 'reassign', step: 0, from: BEN, to: SAM, reason: 'Expert' }));
  },
  async 'is added to a direct request'(story) {
    const input = { definitionId: 'def-direct', chosen: [{ step: 0, people: [BEN] }], requestId: 'direct-1' };
    accepted(await story.at(SHOP_1, 'approvals/start', 'ada', input));
    await addSam(story);
  },
  async 'is added where edits are ignored, and the names of files are listed content'(story) {
    await startReview(story, { onChange: 'ignore', parts: ['summary', 'attachment'] });
    await addSam(story);
  },
};

describe.each(Object.entries(WAYS_TO_ASK))('an address that %s', (_way, askSam) => {
  async function openPage(siteKey: string) {
    const story = await openStory();
    const { sandbox } = story;
    onTestFinished(() => sandbox.close());
    await restore(sandbox, [{ secret: 'links', value: { v: 1, key: siteKey.repeat(32) } }]);
    await story.editItem('SHOP-1', ADA, { [AMOUNT]: 500 });
    sandbox.jira.attach('SHOP-1', 'quote.pdf', ADA);
    await askSam(story);
    await story.settle(1);
    const mail = sandbox.mail.all().find(({ to }) => to.address === SAM);
    const link = /https:\S+\/public\/\S+/.exec(mail?.text ?? '')?.[0] ?? '';
    const page = await (await sandbox.webTrigger(link, { method: 'GET' })).text();
    return { story, link, digest: /name="basis" value="([^"]+)"/.exec(page)?.[1] };
  }

  it('gets a digest that depends on the site’s secret, and can approve with it', async () => {
    const [{ story, link, digest }, same, other] = [await openPage('a'), await openPage('a'), await openPage('b')];
    expect([digest === same.digest, digest === other.digest]).toEqual([true, false]);

    await story.sandbox.webTrigger(link, { body: `decision=approve&basis=${digest}` });
    await story.decide('ben', 'approve');
    await story.settle(1);

    expect(JSON.stringify(story.audited())).toContain(`"by":"mailto:${SAM}"`);
    expect((await story.approval('ada', SHOP_1)).state).toBe('approved');
  });
});
