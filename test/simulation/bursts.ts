import { isAdmin, PEOPLE } from './cast';
import { catchUp, finishOperations } from './catch-up';
import { type Day, knownApprovals } from './day-log';
import { present } from './happening';
import { sendOrder, waitingPolls } from './oversight/lists';
import type { Order } from './oversight/log';
import { type Asked, isFault, startPlan } from './panel';
import type { Plan } from './plan';
import { waitingIn } from './polling';

/** Longer than a message waits for its list. */
export const LIST_WAIT_MS = 7 * 60_000;
const MAX_TRIES = 4;

/** Without a deadline, none of its messages is too urgent for a list. */
const suitsBurst = ({ steps, direct }: Plan): boolean =>
  direct === undefined &&
  steps[0]?.asks.type === 'user' &&
  steps.every(({ deadline }, index) => deadline === undefined || (index > 0 && !steps[1]?.together));

/** Requests one definition many times, and then reminds or reassigns all at once. Faults are injected as usual. */
export async function playBurst(day: Day): Promise<void> {
  const { stage } = day;
  const plan = stage.plans.findLast(suitsBurst);
  if (plan === undefined) return;
  // The first three requests go singly, and a list takes four more.
  await requestMany(day, plan, stage.random.int(8, 10));
  await actOnAll(day, 'order-burst');
  await catchUp(day);
  await stage.jump(61_000);
  // The lists go out now, so that the rest of the day happens to them.
  await catchUp(day);
}

/** The requester tries again after a fault, because a few failed starts leave too few requests for a list. */
export async function requestMany(day: Day, plan: Plan, count: number): Promise<void> {
  let requests = Array.from({ length: count }, (_, n) => `${plan.requestId}-burst-${count - n}`);
  for (let tries = 0; tries < MAX_TRIES && requests.length > 0; tries += 1) {
    const sent: Asked[] = [];
    for (const requestId of requests) {
      // In a scenario no time passes by itself, and the promises tell the order of approvals by their start.
      if (day.isScenario) day.stage.sandbox.clock.advance(100);
      const asked = await startPlan(day, { ...plan, requestId });
      day.asked.push(asked);
      sent.push(asked);
    }
    await finishOperations(day);
    requests = requests.filter((_, n) => isFault(sent[n]?.answer));
  }
  await catchUp(day);
}

/** The same action once the faults are over, when nothing keeps its messages apart. */
export async function playCalmBurst(day: Day): Promise<void> {
  // A second reminder within an hour is refused.
  await day.stage.sandbox.travel(61 * 60_000);
  await actOnAll(day, CALM_ORDER);
  await day.stage.sandbox.travel(LIST_WAIT_MS);
}

export const CALM_ORDER = 'order-calm';

async function actOnAll(day: Day, id: string): Promise<void> {
  const { random, plans } = day.stage;
  const own = knownApprovals(day).flatMap((each) =>
    each.plan.name === plans.findLast(suitsBurst)?.name ? [each.id] : [],
  );
  const waiting = waitingPolls(day).filter(
    ({ approval, steps }) => own.includes(approval) && steps[0]?.state === 'open',
  );
  const by = present(day).find(isAdmin);
  if (waiting.length === 0 || by === undefined) return;

  const from = random.pick(waiting.flatMap(waitingIn));
  const handover = random.chance(0.5) ? { from, to: random.pick(PEOPLE) } : undefined;
  const order: Order = { id, by, via: 'jira', approvals: waiting.map(({ approval }) => approval), handover, sends: [] };
  day.oversight.orders.push(order);
  await sendOrder(day, order);
}
