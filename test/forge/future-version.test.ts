import { beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { recordConsole } from '../support/app-log';
import { openStory, type Story } from '../support/story';

const row = z.object({ key: z.string(), value: z.looseObject({ data: z.looseObject({}) }) });

let story: Story;
let written: ReturnType<typeof recordConsole>;

/** Stores an approval with an event in its outbox, as written by a later version of Baton. */
beforeEach(async () => {
  written = recordConsole();
  story = await openStory();
  await story.start('Release approval');
  const [approval] = z.array(row).parse(story.stored('approval'));
  await rewrite(approval?.key, { ...approval?.value, owedSince: 1, data: { ...approval?.value.data, v: 99 } });
});

async function rewrite(key: string | undefined, value: unknown): Promise<void> {
  const { kvs, world } = story.sandbox;
  const answer = await kvs.handle(world.site.installationId, '/api/v1/entity/set', {
    entityName: 'approval',
    key,
    value,
  });
  if (answer.status >= 300) throw new Error(answer.text);
}

const everything = () => {
  const { kvs, world } = story.sandbox;
  return kvs.dump(world.site.installationId);
};

it('responds to a click on an approval from a later version without changing it', async () => {
  const before = everything();

  const outcome = await story.press('ben', 'approve');

  expect(outcome).toMatchObject({
    status: 200,
    told: expect.stringContaining('An admin must upgrade Baton'),
  });
  expect(everything()).toEqual(before);
  expect(written.lines().at(-1)).toMatchObject({ event: 'request-receipt', outcome: 'rejected' });
  expect(written.lines().at(-2)).toMatchObject({ level: 'error', event: 'click-failed', error: 'UnreadableError' });
});

it('refuses to show or decide an approval from a later version in the panel', async () => {
  const before = everything();
  const [approval] = z.array(row).parse(story.stored('approval'));
  const input = { approvalId: approval?.key, decision: 'approve', requestId: 'request-abc' };

  const answers = [await story.onItem('approvals/list', 'ben'), await story.onItem('approvals/decide', 'ben', input)];

  const words = expect.stringContaining('nothing was changed. An admin must upgrade Baton');
  expect(answers).toMatchObject([
    { ok: false, error: words },
    { ok: false, error: words },
  ]);
  expect(everything()).toEqual(before);
});

it('leaves an approval from a later version to the next sweep and logs the unreadable field', async () => {
  const before = everything();

  story.sandbox.clock.advance(300_000);
  const report = await story.sandbox.drain();

  expect(report).toMatchObject({ ran: { sweep: 1, 'relay-consumer': 1 }, waiting: 0 });
  expect(everything()).toEqual(before);
  const line = written.lines().find(({ event }) => event === 'left-to-sweep');
  expect(line).toMatchObject({ level: 'error', error: 'UnreadableError', fields: ['data.v'] });
});
