import type { AccountId, Instant } from '../../../base/shared/brand';
import { earliestOf, NEVER } from '../../../base/time/instant';
import type { Assignment } from '../../schema/assignment-schema';
import { hasBegun, isEmptied, isLoadCurrent, isPaused, isStopped, waitsForOthers } from '../assignment';
import { isUnanswered, urgentStateOf } from '../urgent/state';

/**
 * Two kinds of time: when the router must next look at an assignment (`dueAt`), and the deadlines that its holder has
 * to meet (`dueTimesOf`). Both follow from the stored assignment alone. Undefined means that nothing is scheduled.
 */

/** Sorts before every real instant. */
export const IMMEDIATELY: Instant = 1;

/** When the router must next process the assignment. */
export function dueAt(assignment: Assignment): Instant | undefined {
  const stepAt = nextStepAt(assignment);
  if (assignment.postponed) return stepAt;
  // A follow-up needs a read from Jira, so it waits for one that is already requested.
  const followUp = assignment.unread ? undefined : followUpAt(assignment);
  const absenceAt = urgentStateOf(assignment) === 'answered' ? assignment.holder?.yes?.leavesAt : undefined;
  return earliestOf([stepAt, ...leadTimesOf(assignment), followUp, absenceAt]);
}

/**
 * The first of these that applies sets the time:
 * - The stored loads are out of date.
 * - Archived work waits. If only the work item is archived, it can still be read, because that may show it restored.
 * - The work is `postponed`, such as after a failed call to Jira.
 * - The work item has to be read from Jira (`unread`), or its assignee has to be written (`owed`, with no `retryAt`).
 * - The work may need a new yes, or is held and has a deadline that the router hasn't looked at.
 * - The search's phase ends (`until`) or needs a check. Without a search, the holder's timers count.
 */
function nextStepAt(assignment: Assignment): Instant | undefined {
  const { unread, write, postponed, withdrawn } = assignment;
  if (!isLoadCurrent(assignment)) return IMMEDIATELY;
  if (withdrawn === 'space-archived') return undefined;
  if (postponed !== undefined) return postponedUntil(assignment);
  if (unread !== undefined) return unread.notBefore ?? IMMEDIATELY;
  if (withdrawn === 'archived') return undefined;
  if (write?.status === 'owed' && write.retryAt === undefined) return IMMEDIATELY;
  return assignment.mayNeedYes || needsFirstLook(assignment) ? IMMEDIATELY : nextTimerAt(assignment);
}

function nextTimerAt(assignment: Assignment): Instant | undefined {
  const { search, write, escalation } = assignment;
  const phase = search?.phase;
  switch (phase?.type) {
    case 'due':
      return IMMEDIATELY;
    case 'offered':
    case 'suggested':
      return Math.min(phase.until, phase.checkAt ?? phase.until);
    case 'deferred':
      return earliestOf([phase.until, phase.recheckAt, phase.reportAt]);
    case 'waiting':
      // `escalateAt` doesn't count once the lead is asked, or while more people of an on-call rotation come first.
      return (escalation ?? search?.paging?.widenAt) === undefined
        ? Math.min(phase.retryAt, phase.escalateAt)
        : phase.retryAt;
    case undefined:
      return earliestOf([write?.retryAt, startClockAt(assignment), holderCheckAt(assignment)]);
  }
}

/** Whether the holder's time to start applies and hasn't ended. A hand-over has its own deadlines. */
export function hasTimeToStart(assignment: Assignment): boolean {
  const { holder, routing, search, closed, withdrawn } = assignment;
  if (holder === undefined || routing?.startMinutes === undefined || holder.startClock?.type === 'ended') return false;
  return (closed ?? search) === undefined && !isStopped({ withdrawn }) && !isPaused(assignment);
}

/** When the holder's time to start must be set, stopped or checked. */
export function startClockAt(assignment: Assignment): Instant | undefined {
  if (!hasTimeToStart(assignment)) return undefined;
  const clock = assignment.holder?.startClock;
  if (clock === undefined || hasBegun(assignment)) return IMMEDIATELY;
  if (clock.type === 'stopped' && clock.notYet !== undefined) return clock.notYet.recheckAt;
  if (waitsForOthers(assignment)) return clock.type === 'stopped' ? undefined : IMMEDIATELY;
  return clock.type === 'running' ? clock.dueAt : IMMEDIATELY;
}

/** `key` stays the same for as long as it is the same due time. */
export type DueTime = { readonly key: string; readonly at: Instant };

export const START_KEY = 'start';

/** When held work is due: by its time to start, its SLA, and the time to accept of a pool that it now belongs to. */
export function dueTimesOf(assignment: Assignment): readonly DueTime[] {
  const { holder, attention } = assignment;
  if (holder === undefined || waitsForOthers(assignment)) return [];
  const breachAt = attention?.sla?.dueAt;
  const acceptBy = holder.belongsTo?.dueAt;
  return [
    { key: START_KEY, at: startDueAt(assignment) },
    { key: `sla ${breachAt}`, at: breachAt },
    { key: `pool ${acceptBy}`, at: acceptBy },
  ].filter((due): due is DueTime => due.at !== undefined);
}

function startDueAt(assignment: Assignment): Instant | undefined {
  const clock = assignment.holder?.startClock;
  if (clock === undefined || clock.type === 'stopped' || hasBegun(assignment)) return undefined;
  if (clock.isOverdue) return IMMEDIATELY;
  return clock.type === 'running' ? clock.dueAt : undefined;
}

/** When a quarter of the SLA's time is left. `NEVER` if the person was warned, or if it is too late for a warning. */
export function warningTimeFor({ attention, item }: Assignment, person: AccountId, at: Instant): Instant {
  if (attention?.sla === undefined || attention.warned === person || attention.sla.dueAt <= at) return NEVER;
  const { dueAt: breachAt, goalMs = breachAt - item.createdAt } = attention.sla;
  return breachAt - Math.round(goalMs / 4);
}

/** Whether Baton checks that the holder attends to the work. Other searches have their own deadlines. */
export function isWatched(assignment: Assignment): boolean {
  const { holder, routing, search, closed, withdrawn } = assignment;
  if (!holder || !routing || closed || isStopped({ withdrawn }) || isPaused(assignment)) return false;
  return search === undefined || search.cause === 'unattended';
}

/** When held or emptied work is checked, or an on-call question is repeated. Each needs a read from Jira. */
export function followUpAt(assignment: Assignment): Instant | undefined {
  const { holder, search, released, escalation } = assignment;
  // Urgent work is never left without a search, and is no longer paged once its holder has said yes.
  if (isUnanswered(assignment) && (search === undefined || holder?.yes !== undefined)) return IMMEDIATELY;
  if (isEmptied(assignment) && escalation === undefined) return released?.escalateAt ?? IMMEDIATELY;
  const { pages = [], widenAt, leadAt } = search?.paging ?? {};
  const times = [
    isWatched(assignment) ? holder?.lookAt : undefined,
    search?.phase.type === 'waiting' ? widenAt : undefined,
    leadAt,
    ...pages.map(({ repeatAt }) => repeatAt),
  ];
  return earliestOf(times.filter((at) => at !== NEVER));
}

const needsFirstLook = (assignment: Assignment): boolean =>
  isWatched(assignment) && assignment.holder?.lookAt === undefined && dueTimesOf(assignment).length > 0;

/** The router skips closed and unrouted work, so a check on such work would stay due forever. */
function holderCheckAt({ holder, routing, closed, withdrawn }: Assignment): Instant | undefined {
  if (routing === undefined || closed !== undefined || isStopped({ withdrawn })) return undefined;
  return holder?.isResumed ? IMMEDIATELY : holder?.absenceCheckAt;
}

/** An open question to the lead is redirected when the lead leaves or returns, and is superseded by a new round. */
function leadTimesOf({ search, escalation, routing }: Assignment): readonly (Instant | undefined)[] {
  const phase = search?.phase;
  return [
    escalation !== undefined || phase?.type === 'suggested' ? routing?.standInsChangeAt : undefined,
    phase?.type === 'waiting' ? phase.newRoundAt : undefined,
  ];
}

/**
 * Whether the search waits for the site's next hourly share of REST points. Any news about the work item ends that
 * wait, because it may have become urgent.
 */
export const waitsForShare = ({ postponed, unread, search }: Assignment): boolean =>
  postponed?.isForShare === true && unread === undefined && search !== undefined;

export function postponedUntil(assignment: Assignment): Instant | undefined {
  const { postponed } = assignment;
  return postponed?.isForShare && !waitsForShare(assignment) ? IMMEDIATELY : postponed?.until;
}
