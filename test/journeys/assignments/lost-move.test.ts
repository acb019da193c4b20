import { expect, it, onTestFinished } from 'vitest';
import { importItems } from '../../support/bulk-change';
import { accepted, PEOPLE } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

it.each([
  { isPassedOn: false, hasRouting: false },
  { isPassedOn: true, hasRouting: false },
  { isPassedOn: false, hasRouting: true },
  { isPassedOn: true, hasRouting: true },
])('withdraws an offer within an hour of a move whose event was lost: %o', async ({ isPassedOn, hasRouting }) => {
  const story = await openWorkStory({ rule: { acceptMinutes: 480 } });
  onTestFinished(() => story.sandbox.close());
  const lead = PEOPLE.ada.accountId;
  const pool = accepted(await story.admin('pools/save', { pool: { name: 'Stock', lead, people: [{ id: lead }] } }));
  const rules = [{ name: 'Everything', pool: pool.id, strategy: 'round-robin' }];
  if (hasRouting) accepted(await story.admin('routing/save', { space: 'WARE', version: 0, table: { rules } }));
  const [id = ''] = await importItems(story, 1);
  await story.settle(1);
  if (isPassedOn) {
    await story.answer('ben', 'accept');
    await story.answer('ben', 'reassign', { reason: 'Busy' });
  }
  await story.settle(150);
  const messages = () => story.read(isPassedOn ? 'cleo' : 'ben').join();
  expect(messages()).toContain('[accept]');

  story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 10 }]);
  await story.sandbox.jira.move(id, 'WARE', lead);
  await story.settle(61);

  expect(messages()).not.toContain('[accept]');
});
