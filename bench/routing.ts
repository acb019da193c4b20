import { account, openHelpDesk } from '../test/support/help-desk';
import { atMost, counted, holds, type Section } from './budget';
import { isServed, watchStore } from './load';
import { round } from './table';
import { measured } from './usage';

const agentsOf = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `agent${n + 10}`);

/** Measures one work item from its event until it is accepted in Slack, started and closed. */
export async function countAssignment(): Promise<readonly Section[]> {
  const desk = await openHelpDesk({ agents: agentsOf(10) });
  await desk.rules([{ pool: await desk.pool({ capacity: 50 }), strategy: 'least-loaded' }]);
  async function routeOne(): Promise<{ id: string; holder: string }> {
    const id = await desk.report();
    const asked = desk.asked(id) ?? '';
    await desk.press(asked, 'accept');
    if (desk.assignee(id) !== asked) throw new Error('the work item was not assigned');
    return { id, holder: account(asked) };
  }
  // People's Slack users are looked up once.
  for (let n = 0; n < 10; n += 1) await routeOne();
  const { usage } = await measured(desk.sandbox, async () => {
    const { id, holder } = await routeOne();
    await desk.after(desk.story.startItem(id, holder));
    await desk.after(desk.story.closeItem(id, holder));
  });
  await desk.sandbox.close();
  return [
    {
      title: 'One work item in a pool of ten, from its creation until it is closed',
      lines: [
        counted('product REST points', usage.points),
        counted('invocations', usage.invocations),
        counted('KB written', round(usage.writeBytes / 1_000, 1)),
        counted('KB read', round(usage.readBytes / 1_000, 1)),
      ],
    },
  ];
}

export type Burst = {
  /** The time from the first work item to the last offer. */
  readonly seconds: number;
  readonly offered: number;
  readonly aboveCapacity: number;
  readonly disturbed: number;
  readonly store: ReturnType<typeof watchStore>;
};

const CAPACITY = 9;
const AREAS = ['cart', 'payments', 'search'];

/** Work items arrive evenly over a minute, for three overlapping pools with little spare capacity. */
export async function simulateBurst(items: number): Promise<Burst> {
  const agents = agentsOf(Math.ceil(items / 25) * 3);
  const desk = await openHelpDesk({ agents, indexLagMs: 2_000 });
  const rules: object[] = [];
  for (const [nth, name] of AREAS.entries()) {
    const people = agents.filter((_, n) => n % 3 !== nth).map((each) => ({ id: account(each) }));
    const when = nth === AREAS.length - 1 ? undefined : { op: 'is', fact: 'label', values: [name] };
    rules.push({ when, pool: await desk.pool({ name, people, capacity: CAPACITY }), strategy: 'least-loaded' });
  }
  await desk.rules(rules);

  const { sandbox, story } = desk;
  const store = watchStore(story);
  const start = sandbox.clock.now();
  const offered = () => story.stored('assignment').filter(({ value }) => value.state === 'offered').length;
  let [created, disturbed, seconds] = [0, 0, Number.POSITIVE_INFINITY];
  for (let second = 1; second <= 180; second += 1) {
    for (; created < Math.min(items, (items * second) / 60); created += 1)
      await desk.create({ labels: [AREAS[created % 3]] });
    await desk.until(start + second * 1_000);
    if (second % 20 === 0 && !(await isServed(story))) disturbed += 1;
    if (second >= 60 && second < seconds && offered() === items) seconds = second;
  }
  const burst = {
    seconds,
    offered: offered(),
    aboveCapacity: agents.filter((name) => desk.load(name) > CAPACITY).length,
    disturbed,
    store,
  };
  await sandbox.close();
  return burst;
}

export async function countBurst(): Promise<readonly Section[]> {
  const { seconds, offered, aboveCapacity, disturbed, store } = await simulateBurst(500);
  return [
    {
      title: '500 work items in one minute, for three overlapping pools',
      lines: [
        holds('offered', offered, '500', offered === 500),
        atMost('seconds from the first work item to the last offer', seconds, 120),
        atMost('people above their capacity', aboveCapacity, 0),
        atMost('times that a colleague could not start and decide an approval', disturbed, 0),
        atMost("calls refused by the store's limits", store.refused, 0),
        counted("most of the store's 4,000 units used in a minute", store.busiest),
      ],
    },
  ];
}
