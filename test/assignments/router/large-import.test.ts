import { expect, it } from 'vitest';
import { givenDesk } from './given-desk';

const AGENTS = ['ines', 'lena', 'priya', 'sam', 'tom'];

it('distributes 500 imported work items evenly, in bundles instead of single messages', async () => {
  const desk = await givenDesk({ agents: AGENTS, pool: { capacity: 200 }, indexLagMs: 0 });
  desk.sandbox.faults.add([
    { at: 'event:avi:jira:created:issue', kind: 'duplicate', times: 20 },
    { at: 'event:avi:jira:created:issue', kind: 'reorder', times: 50 },
  ]);
  // Jira limits how many work items it accepts per second, and sends their events when the import is done.
  for (let n = 0; n < 500; n += 1) {
    await desk.create();
    desk.sandbox.clock.advance(20);
  }
  await desk.story.settle(4);

  expect(AGENTS.map(desk.load)).toEqual([100, 100, 100, 100, 100]);
  expect(AGENTS.map(desk.told)).toEqual(AGENTS.map(() => [expect.stringContaining('100 work items')]));
});
