import { accountOf, handleOf } from '../cast';
import { type Day, latestPolls } from '../day-log';
import { present } from '../happening';
import { absencesOf } from '../outside';
import { rowsOf } from '../oversight/pages';
import { type Poll, waitingIn } from '../polling';
import type { StoredRow } from '../records';
import { enterAbsence } from '../routing/absence';
import { brokenOf } from '../routing/evidence';
import { isOpenToApp, OWNER } from '../world-log';
import { canAnswer } from './decisions';
import { type Case, type Evidence, nameOf } from './evidence';

export const FORWARDED = 'forwarded-';

const wasGone = ({ world, stage }: Day, person: string, from: number): boolean =>
  world.active.get(handleOf(person))?.between(from, stage.now()).includes(false) === true;

/** Only notices to deactivated people are dropped. One that asks for changes which are still due goes to someone else. */
export const gonePromises = ({ cases, day }: Evidence): string[] =>
  cases.flatMap((each) =>
    each.rows
      .filter(({ kind, progress }) => kind === 'notice' && progress.reason === 'deactivated')
      .flatMap((row) =>
        brokenOf({
          'is dropped, although they are active': !wasGone(day, row.recipient ?? '', row.createdAt),
          'is passed on to no one': isStillAsking(row, each) && !isPassedOn(row, each, day),
        }).map((text) => `gone: ${nameOf(each)}: ${row.topic} to ${handleOf(row.recipient ?? '')} ${text}`),
      ),
  );

const isStillAsking = ({ topic, step, recipient }: StoredRow, { kept: { approval } }: Case): boolean =>
  topic === 'changes-requested' && approval.steps[step]?.status === 'returned' && approval.requester === recipient;

function isPassedOn({ topic, createdAt }: StoredRow, { plan, rows }: Case, day: Day): boolean {
  const owner = accountOf(plan.owner ?? OWNER);
  const readers = rows.flatMap((row) => (row.topic === `${FORWARDED}${topic}` ? [row.recipient] : []));
  // A direct request belongs to its requester, so the contacts stand in.
  return plan.direct || wasGone(day, owner, createdAt) ? readers.length > 0 : readers.includes(owner);
}

/** An approver whom a step is waiting for goes away for a week, without a delegate. */
export async function sendApproverAway(day: Day): Promise<void> {
  const awaited = latestPolls(day).flatMap(({ poll }) => waitingIn(poll));
  for (const handle of day.stage.random.some(
    present(day).filter((each) => awaited.includes(each)),
    1,
  ))
    await enterAbsence(day, { handle, later: 0, minutes: 7 * 24 * 60 });
}

/**
 * Within a day, the requester hears of an approver who is away, without a delegate, until after their step's deadline, or
 * for days if it has none. They never hear more often than people have been away.
 */
export const awayPromises = ({ cases, day }: Evidence): string[] =>
  cases.flatMap((each) => {
    const { length: notices } = each.rows.filter(({ topic }) => topic === 'unavailable');
    const rules = day.asked.filter(({ functionKey }) => functionKey === 'delegations/save');
    return brokenOf({
      'is not told that an approver is away': notices === 0 && awaitsAbsentee(each, day),
      'is told more often than people were away': notices > day.routing.absences.length + rules.length,
    }).map((text) => `away: ${nameOf(each)}: the requester ${text}`);
  });

/** Whether a step waits for someone other than the requester who has been away for a day, and won't be back in time. */
export function awaitsAbsentee({ kept: { approval } }: Case, day: Day): boolean {
  const now = day.stage.now();
  const hasDelegated = (id: string) =>
    day.routing.absences.some(({ handle, delegate }) => accountOf(handle) === id && delegate !== undefined) ||
    day.asked.some(({ functionKey, handle }) => functionKey === 'delegations/save' && accountOf(handle) === id);
  const isAwayAt = (id: string, dueAt: number) =>
    absencesOf(day, handleOf(id)).some(({ from, until }) => from < now - LOOKUP_MS && now < dueAt && dueAt < until);
  const isAsking = approval.outdatedAt === undefined && !approval.unreadable && !approval.subjectClosedAt;
  return approval.steps.some(
    ({ status, clock, approvers }) =>
      isAsking &&
      status === 'open' &&
      approvers
        .filter(canAnswer)
        .some(
          ({ id }) =>
            id !== approval.requester && !hasDelegated(id) && isAwayAt(id, clock?.dueAt ?? now + WORKING_DAY_MS),
        ),
  );
}

/** Baton looks up the approvers of an open step daily. */
const LOOKUP_MS = 24.5 * 3_600_000;
/** The longest that a working day can take, with a weekend in it. */
const WORKING_DAY_MS = 3 * 86_400_000;

const waitsForRequester = ({ state, steps }: Poll): boolean =>
  state === 'pending' && steps.some((step) => step.state === 'returned');

const awaitingGoneRequester = (day: Day) =>
  latestPolls(day).filter(
    ({ poll }) => waitsForRequester(poll) && day.world.active.get(poll.requester)?.at(day.stage.now()) === false,
  );

/** Weeks later, an approval that can't go on without its deactivated requester is listed as stuck. */
export async function stuckPromises(day: Day): Promise<string[]> {
  const { stage, world } = day;
  const now = stage.now();
  const listable = awaitingGoneRequester(day).filter(
    ({ plan: { place } }) => isOpenToApp(world, place, now, now) && !world.facts.get(place.id)?.at(now).isClosed,
  );
  if (listable.length === 0) return [];
  const rows = await rowsOf(stage, { by: OWNER, via: 'jira' }, { state: 'stuck' });
  return listable
    .filter(({ poll }) => !rows.some(({ approvalId }) => approvalId === poll.approval))
    .map(({ plan }) => `gone: ${plan.name} waits for its deactivated requester, and is not listed as stuck`);
}
