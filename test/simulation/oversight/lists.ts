import { z } from 'zod';
import type { Action } from '../actions/action';
import { ADMIN, accountOf, handleOf, isAdmin, PEOPLE, personOf } from '../cast';
import { finishOperations } from '../catch-up';
import type { Day } from '../day-log';
import { present } from '../happening';
import { type Poll, waitingIn } from '../polling';
import { type Order, type OrderResult, orderResult } from './log';
import { callAs, PRODUCTS, readAnswer, rowsOf } from './pages';

/** People open All approvals, and they or a script remind and reassign. */

export const openList: Action = {
  weight: 20,
  isFree: true,
  isPossible: () => true,
  async run(day) {
    const { stage, oversight } = day;
    const viewer = { by: stage.random.pick(present(day)), via: stage.random.pick(PRODUCTS) };
    const state = stage.random.pick(['open', 'open', 'open', 'stuck', 'closed']);
    const view = await stage.attempt(viewer, `${viewer.by}: list ${state} approvals in ${viewer.via}`, {
      call: () => rowsOf(stage, viewer, { state, withCounts: true }),
      words: (rows) => `${rows.length} rows`,
    });
    oversight.views.push(view);
  },
};

export const waitingPolls = ({ polls }: Day): readonly Poll[] =>
  [...polls.values()].flatMap((all) => all.slice(-1)).filter((poll) => waitingIn(poll).length > 0);

async function callFromList({ stage }: Day, order: Order, via: 'jira' | 'confluence'): Promise<readonly OrderResult[]> {
  const { id, by, approvals, handover } = order;
  const told = await (handover === undefined
    ? callAs(stage, { by, via }, 'all/remind', { approvalIds: approvals, requestId: id })
    : callAs(stage, { by, via }, 'all/reassign', {
        approvals: approvals.map((approvalId) => ({ approvalId, from: personOf(handover.from) })),
        to: accountOf(handover.to),
        reason: id,
        requestId: id,
      }));
  return readAnswer(z.array(orderResult), told);
}

/** A script names one approval. */
async function callFromScript({ stage, api, oversight }: Day, order: Order): Promise<readonly OrderResult[]> {
  const { id, handover } = order;
  const [approvalId = ''] = order.approvals;
  const url = `${api.url}/v1/approvals/${approvalId}/${handover ? 'reassign' : 'remind'}`;
  const response = await stage.sandbox.webTrigger(url, {
    method: 'POST',
    headers: { authorization: `Bearer ${oversight.token}`, 'content-type': 'application/json', 'idempotency-key': id },
    body: JSON.stringify(handover ? { from: personOf(handover.from), to: accountOf(handover.to), reason: id } : {}),
  });
  if (response.ok) return [{ approvalId, outcome: 'done' }];
  const isFinal = response.status <= 422 && !(await response.text()).includes('still-running');
  return [{ approvalId, outcome: isFinal ? 'skipped' : 'failed' }];
}

export async function sendOrder(day: Day, order: Order): Promise<void> {
  const { id, by, via, approvals, handover, sends } = order;
  const what = handover === undefined ? 'remind' : `reassign ${handover.from} to ${handover.to}`;
  const name = `${by} in ${via}: ${what} on ${approvals.map((each) => each.slice(0, 8)).join(', ')} (${id})`;
  const sent = await day.stage.attempt({}, name, {
    call: () => (via === 'web API' ? callFromScript(day, order) : callFromList(day, order, via)),
    words: (results) => results.map(({ outcome }) => outcome).join(', '),
  });
  sends.push(sent);
}

/** Mostly an admin or a person who has the right for one of the approvals, and sometimes with a double click. */
const ordering = (type: 'remind' | 'reassign'): Action => ({
  weight: 7,
  isPossible: (day) => waitingPolls(day).length > 0,
  async run(day) {
    const { stage, oversight, polls } = day;
    const { random } = stage;
    const poll = random.pick(waitingPolls(day));
    const from = random.pick(waitingIn(poll));
    const likely = [type === 'remind' ? poll.requester : from, random.pick(PEOPLE), ...PEOPLE.filter(isAdmin)];
    const via = random.pick([...PRODUCTS, 'jira', 'web API'] as const);
    const others = random.some([...polls.keys()], random.int(1, 4));
    const order: Order = {
      id: `order-${1_000 + oversight.orders.length}`,
      by: via === 'web API' ? handleOf(ADMIN) : random.pick(present(day).filter((each) => likely.includes(each))),
      via,
      approvals: via === 'web API' ? [poll.approval] : [...new Set([poll.approval, ...others])],
      handover: type === 'remind' ? undefined : { from, to: random.pick(PEOPLE) },
      sends: [],
    };
    oversight.orders.push(order);
    await sendOrder(day, order);
    if (random.chance(0.3)) await sendOrder(day, order);
  },
});

export const remindMany = ordering('remind');
export const reassignMany = ordering('reassign');

/** Longer than the hour in which Baton refuses a second reminder anyway. */
const MUCH_LATER_MS = 61 * 60_000;

export const repeatOrder: Action = {
  weight: 5,
  isPossible: ({ oversight }) => oversight.orders.length > 0,
  async run(day) {
    const { stage, oversight } = day;
    if (stage.random.chance(0.5)) {
      await finishOperations(day);
      await stage.jump(MUCH_LATER_MS);
    }
    await sendOrder(day, stage.random.pick(oversight.orders));
  },
};
