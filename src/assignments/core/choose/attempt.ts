import type { HolderSearch } from '../../schema/assignment-schema';
import type { AssignmentEvent } from '../../schema/event-schema';
import { OCCASIONS, type SearchOccasion } from '../codes';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, set } from '../transition';
import type { Match } from './match';
import type { RoutingChoice, RoutingRequest } from './route';
import { type Team, type Workers, withoutPrivateAbsences } from './team';

/** One attempt by `resolve.ts` to find an assignee in one pool, and the event that explains its outcome. */

/** Everything that the choice for one work item depends on. `table` is the version of the rules. */
export type ChoiceContext = Roster & AppliedRule & { readonly workers: Workers };

export type AppliedRule = Match & {
  readonly table: number;
  /** A switch keeps new work from the rule's own pool. Work that a person passed on keeps its rule despite that. */
  readonly isFirstPoolStopped?: boolean;
};

/** `team` is the pool that is asked, and `formerPool` the one that had the work item before this attempt. */
export type SearchAttempt = ChoiceContext & {
  readonly search: HolderSearch;
  readonly team: Team;
  readonly formerPool?: string;
  /** A person passed the work on, to a colleague or a pool. */
  readonly isPassedOn: boolean;
};

/** Whether a person chose this pool for the work. */
export const wasSentTo = (search: HolderSearch, pool: string): boolean =>
  search.isPoolChosen === true && search.pool === pool;

type RejectedEvent = Extract<AssignmentEvent, { type: 'assignment.rejected' }>;

type ResolvedEvent = Extract<AssignmentEvent, { type: 'assignment.resolved' }>;

/** Records who was chosen and why. If that is a backup for the person on call, the message just added says so too. */
export function emitResolved(
  transition: AssignmentTransition,
  attempt: SearchAttempt,
  { chosen, candidates, declines }: RoutingChoice,
  result: Pick<ResolvedEvent, 'outcome' | 'until' | 'gone'>,
): AssignmentTransition {
  const { table, index, rule, team, demand } = attempt;
  // Of the people on call, layer 0 is asked first. The higher layers are backups.
  const layer = team.members.find(({ id }) => id === chosen?.id)?.layer ?? 0;
  const isBackup = (chosen?.why === 'on-call' && layer > 0) || undefined;
  const asks = transition.next.asks.map((ask) => (ask.round === transition.sequence ? { ...ask, isBackup } : ask));
  return emit(set(transition, { explainedAt: transition.sequence, asks }), {
    type: 'assignment.resolved',
    ...result,
    to: chosen?.id,
    why: chosen?.why,
    isBackup,
    isOnCall: rule.strategy === 'on-call' || undefined,
    occasions: occasionsOf(transition, attempt),
    endedShift: endedShiftIn(transition),
    table,
    rule: index,
    ruleName: rule.name,
    pool: team.id,
    poolName: team.name,
    change: attempt.search.change,
    alsoMatched: demand.alsoMatched,
    waited: attempt.search.waited,
    skills: requiredSkillsOf(attempt),
    candidates: withoutPrivateAbsences(candidates, team),
    declines,
  });
}

/**
 * What led to this choice, apart from the rule. Say a rule asks Support, and its fallback pool is Ops. If no one in
 * Support accepts, the search moves to Ops and stores that in `search.pool`: a `fallback`. If Support is only
 * unavailable, Ops is asked for this one choice, and `search.pool` stays unset: a `cover`.
 */
function occasionsOf(transition: AssignmentTransition, attempt: SearchAttempt): ResolvedEvent['occasions'] {
  const { team, rule, search } = attempt;
  const isOtherPool = team.id !== rule.pool;
  const applies: Record<SearchOccasion, boolean> = {
    'shift-end': endsShift(transition),
    'new-round': beginsNewRound(transition),
    cover: isOtherPool && search.pool === undefined,
    fallback: isOtherPool && search.pool === rule.fallbackPool && team.id === search.pool && !attempt.isPassedOn,
    sent: wasSentTo(search, team.id),
  };
  const occasions = OCCASIONS.filter((occasion) => applies[occasion]);
  return occasions.length === 0 ? undefined : occasions;
}

function endedShiftIn(transition: AssignmentTransition): ResolvedEvent['endedShift'] {
  const ended = shiftEndsIn(transition).at(-1);
  return ended?.shiftEndedAt === undefined ? undefined : { who: ended.who, at: ended.shiftEndedAt };
}

/** The rule's skills don't apply to a different pool that a person chose. */
export const requiredSkillsOf = ({ team, rule, demand }: SearchAttempt): RoutingRequest['skills'] =>
  team.id === rule.pool || team.id === rule.fallbackPool ? demand.skills : undefined;

/** Whether this transition begins to ask the people again who let their offer expire. */
export const beginsNewRound = ({ events }: AssignmentTransition): boolean =>
  events.some((event) => event.type === 'assignment.requested' && event.cause === 'new-round');

/** The offers that this transition has ended because their person's shift was over. */
export const shiftEndsIn = ({ events }: AssignmentTransition): readonly RejectedEvent[] =>
  events.filter((event) => event.type === 'assignment.rejected').filter(({ because }) => because === 'off-shift');

export const endsShift = (transition: AssignmentTransition): boolean => shiftEndsIn(transition).length > 0;
