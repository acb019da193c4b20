import type { Clock, Log } from '../../base/ports';
import { retryOnConflict } from '../../base/runtime/document';
import { type Cause, type CommandId, correlationAfter } from '../../base/runtime/record';
import { causedBy } from '../../base/runtime/tracing';
import type { Instant, PersonId } from '../../base/shared/brand';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { isSameJson } from '../../base/shared/same-json';
import type { Quota } from '../../clients/atlassian/quota';
import type { SubjectState } from '../../site/subjects/core/model';
import type { ApprovalRefusal } from '../core/command';
import { startClock } from '../core/commands/staff';
import { isExpired, isLookupDue, isReadDue, needsSubject } from '../core/deadlines/due';
import { extendDeadlines, mayBeExtended } from '../core/deadlines/extend';
import { hasTimerDue } from '../core/deadlines/late-timers';
import { giveUpWaiting } from '../core/deadlines/tick';
import type { FreshApprovalFacts } from '../core/fresh';
import type { Step } from '../core/model';
import { type ApprovalClick, actorIdOf, type DirectCall, isHousekeeping } from '../core/person-command';
import {
  doHousekeeping,
  type ProcessedApproval,
  processApproval,
  refuseUnchecked,
  runRoutineWork,
} from '../core/process';
import { type ApprovalRun, append, eventsOf, startRun } from '../core/run';
import { withEndedTurns } from '../core/turns/sync-turns';
import type { ClickAnswers } from '../notify/slack/click-answers';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { computeClock, computeWorkdays, lacksClock } from './deadline-times';
import { type CommandCall, createReadFresh, type FreshDeps, resolveCommandRole } from './read-fresh';
import { emptyStateOf } from './step-members';

/**
 * Every outcome goes through `process`, which reads the facts, lets the core decide, and stores the new state with its
 * events in one conditional write. If another write comes first, it reloads the record and decides again. A person's
 * command is either a "click", which waits in the record's `submitted`, or a "call", whose caller waits for the answer.
 */

export type ProcessDeps = FreshDeps & {
  clock: Clock;
  log: Log;
  correlation: string;
  approvals: Pick<Approvals, 'records'>;
  answers: Pick<ClickAnswers, 'confirmApplied'>;
  quota: Pick<Quota, 'loadLastPause'>;
};

/** What to process for an approval, in addition to its waiting clicks and any work that is due. */
export type ProcessRequest = {
  readonly call?: DirectCall & CommandId & CommandCall;
  /** Set if the subject may have changed. */
  readonly reads?: boolean;
  /** The subject, if the app has read it since the record was loaded. */
  readonly state?: SubjectState;
  /** The open steps whose approvers may have changed. */
  readonly looksUp?: (step: Step) => boolean;
  /** The person whose seats are confirmed as they would be for an undo. Needs `reads`. */
  readonly undoBy?: PersonId;
  readonly isBulk?: CommandId['isBulk'];
};

/** `refusal` is set if the call was refused. `state` is the subject, if it was read. */
type Outcome = { readonly stored: StoredApproval; readonly refusal?: ApprovalRefusal; readonly state?: SubjectState };

/** The fresh facts, and the clicks they were read for. */
type FactsWithClicks = { readonly fresh: FreshApprovalFacts; readonly clicks: readonly ApprovalClick[] };
/** What to write. `read` is set if facts were read, and `unchecked` has the clicks refused because that failed. */
type Plan = ProcessedApproval & { readonly read?: FactsWithClicks; readonly unchecked?: readonly ApprovalClick[] };

/** High because no queue retries a call, and many clicks can arrive at once, each writing the record three times. */
const CALL_ATTEMPTS = 15;

/**
 * Extends the deadlines for a pause, in which Baton had no REST points. Makes no product calls, so it also works during
 * the pause. Returns undefined if another write got there first.
 */
export async function extendForPause(deps: ProcessDeps, stored: StoredApproval): Promise<StoredApproval | undefined> {
  const { clock, quota } = deps;
  const pause = mayBeExtended(stored.state, clock.now()) ? await quota.loadLastPause() : undefined;
  const run = pause && extendDeadlines(startRun(stored, clock.now()), pause);
  return run === undefined ? stored : saveRun(deps, stored, run);
}

/**
 * Starts the clocks that a failed or postponed lookup would have started. Makes no product calls. Returns undefined if
 * another write got there first.
 */
export async function startClocks(deps: ProcessDeps, stored: StoredApproval): Promise<StoredApproval | undefined> {
  let run = startRun(stored, deps.clock.now());
  for (const [index, step] of stored.state.steps.entries()) {
    const clock = lacksClock(step) ? await computeClock(stored.state, step, run.now.at) : undefined;
    if (clock !== undefined) run = append(run, startClock(run.approval, index, clock, run.now.at));
  }
  return saveRun(deps, stored, run);
}

/**
 * Ends a deadline's wait for a product that still doesn't respond, unless that would overtake a stored click. Returns
 * undefined if another write got there first.
 */
export async function endLongWait(deps: ProcessDeps, stored: StoredApproval): Promise<StoredApproval | undefined> {
  if (stored.submitted?.length) return stored;
  const start = startRun(stored, deps.clock.now());
  const run = append(start, giveUpWaiting(stored.state, start.now.at));
  return run === start ? stored : saveRun(deps, stored, withEndedTurns(stored.state, run));
}

async function saveRun({ correlation, approvals }: ProcessDeps, stored: StoredApproval, run: ApprovalRun) {
  if (run.transitions.length === 0) return stored;
  const cause = { correlation: correlationAfter(stored, correlation) };
  const changes = run.transitions.map((transition) => ({ ...transition, cause }));
  return approvals.records.save(stored, changes, run.now.at);
}

export function createProcess(deps: ProcessDeps) {
  const { clock, log, correlation, rights, roles, approverLookup, answers } = deps;
  const { records } = deps.approvals;
  const readFresh = createReadFresh(deps);

  /** Throws if a product doesn't respond. By then it has written nothing, except deadlines that a pause has moved. */
  return function process(loaded: StoredApproval, original: ProcessRequest = {}): Promise<Outcome> {
    let stored = loaded;
    let request = original;
    // A retry reuses the facts of the previous attempt, as when the other write only added a click.
    let cachedFacts: FactsWithClicks | undefined;

    async function attempt(): Promise<Outcome | undefined> {
      const isRepeatedCall = original.call !== undefined && stored.commands.includes(original.call.id);
      if (isRepeatedCall) return { stored };
      const extended = await extendForPause(deps, stored);
      if (extended === undefined) return undefined;
      stored = extended;
      const plan = await buildPlan(stored, request, cachedFacts).catch((error: unknown) =>
        refuseClicksOrThrow(stored, request, error),
      );
      cachedFacts = plan.read;
      const saved = await write(stored, plan, original);
      return saved && { stored: saved, refusal: plan.refusal, state: plan.read?.fresh.reading?.state };
    }

    async function reload(): Promise<void> {
      const current = (await records.load(stored.id)) ?? stored;
      // If another write changed the state, it may have used newer facts, so the cached facts must be discarded.
      const hasChanged = !isSameJson(current.state, stored.state);
      // Also discard them if a step has expired: the run that finds an edit must handle the deadline too, so it can't
      // leave newer clicks to the next run.
      if (hasChanged || current.state.steps.some((step) => isExpired(step, clock.now()))) cachedFacts = undefined;
      stored = current;
      // The caller's copy of the subject is now older than the record.
      request = { ...original, state: undefined };
    }

    const attempts = original.call === undefined ? undefined : CALL_ATTEMPTS;
    return retryOnConflict(`approval ${loaded.id}`, attempt, { pause: reload, attempts });
  };

  async function buildPlan(
    stored: StoredApproval,
    request: ProcessRequest,
    cachedFacts: FactsWithClicks | undefined,
  ): Promise<Plan> {
    const { call } = request;
    const { submitted = [] } = stored;
    const at = clock.now();
    if (cachedFacts === undefined && submitted.length === 0) {
      const plan = await planWithoutFacts(stored, request, at);
      if (plan !== undefined) return plan;
    }

    // Reused facts cover only the clicks that they were read for. Newer clicks wait for the next run.
    const clicks = submitted.filter(
      ({ id }) => cachedFacts === undefined || cachedFacts.clicks.some((click) => click.id === id),
    );
    const inputs = call === undefined ? clicks : [...clicks, call];
    const commands = inputs.map(({ command }) => command);
    const readFacts = () => readFresh(stored, { ...request, at, commands });
    const fresh = cachedFacts?.fresh ?? (await causedBy(inputs[0]?.correlation, readFacts));
    const hasMore = clicks.length < submitted.length;
    return {
      ...processApproval(startRun(stored, clock.now()), { clicks, call, hasMore }, fresh),
      read: { fresh, clicks },
    };
  }

  /** Refuses the waiting clicks after a permanent error, so that they don't wait for a read that will never succeed. */
  function refuseClicksOrThrow(stored: StoredApproval, { call }: ProcessRequest, error: unknown): Plan {
    const { submitted: unchecked = [] } = stored;
    if (!(error instanceof PermanentError) || call !== undefined || unchecked.length === 0) throw error;
    log.warn('upkeep-failed', { record: stored.id, ...describeError(error) });
    return { run: refuseUnchecked(startRun(stored, clock.now()), unchecked), unchecked };
  }

  /** Plans routine work, or a call to cancel, archive, delete, or restore. Undefined if the subject has to be read. */
  async function planWithoutFacts(
    stored: StoredApproval,
    request: ProcessRequest,
    at: Instant,
  ): Promise<Plan | undefined> {
    const { call } = request;
    if (call === undefined) return planRoutineWork(stored, request, at);
    const { command, proof } = call;
    if (!isHousekeeping(command)) return undefined;
    const actorRights = await rights.checkRights(stored.state.subject, actorIdOf(command), proof);
    const role = actorRights.ok ? await resolveCommandRole(roles, stored.state, call) : undefined;
    return doHousekeeping(startRun(stored, clock.now()), { ...call, command }, actorRights, role);
  }

  /** Plans reminders and approver lookups. Returns undefined if they turn out to need the subject. */
  async function planRoutineWork(
    stored: StoredApproval,
    { reads, looksUp }: ProcessRequest,
    at: Instant,
  ): Promise<Plan | undefined> {
    const { state: approval } = stored;
    if (reads || isReadDue(approval, at)) return undefined;
    if (hasTimerDue(approval, at) || approval.steps.some((step) => isExpired(step, at))) return undefined;
    const isDue = (step: Step) =>
      (approval.unreadable === undefined && isLookupDue(step, at)) || (step.status === 'open' && looksUp?.(step));
    const due = [...approval.steps.entries()].filter(([, step]) => isDue(step));
    if (due.some(([, step]) => needsSubject(step))) return undefined;

    const found = await inParallelUpTo(MANY_AT_ONCE, due, ([index]) =>
      approverLookup.lookUp(approval, index, emptyStateOf(approval)),
    );
    const lookups = found.filter((lookup) => lookup !== undefined);
    const run = runRoutineWork(startRun(stored, clock.now()), lookups, at, await computeWorkdays(approval, at));
    return run && { run };
  }

  /** Returns undefined if another write got there first. */
  async function write(
    stored: StoredApproval,
    { run, read, unchecked = [] }: Plan,
    { call, isBulk = call?.isBulk }: ProcessRequest,
  ) {
    const clicks = read?.clicks ?? unchecked;
    if (run.transitions.length === 0) return stored;

    const commands: readonly Cause[] = [...clicks, ...(call === undefined ? [] : [call])];
    const defaultCause = { correlation: commands[0]?.correlation ?? correlationAfter(stored, correlation), isBulk };
    const changes = withEndedTurns(stored.state, run).transitions.map((transition) => ({
      ...transition,
      cause: commands.find(({ id }) => id === transition.command) ?? defaultCause,
    }));
    const submitted = stored.submitted?.filter((click) => !clicks.includes(click));
    const saved = await records.save({ ...stored, submitted, pausedUntil: undefined }, changes, run.now.at);
    if (saved !== undefined) await report(run, clicks, call);
    return saved;
  }

  /**
   * Logs the applied commands and confirms the applied clicks. Refusals are stored as events, and the relay reports
   * them.
   */
  async function report(
    run: ApprovalRun,
    clicks: readonly ApprovalClick[],
    call: ProcessRequest['call'],
  ): Promise<void> {
    const refusedIds = eventsOf(run).flatMap((event) =>
      event.type === 'command.refused' ? [event.submission?.id] : [],
    );
    const applied = clicks.filter(({ id }) => !refusedIds.includes(id));
    const appliedCalls = call !== undefined && run.transitions.some(({ command }) => command === call.id) ? [call] : [];
    for (const input of [...applied, ...appliedCalls]) {
      log.info('command-applied', {
        record: run.approval.id,
        command: input.command.type,
        id: input.id,
        correlation: input.correlation,
        token: 'token' in input ? input.token?.id : undefined,
      });
    }
    await inParallelUpTo(MANY_AT_ONCE, applied, (click) => answers.confirmApplied(click, run.approval));
  }
}

export type Process = ReturnType<typeof createProcess>;
