import type { Instant } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { isFileReplaced } from '../../../site/subjects/core/changes';
import type { ContentChange, Fingerprint } from '../../../site/subjects/core/model';
import { lastComparedVersion } from '../approval';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { withQuotes } from '../content/baselines';
import { withOutdated } from '../content/outdated';
import { editsIn, withOwnWritesInBasis } from '../content/own-writes';
import { closingContent } from '../content/page-versions';
import type { ApprovalEvent } from '../event';
import type { Approval } from '../model';
import { changeRequestIn } from '../steps/steps';
import { type ApprovalCommandTime, type ApprovalTransition, reevaluateSteps, SYSTEM } from '../transition';
import { askAgain, changeEvent, type ObservedContent } from './ask-again';
import { canUndoChangeRequest } from './checks';

/**
 * Compares the subject's current content (`seen`) with the approval's basis, and applies the policy for edits: `ignore`
 * them, `tell` people, `mark` the approval as outdated, or `ask-again`. An approved approval can't ask again, so that
 * policy marks it too.
 */

type ObserveCommand = Extract<ApprovalCommand, { type: 'observe' }>;

export function observe(
  approval: Approval,
  command: ObserveCommand,
  { at, sequence }: ApprovalCommandTime,
): Result<ApprovalTransition, ApprovalRefusal> {
  // Field values that the approval's own actions wrote become part of the basis, so they don't count as edits.
  const current = withOwnWritesInBasis(approval, command.seen, command.written ?? []);
  const result = observeContent({ ...current, baselines: command.baselines ?? current.baselines }, command, at);
  // `changedFrom` is the first event whose messages show the new content.
  if (result.ok) return ok({ ...result.value, next: { ...result.value.next, changedFrom: sequence } });
  const hasNewBasis = current !== approval;
  if (hasNewBasis) return ok({ next: current, events: [] });
  return noteVersion(approval, command) ?? result;
}

/**
 * Records the version of a major edit that left the watched content unchanged. Otherwise, later minor edits would be
 * treated as major.
 */
function noteVersion(
  approval: Approval,
  { seen: { version }, minor }: ObserveCommand,
): Result<ApprovalTransition, ApprovalRefusal> | undefined {
  const { ignoreMinorEdits } = approval.terms.changes;
  if (!isWatching(approval) || !ignoreMinorEdits) return undefined;
  const isNewMajorVersion = !minor && (version ?? 0) > lastComparedVersion(approval);
  if (!isNewMajorVersion) return undefined;
  return ok({ next: { ...approval, unchangedIn: version }, events: [] });
}

function observeContent(
  approval: Approval,
  { seen, minor }: ObserveCommand,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { onChange, ignoreMinorEdits } = approval.terms.changes;
  // An editor can mark a page edit as `minor`. Replacing an embedded file is no page edit, so it is never minor.
  const isIgnoredMinorEdit = minor && ignoreMinorEdits && !isFileReplaced(approval.basis, seen);
  if (!isWatching(approval)) return err('unchanged');

  const observation = { seen, changes: withQuotes(approval, seen, editsIn(approval, seen)), at };
  // An undo can reopen an approval that an edit outdated while it was closed. That one must still start over.
  const hasYetToStartOver = asksAgain(approval) && approval.outdatedAt !== undefined;
  if (isIgnoredMinorEdit && !hasYetToStartOver) return err('unchanged');
  if (observation.changes.length === 0) return recordRevert(approval, seen, at);
  if (approval.status === 'pending' && asksAgain(approval))
    return ok(reevaluateSteps(askAgain(approval, observation, 'when-still'), { at, by: SYSTEM }));
  if (hasStoppedRecording(approval, seen) || isAlreadyRecorded(approval, observation)) return err('unchanged');
  if (isReturned(approval)) return ok(recordRequestedChange(approval, observation));
  return ok(recordChange(approval, observation, onChange === 'tell' ? 'tell' : 'mark'));
}

const isWatching = ({ status, terms }: Approval): boolean =>
  terms.changes.onChange !== 'ignore' && (status === 'pending' || status === 'approved');

const isReturned = ({ steps }: Approval): boolean => steps.some(({ status }) => status === 'returned');

/** While a step is returned, the requester is expected to edit. The new round then waits for "Submit again". */
const asksAgain = (approval: Approval): boolean =>
  approval.status === 'pending' && approval.terms.changes.onChange === 'ask-again' && !isReturned(approval);

/**
 * An approval that a newer one has taken over from ("retired") stops once it has a change on record. Otherwise, every
 * edit would rewrite all of a page's past approvals. It still notes when the content that it closed with is back,
 * which differs from its basis if the request went on after an edit.
 */
const hasStoppedRecording = (approval: Approval, seen: Fingerprint): boolean =>
  approval.listing?.isRetired === true &&
  approval.changed !== undefined &&
  seen.digest !== closingContent(approval).digest;

/** Whether `changed` already describes the observed content. */
function isAlreadyRecorded({ changed, status, terms }: Approval, { seen, changes }: ObservedContent): boolean {
  if (seen.digest === changed?.digest) return true;
  // Baton takes its label off an outdated approval's subject, which changes the digest but is not another edit. That
  // happens only after the outcome and creates no page version, so in any other case the digest decides.
  if (changed === undefined || status === 'pending' || seen.version !== changed.version) return false;
  // `editsIn` ignores Baton's labels. Only in format 2 and earlier, `content` can be missing, so the changes decide.
  return changed.content
    ? editsIn({ basis: changed.content, terms }, seen).length === 0
    : areSameChanges(changes, changed.changes);
}

const areSameChanges = (observed: readonly ContentChange[], recorded: readonly ContentChange[]): boolean =>
  observed.length === recorded.length &&
  observed.every(({ part, after }, n) => part === recorded[n]?.part && after === recorded[n].after);

/** Handles content that has been changed back to what was decided on. */
function recordRevert(approval: Approval, seen: Fingerprint, at: Instant): Result<ApprovalTransition, ApprovalRefusal> {
  const { changed, ...rest } = approval;
  if (changed === undefined) return err('unchanged');
  return ok(
    reevaluateSteps({ next: withOutdated(rest, at), events: [changeEvent('tell', seen, [])] }, { at, by: SYSTEM }),
  );
}

/**
 * A requested change takes effect when the returned step is resubmitted. Approvers in a parallel step can still decide
 * in the meantime, so they are notified now.
 */
function recordRequestedChange(approval: Approval, observation: ObservedContent): ApprovalTransition {
  if (approval.steps.some(({ status }) => status === 'open')) return recordChange(approval, observation, 'tell');
  const next = withChange(approval, observation);
  return { next, events: undoEndedEvents(approval, next) };
}

/** An edit ends the time to undo a request for changes, and only an event takes Undo off its message. */
const undoEndedEvents = (before: Approval, after: Approval): readonly ApprovalEvent[] =>
  before.steps.flatMap((step, index) => {
    const decision = changeRequestIn(step)?.decision;
    const isUndoable = (approval: Approval) => decision !== undefined && canUndoChangeRequest(approval, step, decision);
    return isUndoable(before) && !isUndoable(after) ? [{ type: 'step.undo-ended', step: index }] : [];
  });

/** `changed` holds the edited content beside the basis. Only `outdatedAt` keeps the approval from counting. */
function recordChange(approval: Approval, observation: ObservedContent, meaning: 'tell' | 'mark'): ApprovalTransition {
  const changed = withChange(approval, observation);
  const next = meaning === 'mark' ? { ...changed, outdatedAt: approval.outdatedAt ?? observation.at } : changed;
  return { next, events: [changeEvent(meaning, observation.seen, observation.changes)] };
}

const withChange = <A extends Approval>(approval: A, { seen, changes, at }: ObservedContent): A => ({
  ...approval,
  changed: { at, digest: seen.digest, version: seen.version, changes, content: seen },
});
