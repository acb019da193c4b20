import type { Action } from '../../actions/action';
import { accountOf, PEOPLE } from '../../cast';
import type { Day } from '../../day-log';
import { type ApiCall, type ApiWrite, isConfirmed, isFinal, liveTickets } from '../log';
import { assignmentOf } from '../records';
import { post } from '../web-api';

/** Sends a write with its idempotency key as the reason, so that the promises can find the write in the log. */
export const writeByApi: Action = {
  weight: 12,
  isFree: true,
  isPossible: (day) => liveTickets(day).length > 0,
  async run(day) {
    const { random, sandbox } = day.stage;
    const ticket = random.pick(liveTickets(day));
    const { to: nominee, round } = assignmentOf(sandbox, ticket)?.search?.phase ?? {};
    const anyone = random.pick(PEOPLE);
    const answer = { person: accountOf(nominee !== undefined && random.chance(0.85) ? nominee : anyone), round };
    const key = `key-${day.routing.calls.length}`;
    const where = random.pick([{}, { to: accountOf(anyone) }, { pool: random.pick(day.routing.pools).name }]);
    const { verb, body } = random.weighted<Pick<ApiWrite, 'verb' | 'body'> & { weight: number }>([
      { weight: 2, verb: 'request', body: { workItem: ticket.key, again: random.chance(0.7) } },
      { weight: nominee ? 14 : 0.2, verb: 'accept', body: answer },
      { weight: nominee ? 8 : 0.2, verb: 'decline', body: { ...answer, reason: key } },
      { weight: 3, verb: 'reassign', body: { ...where, reason: key } },
      { weight: 1.5, verb: 'release', body: { reason: key } },
    ]);
    const write = { key, verb, body, ticket: ticket.id };
    await post(day, write);
    if (random.chance(0.25)) await post(day, write);
  },
};

/** Requests are repeated for only six days, because an idempotency key expires after seven. */
const REPEATED_MS = 6 * 86_400_000;

const repeatable = ({ routing: { calls }, stage, begunAt }: Day): readonly ApiCall[] =>
  stage.now() < begunAt + REPEATED_MS ? calls.filter(({ write }) => !write.reusesKey) : [];

/**
 * Repeats a request, usually one that has failed. Sometimes sends a different request with a successful request's key
 * instead.
 */
export const repeatWrite: Action = {
  weight: 8,
  isFree: true,
  isPossible: (day) => repeatable(day).length > 0,
  run(day) {
    const { random } = day.stage;
    const call = random.weighted(repeatable(day).map((each) => ({ ...each, weight: isFinal(each) ? 1 : 5 })));
    const other = { ...call.write, verb: 'release', body: { reason: 'Another request' }, reusesKey: true } as const;
    return post(day, isConfirmed(call) && random.chance(0.3) ? other : call.write);
  },
};
