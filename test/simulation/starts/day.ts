import { openStory } from '../../support/story';
import { openWorkStory } from '../../support/work-story';
import { prepareOwnSite } from '../own-site';
import { createDayRandom } from '../random';
import { repeatably } from '../repeatable';
import type { Verdict } from '../verdict';
import { ACTIONS, getApproved, labelNew } from './actions';
import { checkCopies } from './answers';
import { playBulkChange, SHARE } from './bulk';
import { editText } from './changes';
import { type DayOptions, openStartDay, type StartDay } from './site';
import { checkStarted, listApprovals } from './started';

const ACTIONS_PER_DAY = 30;
/** The search for lost edits of approved pages is daily. */
const SEARCH_HOURS = 26;

/** People make approvals start, on a site of its own. A day that breaks a promise adds its story. */
export const judgeStartDay = (seed: number, options: DayOptions = {}): Promise<Pick<Verdict, 'broken' | 'tally'>> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const startAt = Date.UTC(2026, 9, 12, 9, random.int(0, 59));
    const site = { seed, app: options.app, startAt, indexLagMs: random.pick([0, 2_000]) };
    const story = await (options.hasBulkChange
      ? openWorkStory({
          pool: { capacity: 100 },
          rule: { acceptMinutes: 4_320 },
          options: { ...site, env: { BATON_SITE_POINTS: `${SHARE}` } },
        })
      : openStory(site));
    const records = prepareOwnSite(story.sandbox);
    try {
      const day = await openStartDay(story, random, options);
      await play(day, options);
      return records.addTo({
        broken: day.broken.size === 0 ? [] : [...day.broken, day.log.text({ whole: true })],
        tally: day.tally,
      });
    } finally {
      await story.sandbox.close();
    }
  });

async function play(day: StartDay, { hasBulkChange, scenario }: DayOptions): Promise<void> {
  const { random, story } = day;
  const atRandom = () => [labelNew, ...Array.from({ length: ACTIONS_PER_DAY }, () => random.weighted(ACTIONS).run)];
  for (const action of scenario ?? (hasBulkChange ? [playBulkChange] : atRandom())) {
    await action(day);
    await story.settle(random.pick([0, 0, 0, 1, 3, 12, 40]));
  }

  const { subject } = await getApproved(day, 'page');
  await story.settle(random.pick([1, 30, 70]));
  await editText(day, subject, { fate: 'lost' });
  day.count('lost edit of an approved page');
  // Until every deadline of a start has passed, each job runs at its own time.
  await story.settle(130);
  await story.hours(SEARCH_HOURS - 2);

  const approvals = await listApprovals(day);
  checkStarted(day, approvals);
  checkCopies(day, approvals);
}
