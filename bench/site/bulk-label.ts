import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { defineLegal, importItems, watchHours } from '../../test/support/bulk-change';
import { accepted, openStory, PEOPLE } from '../../test/support/story';
import { atMost, counted, holds, type Section } from '../budget';

const ITEMS = 5_000;
const EDITS_PER_SECOND = 20;
const SHARE = 3_000;
const FIRST_FIFTY = 50 * 14;

export async function countBulkLabel(): Promise<readonly Section[]> {
  const story = await openStory({ env: { BATON_SITE_POINTS: `${SHARE}` } });
  const { sandbox } = story;
  const ids = await importItems(story, ITEMS);
  await defineLegal(story, ['ben', 'cleo']);
  await sandbox.travel(HOUR_MS - (sandbox.clock.now() % HOUR_MS));
  const [from, hours] = [sandbox.clock.now(), watchHours(sandbox)];

  for (const [nth, id] of ids.entries()) {
    await story.labelItem(id, PEOPLE.ada.accountId, { add: 'legal' });
    if (nth % EDITS_PER_SECOND === 0) await sandbox.travel(1_000).then(hours);
  }
  while (sandbox.clock.now() < from + 2 * HOUR_MS - MINUTE_MS) await story.settle(1).then(hours);

  const [first = 0, second = 0] = hours();
  const { starts = 0, doneBy = from } = accepted(await story.admin('health/figures')).share ?? {};
  const known = starts + story.stored('approval').length;
  await sandbox.close();
  return [
    {
      title: `${ITEMS} work items get a label that starts an approval`,
      lines: [
        atMost('REST points in that hour', first, SHARE + FIRST_FIFTY),
        atMost('REST points in the next hour', second, SHARE),
        holds('approvals started or waiting', known, `${ITEMS}`, known === ITEMS),
        counted('hours until all have started, as Health estimates', (doneBy - from) / HOUR_MS),
      ],
    },
  ];
}
