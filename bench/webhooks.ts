import { addWebhook, eventsAt } from '../test/support/webhooks';
import { openWorkStory } from '../test/support/work-story';
import { counted, type Section } from './budget';
import { round } from './table';
import { measured, type Usage } from './usage';

const ITEMS = 10;

/** Routes work items one by one, so that the sender runs separately for each work item's events. */
async function route({ hasWebhook }: { hasWebhook: boolean }): Promise<Usage & { events: number }> {
  const story = await openWorkStory();
  if (hasWebhook) await addWebhook(story, { events: ['assignment.resolved'] });
  const { usage } = await measured(story.sandbox, async () => {
    for (let n = 0; n < ITEMS; n += 1) await story.report();
  });
  const events = eventsAt(story.sandbox).length;
  await story.sandbox.close();
  return { ...usage, events };
}

async function postsInSecondHourOfOutage(): Promise<number> {
  const story = await openWorkStory({ rule: { mode: 'shadow' } });
  const { receiver } = story.sandbox;
  await addWebhook(story);
  receiver.answer(503);
  await story.report(50);
  await story.settle(60);
  const before = receiver.all().length;
  await story.settle(60);
  const posts = receiver.all().length - before;
  await story.sandbox.close();
  return posts;
}

export async function countWebhooks(): Promise<readonly Section[]> {
  const [without, withOne] = [await route({ hasWebhook: false }), await route({ hasWebhook: true })];
  const each = (what: keyof Usage): number => (withOne[what] - without[what]) / withOne.events;
  const lines = [
    counted('a single event: KVS reads', round(each('reads'))),
    counted('a single event: KVS writes', round(each('writes'))),
    counted('a single event: REST points', round(each('points'))),
    counted('receiver down, 100 events waiting: posts an hour', await postsInSecondHourOfOutage()),
  ];
  return [{ title: 'Webhooks', lines }];
}
