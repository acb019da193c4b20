import type { Instant } from '../../../base/shared/brand';
import { editNewsAfter, quietEditNews } from '../editors/edit-news';
import { withStartObstacle } from '../editors/edit-renewal';
import { recordEditsAfterApproval } from '../editors/editors';
import type { SubjectReading } from '../fresh';
import type { Approval, StartObstacle } from '../model';
import { type ApprovalRun, append, eventsOf } from '../run';
import type { ApprovalTransition } from '../transition';
import { isStuck } from '../verdict/listing';
import { subjectTurnsOf, turnEvents } from './closed-turns';
import { asksForRequest } from './start-obstacles';
import { turnsOf } from './turns';
import { type HoldUp, waitStateOf } from './wait-state';

/**
 * Records what a read of the subject means for people: who edited it, whose turns changed, and whether the edit is
 * worth a message. `start` is the run before the facts were applied, and `run` the one after.
 */
export function syncTurns(start: ApprovalRun, run: ApprovalRun, reading: SubjectReading): ApprovalRun {
  const before = start.approval;
  const { at } = run.now;
  const newEvents = eventsOf(run).slice(eventsOf(start).length);
  const recorded = recordEditsAfterApproval(before, run.approval, reading, at);
  const next = withOngoingDeadlocks(before, withStartObstacle(recorded, reading.startObstacle, at));
  // `isBack` has notices sent for turns that began in the past.
  const handoverEvents = hasTurnChangedHands(before, next, at)
    ? [{ type: 'turns.changed', isBack: true } as const]
    : [];

  // An event without `changes` says that an edit was undone, which is no news.
  const edit = newEvents.filter((event) => event.type === 'content.changed').find(({ changes }) => changes.length > 0);
  if (edit === undefined) {
    const editNews = quietEditNews(before, next, { ...run.now, authors: reading.authors?.people ?? [] });
    if (editNews !== undefined)
      return append(run, { next: { ...next, editNews }, events: [{ type: 'turns.changed' }] });
    // A notice that asks for a new request offers a button, or says what prevents one. So it follows the obstacle.
    const changesAdvice = before.startObstacle !== next.startObstacle && asksForRequest(next);
    if (changesAdvice && handoverEvents.length === 0) return append(run, { next, events: [{ type: 'turns.changed' }] });
    // Any event updates the notices, so changed turns need their own only if there is no other.
    const hasEvents = newEvents.length + handoverEvents.length > 0;
    return append(run, { next, events: hasEvents ? handoverEvents : turnEvents(before, next) });
  }

  const sequence = start.now.sequence + newEvents.indexOf(edit);
  // An edit can be no news because only the requester or the page's owner made it. That takes a complete list of
  // authors, and the current owner. The steps come from `before`, which still has the decisions that the edit cleared.
  const authors = reading.authors?.isComplete ? reading.authors.people : [];
  const editNews = editNewsAfter({ ...before, pageOwner: next.pageOwner }, { ...edit, sequence, at, authors });
  return append(run, { next: { ...next, editNews }, events: handoverEvents });
}

/** Records an obstacle, or its end, that was found without processing the approval. */
export function changeStartObstacle(
  before: Approval,
  obstacle: StartObstacle | undefined,
  at: Instant,
): ApprovalTransition {
  const next = withStartObstacle(before, obstacle, at);
  if (hasTurnChangedHands(before, next, at)) return { next, events: [{ type: 'turns.changed', isBack: true }] };
  // The advice about a stuck step can include a restart.
  const changesAdvice = asksForRequest(next) || (next.status === 'pending' && isStuck(next));
  return { next, events: changesAdvice ? [{ type: 'turns.changed' }] : [] };
}

/** Whether a turn that began earlier has fallen to someone else, such as the requester of a page that is now theirs. */
function hasTurnChangedHands(before: Approval, after: Approval, at: Instant): boolean {
  const former = subjectTurnsOf(before).map(({ who }) => who);
  return subjectTurnsOf(after).some(({ who, since }) => since < at && !former.includes(who));
}

/** A step that starts over and is stuck for the same reason keeps its deadlock's time, so that no new turn begins. */
function withOngoingDeadlocks(before: Approval, after: Approval): Approval {
  const steps = after.steps.map((step, index) => {
    const former = before.steps[index];
    if (step.status !== 'open' || former?.status !== 'open' || step.deadlock === former.deadlock) return step;
    return step.deadlock?.reason === former.deadlock?.reason ? { ...step, deadlock: former.deadlock } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

/**
 * Adds `turns.changed` if a turn has ended without any event, such as when an approver is back from an absence. Its
 * notice would otherwise stay open, because only events update notices. The same goes for a work item's state field.
 */
export function withEndedTurns(before: Approval, run: ApprovalRun): ApprovalRun {
  if (eventsOf(run).length > 0) return run;
  // A turn to decide has a request instead of a notice.
  const countTurnsWithNotice = (approval: Approval) => turnsOf(approval).filter(({ task }) => task !== 'decide').length;
  const hasEndedTurn = countTurnsWithNotice(run.approval) < countTurnsWithNotice(before);
  return hasEndedTurn || holdUpInField(run.approval) !== holdUpInField(before)
    ? append(run, { next: run.approval, events: [{ type: 'turns.changed' }] })
    : run;
}

const holdUpInField = (approval: Approval): HoldUp | undefined =>
  approval.status === 'pending' && approval.subject.kind === 'work-item' ? waitStateOf(approval).holdUp : undefined;
