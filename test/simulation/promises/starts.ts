import type { Asked } from '../panel';
import { mayHaveHitFault } from '../scheduler';
import type { ScriptCall } from '../scripts';
import { isOpenToApp, type Timeline } from '../world-log';
import { type Case, type Evidence, nameOf } from './evidence';
import { wasHeldUntilTimeout } from './invocations';

/** Each request starts one approval; any other approval was started by a label, a restart or a renewal. */
export function startPromises(evidence: Evidence): string[] {
  const { day } = evidence;
  return [
    ...day.stage.plans.flatMap((plan) => planPromises(plan, evidence)),
    ...day.calls.flatMap((each) => answerPromises(each, day)),
  ].map((text) => `starts: ${text}`);
}

function planPromises(plan: Case['plan'], { day, cases }: Evidence): string[] {
  const own = cases.filter((each) => each.plan === plan);
  const firsts = own.filter(({ kept }) => kept.approval.follows === undefined);
  const stray = firsts.filter(isAutomatic);
  const byHand = firsts.length - stray.length;
  const asked = day.asked.filter(
    ({ functionKey, words }) => functionKey === 'approvals/start' && words.startsWith(`start ${plan.name} `),
  );
  const genuine = day.calls.filter((each) => each.plan === plan && each.kind === 'genuine');
  // Each request ID of the panel or a rule, and each idempotency key, starts at most one approval.
  const requests = [...Map.groupBy(genuine, ({ request }) => request).values()];
  const most = requestsIn(asked) + requests.length;
  const least = requestsIn(asked.filter(({ answer }) => answer?.ok));
  return [
    ...(byHand > most ? [`${plan.name} was started ${byHand} times, and ${most} were asked for`] : []),
    ...(byHand < least ? [`${plan.name} was started, and is not there`] : []),
    ...requests
      .map(approvalsToldIn)
      .filter(({ size }) => size > 1)
      .map(({ size }) => `scripts were told of ${size} approvals of ${plan.name} for one request`),
    ...[...approvalsToldIn(genuine)].flatMap((id) =>
      own.some(({ kept }) => kept.approval.id === id) ? [] : [`${id} is not there`],
    ),
    ...(plan.label === undefined ? stray.map((each) => `${nameOf(each)} started without a label`) : []),
  ];
}

const approvalsToldIn = (calls: readonly ScriptCall[]): ReadonlySet<string> =>
  new Set(calls.flatMap(({ answer }) => answer?.approval ?? []));

const requestsIn = (asked: readonly Asked[]): number => new Set(asked.map(({ payload }) => payload.requestId)).size;

export const isAutomatic = ({ entries: [first] }: Case) => first?.event.automatic === true;

/** How long it takes for a saved definition to appear in queries. */
export const FOUND_AFTER_MS = 3_000;

/**
 * Checks that an unauthorized request is refused and that a valid request returns its approval, unless a fault
 * occurred.
 */
function answerPromises(call: ScriptCall, day: Evidence['day']): string[] {
  const { way, kind, plan, operation, answer } = call;
  const what = `${way}: ${plan.name} (${kind})`;
  if (kind !== 'genuine' && answer?.approval !== undefined) return [`${what} was told of an approval`];
  if (mayHaveHitFault(operation) || wasHeldUntilTimeout(day.stage, operation)) return [];
  return wrongAnswer(call, day).map((text) => `${what} ${text}`);
}

function wrongAnswer(call: ScriptCall, day: Evidence['day']): string[] {
  const { kind, answer } = call;
  switch (kind) {
    case 'wrong token':
    case 'no token':
      return answer?.status === 401 ? [] : [`was answered ${answer?.status}`];
    case 'for another requester':
      return answer?.refused ? [] : ['was not refused'];
    case 'genuine':
      if (answer?.errorCode === 'still-running' && mayFollowUnfinishedCall(call, day)) return [];
      return isPossible(call, day) && answer?.approval === undefined ? ['was not told of an approval'] : [];
  }
}

/** How long a call that never finished keeps its idempotency key. */
const KEY_HELD_MS = 60_000;

/** Whether another call with the same key was under way, or had just been hit by a fault. */
function mayFollowUnfinishedCall(call: ScriptCall, { calls, stage }: Evidence['day']): boolean {
  const { request, sentAt, answeredAt = sentAt } = call;
  return calls.some((other) => {
    if (other === call || other.kind !== 'genuine' || other.request !== request) return false;
    const mayBeUnfinished = mayHaveHitFault(other.operation) || wasHeldUntilTimeout(stage, other.operation);
    const heldUntil = (other.answeredAt ?? other.sentAt) + (mayBeUnfinished ? KEY_HELD_MS : 0);
    return other.sentAt <= answeredAt && sentAt <= heldUntil;
  });
}

/** Baton and the requester can open the subject. A space's definition also needs it in that space, and open to its owner. */
function isPossible({ plan, sentAt, answeredAt = sentAt }: ScriptCall, { world, begunAt }: Evidence['day']): boolean {
  const { place, requester, owner } = plan;
  const during = <T>(timeline: Timeline<T> | undefined) => timeline?.between(sentAt, answeredAt) ?? [];
  const mayOpen = (who: string) => during(world.readers.get(place.id)).every((people) => people.includes(who));
  const isAtHome = during(world.facts.get(place.id)).every(({ space }) => space === place.space);
  const isInScope = owner === undefined || (isAtHome && mayOpen(owner));
  const isOpen = isOpenToApp(world, place, sentAt, answeredAt) && mayOpen(requester);
  return isOpen && isInScope && sentAt > begunAt + FOUND_AFTER_MS;
}
