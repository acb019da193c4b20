import type { Instant } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import { isOfferedOffDuty, isStarted } from '../core/assignment';
import { isPassedOn } from '../core/choose/resolve';
import { dependsOnFacts } from '../core/jira/change';
import { poolPosition } from '../core/switches';
import { dueTimesOf, followUpAt, isWatched, postponedUntil, startClockAt } from '../core/waiting/due';
import type { AssignedItem, Assignment, HolderSearch } from '../schema/assignment-schema';
import { FIRST_LOOK_SECONDS } from './reviews/second-looks';
import type { RouterRun } from './run';
import { needsAssigneeWrite } from './write-assignee';

/**
 * Every read of a work item costs a REST point, so the router works from the stored assignment where it can. This file
 * lists the reasons for reading the work item from Jira first.
 *
 * `unread` is set if an event or an earlier step has requested a read. A search is `due` if a person has to be chosen,
 * `waiting` if no one can take the work, and `deferred` while a rule holds it back.
 */

/** How long after its creation a work item may still get an SLA. It includes the first recheck of waiting work. */
const SLA_LAG_MS = 9 * 60_000;

export async function isReadDue(run: RouterRun, assignment: Assignment): Promise<boolean> {
  const { at } = run;
  const { unread, write } = assignment;
  const resumesAt = postponedUntil(assignment);
  if (resumesAt !== undefined) return resumesAt <= at;
  if (unread !== undefined) return (unread.notBefore ?? at) <= at;

  // A read comes before each write, because a person may have changed the assignee meanwhile.
  const isWriteDue = needsAssigneeWrite(assignment, { isComparison: false }) && (write?.retryAt ?? at) <= at;
  if (isWriteDue) return true;
  return (await mustMatchNewRules(run, assignment)) || nextStepNeedsRead(run, assignment);
}

/** Routed work is matched again once new rules are published, unless it has started or a person is passing it on. */
async function mustMatchNewRules(run: RouterRun, assignment: Assignment): Promise<boolean> {
  const { matched, routing, search, item } = assignment;
  if (routing === undefined || !dependsOnFacts(assignment)) return false;
  // Work in progress can't move by itself, so it waits for the daily comparison, which costs no further points.
  if (isStarted(assignment)) return false;
  if (search !== undefined && isPassedOn(search)) return false;

  const { space } = await run.loadTable(item.space);
  const lastRulesVersion = (matched ?? routing).table;
  return space?.isOn === true && space.tableVersion !== lastRulesVersion;
}

async function nextStepNeedsRead(run: RouterRun, assignment: Assignment): Promise<boolean> {
  const isFollowUpDue = (followUpAt(assignment) ?? NEVER) <= run.at;
  if (isFollowUpDue || (await lacksUrgencyFacts(run, assignment))) return true;
  if (assignment.search === undefined) return isStartClockDue(assignment, run.at);
  return searchNeedsRead(run, assignment, assignment.search);
}

/**
 * `attention` holds the priority and SLA by which Baton watches held work. Only in format 2 and earlier, such
 * work lacks it. It is read once if it can have a due time.
 */
async function lacksUrgencyFacts(run: RouterRun, assignment: Assignment): Promise<boolean> {
  if (assignment.attention !== undefined || !isWatched(assignment)) return false;
  if (dueTimesOf(assignment).length > 0) return true;
  const { space } = await run.loadTable(assignment.item.space);
  return Boolean(space?.slaFields?.length);
}

/** The start clock counts the time that a holder has to start the work. Merely setting or stopping it needs no read. */
function isStartClockDue(assignment: Assignment, now: Instant): boolean {
  const clock = assignment.holder?.startClock;
  const lookAt = startClockAt(assignment) ?? NEVER;
  if (lookAt > now) return false;
  // A "not yet" rule that has stopped the clock can cease to apply without an event.
  if (clock?.type === 'stopped') return lookAt === clock.notYet?.recheckAt;
  // The event for the start of the work may have been lost, so Jira is read before anyone is reminded.
  return clock?.type === 'running' && lookAt === clock.dueAt;
}

async function searchNeedsRead(run: RouterRun, assignment: Assignment, search: HolderSearch): Promise<boolean> {
  const { phase } = search;
  if (phase.type === 'due') return true;
  if (phase.type === 'waiting')
    return (await mayHaveNewSla(run, assignment.item, search)) || isRuleOutdated(run, assignment);
  // The router loads deferred work only when it is due, or when the rules or a switch have changed.
  if (phase.type === 'deferred') return true;

  // Jira is read before an offer moves on, because the person may have started the work.
  const mayMoveOn = Math.min(phase.until, phase.checkAt ?? NEVER) <= run.at;
  if (mayMoveOn) return true;
  return isOfferedOffDuty(assignment) && isRuleOutdated(run, assignment);
}

/** Jira sends no event when it has calculated SLAs, so new work that is waiting without one is read again. */
async function mayHaveNewSla(run: RouterRun, item: AssignedItem, search: HolderSearch): Promise<boolean> {
  const isBeforeFirstRecheck = run.at < search.since + FIRST_LOOK_SECONDS * 1_000;
  const hasSla = search.demand?.brief?.sla !== undefined;
  const isTooOld = run.at - item.createdAt > SLA_LAG_MS;
  if (isBeforeFirstRecheck || hasSla || isTooOld) return false;
  const { space } = await run.loadTable(item.space);
  return Boolean(space?.slaFields?.length);
}

/** Whether the applied rule is from another version of the rules, its pool is off, or a skipped rule's pool is on again. */
async function isRuleOutdated(run: RouterRun, { routing, matched, search, item }: Assignment): Promise<boolean> {
  const { space } = await run.loadTable(item.space);
  if (routing?.table !== space?.tableVersion) return true;
  const pools = await run.listPools();
  if (poolPosition(pools, routing?.pool) === 'off') return true;
  const wasSkipped = matched?.rule !== undefined && matched.rule !== routing?.rule && !(search && isPassedOn(search));
  return wasSkipped && poolPosition(pools, matched.pool) === 'on';
}
