import { expect, it, onTestFinished } from 'vitest';
import { atLeast, order } from '../support/field-story';
import { adfOf } from '../support/outsiders';
import { accepted, PEOPLE, SHOP_1, step, storyOf } from '../support/story';
import { addressOf, dialogOn, focusOn, pageForEach } from './page';

const opened = pageForEach();

it.each(['de-DE', 'en-US'])('saves only an amount that can be read in one way, in %s', async (locale) => {
  const story = storyOf(opened.sandbox);
  const amount = accepted(await story.admin('choices/fields')).find(({ name }) => name === 'Amount');
  const { id } = accepted(await story.admin('definitions/save', { definition: order(atLeast(amount, 700)) }));
  const page = await opened.page.context().browser().newPage({ locale });
  onTestFinished(() => page.close());
  await page.goto(`${addressOf('administration', opened.sandbox, 'ada')}#/approvals/${id}`);
  const activate = (name) => page.getByRole('button', { name, exact: true }).press('Enter');
  const number = page.getByRole('textbox', { name: 'Number' });
  await activate(/Amount is at least 700/);

  for (const typed of ['50.000', '1.500,00', '5,000', '500,00']) {
    await number.clear();
    await number.pressSequentially(typed);
    await number.press('Escape');
    await activate('Save');

    await focusOn(number);
    await page.getByText(/Write (plain digits|50000 or 50)/).waitFor();
    await page.getByRole('button', { name: /Amount is at least 700/ }).waitFor();
    expect(await number.inputValue()).toBe(typed);
  }
  await number.fill('');
  await page.getByRole('button', { name: /Amount is at least …/ }).waitFor();
  await activate('Save');
  await page.getByText('This must be a number.', { exact: true }).waitFor();
  await number.fill('1500.50');
  await page.getByText('An empty Amount doesn’t skip this step.').waitFor();
  await activate('Save');

  await expect
    .poll(async () => JSON.stringify(await story.admin('definitions/get', { id })))
    .toMatch(/"value":1500\.5/);
});

it('lays out a Hebrew change from the right, links an address, and leaves an input method its keys', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const describe = (amount: number) =>
    story.editItem(SHOP_1.id, PEOPLE.ada.accountId, {
      description: adfOf(`מחיר המלון לא יעלה על ${amount} שקלים ללילה`),
    });
  await describe(150);
  const definitionId = await story.define('Hotel', [step(['ben', 'dev'])], {
    terms: { changes: { onChange: 'ask-again' } },
  });
  const note = 'The offer is at https://files.example/offer.';
  accepted(await story.at(SHOP_1, 'approvals/start', 'ada', { definitionId, note, requestId: 'request-hotel' }));
  accepted(await story.decide('dev', 'approve'));
  await describe(450);
  await story.settle(20);

  await page.setContent(story.mailsTo('dev').at(-1)?.html ?? '');
  await page.locator('[dir=auto]:dir(rtl)', { hasText: '[removed: 150] » [added: 450]' }).waitFor();
  await page.goto(addressOf('approval-context', sandbox, 'ben', { issueKey: 'SHOP-1' }));
  await page.locator('p:dir(rtl)', { hasText: '150 » 450' }).waitFor();
  await page.getByRole('link', { name: 'https://files.example/offer', exact: true }).waitFor();

  async function expectDialogToOutlastConversion(): Promise<void> {
    const comment = dialogOn(page).getByRole('textbox');
    await comment.dispatchEvent('keydown', { key: 'Escape', isComposing: true });
    await comment.dispatchEvent('keydown', { key: 'Escape', keyCode: 229 });
    await comment.fill('高すぎます');
    await comment.press('Escape');
  }
  await page.getByRole('button', { name: /^Reject/ }).press('Enter');
  await expectDialogToOutlastConversion();
  await page.locator('iframe[title="Dialog"]').waitFor({ state: 'detached' });
  await page.locator('[aria-haspopup="menu"]').first().press('Enter');
  await page.getByRole('menuitem', { name: 'Ask a question' }).press('Enter');
  await expectDialogToOutlastConversion();
  await dialogOn(page).getByRole('button', { name: 'Discard' }).press('Enter');
  await page.locator('iframe[title="Dialog"]').waitFor({ state: 'detached' });

  await page.goto(`${addressOf('my-approvals', sandbox, 'ada')}#/all`);
  await page.getByRole('button', { name: /^Approver/ }).press('Enter');
  await page.locator('input:focus').fill('Cleo');
  await page.getByText('Cleo Dale').waitFor();
  await page.locator('input:focus').dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  expect(await page.locator('input:focus').inputValue()).toBe('Cleo');
});
