import { expect, it } from 'vitest';
import { accepted, step, storyOf, users } from '../support/story';
import { seriousFaults } from './axe';
import { button, pickInMenu } from './keys';
import { addressOf, pageForEach, press } from './page';

const opened = pageForEach();

it('lists what each version changed, and shows an earlier table at an address of its own', async () => {
  const { page, sandbox } = opened;
  const story = storyOf(sandbox);
  const when = { op: 'is', fact: 'label', values: [...'abcdefg'] };
  const stepsAsking = (owner: 'ben' | 'cleo') => {
    const rows = [{ values: ['Task'], asks: users(owner) }];
    return [step([], { name: 'Budget', asks: { type: 'table', fact: 'type', rows, otherwise: users('dev') }, when })];
  };
  const id = await story.define('Order', stepsAsking('ben'));
  accepted(await story.admin('definitions/save', { id, definition: { name: 'Order', steps: stepsAsking('cleo') } }));
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/approvals`);

  await pickInMenu(page, 'Order', 'Versions');
  await page.getByRole('row', { name: /Version 2.*Ada.*Approvers for “Task” Ben Castle → Cleo Dale/ }).waitFor();
  expect(await seriousFaults(page)).toEqual([]);

  await press(page, 'Version 1');
  await page.getByRole('heading', { name: 'Order, version 1' }).waitFor();
  await page.reload();
  await page.getByRole('row', { name: /Task.*Ben Castle/ }).waitFor();
  await page.getByText('“d”, “e”, “f”, or “g”').waitFor();
  expect(await button(page, 'Save').count()).toBe(0);
  expect(await seriousFaults(page)).toEqual([]);
});
