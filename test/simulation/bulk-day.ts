import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { defineLegal, importItems, watchHours } from '../support/bulk-change';
import { accepted, PEOPLE, type Story } from '../support/story';
import { openWorkStory } from '../support/work-story';
import { SHARE_KINDS } from './own-site-tally';
import { createDayRandom, type Random } from './random';
import { repeatably } from './repeatable';
import type { Verdict } from './verdict';

const SHARE = 600;
/** What the docs promise beside the share: the first 50 starts at 14 points, and the first 50 routed at 8. */
const FIRST_FIFTY = 50 * (14 + 8);

type Outcome = Pick<Verdict, 'broken' | 'tally'>;

/**
 * An import exceeds the site's share, and each of its work items needs an approval and an assignee. It has a site of its
 * own, so that all points can be blamed on it.
 */
export const judgeBulkDay = (seed: number): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const startAt = Date.UTC(2026, 9, 12, 9, random.int(0, 40));
    const story = await openWorkStory({
      pool: { capacity: 100 },
      rule: { acceptMinutes: 480 },
      options: { seed, startAt, indexLagMs: random.pick([0, 2_000]), env: { BATON_SITE_POINTS: `${SHARE}` } },
    });
    return play(story, random).finally(() => story.sandbox.close());
  });

async function play(story: Story, random: Random): Promise<Outcome> {
  const { sandbox } = story;
  const propertyOf = (id: string, name: string): string =>
    JSON.stringify(sandbox.jira.workItem(id)?.properties[name] ?? {});
  const isStarted = (id: string): boolean => propertyOf(id, 'baton-approval').includes('pending');
  const isRouted = (id: string): boolean => propertyOf(id, 'baton-assignment').includes('routed');
  await defineLegal(story);
  await story.start('Legal');
  const hours = watchHours(sandbox);

  const ids = await importItems(story, random.int(80, 95), { labels: ['legal'] });
  await story.settle(4);
  ids.push(...(await importItems(story, random.int(3, 8), { labels: ['legal'] })));
  const [urgent = ''] = await importItems(story, 1, { labels: ['legal'], priority: { name: 'Highest' } });
  await story.settle(2);
  const [unstarted, unrouted] = [ids.filter((id) => !isStarted(id)), ids.filter((id) => !isRouted(id))];
  const wasUrgentDone = isStarted(urgent) && isRouted(urgent);
  const decision = await story.decide('ben', 'approve');
  for (const id of random.some(unstarted, 3)) {
    await story.labelItem(id, PEOPLE.ada.accountId, { remove: 'legal' });
    await story.labelItem(id, PEOPLE.ada.accountId, { add: 'legal' });
  }
  const { doneBy = 0 } = accepted(await story.admin('health/figures')).share ?? {};

  await sandbox.travel(HOUR_MS - (sandbox.clock.now() % HOUR_MS) - MINUTE_MS);
  const at = random.pick(['jira:GET *', 'queue:push', 'kvs:entity/delete']);
  sandbox.faults.add([{ at, kind: 'server-error', times: random.int(1, 3) }]);
  while (sandbox.clock.now() < doneBy) await story.settle(10).then(hours);

  const [first = 0, ...later] = hours();
  const promises: readonly (readonly [isKept: boolean, otherwise: string])[] = [
    [first <= SHARE + FIRST_FIFTY && later.every((points) => points <= SHARE), `the hours cost ${hours().join(', ')}`],
    [wasUrgentDone, 'work of the highest priority had to wait'],
    [decision.ok && decision.value.state === 'approved', 'a decision did not go through'],
    [ids.every(isStarted) && ids.every(isRouted), 'work was not done by the time that Health named'],
    // SHOP-1 and the urgent work item have one too.
    [story.stored('approval').length === ids.length + 2, 'not every work item has exactly one approval'],
  ];
  return {
    broken: promises.flatMap(([isKept, otherwise]) => (isKept ? [] : [`share: ${otherwise}`])),
    tally: new Map([
      [SHARE_KINDS[0][0], unstarted.length],
      [SHARE_KINDS[1][0], unrouted.length],
    ]),
  };
}
