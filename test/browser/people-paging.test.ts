import { expect, it } from 'vitest';
import { toAccountId } from '../../src/base/shared/brand';
import { openFilledSite } from '../support/filled-site';
import { addressOf, pageForEach, press } from './page';

const APPROVALS = 110;

/** Each approval waits for Ben, and for someone else whom Jira doesn't know. */
async function open() {
  const { sandbox } = await openFilledSite(
    {
      approvals: APPROVALS,
      subjects: 2,
      shape(n, { pending }) {
        const other = { id: toAccountId(`${n % 60}`.padStart(24, '0')), round: 0, delegates: [] };
        return { ...pending, steps: pending.steps.map((step) => ({ ...step, approvers: [...step.approvers, other] })) };
      },
    },
    { port: 0 },
  );
  return sandbox;
}

const opened = pageForEach({ open });

it('loads more people, and continues the search for a person’s approvals', async () => {
  const { page, sandbox } = opened;
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/people`);
  const people = page.getByRole('region', { name: 'List of people' }).getByRole('link');
  await people.first().waitFor();
  expect(await people.count()).toBe(50);
  await press(page, 'Show more');
  await people.nth(60).waitFor();
  await page.getByRole('button', { name: 'Show more' }).waitFor({ state: 'detached' });

  await page.getByRole('link', { name: 'Ben Castle' }).click();
  await page.getByText('At least 100 open approvals').waitFor();
  await press(page, 'Search further');
  await page.getByText(`${APPROVALS + 1} open approvals`).waitFor();
  await expect
    .poll(() => page.getByRole('region', { name: 'Waiting for Ben' }).getByRole('listitem').count())
    .toBe(APPROVALS + 1);
});
