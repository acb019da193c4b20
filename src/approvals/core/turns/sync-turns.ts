import type { Instant } from '../../../base/shared/brand';
import type { SubjectReading } from '../fresh';
import type { Approval } from '../model';
import { type ApprovalRun, append, eventsOf } from '../run';
import { subjectTurnsOf, turnEvents } from './closed-turns';
import { editNewsAfter } from './edit-news';
import { recordEditsAfterApproval } from './editors';
import { turnsOf } from './turns';

/** Works out whom a read concerns. `start` is the run before its facts were applied, and `run` the one after. */
export function syncTurns(start: ApprovalRun, run: ApprovalRun, reading: SubjectReading): ApprovalRun {
  const before = start.approval;
  const { at } = run.now;
  const events = eventsOf(run).slice(eventsOf(start).length);
  const next = withOngoingDeadlocks(before, recordEditsAfterApproval(before, run.approval, reading, at));

  const edit = events.filter((each) => each.type === 'content.changed').find(({ changes }) => changes.length > 0);
  const passed = hasTurnPassed(before, next, at) ? [{ type: 'turns.changed', isBack: true } as const] : [];
  const isAnnounced = events.length + passed.length > 0;
  if (edit === undefined) return append(run, { next, events: isAnnounced ? passed : turnEvents(before, next) });
  const sequence = start.now.sequence + events.indexOf(edit);
  const authors = reading.authors?.isComplete ? reading.authors.people : [];
  const editNews = editNewsAfter({ ...before, pageOwner: next.pageOwner }, { ...edit, sequence, at, authors });
  return append(run, { next: { ...next, editNews }, events: passed });
}

/** Whether a turn that began earlier has fallen to someone else, such as the requester of a page that is now theirs. */
function hasTurnPassed(before: Approval, after: Approval, at: Instant): boolean {
  const former = subjectTurnsOf(before).map(({ who }) => who);
  return subjectTurnsOf(after).some(({ who, since }) => since < at && !former.includes(who));
}

/** A step that starts over after an edit, and is stuck for the same reason, is no news. */
function withOngoingDeadlocks(before: Approval, after: Approval): Approval {
  const steps = after.steps.map((step, index) => {
    const former = before.steps[index];
    if (step.status !== 'open' || former?.status !== 'open' || step.deadlock === former.deadlock) return step;
    return step.deadlock?.reason === former.deadlock?.reason ? { ...step, deadlock: former.deadlock } : step;
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

/** Only an event has notices resolved, and a turn can end without one, such as when an approver is back from an absence. */
export function withEndedTurns(before: Approval, run: ApprovalRun): ApprovalRun {
  if (eventsOf(run).length > 0) return run;
  const count = (approval: Approval) => turnsOf(approval).filter(({ task }) => task !== 'decide').length;
  return count(run.approval) < count(before)
    ? append(run, { next: run.approval, events: [{ type: 'turns.changed' }] })
    : run;
}
