import { account, OFFICE_HOURS, openHelpDesk } from '../test/support/help-desk';
import { atMost, counted, holds, type Section } from './budget';
import { watchStore } from './load';
import { round } from './table';
import { measured } from './usage';

const ROUTINE = ['ana', 'bert', 'chloe', 'dan', 'emil'];
const URGENT = ['fay', 'gus', 'hal', 'ida', 'jon'];
const EDITOR = account('eva');
/** 500 edits take half a minute. */
const EDITS_PER_SECOND = 500 / 30;

/** Work with the priority Highest goes to a pool of its own. */
async function openTwoPools(capacity: number, routine: readonly string[] = ROUTINE) {
  const desk = await openHelpDesk({ agents: [...ROUTINE, ...URGENT], indexLagMs: 2_000 });
  const poolOf = (name: string, agents: readonly string[]) =>
    desk.pool({ name, capacity, hours: OFFICE_HOURS, people: agents.map((each) => ({ id: account(each) })) });
  await desk.rules([
    { when: { op: 'is', fact: 'priority', values: ['Highest'] }, pool: await poolOf('Incidents', URGENT) },
    { pool: await poolOf('Support', routine) },
  ]);

  async function reportMany(count: number): Promise<readonly string[]> {
    const ids: string[] = [];
    for (let n = 1; n <= count; n += 1) {
      ids.push(await desk.create());
      // Jira limits the writes in a second.
      if (n % 20 === 0) await desk.sandbox.travel(1_000);
    }
    await desk.story.settle(4);
    return ids;
  }
  return { ...desk, reportMany };
}

/** Edits accepted, offered and waiting work items, and returns the REST points that Baton spent. */
export async function simulateUntestedEdits(): Promise<number> {
  const desk = await openTwoPools(1);
  const ids = await desk.reportMany(ROUTINE.length + 1);
  await desk.press('ana', 'accept');
  const edits = [{ summary: 'Voucher counts twice' }, { labels: ['seen'] }, { components: [{ name: 'Payments' }] }];
  const { usage } = await measured(desk.sandbox, async () => {
    for (const fields of edits) {
      for (const id of ids) await desk.story.editItem(id, EDITOR, fields);
      await desk.after(undefined);
    }
  });
  await desk.sandbox.close();
  return usage.points;
}

export const countUntestedEdits = async (): Promise<readonly Section[]> => [
  {
    title: 'Edits to fields that no rule tests, on accepted, offered and waiting work',
    lines: [atMost('REST points', await simulateUntestedEdits(), 0)],
  },
];

/** Raises the priority of work items offered to `agents` people in a bulk edit. `seconds` counts from the first edit. */
export async function simulateBulkChange(items: number, agents = ROUTINE.length) {
  const desk = await openTwoPools(Math.ceil(items / agents), ROUTINE.slice(0, agents));
  const { sandbox, story } = desk;
  const ids = await desk.reportMany(items);
  const store = watchStore(story);
  const moved = () => URGENT.reduce((sum, name) => sum + desk.load(name), 0);
  const start = sandbox.clock.now();
  let [edited, seconds] = [0, Number.POSITIVE_INFINITY];
  const { usage } = await measured(sandbox, async () => {
    for (let second = 1; second <= 180; second += 1) {
      for (; edited < Math.min(items, second * EDITS_PER_SECOND); edited += 1)
        await sandbox.jira.edit(ids[edited] ?? '', { fields: { priority: { name: 'Highest' } } }, EDITOR);
      await desk.until(start + second * 1_000);
      if (edited === items && second < seconds && moved() === items) seconds = second;
    }
  });
  const messages = Math.max(...URGENT.map((name) => desk.told(name).length));
  const result = { seconds, moved: moved(), messages, points: usage.points, refused: store.refused };
  await sandbox.close();
  return result;
}

export async function countBulkChange(): Promise<readonly Section[]> {
  const { seconds, moved, messages, points, refused } = await simulateBulkChange(500);
  return [
    {
      title: 'The priority of 500 offered work items is raised within half a minute',
      lines: [
        holds('offered to the other pool', moved, '500', moved === 500),
        atMost('seconds from the first edit to the last offer', seconds, 120),
        atMost('most messages to one person, for 100 work items', messages, 5),
        atMost("calls refused by the store's limits", refused, 0),
        counted('REST points for each work item', round(points / 500, 1)),
      ],
    },
  ];
}

/** A full pool leaves work waiting for a day. The lead is asked after half an hour, which is the only change. */
export async function simulateWaiting(items: number) {
  const desk = await openTwoPools(1);
  await desk.reportMany(ROUTINE.length);
  for (const name of ROUTINE) await desk.press(name, 'accept');
  const ids = new Set<string>();
  const arrival = await measured(desk.sandbox, async () => {
    for (const id of await desk.reportMany(items)) ids.add(`asg-${id}`);
  });
  const versions = () =>
    desk.story
      .stored('assignment')
      .reduce((sum, { key, value }) => sum + (ids.has(key) ? Number(value.version) : 0), 0);

  const first = await measured(desk.sandbox, () => desk.story.settle(60));
  const before = versions();
  const rest = await measured(desk.sandbox, () => desk.story.hours(23));
  const rewrites = versions() - before;
  await desk.sandbox.close();
  const [firstHourBytes, laterBytes] = [first.usage.writeBytes, rest.usage.writeBytes];
  return { rewrites, firstHourBytes, laterBytes, dayBytes: arrival.usage.writeBytes + firstHourBytes + laterBytes };
}

export async function countWaiting(): Promise<readonly Section[]> {
  const { rewrites, firstHourBytes, laterBytes, dayBytes } = await simulateWaiting(500);
  return [
    {
      title: '500 work items wait for a day, because their pool is full',
      lines: [
        counted('MB written on the first day, including their arrival', round(dayBytes / 1e6, 2)),
        counted('MB written in the first hour, in which the lead is asked', round(firstHourBytes / 1e6, 2)),
        counted('MB written in the other 23 hours', round(laterBytes / 1e6, 2)),
        atMost('waiting records rewritten in those hours', rewrites, 0),
      ],
    },
  ];
}
