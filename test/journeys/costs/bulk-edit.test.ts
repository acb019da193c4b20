import { expect, it } from 'vitest';
import { watchStore } from '../../../bench/load';
import { openStory, PEOPLE, step } from '../../support/story';

const { dev } = PEOPLE;
const EDITS = 2_000;
const ITEMS = 200;

/** Edits 200 work items ten times each within a minute, while a person opens a panel every five seconds. */
async function bulkEdit(fieldsOf: (item: number, round: number) => Record<string, unknown>) {
  const story = await openStory();
  const { sandbox } = story;
  const ids: string[] = [];
  for (let n = 0; n < ITEMS; n += 1) {
    const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Task' }, summary: `Task ${n}` };
    ids.push((await sandbox.jira.create(fields, dev.accountId)).id);
    await sandbox.travel(50);
  }
  await sandbox.drain();
  for (let n = 0; n < 100; n += 1) {
    await story.define(`Team ${n}`, [step(['ben'])], { startWhen: { op: 'is', fact: 'label', values: [`team-${n}`] } });
    sandbox.clock.advance(50);
  }
  await sandbox.travel(120_000 - (sandbox.clock.now() % 60_000));

  const store = watchStore(story);
  const start = sandbox.clock.now();
  for (let n = 0; n < EDITS; n += 1) {
    await story.editItem(ids[n % ITEMS] ?? '', dev.accountId, fieldsOf(n % ITEMS, Math.floor(n / ITEMS)));
    if (n % 167 === 0) await story.panel();
    if (n % 34 === 33) await sandbox.travel(1_000);
  }
  expect(sandbox.clock.now() - start).toBeLessThan(60_000);
  for (let minute = 0; minute < 15; minute += 1) {
    await story.settle(1);
    await story.panel();
  }
  expect(store.refused).toBe(0);
  expect(story.stored('subject').filter(({ key }) => key.startsWith('start:'))).toEqual([]);
  return story;
}

it('serves every panel during 2,000 unrelated edits with 100 automatic definitions', { timeout: 240_000 }, async () => {
  const story = await bulkEdit((item, round) =>
    item === 0 && round === 9 ? { labels: ['team-7'] } : { summary: `Edit ${round}` },
  );

  expect(story.stored('approval')).toHaveLength(1);
});

it('starts each approval exactly once after 2,000 edits to a field used in conditions', {
  timeout: 240_000,
}, async () => {
  const story = await bulkEdit((item, round) => ({ labels: [`team-${item % 100}`, `round-${round}`] }));

  expect(story.stored('approval')).toHaveLength(ITEMS);
});
