import { type Instant, isExternal } from '../../base/shared/brand';
import { err, type Result } from '../../base/shared/result';
import type { ActorRights } from '../../site/subjects/core/rights';
import { isDenial } from '../../site/subjects/core/rights';
import type { Approval } from '../schema/approval-schema';
import { applyFacts, applyFactsBeforeLookups } from './apply-facts';
import type { ApprovalCommand, ApprovalRefusal } from './command';
import { keepAfterUndo } from './commands/conditions/drop-steps';
import { withAddedFiles } from './content/attachments';
import { checksSeen, isFromQuote, seenOf } from './content/seen';
import { isExpired } from './deadlines/due';
import { hasTimerDue } from './deadlines/late-timers';
import { refuseObjection } from './deadlines/silence';
import { timeToObject } from './deadlines/time-to-object';
import { decide } from './decide';
import { execute } from './execute';
import type { FreshApprovalFacts } from './fresh';
import type { AdminRole } from './model';
import {
  type ApprovalClick,
  type ApprovalPersonCommand,
  actorIdOf,
  type DirectCall,
  type HousekeepingCommand,
} from './person-command';
import { approveForLateValue } from './rule/late-value';
import { type ApprovalRun, append, applyAll, eventsOf } from './run';
import { hasOutsideSeat } from './steps/outsiders';
import { refusalEvent } from './submit';
import type { ApprovalTransition } from './transition';

/**
 * The pure part of processing an approval: it turns fresh facts and people's commands into a "run", the transitions
 * that one write will store. Facts come first, so that no command is judged on stale data. Deadlines come last, so that
 * a click that arrived in time still counts.
 */

/** The commands for which facts were read: stored clicks from Slack, and a call whose caller waits for the answer. */
export type PendingCommands = {
  readonly clicks: readonly ApprovalClick[];
  readonly call?: DirectCall;
  /** Whether more clicks have arrived since the facts were read. Deadlines wait until those are handled. */
  readonly hasMore?: boolean;
};

/** `refusal` is set if the call was refused. */
export type ProcessedApproval = { readonly run: ApprovalRun; readonly refusal?: ApprovalRefusal };

/**
 * A left-out step whose condition names only values that Jira doesn't have may be needed after all. It joins only if the
 * approval would otherwise close as approved, so that deleting an option doesn't send a request for every open one.
 */
export function processApproval(
  start: ApprovalRun,
  commands: PendingCommands,
  fresh: FreshApprovalFacts,
): ProcessedApproval {
  const processed = processInOrder(start, commands, fresh);
  const { reading } = fresh;
  if (reading?.goneFacts === undefined || processed.run.approval.status !== 'approved') return processed;
  // `goneFacts` marks those values as unknown, so the step joins when the same commands are processed again.
  const state = { ...reading.state, facts: { ...reading.state.facts, ...reading.goneFacts } };
  return processInOrder(start, commands, { ...fresh, reading: { ...reading, state } });
}

/** Applies the fresh facts, then applies or refuses each click and the call, and finally does the work that is due. */
function processInOrder(
  start: ApprovalRun,
  { clicks, call, hasMore = false }: PendingCommands,
  fresh: FreshApprovalFacts,
): ProcessedApproval {
  // A command that is waiting may be an objection, which a rule must not overtake.
  const isUndisturbed = clicks.length === 0 && call === undefined && !hasMore;
  const afterRule = isUndisturbed ? approveForLateValue(start, fresh) : start;
  const afterFacts = applyFacts(afterRule, fresh.reading, fresh.lookups);
  const afterClicks = clicks.reduce((run, click) => handleClick(run, click, fresh), afterFacts);
  const { run: afterCommands, refusal }: ProcessedApproval =
    call === undefined ? { run: afterClicks } : handleCall({ afterFacts, afterClicks }, call, fresh);
  if (hasMore) return { run: afterCommands, refusal };
  return { run: doDueWork({ start, afterFacts, afterCommands }, fresh), refusal };
}

/** Applies a `tick`, the command that handles whatever is due, such as reminders and deadlines. */
function doDueWork(
  { start, afterFacts, afterCommands }: Record<'start' | 'afterFacts' | 'afterCommands', ApprovalRun>,
  fresh: FreshApprovalFacts,
): ApprovalRun {
  // `seenOf` identifies the content and fields that requests show. `checksSeen` is false if changes to neither matter.
  // After an edit, the tick approves no step at its deadline, because no one could object to the new content.
  const wasEdited = checksSeen(start.approval) && seenOf(afterFacts.approval) !== seenOf(start.approval);
  const timesToObject = new Map(
    [...fresh.readers].map(([step, readers]) => [step, timeToObject(afterCommands.approval, step, readers)]),
  );
  const tick: ApprovalCommand = {
    type: 'tick',
    reached: timesToObject,
    timers: fresh.timers,
    series: fresh.series,
    hasChanged: wasEdited,
    workdays: fresh.workdays,
  };

  const commandsChangedNothing = afterCommands === afterFacts;
  if (wasEdited && commandsChangedNothing && start.approval.steps.some((step) => isExpired(step, fresh.at))) {
    // Start over, and close the expired step before applying the edit. Asking again would give it a new deadline.
    // Starting over would lose what the commands did, so it happens only if they did nothing.
    return applyFacts(applyAll(start, [tick], fresh.at), fresh.reading);
  }

  const afterTick = applyAll(afterCommands, [tick], fresh.at);
  const files = fresh.reading?.state.content.attachments;
  if (!files) return afterTick;
  // If the approval is now approved, this notes which of the work item's files it doesn't cover.
  return append(afterTick, { next: withAddedFiles(afterTick.approval, files), events: [] });
}

function handleCall(
  { afterFacts, afterClicks }: Record<'afterFacts' | 'afterClicks', ApprovalRun>,
  call: DirectCall,
  fresh: FreshApprovalFacts,
): ProcessedApproval {
  const { command } = call;
  const resubmitsTooEarly =
    command.type === 'resubmit' && afterFacts.approval.steps[command.step]?.status !== 'returned';
  if (!resubmitsTooEarly) return handleCommand(afterClicks, call, fresh);
  // One of the clicks may have asked for changes, but the caller can't have read that. Refuse as if it hadn't arrived.
  return { run: afterClicks, refusal: handleCommand(afterFacts, call, fresh).refusal };
}

/** A click never has an admin role. No caller waits for its answer, so a refusal is stored as an event. */
function handleClick(before: ApprovalRun, click: ApprovalClick, fresh: FreshApprovalFacts): ApprovalRun {
  const { run, refusal } = handleCommand(before, click, { ...fresh, role: undefined });
  if (refusal === undefined) return run;
  // After a refusal for lack of access, `lastDenial` has the readers of earlier messages checked again.
  const next = isDenial(refusal) ? { ...run.approval, lastDenial: run.now.sequence } : run.approval;
  return append(run, { next, events: [refusalEvent(click, refusal)] }, click.id);
}

/** Remembers a refused objection, so that a step that approves at its deadline doesn't take the person for silent. */
const noteRefusedObjection = (run: ApprovalRun, { command, receivedAt }: DirectCall): ApprovalRun =>
  command.type === 'decide' ? append(run, refuseObjection(run.approval, command, receivedAt)) : run;

function handleCommand(run: ApprovalRun, call: DirectCall, fresh: FreshApprovalFacts): ProcessedApproval {
  const { id, command } = call;
  const result = applyOrRefuse(run, call, fresh);
  if (!result.ok) return { run: noteRefusedObjection(run, call), refusal: result.error };

  const applied = append(run, result.value, id);
  // These two commands reopen steps that weren't open when the facts were applied, so the facts are applied again.
  if (command.type === 'resubmit') return { run: applyFacts(applied, fresh.reading) };
  const withdrawn = result.value.events.find((event) => event.type === 'decision.withdrawn');
  if (command.type !== 'withdraw' || withdrawn === undefined) return { run: applied };
  const kept = append(applied, keepAfterUndo(applied.approval, withdrawn.step, fresh.reading?.state));
  return { run: applyFacts(kept, fresh.reading, stillValidLookups(run.approval, kept, fresh)) };
}

/** The approver lookups that can be used again after an undo. A stale one would add back people who were dropped. */
function stillValidLookups(
  beforeUndo: Approval,
  run: ApprovalRun,
  { lookups, reading }: FreshApprovalFacts,
): FreshApprovalFacts['lookups'] {
  const preview = reading === undefined ? run : applyFactsBeforeLookups(run, reading);
  // Any step may exclude the people who edited the page while the approval was closed.
  const hasNewEditors = preview.approval.editors !== beforeUndo.editors;
  if (hasNewEditors) return [];

  const newEvents = eventsOf(preview).slice(eventsOf(run).length);
  const restartedSteps = newEvents.flatMap((event) => {
    if (event.type === 'row.changed') return [event.step];
    return event.type === 'steps.moved' ? event.steps : [];
  });
  return lookups.filter(({ step }) => !restartedSteps.includes(step));
}

function applyOrRefuse(
  run: ApprovalRun,
  call: DirectCall,
  fresh: FreshApprovalFacts,
): Result<ApprovalTransition, ApprovalRefusal> {
  const rights = rightsFor(run.approval, call.command, fresh);
  if (rights.ok) return execute(run, call, rights.value, fresh);
  // Access to a deleted subject can't be confirmed, so give the more useful reason. A deletion sets `subjectDeleted` on
  // a closed approval, and cancels an open one.
  if (run.approval.subjectDeleted) return err('subject-deleted');
  return rights.error === 'access-unknown' && run.approval.status === 'cancelled' ? err('approval-closed') : rights;
}

/** People act with their own access. An outsider, who has a seat but can't open the subject, has narrower rights. */
function rightsFor(approval: Approval, command: ApprovalPersonCommand, fresh: FreshApprovalFacts): ActorRights {
  const id = actorIdOf(command);
  const ownRights = fresh.rights.get(id) ?? err('access-unknown' as const);
  // An email address has no access to check, and always passes. In an outsider's seat, it has an outsider's limits.
  if (ownRights.ok && !isExternal(id)) return ownRights;
  const step = 'step' in command ? command.step : undefined;
  if (!hasOutsideSeat(approval, id, step)) return ownRights;

  if (fresh.reading === undefined) return err('access-unknown');
  const outsiderRights = fresh.outsiders?.get(id) ?? err('access-unknown' as const);
  if (!outsiderRights.ok) return outsiderRights;
  if (approval.sharing?.isStopped || !isForOutsiders(command)) return err('no-access');
  return outsiderRights;
}

/** An outsider decides only where they see the content: behind their link, or in the Slack message that quotes it. */
const isForOutsiders = (command: ApprovalPersonCommand): boolean =>
  command.type === 'decide'
    ? command.via === 'email' || (command.via === 'slack' && isFromQuote(command.seen))
    : command.type === 'withdraw' || (command.type === 'ask' && command.viaLink === true);

/** Refuses clicks that can't be checked because a product permanently rejects the read. */
export const refuseUnchecked = (start: ApprovalRun, clicks: readonly ApprovalClick[]): ApprovalRun =>
  clicks.reduce((before, click) => {
    const run = noteRefusedObjection(before, click);
    return append(run, { next: run.approval, events: [refusalEvent(click, 'access-unknown')] }, click.id);
  }, start);

/** Cancels, archives, or deletes an approval. That needs the caller's rights, but no fresh facts about the subject. */
export function doHousekeeping(
  run: ApprovalRun,
  { id, command }: DirectCall<HousekeepingCommand>,
  rights: ActorRights,
  role?: AdminRole,
): ProcessedApproval {
  const result = rights.ok ? decide(run.approval, { ...command, by: { id: command.by.id, role } }, run.now) : rights;
  return result.ok ? { run: append(run, result.value, id) } : { run, refusal: result.error };
}

/**
 * Runs reminders and approver lookups without reading the subject. Returns undefined if a step would close, an
 * outcome would become final, or a step that approves at its deadline would remind, because those require fresh facts.
 */
export function runRoutineWork(
  start: ApprovalRun,
  commands: readonly ApprovalCommand[],
  at: Instant,
  workdays?: FreshApprovalFacts['workdays'],
): ApprovalRun | undefined {
  const lookedUp = applyAll(start, commands);
  if (hasTimerDue(lookedUp.approval, at)) return undefined;
  const run = applyAll(lookedUp, [{ type: 'tick', workdays }], at);
  const closes = eventsOf(run).some(({ type }) => type === 'step.closed' || type === 'approval.settled');
  return closes ? undefined : run;
}
