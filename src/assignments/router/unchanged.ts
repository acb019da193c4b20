import type { Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { confirmByCounts } from '../../clients/atlassian/counting';
import { OVERLAP_MS } from '../../site/subjects/events/lost-event-search';
import { assignmentId, isArchived, isWriteRefused, nomineeOf, spaceKeyOf } from '../core/assignment';
import { dependsOnFacts } from '../core/jira/change';
import { isEmptiedOutsideRules, isHeldOutsideRules } from '../core/waiting/outside-rules';
import { hasProperty, propertyOf } from '../notify/state-property';
import type { Assignment } from '../schema/assignment-schema';
import type { RouterRun } from './run';

/**
 * Makes the daily comparison with Jira cheaper. A read costs a REST point for each work item, while counting the
 * matches of a JQL query costs one point in all. So Baton describes what it expects in JQL, and skips what the count
 * confirms.
 */

/** Each work item is still read this often, for what no search shows, such as the property's unindexed members. */
const READ_PERIOD_DAYS = 14;

/**
 * Returns the IDs of the assignments that a comparison need not read, because Jira's search shows that their work items
 * are as Baton knows them. `since` is the start of the last complete comparison.
 */
export async function findUnchanged(
  run: RouterRun,
  assignments: readonly Assignment[],
  since: Instant,
): Promise<readonly string[]> {
  // Archived work is in no search, so no count would confirm it.
  const archived = assignments.filter(isArchived);
  const others = assignments.filter((state) => !isArchived(state));
  const candidates = await inParallelUpTo(MANY_AT_ONCE, others, async (state) => {
    const wasEdited = state.item.updatedAt > since;
    const mustBeRead = wasEdited || isRoutineReadDue(state, since, run.at) || (await dependsOnRead(run, state));
    return mustBeRead ? [] : [state];
  });
  try {
    const matching = await confirmByCounts(candidates.flat(), (group) => run.jira.countMatches(knownStateJql(group)));
    const ids = matching.map(({ item }) => item.id);
    const edited = await findEdited(run, ids, since);
    return [...ids.filter((id) => !edited.includes(id)), ...(await findStillArchived(run, archived, since))].map(
      assignmentId,
    );
  } catch (error) {
    if (!(error instanceof PermanentError)) throw error;
    return [];
  }
}

/** True once in each period. The work item's ID shifts the periods, which spreads the reads over the days. */
function isRoutineReadDue({ item }: Assignment, since: Instant, now: Instant): boolean {
  const periodAt = (at: Instant): number => Math.floor((at / DAY_MS + Number(item.id)) / READ_PERIOD_DAYS);
  return periodAt(since) !== periodAt(now);
}

/** Whether the router may act on a read even though no one has edited the work item. */
async function dependsOnRead(run: RouterRun, state: Assignment): Promise<boolean> {
  const { item, routing, matched, search, postponed } = state;
  const { space } = await run.loadTable(item.space);
  if (space?.key !== spaceKeyOf(item)) return true;
  const needsRetry = postponed !== undefined || isWriteRefused(state);
  if (needsRetry) return true;
  const hasOfferOrSuggestion = nomineeOf(state) !== undefined;
  if (hasOfferOrSuggestion) return true;
  // A person who couldn't see the work item may have been given access.
  if (search?.hiddenFrom?.length) return true;

  // The members of a security level change without an event.
  const isSecured = item.security !== undefined;
  const hasNewRules = space.tableVersion !== (matched ?? routing)?.table;
  if (dependsOnFacts(state)) return isSecured || hasNewRules;

  // No rule was on when its assignee was removed. New rules may have one, or its rule's pool may be on again.
  if (isEmptiedOutsideRules(state, space.since)) return hasNewRules || matched?.pool !== undefined;
  // Work that arrived with its assignee has no pool. If that person drops out, it takes a read to find one.
  return isHeldOutsideRules(state, space.since) && (isSecured || (await hasHolderDroppedOut(run, state)));
}

async function hasHolderDroppedOut(run: RouterRun, { item, holder }: Assignment): Promise<boolean> {
  if (holder === undefined) return false;
  const { isActive, leave } = await run.fetchPresence(holder.id);
  const hasDeparted = run.holderChecks.get(item.id)?.departure !== undefined;
  return !isActive || leave !== undefined || hasDeparted;
}

/** Matches the work items that are still in their space, and still have the property that Baton wrote. */
function knownStateJql(assignments: readonly Assignment[]): string {
  const groups = Map.groupBy(assignments, (state) =>
    [`project = ${state.item.space}`, ...propertyClauses(state)].join(' AND '),
  );
  return [...groups]
    .map(([clause, group]) => `(id in (${group.map(({ item }) => item.id).join(',')}) AND ${clause})`)
    .join(' OR ');
}

/**
 * The `baton…` fields are the JQL names of the property's members. Offered work is always read, so it never gets here.
 */
function propertyClauses(assignment: Assignment): readonly string[] {
  if (!hasProperty(assignment)) return [];
  const { state, pool } = propertyOf(assignment).value;
  return [
    `batonWork = "${state}"`,
    pool === undefined ? 'batonPool is EMPTY' : `batonPool = ${JSON.stringify(pool)}`,
    'batonOfferedTo is EMPTY',
  ];
}

/** Jira sends no event when a single work item is restored, but searches find it again. */
async function findStillArchived(
  run: RouterRun,
  archived: readonly Assignment[],
  since: Instant,
): Promise<readonly string[]> {
  const ids = archived
    .filter((state) => state.withdrawn === 'archived' && !isRoutineReadDue(state, since, run.at))
    .map(({ item }) => item.id);
  if (ids.length === 0) return [];
  const jql = `id in (${ids.join(',')})`;
  const { items: restored } = await run.jira.searchWorkItems({ jql, fields: ['updated'], limit: ids.length });
  return ids.filter((id) => !restored.some((item) => item.id === id));
}

async function findEdited({ jira, at }: RouterRun, ids: readonly string[], since: Instant): Promise<readonly string[]> {
  if (ids.length === 0) return [];
  const minutes = Math.ceil((at - since + OVERLAP_MS) / MINUTE_MS);
  const jql = `id in (${ids.join(',')}) AND updated >= "-${minutes}m"`;
  return (await jira.searchWorkItems({ jql, fields: ['updated'], limit: ids.length })).items.map(({ id }) => id);
}
