import type { AccountId, Instant } from '../../base/shared/brand';
import { PermanentError, unlessRefused } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { isArchived, isAsking, leadsOf, nomineeOf } from '../core/assignment';
import type { Departure } from '../core/codes';
import { activeHolderOf } from '../core/context';
import type { HolderCheck, HolderChecks } from '../core/review';
import { isHeldOutsideRules } from '../core/waiting/outside-rules';
import type { Assignment } from '../schema/assignment-schema';
import type { RouterRun } from './run';

/**
 * Finds out whether the holders can still work in their spaces: they must be active, able to browse, and assignable.
 * Jira is asked once for each person and space, however much work they hold. Cached answers count if they date from
 * `since` or later. A space that Jira refuses to answer for is skipped.
 */
export async function checkHolders(
  run: RouterRun,
  assignments: readonly Assignment[],
  since: Instant,
): Promise<HolderChecks> {
  const spaceIds = [...new Set(assignments.map(({ item }) => item.space))];
  const checks = await inParallelUpTo(MANY_AT_ONCE, spaceIds, async (id) => {
    const { space } = await run.loadTable(id);
    if (!space?.isOn) return [];
    // Baton watches the work that it has routed, and work that arrived with an assignee while routing was on.
    const watched = assignments.filter(
      (state) => state.item.space === id && (state.routing !== undefined || isHeldOutsideRules(state, space.since)),
    );
    if (watched.length === 0) return [];
    return (await unlessRefused(checkHoldersInSpace(run, space.key, watched, since))) ?? [];
  });
  return new Map(checks.flat());
}

async function checkHoldersInSpace(
  run: RouterRun,
  spaceKey: string,
  assignments: readonly Assignment[],
  since: Instant,
): Promise<readonly (readonly [string, HolderCheck])[]> {
  const held = assignments.flatMap((state) => {
    const who = activeHolderOf(state)?.id;
    return who === undefined || state.postponed?.isHidden || isArchived(state) ? [] : [{ state, who }];
  });
  const holders = [...new Set(held.map(({ who }) => who))];
  const maxAgeMs = (): number => run.clock.now() - since + 1;

  async function canBrowse(id: AccountId): Promise<boolean> {
    const mayBrowse = await run.jira.mayBrowse(spaceKey, id);
    // In a space that is hidden from Baton, Jira would call everyone unassignable.
    if (mayBrowse === undefined) throw new PermanentError('jira-404');
    if (mayBrowse) return true;
    // Jira also says no if Baton may not look people up, or if a person can see only their own work. So confirm it on
    // one of their work items. Those with a security level say nothing about the space, and `sync.ts` checks them.
    const sample = held.find(({ state, who }) => who === id && state.item.security === undefined);
    return sample === undefined || (await run.fetchAccess(sample.state, id)) !== 'no';
  }

  const readers = await run.assignable.filterReaders(spaceKey, holders, maxAgeMs(), canBrowse);
  const assignable = await run.assignable.filterAssignable(spaceKey, [...readers], maxAgeMs());
  const departed = holders.filter((id) => !assignable.has(id));
  // Only the status of the departed holders is used here. Fetching that of the people who may be asked next refreshes
  // the cache, so that the router sends no question to a deactivated person.
  const recipients = assignments.flatMap((assignment) => likelyRecipientsOf(assignment, departed));
  const active = await run.profiles.fetchActiveStatus([...departed, ...recipients], maxAgeMs());

  function departureOf(id: AccountId): Departure | undefined {
    if (assignable.has(id)) return undefined;
    if (!active.get(id)) return 'inactive';
    return readers.has(id) ? 'not-assignable' : 'cannot-see';
  }
  return held.map(({ state, who }) => [state.item.id, { who, since, departure: departureOf(who) }]);
}

function likelyRecipientsOf(assignment: Assignment, departed: readonly AccountId[]): readonly AccountId[] {
  const mayNeedLead = isAsking(assignment) || departed.some((id) => id === assignment.holder?.id);
  const leads = mayNeedLead ? leadsOf(assignment.routing) : [];
  return [nomineeOf(assignment), ...leads].filter((id) => id !== undefined);
}
