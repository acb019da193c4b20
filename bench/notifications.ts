import { SHOP_2 } from '../test/support/story';
import { counted, type Section } from './budget';
import { CROWD, crowd } from './crowd';
import { round } from './table';
import { measured, type Usage } from './usage';

/** Measures a start on another work item, when the people are cached. */
async function measureStart(people: number): Promise<Usage> {
  const story = await crowd(people);
  const { sandbox } = story;
  await story.start(CROWD);
  // Slack allows about fifty lookups a minute.
  await story.settle(5);
  const { usage } = await measured(sandbox, () => story.start(CROWD, { place: SHOP_2 }));
  await sandbox.close();
  return usage;
}

export async function countNotifications(): Promise<readonly Section[]> {
  const [two, ten] = [await measureStart(2), await measureStart(10)];
  const each = (what: keyof Usage): number => round((ten[what] - two[what]) / 8);
  return [
    {
      title: 'One more request in Slack among ten (person cached)',
      lines: [counted('KVS reads', each('reads')), counted('KVS writes', each('writes'))],
    },
  ];
}
