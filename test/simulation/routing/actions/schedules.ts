import type { Action } from '../../actions/action';
import { accountOf } from '../../cast';
import { catchUp } from '../../catch-up';
import type { Day } from '../../day-log';
import { present } from '../../happening';
import { ask } from '../../panel';
import type { Random } from '../../random';
import { recordsIn } from '../../records';
import type { Pool } from '../log';
import { onCallAt, overridesAfter, type ScheduleEvent, scheduleLogOf } from '../schedules';

type Scene = {
  readonly pool: Pool;
  readonly log: readonly ScheduleEvent[];
  readonly now: number;
  readonly random: Random;
};
type ScheduleEdit = { readonly by: string; readonly input: object };

/** Creates an action that edits a schedule, usually as a person who may do so, and sometimes with a double click. */
const editing = (name: string, weight: number, editsIn: (scene: Scene) => readonly ScheduleEdit[]): Action => ({
  weight,
  isFree: true,
  isPossible: () => true,
  async run(day: Day) {
    const { stage, routing } = day;
    const { random } = stage;
    const { audit } = recordsIn(stage.sandbox);
    const wishes = routing.pools.flatMap((pool) =>
      editsIn({ pool, log: scheduleLogOf(pool, audit), now: stage.now(), random }).map((wish) => ({ ...wish, pool })),
    );
    if (wishes.length === 0) return;
    const { by, input, pool } = random.pick(wishes);
    const question = {
      words: `${name} in ${pool.name} ${JSON.stringify(input)}`,
      handle: present(day).find((each) => each === by && random.chance(0.85)) ?? random.pick(present(day)),
      functionKey: `schedule/${name}`,
      payload: { ...input, poolId: pool.id, requestId: `request-${routing.asked.length}` },
    };
    routing.asked.push(await ask(stage, question));
    if (random.chance(0.2)) routing.asked.push(await ask(stage, question));
    if (random.chance(0.3)) await catchUp(day);
  },
});

const toLocal = (at: number): string => new Date(at).toISOString().slice(0, 16);
const spanFrom = (at: number, minutes: number): object => ({
  from: toLocal(at),
  until: toLocal(at + minutes * 60_000),
});

export const addOverride = editing('override', 3, ({ pool, log, now, random }) =>
  pool.members
    .at(now)
    .filter((handle) => handle !== onCallAt(pool, log, now)[0])
    .map((handle, index) => ({
      by: index % 2 === 0 ? handle : pool.lead,
      input: { ...spanFrom(now, random.pick([20, 180, 1_440])), person: accountOf(handle) },
    })),
);

export const removeOverride = editing('remove-override', 1.5, ({ pool, log }) =>
  overridesAfter(log).map(({ id }) => ({ by: pool.lead, input: { id } })),
);

const LATER_MS = 4 * 3_600_000;

export const requestSwap = editing('request-swap', 2, ({ pool, log, now, random }) => {
  const by = random.pick(onCallAt(pool, log, now));
  const later = onCallAt(pool, log, now + LATER_MS);
  return pool.members
    .at(now)
    .filter((handle) => handle !== by)
    .map((to) => {
      const inReturn = later.includes(to) ? spanFrom(now + LATER_MS, 120) : undefined;
      return { by, input: { ...spanFrom(now, random.pick([20, 180])), person: accountOf(to), inReturn } };
    });
});

/** Answers a swap request on the page, even one that has ended. The actions for offers cover answering in Slack. */
export const answerSwap = editing('answer-swap', 5, ({ log, random }) =>
  log.flatMap(({ swap }) => {
    if (swap?.status !== 'open') return [];
    const answer = random.pick(['accepted', 'accepted', 'declined', 'cancelled']);
    return [{ by: answer === 'cancelled' ? swap.by : swap.to, input: { id: swap.id, answer } }];
  }),
);
