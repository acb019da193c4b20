import { type Instant, isExternal } from '../../base/shared/brand';
import { err, type Result } from '../../base/shared/result';
import type { ActorRights } from '../../site/subjects/core/rights';
import { isDenial } from '../../site/subjects/core/rights';
import type { Approval } from '../schema/approval-schema';
import { applyFacts, applyFactsBeforeLookups } from './apply-facts';
import type { ApprovalCommand, ApprovalRefusal } from './command';
import { withAddedFiles } from './content/attachments';
import { checksSeen, isFromQuote, seenOf } from './content/seen';
import { isExpired } from './deadlines/due';
import { noteObjection } from './deadlines/silence';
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
import { type ApprovalRun, append, applyAll, eventsOf } from './run';
import { hasOutsideSeat } from './steps/outsiders';
import { refusalEvent } from './submit';
import type { ApprovalTransition } from './transition';

/** The commands for which facts were read. */
export type PendingCommands = {
  readonly clicks: readonly ApprovalClick[];
  readonly call?: DirectCall;
  /** Whether more clicks have arrived since the facts were read. Deadlines wait until those are handled. */
  readonly hasMore?: boolean;
};

/** `refusal` is set if the call was refused. */
export type ProcessedApproval = { readonly run: ApprovalRun; readonly refusal?: ApprovalRefusal };

/** Applies the fresh facts, then applies or refuses each click and the call, and finally does the work that is due. */
export function processApproval(
  start: ApprovalRun,
  { clicks, call, hasMore = false }: PendingCommands,
  fresh: FreshApprovalFacts,
): ProcessedApproval {
  const current = applyFacts(start, fresh.reading, fresh.lookups);
  const afterClicks = clicks.reduce((run, click) => handleClick(run, click, fresh), current);
  const { run, refusal }: ProcessedApproval =
    call === undefined ? { run: afterClicks } : handleAfterClicks({ current, afterClicks }, call, fresh);
  if (hasMore) return { run, refusal };

  const { steps } = start.approval;
  const hasChanged = checksSeen(start.approval) && seenOf(current.approval) !== seenOf(start.approval);
  const reached = new Map([...fresh.readers].map(([n, readers]) => [n, timeToObject(run.approval, n, readers)]));
  const tick: ApprovalCommand = { type: 'tick', reached, hasChanged, workdays: fresh.workdays };
  // Close an expired step before applying the edit. Otherwise, asking again would give the step a new deadline.
  const hasExpired = hasChanged && run === current && steps.some((step) => isExpired(step, fresh.at));
  if (hasExpired) return { run: applyFacts(applyAll(start, [tick], fresh.at), fresh.reading), refusal };
  const done = applyAll(run, [tick], fresh.at);
  const files = fresh.reading?.state.content.attachments;
  return { run: files ? append(done, { next: withAddedFiles(done.approval, files), events: [] }) : done, refusal };
}

/** Submitting again can't answer a request for changes that is still a waiting click, because no one has read it. */
function handleAfterClicks(
  { current, afterClicks }: Record<'current' | 'afterClicks', ApprovalRun>,
  call: DirectCall,
  fresh: FreshApprovalFacts,
): ProcessedApproval {
  const { command } = call;
  const isEarly = command.type === 'resubmit' && current.approval.steps[command.step]?.status !== 'returned';
  return isEarly
    ? { run: afterClicks, refusal: handle(current, call, fresh).refusal }
    : handle(afterClicks, call, fresh);
}

function handleClick(before: ApprovalRun, click: ApprovalClick, fresh: FreshApprovalFacts): ApprovalRun {
  const { run, refusal } = handle(before, click, { ...fresh, role: undefined });
  if (refusal === undefined) return run;
  const next = isDenial(refusal) ? { ...run.approval, lastDenial: run.now.sequence } : run.approval;
  return append(run, { next, events: [refusalEvent(click, refusal)] }, click.id);
}

/** Refuses clicks that can't be checked because a product permanently rejects the read. */
export const refuseUnchecked = (start: ApprovalRun, clicks: readonly ApprovalClick[]): ApprovalRun =>
  clicks.reduce(
    (run, click) =>
      append(run, { next: afterRefusal(run, click), events: [refusalEvent(click, 'access-unknown')] }, click.id),
    start,
  );

const afterRefusal = ({ approval }: ApprovalRun, { command, receivedAt }: DirectCall): ApprovalRun['approval'] =>
  command.type === 'decide' ? noteObjection(approval, command, receivedAt) : approval;

function handle(run: ApprovalRun, call: DirectCall, fresh: FreshApprovalFacts): ProcessedApproval {
  const { id, command } = call;
  const result = applyOrRefuse(run, call, fresh);
  if (result.ok) {
    const applied = append(run, result.value, id);
    // These commands reopen steps that weren't open when the facts were applied, so the facts are applied again.
    if (command.type === 'resubmit') return { run: applyFacts(applied, fresh.reading) };
    return {
      run:
        command.type === 'withdraw'
          ? applyFacts(applied, fresh.reading, stillValidLookups(run.approval, applied, fresh))
          : applied,
    };
  }
  return { run: append(run, { next: afterRefusal(run, call), events: [] }), refusal: result.error };
}

/**
 * A step that starts over in another space needs a new lookup. Otherwise, the people it dropped would be added back.
 * The same goes for the editors who were unknown while the approval was `closed`.
 */
function stillValidLookups(
  closed: Approval,
  run: ApprovalRun,
  { lookups, reading }: FreshApprovalFacts,
): FreshApprovalFacts['lookups'] {
  const after = reading === undefined ? run : applyFactsBeforeLookups(run, reading);
  if (after.approval.editors !== closed.editors) return [];
  const events = eventsOf(after).slice(eventsOf(run).length);
  return lookups.filter(({ step }) => !events.some((each) => each.type === 'steps.moved' && each.steps.includes(step)));
}

function applyOrRefuse(
  run: ApprovalRun,
  call: DirectCall,
  fresh: FreshApprovalFacts,
): Result<ApprovalTransition, ApprovalRefusal> {
  const rights = rightsFor(run.approval, call.command, fresh);
  if (rights.ok) return execute(run, call, rights.value, fresh);
  // The subject may have been deleted, in which case the person can't decide in the product either.
  if (run.approval.subjectDeleted) return err('subject-deleted');
  return rights.error === 'access-unknown' && run.approval.status === 'cancelled' ? err('approval-closed') : rights;
}

function rightsFor(approval: Approval, command: ApprovalPersonCommand, fresh: FreshApprovalFacts): ActorRights {
  const id = actorIdOf(command);
  const own = fresh.rights.get(id) ?? err('access-unknown' as const);
  if ((own.ok && !isExternal(id)) || !hasOutsideSeat(approval, id, 'step' in command ? command.step : undefined))
    return own;
  const outside = (fresh.reading && fresh.outsiders?.get(id)) ?? err('access-unknown' as const);
  return outside.ok && (approval.sharing?.isStopped || !isForOutsiders(command)) ? err('no-access') : outside;
}

/** An outsider decides only where they are shown the content: through their link, or below the quote. */
const isForOutsiders = (command: ApprovalPersonCommand): boolean =>
  command.type === 'decide'
    ? command.via === 'email' || (command.via === 'slack' && isFromQuote(command.seen))
    : command.type === 'withdraw' || command.type === 'ask';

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
 * Runs reminders and approver lookups without reading the subject. Returns undefined if a step would close or an
 * outcome would become final, because that requires fresh facts.
 */
export function runRoutineWork(
  start: ApprovalRun,
  commands: readonly ApprovalCommand[],
  at: Instant,
  workdays?: FreshApprovalFacts['workdays'],
): ApprovalRun | undefined {
  const run = applyAll(applyAll(start, commands), [{ type: 'tick', workdays }], at);
  const closes = eventsOf(run).some(({ type }) => type === 'step.closed' || type === 'approval.settled');
  return closes ? undefined : run;
}
