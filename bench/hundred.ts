import type { Story } from '../test/support/story';
import { counted, type Section } from './budget';
import { CROWD, crowd, pressAsFirst } from './crowd';
import { printTable, round } from './table';
import { measured, type Usage } from './usage';

const PEOPLE = 100;
const STEP_MS = 1_000;
const MAX_STEPS = 3_600;

type Measurement = { readonly usage: Usage; readonly seconds: number };

/** Measures usage and duration. The duration comes from the sandbox's clock, which advances only during waits. */
async function measureUntil(story: Story, act: () => Promise<unknown>, isDone: () => boolean): Promise<Measurement> {
  const { sandbox } = story;
  const from = sandbox.clock.now();
  const { usage } = await measured(sandbox, async () => {
    await act();
    for (let step = 0; !isDone() && step < MAX_STEPS; step += 1) {
      sandbox.clock.advance(STEP_MS);
      await sandbox.drain();
    }
  });
  return { usage, seconds: (sandbox.clock.now() - from) / 1_000 };
}

/** Measures an approval with a hundred approvers, started before and after their Slack users are cached. */
export async function countHundred(): Promise<readonly Section[]> {
  const story = await crowd(PEOPLE);
  const count = (status: string) => () =>
    story.stored('notification').filter(({ value }) => value.status === status).length;
  const [sent, updated] = [count('sent'), count('updated')];
  const starting = (by: 'ada' | 'ben') =>
    measureUntil(
      story,
      () => story.start(CROWD, { by }),
      () => sent() >= PEOPLE,
    );
  const ending = (updates: number) =>
    measureUntil(
      story,
      () => pressAsFirst(story),
      () => updated() >= updates,
    );

  const cold = await starting('ada');
  const end = await ending(PEOPLE);
  const cached = await starting('ben');
  const endAgain = await ending(2 * PEOPLE);
  await story.sandbox.close();

  const row = (what: string, { usage, seconds }: Measurement) => {
    const { invocations, reads, writes, points, slack } = usage;
    return [what, invocations, reads, writes, points, slack, round(seconds)];
  };
  printTable(
    `${PEOPLE} approvers, one decision is enough`,
    ['what', 'invocations', 'KVS reads', 'KVS writes', 'REST points', 'Slack calls', 'simulated s'],
    [
      row('started, people not cached', cold),
      row('one decision ends it, all messages updated', end),
      row('started again, people cached', cached),
      row('one decision ends it, all messages updated', endAgain),
    ],
  );
  const lines = (label: string, { usage }: Measurement) => [
    counted(`${label}: KVS reads`, usage.reads),
    counted(`${label}: KVS writes`, usage.writes),
    counted(`${label}: product REST points`, usage.points),
  ];
  return [
    {
      title: `Starting an approval with ${PEOPLE} approvers, all included`,
      lines: [...lines('people not cached', cold), ...lines('people cached', cached)],
    },
  ];
}
