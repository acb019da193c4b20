import { expect, it } from 'vitest';
import type { ListedApproval } from '../../../src/app/contract';
import { openApi } from '../../support/api-client';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1 as place, RETURN_POLICY, step } from '../../support/story';

const NOTE = 'The content changed after a decision was made.';

const TERMS = { undoMinutes: 0, changes: { onChange: 'tell' } };

async function givenApproval() {
  const story = await openStory();
  const api = await openApi(story);
  await story.define('Check', [step(['ben']), { ...step(['cleo']), name: 'Second' }], { terms: TERMS });
  await story.start('Check', { place });
  return {
    story,
    approve: async (who: 'ben' | 'cleo') => accepted(await story.decide(who, 'approve', { place })),
    polled: async () => (await api.get('/v1/approvals?workItem=SHOP-1')).approvals[0],
    lozenge: () => story.sandbox.issueStatus('SHOP-1', PEOPLE.ada.accountId),
    async retitle(summary: string) {
      await story.sandbox.jira.edit('SHOP-1', { fields: { summary } }, PEOPLE.ada.accountId);
      await story.settle(1);
    },
  };
}

it('notes that the content has changed since the approval, until the edit is undone', async () => {
  const { story, approve, polled, retitle } = await givenApproval();
  await retitle('Pay 900 euros');
  await approve('ben');
  await approve('cleo');
  expect(await polled()).toMatchObject({ state: 'approved', changed: false });
  expect(wordsOf(story.message('ada'))).toMatch(/^Approved.+Changed since the request.+Pay 900 euros/s);

  await retitle('Pay 90,000 euros');
  expect(await polled()).toMatchObject({ state: 'approved', outdated: false, changed: true });
  expect(wordsOf(story.message('cleo'))).toContain(NOTE);

  await retitle('Pay 900 euros');
  expect(await polled()).toMatchObject({ changed: false });
  expect(wordsOf(story.message('cleo'))).not.toContain(NOTE);
});

it('notes an edit between two decisions, both while the approval is running and in its outcome', async () => {
  const { story, approve, polled, retitle } = await givenApproval();
  await approve('ben');
  await retitle('Pay 90,000 euros');
  expect(await polled()).toMatchObject({ state: 'pending', changed: true });
  expect(wordsOf(story.message('ben'))).toContain(NOTE);

  await approve('cleo');

  expect(wordsOf(story.message('ada'))).toContain(NOTE);
});

it('notes the change in the lozenge, but not in the property that JQL reads', async () => {
  const { story, approve, lozenge, retitle } = await givenApproval();
  await retitle('Pay 900 euros');
  await approve('ben');
  await retitle('Pay 90,000 euros');
  expect(await lozenge()).toEqual({ label: 'Waiting, content changed', type: 'moved' });

  await retitle('Pay 900 euros');
  await approve('cleo');
  const property = story.property();
  await retitle('Pay 90,000 euros');
  expect(await lozenge()).toEqual({ label: 'Approved, changed since', type: 'moved' });
  expect(property).toMatchObject({ state: 'approved' });
  expect(story.property()).toEqual(property);

  await retitle('Pay 900 euros');
  expect(await lozenge()).toEqual({ label: 'Approved', type: 'success' });
});

it('says that the content has changed in the panel and in My work, until the edit is undone', async () => {
  const { story, approve, retitle } = await givenApproval();
  async function marks() {
    const { rows } = accepted(await story.own<{ rows: ListedApproval[] }>('approvals/done', 'ben'));
    return [(await story.approval()).closed?.state, rows[0]?.progress?.closed?.state];
  }
  await retitle('Pay 900 euros');
  await approve('ben');
  await approve('cleo');

  await retitle('Pay 90,000 euros');
  expect(await marks()).toEqual(['changed', 'changed']);

  await retitle('Pay 900 euros');
  expect(await marks()).toEqual(['approved', 'approved']);
});

it('rewrites the byline of a page after an edit, and after the edit is undone', async () => {
  const story = await openStory();
  const onPage = { place: RETURN_POLICY };
  const byline = () => story.sandbox.confluence.page(RETURN_POLICY.id)?.properties['baton-approval'];
  const retitle = (title: string) => story.editPage(RETURN_POLICY.id, PEOPLE.ada.accountId, { title });
  await story.define('Check', [step(['ben', 'cleo'])], { terms: TERMS });
  await story.start('Check', onPage);
  await story.decide('ben', 'approve', onPage);

  await retitle('No returns');
  expect(byline()).toMatchObject({ title: 'Waiting, content changed', state: 'pending' });
  await retitle('Return policy');
  expect(byline()).toMatchObject({ title: 'Waiting for 1 approver' });

  await story.decide('cleo', 'approve', onPage);
  await retitle('No returns');
  expect(byline()).toMatchObject({ title: 'Approved, changed since', state: 'approved', outdated: false });
  await retitle('Return policy');
  expect(byline()).toMatchObject({ title: 'Approved' });
});

it.each([
  ['adds a note to the comment after an edit between two decisions', true],
  ['adds no note to the comment without an edit', false],
])('%s', async (_title, isEdited) => {
  const { story, approve, retitle } = await givenApproval();
  await approve('ben');
  if (isEdited) await retitle('Pay 90,000 euros');

  await approve('cleo');

  expect(story.comments().map((each) => JSON.stringify(each).includes(NOTE))).toEqual([isEdited]);
});

it('notes the change on the page of an external approver who has decided, until the edit is undone', async () => {
  const { sandbox, ...story } = await openStory();
  const retitle = (summary: string) => story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary });
  await retitle('Pay 900 euros');
  const asks = { type: 'external', emails: ['signatory@supplier.example'] };
  await story.define('Check', [step([], { asks })], { terms: TERMS });
  await story.start('Check');
  const link = /https:\S+\/public\/\S+/.exec(sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? '';
  const page = async () => (await sandbox.webTrigger(link, { method: 'GET' })).text();
  const hidden = [...(await page()).matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)">/g)];
  const form = new URLSearchParams(hidden.map(([, name = '', value = '']): [string, string] => [name, value]));
  await sandbox.webTrigger(link, { method: 'POST', body: `${form}&decision=approve` });
  await sandbox.drain();

  await retitle('Pay 90,000 euros');
  expect(await page()).toContain('You approved');
  expect(await page()).toContain(NOTE);

  await retitle('Pay 900 euros');
  expect(await page()).not.toContain(NOTE);
});
