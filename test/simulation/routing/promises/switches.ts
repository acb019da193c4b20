import type { Day } from '../../day-log';
import { brokenOf, inEachCase, isChoice, LAG_MS, type WorkCase, type WorkEvent, type WorkEvidence } from '../evidence';
import type { Position } from '../log';
import type { StoredAssignment } from '../records';
import { ruleAt } from '../rules';

/**
 * Checks that the most restrictive setting wins among the space's switch, the pool's switch and the rule's mode, and
 * that paused work resumes once all three allow it.
 */
export const switchPromises = (work: WorkEvidence): string[] =>
  inEachCase(work, 'switches', (each) => [
    ...each.events.flatMap((event) => entryPromises(event, each, work.day)),
    ...pausePromises(each, work.day),
  ]);

type Route = Pick<WorkEvent, 'ruleName' | 'poolName'>;

/** Returns the positions that the rule's mode and each switch on this route had during a period. */
function positionsOn({ routing }: Day, { ruleName, poolName }: Route, from: number, to: number): readonly Position[][] {
  const space = routing.spaces.find(({ rules }) => rules.some(({ name }) => name === ruleName));
  const rule = space?.rules.find(({ name }) => name === ruleName);
  const pools = routing.pools.filter(({ name }) => name === rule?.pool || name === poolName);
  const switches = [space, ...pools].map((each) => each?.position.between(from, to) ?? []);
  return [[rule?.mode === 'shadow' ? 'shadow' : 'on'], ...switches];
}

function entryPromises(event: WorkEvent, { events }: WorkCase, day: Day): string[] {
  const { sequence, outcome, at } = event;
  const positions = positionsOn(day, event, at - LAG_MS, at);
  // A new round continues the request before it.
  const request = events
    .slice(0, sequence)
    .findLast(({ type, cause }) => type === 'requested' && cause !== 'new-round');
  // Work that a person passes on is offered even if its rule or space is in shadow mode, but not in a new pool that is.
  const isPassedOn = request?.cause === 'hand-over' || (request?.by && (request.to ?? request.pool)) !== undefined;
  const pool = day.routing.pools.find(({ name }) => name === event.poolName);
  const isPoolOff = pool?.position.between(at - LAG_MS, at).includes('on') === false;
  const isNewToPool = !events.some((each) => each.sequence < (request?.sequence ?? 0) && each.poolName === pool?.name);
  return brokenOf({
    [`entry ${sequence} passes work to a pool that is not on`]:
      isChoice(event) && isPassedOn && event.why !== 'named' && isPoolOff && isNewToPool,
    [`entry ${sequence} is ${outcome}, although a switch is not on`]:
      isChoice(event) && !isPassedOn && positions.some((each) => !each.includes('on')),
    [`entry ${sequence} is in shadow mode without a cause`]:
      outcome === 'shadow' && !positions.flat().includes('shadow'),
  });
}

const isPaused = ({ withdrawn }: StoredAssignment): boolean => withdrawn === 'shadow' || withdrawn === 'no-rule';

/** Whether a switch or the rule's mode has paused the work, and still does. */
export function isRightlyPaused(kept: StoredAssignment, day: Day): boolean {
  const now = day.stage.now();
  return isPaused(kept) && positionsOn(day, kept.routing ?? {}, now, now).some((each) => !each.includes('on'));
}

function pausePromises(each: WorkCase, day: Day): string[] {
  const { kept } = each;
  if (kept?.routing === undefined || (kept.holder ?? kept.closed ?? kept.postponed) !== undefined) return [];
  // After an edit, all the rules that the work matches may be off.
  const hasRule = ruleAt(day, each, day.stage.now()) !== undefined;
  return brokenOf({ 'is still paused': isPaused(kept) && !isRightlyPaused(kept, day) && hasRule });
}
