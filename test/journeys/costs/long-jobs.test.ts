import { afterEach, expect, it } from 'vitest';
import { measured, sum } from '../../../bench/usage';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { WHEN_CONNECTED } from '../../../src/messaging/core/progress';
import { fillStore } from '../../support/fill-store';
import { openFilledSite } from '../../support/filled-site';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

const openWith = (approvals: number, status: 'pending' | 'approved') =>
  openFilledSite({ approvals, subjects: 2, shape: (_, like) => like[status] });

/** Stores copies of a request to Ben, three to each instant. Returns the size of one. */
async function openWithMessages(count: number, change = (_: number, json: string) => json): Promise<number> {
  story = await openStory();
  await story.define('Release', [step(['ben'])]);
  const { id } = await story.start('Release');
  const request = story.stored('notification').find(({ value }) => value.recipient === PEOPLE.ben.accountId)?.value;
  const json = JSON.stringify(request);
  const rows = Array.from({ length: count }, (_, n) => ({
    entityName: 'notification',
    key: `${id}:${String(n).padStart(24, '0')}`,
    value: { ...JSON.parse(change(n, json)), createdAt: story.sandbox.clock.now() + Math.floor(n / 3) },
  }));
  await fillStore(story.sandbox, rows);
  story.sandbox.clock.advance(HOUR_MS);
  return json.length;
}

it('cancels the approvals of a deleted project ten at a time, and no others', async () => {
  story = await openWith(50, 'pending');
  const canceled = () => story.stored('approval').filter(({ value }) => value.stage === 'cancelled').length;

  story.sandbox.jira.deleteProject('WARE', PEOPLE.ada.accountId);
  await story.sandbox.drain();
  expect(canceled()).toBe(10);
  await story.settle(1);

  expect(canceled()).toBe(25);
});

it('searches for the approvals of many archived definitions no faster than for those of one', async () => {
  story = await openWith(200, 'approved');
  // The scheduled jobs take turns for a quarter of an hour, and would be counted too.
  await story.settle(15);
  for (const name of ['One', 'Two', 'Three'])
    accepted(
      await story.admin('definitions/archive', { archived: true, id: await story.define(name, [step(['ben'])]) }),
    );
  await story.sandbox.drain();

  const { usage } = await measured(story.sandbox, () => story.sandbox.travel(25_000));

  expect(usage.invocations).toBe(2);
});

it('asks the browser to pause during the search for an address', async () => {
  story = await openWith(500, 'approved');
  const { pauseMs } = accepted(await story.admin('privacy/find-address', { address: 'pat@example.com' }));
  expect(pauseMs).toBeGreaterThan(3_000);
});

it('counts each message of a busy hour once, a few hundred in each task', async () => {
  const size = await openWithMessages(900);

  const { invocations } = await measured(story.sandbox, () => story.settle(2));

  const figures = story.stored('lease').find(({ key }) => key === 'delivery-figures');
  expect(figures?.value.data).toMatchObject({ hours: [{ sent: 901 }] });
  const counting = invocations.filter(({ kvs }) => kvs.readBytes > 700 * size);
  expect(counting).toEqual([]);
});

it('finds a late update behind those of a disconnected workspace, without reading each of them again', async () => {
  await openWithMessages(401, (n, json) => {
    const { data, ...row } = JSON.parse(n < 400 ? json.replaceAll('T0LIGHT01', 'T0GONE001') : json);
    const late = { retryAt: WHEN_CONNECTED, progress: { status: 'dead', reason: 'token_revoked' } };
    return JSON.stringify({ ...row, status: 'dead', dueAt: WHEN_CONNECTED, data: { ...data, ...late } });
  });

  const { invocations } = await measured(story.sandbox, () => story.settle(3));

  expect(story.stored('notification').filter(({ value }) => value.dueAt === WHEN_CONNECTED)).toHaveLength(400);
  // History's hourly count runs in the same minutes.
  const others = invocations.filter(({ about }) => about !== 'job history-counts' && about !== 'count-history');
  expect(sum(others).reads).toBeLessThan(130);
});
