import type { Ports } from '../../base/ports';
import { spaceKeyOf } from '../core/assignment';
import { withoutPrivateAbsences } from '../core/choose/team';
import { judgePoolsToday, type PoolToday } from '../core/choose/today';
import type { AssignmentActor } from '../core/command';
import { isInCharge } from '../core/decide';
import { openWaitingTerms, type SharedWorkDeps } from '../definition/shared-work';
import type { Teams } from '../definition/teams';
import type { Assignment } from '../schema/assignment-schema';
import { loadWorkers } from '../store/workers';
import type { Explanation } from './contract';
import { type AssignmentResolvedEvent, toExplanation } from './explanation';

/** Answers "Why is it waiting?" from today's pools. The audit log has only the reasons from when the wait began. */

export type WaitingReasonDeps = SharedWorkDeps & Pick<Ports, 'store' | 'clock'> & { teams: Pick<Teams, 'load'> };

/** Undefined unless the work waits under the current rules. */
export async function fetchPoolsToday(
  deps: WaitingReasonDeps,
  assignment: Assignment,
): Promise<readonly PoolToday[] | undefined> {
  const terms = await openWaitingTerms(deps)(assignment);
  if (terms === undefined) return undefined;
  const at = deps.clock.now();
  const ids = [assignment.routing?.pool, terms.otherPool].filter((id) => id !== undefined);
  const loaded = await Promise.all(ids.map((id) => deps.teams.load(id, spaceKeyOf(assignment.item))));
  const teams = loaded.flatMap((teamAt) => teamAt?.(at) ?? []);
  const people = teams.flatMap(({ members }) => members.map(({ id }) => id));
  return judgePoolsToday(assignment, { rule: terms.rule, teams, workers: await loadWorkers(deps.store, people), at });
}

/** Lists no one without `today`, which a page asks for when the viewer opens the explanation. */
export function explainWait(
  assignment: Assignment,
  resolved: AssignmentResolvedEvent,
  actor: AssignmentActor,
  today: readonly PoolToday[] | undefined,
): Explanation {
  const explanation = toExplanation(resolved, { id: actor.by, isInCharge: false });
  if (today === undefined) return { ...explanation, candidates: [], isUnchecked: true };

  const candidates = today.flatMap(({ team, choice, skills, asksOnlyOnCall }) => {
    // A lead learns why someone isn't available only in their own pool.
    const isOwnPool = team.id === assignment.routing?.pool;
    const mayKnowWhy = isOwnPool ? isInCharge(assignment, actor) : actor.isAdmin === true || team.lead === actor.by;
    // If only those on call are asked, the others may well be at work, and so aren't "off shift".
    const why = asksOnlyOnCall ? ('on-call' as const) : undefined;
    const now = {
      ...resolved,
      why,
      skills: skills && [...skills],
      candidates: [...withoutPrivateAbsences(choice.candidates, team)],
    };
    const listed = toExplanation(now, { id: actor.by, isInCharge: mayKnowWhy }).candidates;
    return listed.map((candidate) => ({ ...candidate, pool: team.name }));
  });
  return { ...explanation, candidates };
}
