import { createHash } from 'node:crypto';
import { PEOPLE, SHOP_1, type Story, step } from '../test/support/story';
import { atMost, counted, holds, type Section } from './budget';
import { accountOf, crowd, crowdOf, itemOf } from './crowd';
import { isServed, watchStore } from './load';

const MINUTE_MS = 60_000;
const MAX_MINUTES = 60;
const APPROVERS_PER_DEFINITION = 100;

type Progress = { readonly done: number; readonly minutes: number };
export type Morning = {
  /** How many digests arrived, and the minute in which the last one did. */
  readonly digests: Progress;
  readonly deadlines: Progress;
  /** The minutes in which a colleague could not start and decide an approval. */
  readonly disturbed: readonly number[];
  /** Calls that the store refused because of its limits, and the most units that were read or written in a minute. */
  readonly store: { readonly refused: number; readonly busiest: number };
};

const [DIGESTS, DEADLINES] = [1_000, 2_000];

export async function countMorning(): Promise<readonly Section[]> {
  const { digests, deadlines, disturbed, store } = await simulateMorning({ people: DIGESTS, due: DEADLINES });
  return [
    {
      title: `${DIGESTS} digests and ${DEADLINES} deadlines due at one instant`,
      lines: [
        holds('digests sent', digests.done, `${DIGESTS}`, digests.done === DIGESTS),
        atMost('minutes until the last digest', digests.minutes, 60),
        holds('approvals expired', deadlines.done, `${DEADLINES}`, deadlines.done === DEADLINES),
        atMost('minutes until the last approval expired', deadlines.minutes, 60),
        atMost('minutes in which a colleague could not start and decide an approval', disturbed.length, 0),
        atMost("calls refused by the store's limits", store.refused, 0),
        counted("most of the store's 4,000 units used in a minute", store.busiest),
      ],
    },
  ];
}

/** Simulates digests and deadlines that are all due at the same time, while colleagues keep working. */
export async function simulateMorning({ people, due }: { people: number; due: number }): Promise<Morning> {
  const story = await crowd(people, { inEach: APPROVERS_PER_DEFINITION, items: due });
  const { sandbox } = story;
  for (let nth = 0; nth * APPROVERS_PER_DEFINITION < people; nth += 1) {
    await story.start(crowdOf(nth));
    await story.settle(5);
  }
  await story.define('Deadline', [step(['dev'], { deadline: { dueInMinutes: 60 } })]);
  const { id } = await story.start('Deadline');
  await story.settle(5);
  const template = story.stored('approval').find(({ key }) => key === id);
  const at = Number(template?.value.dueAt);
  for (let nth = 1; nth < due; nth += 1) await put(story, 'approval', ...copyOf(id, template?.value, { nth, people }));
  for (let nth = 0; nth < people; nth += 1) await put(story, 'preference', accountOf(`person${nth}`), digestAt(at));
  await sandbox.travel(at - sandbox.clock.now());

  const store = watchStore(story);
  const disturbed: number[] = [];
  let digests: Progress = { done: 0, minutes: 0 };
  let deadlines = digests;
  for (let minutes = 1; minutes <= MAX_MINUTES && (digests.done < people || deadlines.done < due); minutes += 1) {
    await sandbox.travel(MINUTE_MS);
    if (!(await isServed(story))) disturbed.push(minutes);
    digests = progress(digests, countWith(story, 'preference', '"status":"sent"'), minutes);
    deadlines = progress(deadlines, countWith(story, 'approval', '"status":"expired"'), minutes);
  }
  await sandbox.close();
  return { digests, deadlines, disturbed, store };
}

const progress = (before: Progress, done: number, minutes: number): Progress =>
  done > before.done ? { done, minutes } : before;

const countWith = (story: Story, entity: string, text: string) =>
  story.stored(entity).filter(({ value }) => JSON.stringify(value).includes(text)).length;

/** The same approval on another work item, for another requester. */
function copyOf(id: string, value: unknown, { nth, people }: { nth: number; people: number }): [string, unknown] {
  const key = `apr-${createHash('sha256').update(`${nth}`).digest('hex').slice(0, 20)}`;
  const item = itemOf(nth);
  const copy = JSON.stringify(value)
    .replaceAll(id, key)
    .replaceAll(PEOPLE.ada.accountId, accountOf(`person${nth % people}`))
    .replaceAll(SHOP_1.id, item.id)
    .replaceAll('SHOP-1', item.key);
  return [key, JSON.parse(copy)];
}

const digestAt = (at: number) => ({
  version: 1,
  digestAt: at,
  data: {
    v: 1,
    timeZone: 'UTC',
    digest: { status: 'planned', plan: { at: '08:00', days: [1, 2, 3, 4, 5, 6, 7] }, nextAt: at },
  },
});

async function put({ sandbox }: Story, entityName: string, key: string, value: unknown): Promise<void> {
  const write = () =>
    sandbox.kvs.seed(sandbox.world.site.installationId, '/api/v1/entity/set', { entityName, key, value });
  if ((await write()).status < 300) return;
  // The store limits the number of writes per minute.
  sandbox.clock.advance(MINUTE_MS);
  const { status } = await write();
  if (status >= 300) throw new Error(`${entityName} ${key} was refused with ${status}`);
}
