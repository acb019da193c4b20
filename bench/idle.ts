import { openStory, step } from '../test/support/story';
import { counted, type Section } from './budget';
import { round } from './table';
import { measured } from './usage';

const APPROVALS = 10;
const DAYS = 7;
/** The members are Ben and Cleo. */
const GROUP = { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01', name: 'release-managers' };

/** Measures a week without activity while one group has open approvals. */
async function idleWeek(approvals: number) {
  const story = await openStory();
  for (let n = 1; n <= approvals; n += 1) {
    await story.define(`Idle ${n}`, [step([], { asks: { type: 'group', groups: [GROUP] } })]);
    await story.start(`Idle ${n}`);
    // Forge's store allows 1,000 requests a second.
    story.sandbox.clock.advance(1_000);
  }
  await story.hours(1);
  const { usage } = await measured(story.sandbox, () => story.hours(DAYS * 24));
  await story.sandbox.close();
  return usage;
}

export async function countIdle(): Promise<readonly Section[]> {
  const usage = await idleWeek(APPROVALS);
  const withTwiceAsMany = await idleWeek(2 * APPROVALS);
  const each = (count: number) => round(count / APPROVALS / DAYS);
  return [
    {
      title: 'An open approval in which nothing happens, per day',
      lines: [
        counted('product REST points', each(usage.points)),
        counted('REST points for each of ten more', each(withTwiceAsMany.points - usage.points)),
        counted('KVS reads', each(usage.reads)),
        counted('KVS writes', each(usage.writes)),
      ],
    },
  ];
}
