import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { parseDraftFile } from '../../../src/approvals/schema/definition-draft';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, RETURN_POLICY, type Story, step, TEAM } from '../../support/story';

const { ada } = PEOPLE;
const DETAILS = [AMOUNT, 'resolution', 'status'];

const setAmount = (story: Story, amount: number) => story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: amount });

async function openOrder(terms: object = {}): Promise<Story> {
  const story = await openStory();
  await setAmount(story, 4_800);
  const managers = step(['ben', 'cleo'], { quorum: { type: 'all' }, allow: { requestChanges: true } });
  await story.define('Order', [managers], { terms: { details: DETAILS, ...terms } });
  await story.start('Order');
  return story;
}

it('shows the details in the request and the panel, without the empty ones', async () => {
  const story = await openOrder();

  expect(wordsOf(story.message('ben'))).toMatch(/Amount\W+4,800/);
  expect(wordsOf(story.message('ben'))).not.toContain('Resolution');
  expect((await story.approval()).fields).toEqual([['Amount: 4,800'], ['Status: In review']]);
});

it('shows the approved details in the closing email', async () => {
  const story = await openStory();
  await setAmount(story, 4_800);
  await story.define('Order', [step(['dev', 'ben'])], { terms: { details: DETAILS } });
  await story.start('Order');

  await story.decide('dev', 'approve');
  await story.decide('ben', 'approve');
  await story.settle();

  expect(story.mailsTo('dev').at(-1)?.text).toMatch(/^Approved$.*^Amount: 4,800$/ms);
});

it('keeps the details through an export and an import', async () => {
  const story = await openStory();
  const id = await story.define('Order', [step(['ben'])], { terms: { details: DETAILS } });

  const { json } = accepted(await story.admin('definitions/export', { id }));

  expect(parseDraftFile(json)).toMatchObject({ value: { terms: { details: DETAILS } } });
});

it('allows no details other than labels for pages', async () => {
  const story = await openStory();
  const scope = { type: 'chosen', spaces: ['HR'] };
  const definition = { name: 'Policy', scope, steps: [step(['ben'])], terms: { details: ['labels', 'priority'] } };

  const { faults } = accepted(await story.admin('definitions/check', { definition }));

  expect(faults.map(({ field }) => field).filter((field) => field.startsWith('terms'))).toEqual(['terms.details[1]']);
});

describe('an edit of a detail', () => {
  it.each(['ignore', 'tell'])('updates the requests and keeps earlier decisions under "%s"', async (onChange) => {
    const story = await openOrder({ changes: { onChange } });
    await story.press('ben', 'approve');

    await setAmount(story, 4_200);

    expect(story.requests('cleo').map(wordsOf).at(-1)).toContain('Amount changed from 4,800 to 4,200.');
    accepted(await story.decide('cleo', 'approve'));
    await setAmount(story, 4_000);
    expect(await story.approval()).toMatchObject({
      state: 'approved',
      outdated: false,
      fields: [['Amount: 4,000 (was 4,200 when approved)'], ['Status: In review']],
    });
  });

  it.each(['ignore', 'tell', 'mark', 'ask-again'])(
    'refuses a decision on the old value under "%s", if the event was lost',
    async (onChange) => {
      const story = await openOrder({ changes: { onChange } });
      story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
      await setAmount(story, 48_000);

      expect((await story.press('ben', 'approve')).told).toContain('Amount changed from 4,800 to 48,000.');
      expect((await story.decide('ben', 'approve')).ok).toBe(onChange !== 'mark');
    },
  );
});

describe('a second round', () => {
  const [ASKED, NOTE] = ['Please ask for a discount.', 'They agreed to 700 each.'];

  async function returnedOrder(terms: object = {}): Promise<Story> {
    const story = await openOrder(terms);
    accepted(await story.decide('ben', 'request-changes', { comment: ASKED }));
    await setAmount(story, 4_200);
    return story;
  }

  it('shows the change, the earlier comment, and the note to everyone', async () => {
    const story = await returnedOrder();

    accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: NOTE }));

    const [toBen, toCleo] = [wordsOf(story.message('ben')), wordsOf(story.message('cleo'))];
    for (const words of [toBen, toCleo]) {
      expect(words).toContain(NOTE);
      expect(words).toContain('What changed\nAmount changed from 4,800 to 4,200.');
      expect(words).toContain('Amount: 4,200\n');
    }
    expect([toBen, toCleo].map((words) => words.includes(ASKED))).toEqual([true, true]);
    expect((await story.approval()).replies).toEqual([{ step: 0, by: ada.accountId, text: NOTE }]);
  });

  it('drops the comment, note and changes of older rounds', async () => {
    const story = await returnedOrder();
    accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: NOTE }));
    accepted(await story.decide('ben', 'request-changes', { comment: 'Still too much.' }));
    await setAmount(story, 4_000);

    accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: ' ' }));

    const words = wordsOf(story.message('ben'));
    expect(words).toMatch(/Still too much\..\nWhat changed\nAmount changed from 4,200 to 4,000/);
    expect(words).not.toMatch(/discount|700 each|4,800/);
  });

  it('links to the comparison of a page’s versions, and emails no changes to an external approver', async () => {
    const story = await openStory();
    const place = RETURN_POLICY;
    await story.define('Policy', [step(['ben'], { allow: { requestChanges: true } })]);
    await story.start('Policy', { place });
    accepted(
      await story.act('ada', { type: 'add-approver', step: 0, who: 'eve@supplier.example', reason: 'Supplier' }, place),
    );
    const version = story.sandbox.confluence.page(place.id)?.version ?? 0;
    accepted(await story.decide('ben', 'request-changes', { place, comment: ASKED }));
    for (const text of ['Two weeks.', 'Three weeks.']) await story.editPage(place.id, ada.accountId, { text });

    accepted(await story.act('ada', { type: 'resubmit', step: 0 }, place));

    expect(wordsOf(story.message('ben'))).toContain(
      `pageId=${place.id}&selectedPageVersions=${version}&selectedPageVersions=${version + 2}|Compare in Confluence>`,
    );
    const toEve = story.sandbox.mail.all().at(-1);
    expect(toEve).toMatchObject({
      fromName: 'Ada Brook at Lighthouse',
      text: expect.stringContaining('needs your decision'),
    });
    expect(toEve?.text).not.toMatch(/Compare in|weeks|thirty/);
  });

  it('refuses a note that is too long', async () => {
    const story = await returnedOrder();

    const answer = await story.act('ada', { type: 'resubmit', step: 0, comment: 'x'.repeat(2_001) });

    expect(answer.ok).toBe(false);
    expect((await story.approval()).steps[0]?.state).toBe('returned');
  });
});

it('hides details, changes and notes from channels and external approvers', async () => {
  const story = await openStory();
  await setAmount(story, 4_800);
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('Order', [step(['ben'], { delivery, allow: { requestChanges: true } })], {
    terms: { details: DETAILS },
  });
  await story.start('Order');
  const who = 'eve@supplier.example';
  accepted(await story.act('ada', { type: 'add-approver', step: 0, who, reason: 'Supplier' }));
  accepted(await story.decide('ben', 'request-changes', { comment: 'Ask for a discount.' }));
  await setAmount(story, 4_200);

  accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: 'They agreed.' }));

  const mails = story.sandbox.mail.all().filter(({ to }) => to.accountId === undefined);
  const posts = story.messages('ben').filter(({ channel }) => channel === RELEASES);
  for (const shown of [JSON.stringify(mails), JSON.stringify(posts)]) {
    expect(shown).toContain('requested again');
    expect(shown).not.toMatch(/Amount|4,[28]00|discount|They agreed/);
  }
});
