import type { AccountId, Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import type { Assignment, Demand, HolderSearch } from '../../schema/assignment-schema';
import type { RankedCandidate } from '../../schema/event-schema';
import type { RoutingRule } from '../../schema/table-schema';
import { widensBeyondOnCall } from '../choose/choose';
import { hasSkill } from '../choose/skills';
import { isShiftRunning, nextAtWork, type Team } from '../choose/team';
import type { RoutingObstacle, Strategy } from '../codes';

/** For work that no one can take now: why it waits, and when to try again, ask the lead, and begin a new round. */

type WaitingPhase = Extract<HolderSearch['phase'], { type: 'waiting' }>;

/** Why none of the candidates can take a work item. */
export function obstacleOf(
  { holder, search }: Pick<Assignment, 'holder' | 'search'>,
  candidates: readonly RankedCandidate[],
  strategy: Strategy,
): RoutingObstacle {
  // A holder who passes work on is listed as `asked`, but hasn't turned down an offer.
  const giver = search?.cause === 'urgent' || search?.cause === 'reopened' ? undefined : holder?.id;
  const exclusions = new Set(candidates.flatMap(([id, , , why]) => (id === giver && why === 'asked' ? [] : [why])));
  const isSoonFree = exclusions.has('off-shift') || exclusions.has('at-capacity');
  // A round can wait until the next morning, but not until a vacation ends. On-call work waits for neither.
  if (exclusions.has('asked') && (strategy === 'on-call' || !isSoonFree)) return 'not-accepted';
  if (isSoonFree || exclusions.has('away')) return 'unavailable';
  return LASTING_OBSTACLES.find((each) => exclusions.has(each)) ?? 'no-members';
}

const LASTING_OBSTACLES = ['lacks-skill', 'cannot-see', 'not-assignable'] as const;

/**
 * `asked` lists the people whom the search skips, and `missed` those of them who gave no answer. A "new round" asks the
 * latter again. Each candidate is `[person, open work items, capacity, why they were skipped]`.
 */
type Wait = Pick<HolderSearch, 'missed' | 'newRounds' | 'paging'> & {
  readonly obstacle: RoutingObstacle;
  /** The current waiting phase, if the work item is already waiting for the same reason. */
  readonly ongoingWait: WaitingPhase | undefined;
  /** The existing deadline for asking the lead. It is never postponed while the work item waits. */
  readonly leadDueAt: Instant | undefined;
  readonly rule: RoutingRule;
  readonly team: Team;
  readonly fallback: Team | undefined;
  /** Set if `team` is the fallback pool, and the work also waits for the rule's first pool. */
  readonly firstPool?: Team;
  readonly asked: readonly AccountId[];
  readonly skills: readonly string[] | undefined;
  readonly formerSkills?: Demand['formerSkills'];
  readonly candidates: readonly RankedCandidate[];
  /** The work is for the person on call, but must not wake the lead. */
  readonly isQuiet?: boolean;
  readonly isHandOver?: boolean;
  readonly at: Instant;
};

export function waitingPhase(wait: Wait): WaitingPhase {
  const { obstacle, ongoingWait, leadDueAt = NEVER, team, at } = wait;
  // On-call work that has waited for its rotation's hours can't wait any longer if the person on call is then away.
  const fixedAt = wait.rule.strategy === 'on-call' ? undefined : ongoingWait?.escalateAt;
  const plannedAt = fixedAt ?? Math.min(escalationTime(wait), ongoingWait?.escalateAt ?? leadDueAt);
  const leadIsInAt = wait.isQuiet ? nextAtWork(team, team.lead) : at;
  const escalateAt = leadIsInAt > at ? Math.max(plannedAt, leadIsInAt) : plannedAt;
  return {
    type: 'waiting',
    obstacle,
    skills: skillsToName(wait),
    onCall: onCallIn(wait),
    retryAt: retryTime(wait),
    escalateAt,
    newRoundAt: ongoingWait?.newRoundAt ?? newRoundTime(wait, Math.max(escalateAt, at)),
  };
}

/** Asks the schedule, because for work that must wake no one, a member has no `layer` at night. */
function onCallIn({ rule, team, isHandOver, at }: Wait): WaitingPhase['onCall'] {
  if (rule.strategy !== 'on-call' || widensBeyondOnCall(team, { rule, isHandOver })) return undefined;
  return team.members.some(({ id }) => team.dutyAt(id, at).isOnCall) ? 'someone' : 'nobody';
}

const MAX_NEW_ROUNDS = 3;

/** The lead has the rest of the working day to decide, before the people who missed their offer are asked again. */
function newRoundTime(
  { team, asked, missed = [], newRounds = 0, paging }: Wait,
  escalatedAt: Instant,
): Instant | undefined {
  const leftOut = missed.filter((id) => asked.includes(id));
  // People who are paged can still accept, so they need no new round.
  if (leftOut.length === 0 || paging !== undefined || newRounds >= MAX_NEW_ROUNDS) return undefined;
  return Math.min(...leftOut.map((id) => team.nextDay(id, escalatedAt)));
}

/**
 * The next shift or absence change that could help. Every other change wakes waiting work, so while nothing changes,
 * this time stays stable and the record isn't rewritten.
 */
function retryTime({ rule, team, fallback = team, firstPool = team, candidates }: Wait): Instant {
  const isFull = candidates.every(([, open, capacity]) => open >= capacity);
  return isFull && rule.strategy !== 'on-call' && fallback === team && firstPool === team
    ? NEVER
    : Math.min(team.changesAt, fallback.changesAt, firstPool.changesAt);
}

/** The skills that keep the work from some or all of the members. */
function skillsToName(wait: Wait): readonly string[] | undefined {
  if (wait.obstacle === 'lacks-skill') return missingSkills(wait);
  const isForSome = wait.candidates.some(([, , , exclusion]) => exclusion === 'lacks-skill');
  return wait.obstacle === 'unavailable' && isForSome ? wait.skills : undefined;
}

/** The skills that no member has, or all required skills if no member has them all. */
function missingSkills({ skills = [], formerSkills, team }: Wait): readonly string[] {
  const missing = skills.filter(
    (skill) => !team.members.some((member) => hasSkill(member.skills, skill, formerSkills)),
  );
  return missing.length === 0 ? skills : missing;
}

/**
 * When to ask the lead: after the time to accept if members are only unavailable, in the lead's working hours if no one
 * accepted, and at once for a lasting obstacle. On-call work waits only outside its rotation's hours.
 */
function escalationTime({ obstacle, rule, team, fallback, asked, at }: Wait): Instant {
  // On-call work that the fallback pool didn't accept can't wait for the first pool's next shift.
  if (rule.strategy === 'on-call' && fallback?.members.some(({ id }) => asked.includes(id))) return at;
  // Outside a rotation's hours, waiting is expected. It isn't expected when the people on call are busy or away.
  const isSomeoneOnCall = rule.strategy === 'on-call' && isShiftRunning(team);
  if (obstacle === 'unavailable') return isSomeoneOnCall ? at : team.after(team.lead, rule.acceptMinutes);
  return obstacle === 'not-accepted' && rule.strategy !== 'on-call' ? nextAtWork(team, team.lead) : at;
}
