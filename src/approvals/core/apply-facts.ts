import type { ApprovalCommand } from './command';
import { contentIn, listedFilesMark, syncFiles, watchFiles } from './content/attachments';
import { syncBaselinesAfterIgnoredEdit } from './content/baselines';
import { withDisplay } from './content/display';
import { withEdit } from './content/edit-log';
import { writtenFields } from './content/own-writes';
import { withQuotedPeople } from './content/quoted-people';
import type { StaffCommand, SubjectReading } from './fresh';
import type { Approval } from './model';
import { type ApprovalRun, append, applyAll, eventsOf } from './run';
import { mustStartOver } from './steps/foreign-seats';
import { withUnnamedSeats } from './steps/outsiders';
import type { ApprovalTransition } from './transition';
import { recordEditsWhileOpen } from './turns/editors';
import { syncTurns } from './turns/sync-turns';

/**
 * Updates an approval with what was read. Facts that can block a step are applied first, and facts that can unblock one
 * last, so that no step closes on incomplete facts.
 */
export function applyFacts(
  run: ApprovalRun,
  reading: SubjectReading | undefined,
  lookups: readonly StaffCommand[] = [],
): ApprovalRun {
  if (reading === undefined) return applyAll(run, [{ type: 'note-access', isReadable: false }, ...lookups]);
  const observed = applyAll(applyFactsBeforeLookups(run, reading), [
    ...lookups,
    observationOf(run.approval, reading),
    { type: 'note-access', isReadable: true },
  ]);
  const compared = append(observed, syncBaselinesAfterIgnoredEdit(observed.approval, reading, observed.now.sequence));
  const recorded = append(compared, recordDetails(run, compared, reading));
  return syncTurns(run, recorded, reading);
}

/**
 * Updates the rest of the record: the log of edits, the outsiders' seats, the values for templates, the files, and the
 * sources of quotes. `start` is the run before the facts were applied.
 */
function recordDetails(start: ApprovalRun, run: ApprovalRun, reading: SubjectReading): ApprovalTransition {
  const newEvents = eventsOf(run).slice(eventsOf(start).length);
  let approval = withEdit(start.approval, run.approval, newEvents);
  if (reading.addressKeys) approval = withUnnamedSeats(approval, reading.state, reading.addressKeys);
  approval = withDisplay(approval, reading.state, start.now.sequence);

  const fileSync = syncFiles(approval, reading, run.now.sequence);
  approval = fileSync.next;
  const isNewRound = newEvents.some((event) => event.type === 'content.changed' && event.meaning === 'ask-again');
  if (isNewRound) approval = watchFiles(approval, listedFilesMark(approval), reading);
  return { ...fileSync, next: withQuoteSources(approval, reading) };
}

const withQuoteSources = (approval: Approval, { checkedVersion, state }: SubjectReading): Approval =>
  withQuotedPeople(checkedVersion ? { ...approval, checkedVersion } : approval, state.content);

/** Applies the facts that determine which steps are open, and therefore which need an approver lookup. */
export function applyFactsBeforeLookups(run: ApprovalRun, reading: SubjectReading): ApprovalRun {
  const { subject, facts, content, involved, isClosed, closedSince } = reading.state;
  const { definedSteps: steps } = reading;
  const syncConditions = { type: 'sync-conditions', facts, content } as const;
  const withAuthors = append(run, { next: recordEditsWhileOpen(run.approval, reading, run.now.at), events: [] });
  const observed = applyAll(withAuthors, [
    ...(steps === undefined ? [] : [{ type: 'adopt-conditions', steps } as const]),
    { type: 'sync-subject', subject },
    { type: 'sync-sharing', subject, facts },
    { type: 'sync-reporter', involved, content },
    syncConditions,
    { type: 'note-closed', isClosed, closedSince },
    ...(mayBeRestored(run.approval) ? [] : [observationOf(run.approval, reading)]),
  ]);
  // After a move, a seat from the former space is kept only for its objection. If the edit has just cleared that,
  // syncing the conditions again makes the step start over.
  const { approval } = observed;
  return approval.steps.some((step) => mustStartOver(approval, step)) ? applyAll(observed, [syncConditions]) : observed;
}

/** Restored content would unblock an outdated approval's steps, so its content is compared only after the lookups. */
const mayBeRestored = ({ outdatedAt }: Approval): boolean => outdatedAt !== undefined;

/** The command that compares the subject's content with the approval's. */
const observationOf = (approval: Approval, reading: SubjectReading): ApprovalCommand => ({
  type: 'observe',
  seen: contentIn(approval, reading),
  minor: reading.isMinor,
  written: writtenFields(approval, reading.state.content),
  baselines: reading.baselines,
});
