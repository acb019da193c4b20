import type { AccountId, Instant } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { isAsking, leadsOf, nomineeOf } from '../core/assignment';
import type { Departure } from '../core/codes';
import { activeHolderOf } from '../core/context';
import type { HolderCheck, HolderChecks } from '../core/review';
import { isHeldOutsideRules } from '../core/waiting/stranded';
import type { Assignment } from '../schema/assignment-schema';
import type { RouterRun } from './run';

/**
 * Finds out whether the holders can still work in their spaces, from answers that Jira has given since `since`. Jira is
 * asked once for each person and space, however much work they hold.
 */
export async function checkHolders(run: RouterRun, all: readonly Assignment[], since: Instant): Promise<HolderChecks> {
  const checks = await inParallel(1, [...new Set(all.map(({ item }) => item.space))], async (id) => {
    const { space } = await run.loadTable(id);
    if (!space?.isOn) return [];
    const watched = all.filter(
      (state) => state.item.space === id && (state.routing !== undefined || isHeldOutsideRules(state, space.since)),
    );
    if (watched.length === 0) return [];
    return checkHoldersInSpace(run, space.key, watched, since).catch((error: unknown) => {
      if (error instanceof PermanentError) return [];
      throw error;
    });
  });
  return new Map(checks.flat());
}

async function checkHoldersInSpace(
  run: RouterRun,
  spaceKey: string,
  all: readonly Assignment[],
  since: Instant,
): Promise<readonly (readonly [string, HolderCheck])[]> {
  const held = all.flatMap((state) => {
    const who = activeHolderOf(state)?.id;
    return who === undefined || state.postponed?.isHidden ? [] : [{ state, who }];
  });
  const people = [...new Set(held.map(({ who }) => who))];
  const maxAgeMs = (): number => run.clock.now() - since + 1;

  /** Work with a security level is checked one by one, whenever it is read. */
  async function canBrowse(id: AccountId): Promise<boolean> {
    const mayBrowse = await run.jira.mayBrowse(spaceKey, id);
    // In a space that is hidden from Baton, Jira would call everyone unassignable.
    if (mayBrowse === undefined) throw new PermanentError('jira-404');
    if (mayBrowse) return true;
    // Jira also says no if Baton may not look people up, or if a person can see only their own work.
    const sample = held.find(({ state, who }) => who === id && state.item.security === undefined);
    return sample === undefined || (await run.fetchAccess(sample.state, id)) !== 'no';
  }

  const readers = await run.assignable.filterReaders(spaceKey, people, maxAgeMs(), canBrowse);
  const assignable = await run.assignable.filterAssignable(spaceKey, [...readers], maxAgeMs());
  const others = people.filter((id) => !assignable.has(id));
  // The router then finds these profiles in the cache, so that no question goes to a deactivated person.
  const asked = all.flatMap((state) => [
    nomineeOf(state),
    ...(isAsking(state) || others.some((id) => id === state.holder?.id) ? leadsOf(state.routing) : []),
  ]);
  const active = await run.profiles.fetchActiveStatus(
    [...others, ...asked.filter((id) => id !== undefined)],
    maxAgeMs(),
  );

  function departureOf(id: AccountId): Departure | undefined {
    if (assignable.has(id)) return undefined;
    if (!active.get(id)) return 'inactive';
    return readers.has(id) ? 'not-assignable' : 'cannot-see';
  }
  return held.map(({ state, who }) => [state.item.id, { who, since, departure: departureOf(who) }]);
}
