import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ListedApproval, PanelView, WatchResponse } from '../../../src/app/contract';
import { type Checkout, openCheckout } from '../../support/checkout';
import { accepted, PEOPLE, RETURN_POLICY, SHOP_1, SHOP_2, step } from '../../support/story';

let company: Checkout;
beforeEach(async () => {
  company = await openCheckout();
  await company.define('Quick', [step(['ben', 'cleo'])]);
});
afterEach(() => company.sandbox.close());

async function queryPages(
  by: string,
  list: 'requested' | 'done',
  cursor?: string,
): Promise<(readonly ListedApproval[])[]> {
  const page = accepted(await company.call(by, `approvals/${list}`, { cursor }));
  return [page.rows, ...(page.cursor === undefined ? [] : await queryPages(by, list, page.cursor))];
}

it('moves a request to Done for its requester and for the approver who decided', async () => {
  await company.start('Quick');
  await company.decide('ben', 'reject', 'Too early');
  await company.settle();

  expect(await queryPages('ada', 'requested')).toEqual([[]]);
  expect(await queryPages('ada', 'done')).toMatchObject([[{ progress: { closed: { state: 'rejected' } } }]]);
  expect(await queryPages('ben', 'done')).toMatchObject([[{ decision: { kind: 'reject' } }]]);
  expect(await queryPages('cleo', 'done')).toEqual([[]]);
});

it('paginates the Requested and Done lists without losing an approval', async () => {
  for (let count = 0; count < 27; count += 1) {
    // Advancing the clock keeps the test within the store's limit per minute.
    company.sandbox.clock.advance(10_000);
    const { id: approvalId } = await company.start('Quick');
    accepted(await company.call('ben', 'approvals/decide', { approvalId, decision: 'approve', requestId: approvalId }));
  }
  await company.settle(5);

  for (const pages of [await queryPages('ada', 'requested'), await queryPages('ben', 'done')]) {
    expect(pages.length).toBe(2);
    expect(new Set(pages.flat().map(({ approvalId }) => approvalId)).size).toBe(27);
  }
});

it.each([SHOP_1, RETURN_POLICY])('hides a $kind’s title, progress and text after access is lost', async (place) => {
  const { id: approvalId } = await company.start('Quick', { by: 'dev', place });
  await company.decide('ben', 'approve', { place });
  expect(accepted(await company.call('ben', 'approvals/get', { approvalId })).text).not.toBe('');
  const { accountId: admin } = PEOPLE.ada;
  company.sandbox[place.kind === 'page' ? 'confluence' : 'jira'].restrict(place.id, { users: [admin] }, admin);

  const listed = [...(await queryPages('dev', 'requested')), ...(await queryPages('ben', 'done'))].flat();

  const hidden = [expect.stringContaining('you can’t open'), undefined];
  expect(listed.map(({ subject, progress }) => [subject.title, progress])).toEqual([hidden, hidden]);
  expect(await company.call('ben', 'approvals/get', { approvalId })).toMatchObject({ ok: false });
});

it('names no one in the panel of a work item that the viewer can’t open', async () => {
  await company.start('Quick', { place: SHOP_2 });
  company.sandbox.jira.restrict(SHOP_2.id, { users: [PEOPLE.ada.accountId] }, PEOPLE.ada.accountId);

  const { view } = accepted(await company.at<WatchResponse<PanelView>>(SHOP_2, 'panel/watch', 'dev'));

  expect([view?.approvals?.ok, view?.names]).toEqual([false, {}]);
});
