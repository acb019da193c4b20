import type { ApprovalCommand } from './command';
import { contentIn, listedFilesMark, syncFiles, watchFiles } from './content/attachments';
import { syncBaselinesAfterIgnoredEdit } from './content/baselines';
import { withDisplay } from './content/display';
import { writtenFields } from './content/own-writes';
import { withQuotedPeople } from './content/quoted-people';
import { withEdit } from './content/seen';
import type { StaffCommand, SubjectReading } from './fresh';
import type { Approval } from './model';
import { type ApprovalRun, append, applyAll, eventsOf } from './run';
import { mustStartOver } from './steps/foreign-seats';
import { withUnnamedSeats } from './steps/outsiders';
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
  const after = append(observed, syncBaselinesAfterIgnoredEdit(observed.approval, reading, observed.now.sequence));
  const events = eventsOf(after).slice(eventsOf(run).length);
  const edited = withEdit(run.approval, after.approval, events);
  const named = reading.addressKeys ? withUnnamedSeats(edited, reading.state, reading.addressKeys) : edited;
  const shown = withDisplay(named, reading.state, run.now.sequence);
  const listed = syncFiles(shown, reading, after.now.sequence);
  const isNewRound = events.some((each) => each.type === 'content.changed' && each.meaning === 'ask-again');
  const next = isNewRound ? watchFiles(listed.next, listedFilesMark(listed.next), reading) : listed.next;
  return syncTurns(run, append(after, { ...listed, next: withQuoteSources(next, reading) }), reading);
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
  // A seat from another space is kept only for its objection, which an edit can clear.
  const { approval } = observed;
  return approval.steps.some((step) => mustStartOver(approval, step)) ? applyAll(observed, [syncConditions]) : observed;
}

/** An outdated approval's content may have been restored, which would unblock its steps. */
const mayBeRestored = ({ outdatedAt }: Approval): boolean => outdatedAt !== undefined;

const observationOf = (approval: Approval, reading: SubjectReading): ApprovalCommand => ({
  type: 'observe',
  seen: contentIn(approval, reading),
  minor: reading.isMinor,
  written: writtenFields(approval, reading.state.content),
  baselines: reading.baselines,
});
