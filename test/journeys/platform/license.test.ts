import { expect, it, onTestFinished } from 'vitest';
import type { UnroutedView } from '../../../src/assignments/unrouted/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { givenDesk } from '../../assignments/router/given-desk';
import { read } from '../../support/help-desk';
import { AS_SHIPPED, FOR_MARKETPLACE } from '../../support/licensed-manifest';
import { accepted, openStory, PEOPLE } from '../../support/story';

const STARTED = { outcome: 'succeeded', output: { state: 'pending' } };
const REFUSED = { outcome: 'failed', errors: [expect.stringContaining('no active license')] };
const NO_LICENSE = { ok: false, error: expect.stringContaining('no active license') };

it.each([
  ['starts an approval without a license if licensing is off', AS_SHIPPED, 'inactive', STARTED],
  ['starts an approval with an active license', FOR_MARKETPLACE, 'active', STARTED],
  ['refuses to start an approval after the license has ended', FOR_MARKETPLACE, 'inactive', REFUSED],
] as const)('%s', async (_title, manifest, license, expected) => {
  const { sandbox } = await openStory({ manifest, license });
  onTestFinished(() => sandbox.close());

  const inputs = { definition: 'Release approval', workItemKey: 'SHOP-1' };
  const result = await sandbox.automate({ action: 'start-approval', inputs, accountId: PEOPLE.ada.accountId });

  expect(result).toMatchObject(expected);
});

it('shows a lapse in Health and on new work, and lets the lead route that work afterward', async () => {
  const desk = await givenDesk({ manifest: FOR_MARKETPLACE });
  const { story, sandbox, poolId: pool } = desk;
  const health = async () => accepted(await story.admin('health/license'));
  const detailsOf = async (id: string) => (await desk.view(id))?.details.map(read);
  const route = (id: string) => desk.after(desk.call('lea', 'unrouted/start', { space: 'SHOP', pool, ids: [id] }));

  sandbox.setAppLicense('inactive');
  const id = await desk.report({ priority: { name: 'Highest' } });
  expect(await detailsOf(id)).toEqual([expect.stringContaining('license has ended')]);
  expect(await route(id)).toMatchObject(NO_LICENSE);
  expect(await desk.call('lea', 'unrouted/preview', { space: 'SHOP', pool })).toMatchObject(NO_LICENSE);
  expect(await health()).toEqual({ isActive: false });

  sandbox.clock.advance(21 * DAY_MS);
  await story.hours(1);
  sandbox.setAppLicense('active');

  expect(await health()).toEqual({ isActive: true });
  expect(await detailsOf(id)).toEqual([expect.stringContaining('had no active license')]);
  const { spaces } = accepted(await desk.call<UnroutedView>('lea', 'unrouted/count', { pool }));
  expect(spaces).toMatchObject([{ mayRoute: true }]);
  accepted(await route(id));
  expect(desk.asked(id)).toBe('ana');
});

it('stops a batch of existing work when the license ends', async () => {
  const desk = await givenDesk({ manifest: FOR_MARKETPLACE, license: 'inactive' });
  const scope = { space: 'SHOP', pool: desk.poolId };
  const id = await desk.report();
  desk.sandbox.setAppLicense('active');

  accepted(await desk.call('lea', 'unrouted/start', { ...scope, ids: [id] }));
  desk.sandbox.setAppLicense('inactive');
  await desk.sandbox.travel(1_000);

  expect(accepted(await desk.call('lea', 'unrouted/progress', scope))).toMatchObject({ state: 'stopped', routed: 0 });
});

it('tells the contacts once in each lapse', async () => {
  const { story, sandbox } = await givenDesk({ manifest: FOR_MARKETPLACE });
  const alerts = () => sandbox.mail.all().filter(({ subject }) => subject.includes('no active license'));

  sandbox.setAppLicense('inactive');
  await story.hours(2);
  expect(alerts()).toMatchObject([{ to: { address: 'ada@lighthouse.example' } }]);
  sandbox.clock.advance(21 * DAY_MS);
  await story.hours(2);
  sandbox.setAppLicense('active');
  await story.hours(2);
  expect(alerts()).toHaveLength(1);

  sandbox.setAppLicense('inactive');
  await story.hours(2);
  expect(alerts()).toHaveLength(2);
});
