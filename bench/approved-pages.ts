import { HOUR_MS } from '../src/base/shared/durations';
import { openApprovedPages } from '../test/support/approved-pages';
import { atMost, counted, type Section } from './budget';
import { measured } from './usage';

const PAGES = 5_000;
const SHARE = 3_000;
/** Automatic starts and routing wait from this part of the share on. */
const USED_UP = 0.8 * SHARE;

export async function countApprovedPages(): Promise<readonly Section[]> {
  const { story } = await openApprovedPages(
    { pages: PAGES, apartMs: HOUR_MS },
    { env: { BATON_SITE_POINTS: `${SHARE}` } },
  );
  const { sandbox } = story;
  await sandbox.travel(3 * HOUR_MS - (sandbox.clock.now() % HOUR_MS));
  const hours: number[] = [];
  while (hours.length < 24) hours.push((await measured(sandbox, () => story.settle(60))).usage.points);
  await sandbox.close();

  const total = hours.reduce((all, points) => all + points, 0);
  const lines = [
    atMost('REST points', total, 4_000),
    counted('REST points in the busiest hour', Math.max(...hours)),
    atMost(`hours in which a share of ${SHARE} is used up`, hours.filter((points) => points >= USED_UP).length, 0),
  ];
  return [{ title: `An idle day with ${PAGES} approved pages, a third of them with a picture and five files`, lines }];
}
