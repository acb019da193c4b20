import type { ApprovalCommand } from './command';
import { contentIn, listedFilesMark, syncFiles, watchFiles } from './content/attachments';
import { syncBaselinesAfterIgnoredEdit } from './content/baselines';
import { withDisplay } from './content/display';
import { withExcusedFiles } from './content/new-files';
import { writtenFields } from './content/own-writes';
import { withQuotedPeople } from './content/quoted-people';
import { withEdit } from './content/record-edit';
import { recordEditsWhileOpen, soleAuthorOf } from './editors/editors';
import type { StaffCommand, SubjectReading } from './fresh';
import type { Approval } from './model';
import { withUndoLock } from './offers/undo-lock';
import { type ApprovalRun, append, applyAll, eventsOf } from './run';
import { mustStartOver } from './steps/foreign-seats';
import { withUnnamedSeats } from './steps/outsiders';
import { fieldsWithApprovedValues } from './table/coverage';
import type { ApprovalTransition } from './transition';
import { syncTurns } from './turns/sync-turns';

/**
 * Updates an approval with what was read. Facts that can block a step are applied first, and facts that can unblock one
 * last, so that no step closes on incomplete facts. If Ann undoes the edit that outdated an approval, `lookups` must
 * first add Ben, who has joined the approvers' group since, or the step could pass without him.
 *
 * A run collects the changes for one write. `applyAll` skips each command that has nothing to do.
 */
export function applyFacts(
  run: ApprovalRun,
  reading: SubjectReading | undefined,
  lookups: readonly StaffCommand[] = [],
): ApprovalRun {
  if (reading === undefined) return applyAll(run, [{ type: 'note-access', isReadable: false }, ...lookups]);
  const observed = applyAll(applyUndoLocks(applyFactsBeforeLookups(run, reading), lookups), [
    ...lookups,
    // This is the first comparison for an outdated approval. For any other, it repeats the one before the lookups.
    compareContentCommand(withExcusedFiles(run.approval, reading.harmless?.files), reading),
    { type: 'note-access', isReadable: true },
    { type: 'drop-steps', facts: reading.state.facts, content: reading.state.content },
  ]);
  // An edit that the approval ignores, such as a minor one, still changes the comparison that its requests show.
  const compared = append(observed, syncBaselinesAfterIgnoredEdit(observed.approval, reading, observed.now.sequence));
  const recorded = append(compared, recordDetails(run, compared, reading));
  return syncTurns(run, recorded, reading);
}

const applyUndoLocks = (start: ApprovalRun, lookups: readonly StaffCommand[]): ApprovalRun =>
  lookups.reduce((run, lookup) => append(run, withUndoLock(run.approval, lookup, run.now.at)), start);

/** Updates the rest of the record, starting with its log of edits. `start` is the run before the facts were applied. */
function recordDetails(start: ApprovalRun, run: ApprovalRun, reading: SubjectReading): ApprovalTransition {
  const newEvents = eventsOf(run).slice(eventsOf(start).length);
  let approval = withEdit(start.approval, run.approval, newEvents, soleAuthorOf(start.approval, reading));
  // Marks outsiders whom their step's field no longer names. `addressKeys` identify the emails typed in those fields.
  if (reading.addressKeys) approval = withUnnamedSeats(approval, reading.state, reading.addressKeys);
  // Values for templates, such as the priority, have no event. They date from the first event that the facts can cause.
  approval = withDisplay(approval, reading.state, start.now.sequence);

  const fileSync = syncFiles(approval, reading, run.now.sequence);
  approval = fileSync.next;
  const isNewRound = newEvents.some((event) => event.type === 'content.changed' && event.meaning === 'ask-again');
  // A new round is about the files that were just listed. If files are watched, removing one of them is now an edit.
  if (isNewRound) approval = watchFiles(approval, listedFilesMark(approval), reading);
  return { ...fileSync, next: withQuoteSources(approval, reading) };
}

/** Notes whose names the excerpts quote, for erasure, and the page's version at the last check for deleted versions. */
const withQuoteSources = (approval: Approval, { checkedVersion, state }: SubjectReading): Approval =>
  withQuotedPeople(checkedVersion ? { ...approval, checkedVersion } : approval, state.content);

/** Applies the facts that determine which steps are open, and therefore which need an approver lookup. */
export function applyFactsBeforeLookups(run: ApprovalRun, reading: SubjectReading): ApprovalRun {
  const { subject, facts, content, involved, isClosed, closedSince, archive } = reading.state;
  const { definedSteps: steps, tables } = reading;
  const syncConditions = { type: 'sync-conditions', facts, content, tables } as const;
  const excused = withExcusedFiles(run.approval, reading.harmless?.files);
  const withAuthors = append(run, { next: recordEditsWhileOpen(excused, reading, run.now.at), events: [] });
  const observed = applyAll(withAuthors, [
    // `steps` is set only if a left-out step lacks its condition, which is then copied from the definition.
    ...(steps === undefined ? [] : [{ type: 'adopt-conditions', steps } as const]),
    { type: 'sync-subject', subject },
    // Outsiders can't see a work item while it has a security level, or is outside the definition's scope.
    { type: 'sync-sharing', subject, facts },
    { type: 'sync-reporter', involved, content },
    // This comes after the subject and the reporter, because it starts steps over after a move or a new reporter.
    syncConditions,
    archive === undefined ? { type: 'note-closed', isClosed, closedSince } : { type: 'note-closed', archive },
    ...(mayBeRestored(run.approval) ? [] : [compareContentCommand(excused, reading)]),
  ]);
  // After a move, a seat from the former space is kept only for its objection. If the edit has just cleared that,
  // syncing the conditions again makes the step start over.
  const { approval } = observed;
  return approval.steps.some((step) => mustStartOver(approval, step)) ? applyAll(observed, [syncConditions]) : observed;
}

/** Restored content would unblock an outdated approval's steps, so its content is compared only after the lookups. */
const mayBeRestored = ({ outdatedAt }: Approval): boolean => outdatedAt !== undefined;

/** The command that compares the subject's content with the approval's. */
const compareContentCommand = (approval: Approval, reading: SubjectReading): ApprovalCommand => ({
  type: 'observe',
  seen: contentIn(approval, reading),
  minor: reading.isMinor,
  // These don't count as edits: a value that the approval's own action set, one that an admin deleted from Jira,
  // a number's first value or one from an app, and one value fewer in a table's field after the approval.
  written: [
    ...writtenFields(approval, reading.state.content),
    ...(reading.fieldsWithDeletedValues ?? []),
    ...(reading.harmless?.fields ?? []),
    ...fieldsWithApprovedValues(approval, reading.state.facts),
  ],
  baselines: reading.baselines,
});
