import type { TaskQueue } from '../../base/ports';
import { LOOK_AHEAD_MS } from '../../base/runtime/alarm';
import { type KeptTaskPorts, queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { delayClicks } from '../../base/runtime/delayed-clicks';
import { retryAt } from '../../base/runtime/judge';
import type { CommandId } from '../../base/runtime/record';
import type { AccountId, ApprovalId, Instant } from '../../base/shared/brand';
import { MAX_DELAY_SECONDS } from '../../base/shared/durations';
import {
  ConflictError,
  describeError,
  OutOfTimeError,
  PausedError,
  PermanentError,
  TransientError,
} from '../../base/shared/errors';
import { inParallel, inSequence } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { Quota } from '../../clients/atlassian/quota';
import { MAX_SINGLE_MESSAGES } from '../../messaging/core/model';
import type { SubjectState } from '../../site/subjects/core/model';
import type { ApprovalRefusal } from '../core/command';
import { assumesSubjectIsReadable } from '../core/commands/sync-subject';
import { unpromptedQuestions } from '../core/customer';
import { hasAccessCheckBecomeDue } from '../core/deadlines/access-check';
import { isOnlyRoutineDue, MAX_REQUESTER_REMINDERS, nextRequesterCheckAt } from '../core/deadlines/clock';
import { hasStartObstacle, isAffectedByEdits, needsReadAtVisit } from '../core/deadlines/due';
import { endUndoTime, undoEndsAt } from '../core/deadlines/undo-time';
import type { ApprovalEvent } from '../core/event';
import type { Approval, StartObstacle } from '../core/model';
import { undosTiedToMembership } from '../core/offers/undo-lock';
import type { ApprovalPersonCommand } from '../core/person-command';
import { needsLookup } from '../core/steps/steps';
import { asksForRequest } from '../core/turns/start-obstacles';
import type { FaultHandover } from '../notify/fault-handover';
import type { ClickAnswers } from '../notify/slack/click-answers';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { accessCheckTask, upkeepTask } from '../store/tasks';
import type { ApproverLookup } from './approver-lookup';
import { addWorkday } from './deadline-times';
import { type EditRenewalDeps, renewAfterEdit, updateListing } from './editors/edit-renewal';
import { readDefinitionState } from './editors/page-editors';
import { tryNextStart } from './editors/start-obstacle';
import { isRuleRequestDue, requestAfterRule } from './outcome/rule-request';
import {
  createProcess,
  endLongWait,
  extendForPause,
  type Process,
  type ProcessDeps,
  type ProcessRequest,
  startClocks,
} from './process';
import type { CommandCall } from './read-fresh';
import { isRenewalDue, renew } from './renewal';
import { emptyStateOf } from './step-members';
import { checkTurns, type TurnCheckDeps } from './turn-check';

/**
 * The entry points that process an approval: commands, the relay, deadlines, product events, and panel visits. They
 * call `process`, and queue the tasks that must follow. If a product doesn't respond, or Baton is in a "pause" because
 * its REST points ran out, stored clicks and deadlines wait for a retry, and none is lost.
 */

type Deps = ProcessDeps &
  KeptTaskPorts &
  TurnCheckDeps &
  EditRenewalDeps & {
    approvals: Pick<Approvals, 'load' | 'queueRelay' | 'noteStartObstacle'>;
    approverLookup: Pick<ApproverLookup, 'isNewcomer' | 'isFormerMember'>;
    answers: Pick<ClickAnswers, 'reportDelay'>;
    faultHandover: FaultHandover;
    quota: Pick<Quota, 'lowUntil'>;
    queue: TaskQueue;
  };

/** `approval` is the approval's state when the call was refused. */
export type RefusedCall = { readonly code: ApprovalRefusal; readonly approval: Approval };

type CheckedStart = { readonly stored: StoredApproval; readonly obstacle: StartObstacle | undefined };

/**
 * One run can open a step whose approvers the next run must look up. Any work left after this many runs goes to the
 * sweep.
 */
const MAX_RUNS = 4;
/** The longest wait before a click is checked again. Kept short because a person is waiting for the answer. */
const LONGEST_WAIT_MS = 60_000;
/** Older clicks are retried by the sweep, so that a long outage doesn't fill the queue. */
const QUEUED_RETRIES_MS = 5 * LONGEST_WAIT_MS;
const SETS_UNDO_TIME: readonly ApprovalEvent['type'][] = [
  'step.closed',
  'approval.closed',
  'decision.withdrawn',
  'undo.extended',
];

export function createApprovalUpkeep(deps: Deps) {
  const { clock, log, approvals, approverLookup, answers, quota, queue } = deps;
  const processOnce = createProcess(deps);

  /** Any lookup, whatever caused it, can be the one that makes the weekly check of access due. */
  const process: Process = async (stored, request) => {
    const outcome = await processOnce(stored, request);
    if (hasAccessCheckBecomeDue(stored.state, outcome.stored.state))
      await queueKeptTask(deps, accessCheckTask.of({ type: 'check-approver-access', approval: stored.state.id }));
    return outcome;
  };

  /**
   * Handles a command whose caller waits for the answer. If a product doesn't respond, this throws and stores nothing.
   */
  async function handle(
    stored: StoredApproval,
    command: ApprovalPersonCommand,
    cause: CommandId & Omit<CommandCall, 'command'>,
  ): Promise<Result<StoredApproval, RefusedCall>> {
    const { stored: after, refusal } = await processAndRelay(stored, {
      call: { ...cause, command, receivedAt: clock.now() },
    });
    return refusal === undefined ? ok(after) : err({ code: refusal, approval: after.state });
  }

  async function processAndRelay(stored: StoredApproval, request: ProcessRequest): ReturnType<Process> {
    const outcome = await process(stored, request);
    if (outcome.stored.version !== stored.version) await approvals.queueRelay(stored.state.id);
    return outcome;
  }

  /** Called by the sweep when something is due, or by a task that was queued for that time. */
  async function run(id: ApprovalId): Promise<void> {
    const stored = await approvals.load(id);
    if (stored === undefined || (await deferRoutineLookups(stored))) return;
    // Notices and lists name the obstacle too, and their readers may never open the panel.
    const reads = hasStartObstacle(stored.state) && isTurnCheckDue(stored.state);
    const advanced = await advance(stored, { reads });
    const renewed = await renewAfterEdit(deps, process, advanced);
    const { state, outbox } = await endUndoTimeIfDue(renewed);
    if (outbox.length > 0) await approvals.queueRelay(id);
    await queueUndoEnd(state);
    if (hasNewLookup(stored.state, state)) await deps.faultHandover.passOn(state);
  }

  const endUndoTimeIfDue = (stored: StoredApproval): Promise<StoredApproval> =>
    approvals.records.retryUntilSaved(stored, async (current) => {
      const ended = endUndoTime(current.state, clock.now());
      if (ended === undefined) return current;
      return approvals.records.save(current, [{ ...ended, cause: { correlation: deps.correlation } }], clock.now());
    });

  /** Queues a run for the end of the undo time. If a task can't wait that long, its run queues the next one. */
  async function queueUndoEnd(approval: Approval): Promise<void> {
    const at = undoEndsAt(approval);
    if (at !== undefined && at > clock.now()) await queueRun(approval.id, at);
  }

  function queueRun(id: ApprovalId, at: Instant): Promise<void> {
    const delaySeconds = Math.min(MAX_DELAY_SECONDS, Math.max(0, Math.ceil((at - clock.now()) / 1_000)));
    return queue.push('commands', upkeepTask.of({ type: 'upkeep', upkeep: id }), delaySeconds);
  }

  /** While the quota is low, routine lookups wait for its reset. The time is stored, so that the sweep skips them. */
  async function deferRoutineLookups(stored: StoredApproval): Promise<boolean> {
    const { state, submitted = [] } = stored;
    if (submitted.length > 0 || !isOnlyRoutineDue(state, clock.now())) return false;
    const routineAfter = await quota.lowUntil();
    if (routineAfter === undefined) return false;
    await approvals.records.save({ ...stored, state: { ...state, routineAfter } }, [], clock.now());
    return true;
  }

  /**
   * Checks the stored clicks and does what is due, before the relay announces anything. A renewal event stays in the
   * outbox until the renewal has started, because nothing else would start it.
   */
  async function processWaiting(stored: StoredApproval): Promise<StoredApproval> {
    // Read the subject again: an edit made while the approval was starting is missed, because its event finds no
    // approval yet.
    const reads =
      isAffectedByEdits(stored.state) && stored.outbox.some(({ event }) => event.type === 'approval.started');
    let current = await advance(stored, { reads });
    current = await planPrompts(current);
    current = await planQuestionPrompts(current);
    current = await endUndoTimeIfDue(current);
    // A request must show its due date. If this write fails, the events stay in the outbox, and no request goes out.
    current = await approvals.records.retryUntilSaved(current, (latest) => startClocks(deps, latest));

    await queueNextRequest(current);
    if (current.outbox.some(({ event }) => SETS_UNDO_TIME.includes(event.type))) await queueUndoEnd(current.state);
    return requestAfterRuleIfDue(await renewIfDue(current));
  }

  async function requestAfterRuleIfDue(stored: StoredApproval): Promise<StoredApproval> {
    if (!isRuleRequestDue(stored)) return stored;
    await requestAfterRule(deps, stored);
    // Without the new request in its listing, the approval would ask its requester to make one.
    return updateListing(deps, stored);
  }

  async function renewIfDue(stored: StoredApproval): Promise<StoredApproval> {
    if (!isRenewalDue(stored)) return stored;
    try {
      // A renewal that can't start begins a turn.
      return await checkTurnsIfDue(await updateListing(deps, await renew(deps, stored)));
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      log.warn('upkeep-failed', { record: stored.id, ...describeError(error) });
      return stored;
    }
  }

  /** Queues a run for the requests that are delayed after an edit. The sweep would be up to five minutes late. */
  async function queueNextRequest({ state, outbox }: StoredApproval): Promise<void> {
    const times = state.steps.flatMap((step) => (step.status === 'open' ? (step.nextRequest?.at ?? []) : []));
    if (times.length === 0 || !outbox.some(({ event }) => event.type === 'content.changed')) return;
    await queueRun(state.id, Math.min(...times));
  }

  /**
   * Processes the approval until nothing changes, at most `MAX_RUNS` times. A failure schedules a retry instead of
   * throwing, so that the outbox is still relayed.
   */
  async function advance(stored: StoredApproval, request: ProcessRequest = {}, runs = 1): Promise<StoredApproval> {
    if (stored.pausedUntil !== undefined && clock.now() < stored.pausedUntil)
      return waitOutPause(stored, stored.pausedUntil);
    const outcome = await checkTurnsIfDue(stored)
      .then((checked) => process(checked, request))
      .catch((error: unknown) => ({ error }));
    if ('error' in outcome) return scheduleRetry(stored, outcome.error);
    const { stored: after, state } = outcome;
    if (after === stored || runs === MAX_RUNS) return after;
    // A click that arrived after the subject was read needs a new read.
    return advance(after, { state: after.submitted?.length ? undefined : state }, runs + 1);
  }

  const isTurnCheckDue = (approval: Approval): boolean =>
    clock.now() >= (nextRequesterCheckAt(approval) ?? Number.POSITIVE_INFINITY);

  /** Notes whether the people whose turn it is can still act. Waiting clicks go first. */
  async function checkTurnsIfDue(stored: StoredApproval): Promise<StoredApproval> {
    if (!isTurnCheckDue(stored.state) || stored.submitted?.length) return stored;
    return approvals.note(stored, await checkTurns(deps, stored.state));
  }

  /**
   * Leaves the work until the pause ends. The queue can't delay a task for a whole pause, so the relay for waiting
   * clicks is queued only once the end is near.
   */
  async function waitOutPause(stored: StoredApproval, until: Instant): Promise<StoredApproval> {
    if (stored.submitted?.length && until - clock.now() <= LOOK_AHEAD_MS)
      await approvals.queueRelay(stored.state.id, until);
    return postpone(await extendLimitsForPause(stored), until);
  }

  /** Moves the time limits for a pause that Baton knows of. It calls no product. */
  const extendLimitsForPause = (stored: StoredApproval): Promise<StoredApproval> =>
    approvals.records.retryUntilSaved(stored, (current) => extendForPause(deps, current));

  async function scheduleRetry(before: StoredApproval, error: unknown): Promise<StoredApproval> {
    log.warn('upkeep-failed', { record: before.id, ...describeError(error) });
    const loaded = (await approvals.load(before.state.id)) ?? before;
    // This failure may be the first sign of a pause.
    const extended = await extendLimitsForPause(loaded);
    const stored = await approvals.records.retryUntilSaved(extended, (current) => endLongWait(deps, current));
    const firstClickAt = stored.submitted?.[0]?.receivedAt;
    const againAt = retryAt(firstClickAt ?? clock.now(), clock.now(), { error, longestMs: LONGEST_WAIT_MS });
    const requestedWaitEnd = waitEndOf(error, againAt);
    if (firstClickAt !== undefined) {
      const needsTask = requestedWaitEnd !== undefined || clock.now() - firstClickAt < QUEUED_RETRIES_MS;
      if (needsTask) await approvals.queueRelay(stored.state.id, againAt);
    }
    // No product has failed, so there is no delay to report.
    if (error instanceof ConflictError || error instanceof OutOfTimeError) return stored;
    return postpone(stored, requestedWaitEnd);
  }

  /** Stores until when the record waits, if that is known, and makes each clicked message say that it is delayed. */
  async function postpone(stored: StoredApproval, pausedUntil: Instant | undefined): Promise<StoredApproval> {
    const paused = await delayClicks({ records: approvals.records, clock }, stored, pausedUntil);
    await inParallel(paused?.delayed ?? [], (click) => answers.reportDelay(click));
    return paused?.stored ?? stored;
  }

  /**
   * Plans the reminders ("prompts") to a requester, avoiding weekends and holidays. A step is `returned` from when an
   * approver asks for changes until the requester submits again, and `promptAt` holds the planned times.
   */
  async function planPrompts(stored: StoredApproval): Promise<StoredApproval> {
    const { steps } = stored.state;
    const step = steps.findIndex((candidate) => candidate.status === 'returned' && candidate.promptAt === undefined);
    const returned = steps[step];
    if (returned?.status !== 'returned') return stored;
    const at: number[] = [];
    let previous = returned.returnedAt;
    while (at.length < MAX_REQUESTER_REMINDERS) {
      previous = await addWorkday(stored.state, returned, previous);
      at.push(previous);
    }
    return approvals.note(stored, { type: 'plan-prompts', step, at });
  }

  /** Plans one reminder for each question to a portal customer, a working day after it was asked. */
  async function planQuestionPrompts(stored: StoredApproval): Promise<StoredApproval> {
    let current = stored;
    for (const { step, sequence, at, promptAt } of unpromptedQuestions(stored.state)) {
      const asking = stored.state.steps[step];
      if (promptAt !== undefined || asking === undefined) continue;
      const dueAt = await addWorkday(stored.state, asking, at);
      current = await approvals.note(current, { type: 'plan-prompts', step, at: [dueAt], question: sequence });
    }
    return current;
  }

  /** Called after a product event. `state` must have been read after `stored` was loaded. */
  async function refresh(stored: StoredApproval, state: SubjectState): Promise<void> {
    await processAndRelay(stored, { reads: true, state, looksUp: needsLookup });
  }

  /** Called if Baton couldn't read the subject of these approvals. An open one finds out through its regular reads. */
  async function noteUnreadable(onSubject: readonly StoredApproval[], isBulk = false): Promise<void> {
    const unaware = onSubject.filter(({ state }) => assumesSubjectIsReadable(state));
    await inSequence(unaware, async (stored) => {
      // An approval of an archived definition is suspended, so that the lost access is no one's turn.
      const isArchived = (await readDefinitionState(deps, stored.state)) === 'archived';
      const current = isArchived ? await approvals.note(stored, { type: 'suspend' }) : stored;
      await processAndRelay(current, { reads: true, isBulk });
    });
  }

  /** Reads the subject, and returns it with an approval that is up to date with exactly that read. */
  const readAndRefresh = (
    stored: StoredApproval,
    { isBulk }: Pick<ProcessRequest, 'isBulk'> = {},
  ): ReturnType<Process> => processAndRelay(stored, { reads: true, isBulk });

  /** Called when accounts or delegations have changed. */
  async function refreshApprovers(
    ids: readonly ApprovalId[],
    isBulk = ids.length > MAX_SINGLE_MESSAGES,
  ): Promise<void> {
    await inParallel(ids, async (id) => {
      const stored = await approvals.load(id);
      if (stored !== undefined) await processAndRelay(stored, { looksUp: () => true, isBulk });
    });
  }

  /**
   * Called when a person uses the panel. They may have just given Baton access or joined an approver group, or they may
   * be viewing a newer page version.
   */
  const visit = async (stored: StoredApproval, viewer: AccountId, pageVersion?: number): Promise<StoredApproval> =>
    checkUndo(await catchUp(stored, pageVersion, viewer), viewer);

  /** Takes Undo from a viewer who has left the step's group or role. No event reports that. */
  async function checkUndo(stored: StoredApproval, viewer: AccountId): Promise<StoredApproval> {
    const { state: approval } = stored;
    try {
      const hasLeft = await inSequence(undosTiedToMembership(approval, viewer, clock.now()), ({ step, approver }) =>
        approverLookup.isFormerMember(approval, step, emptyStateOf(approval), approver.id),
      );
      if (!hasLeft.includes(true)) return stored;
      return (await processAndRelay(stored, { reads: true, undoBy: viewer })).stored;
    } catch (error) {
      log.warn('upkeep-failed', { record: stored.id, ...describeError(error) });
      return stored;
    }
  }

  /**
   * Processes the approval only if it is behind the subject, or if the viewer has newly become an approver. Without a
   * viewer, this skips the lookup of approver groups, which costs REST points for each member.
   */
  async function catchUp(stored: StoredApproval, pageVersion = 0, viewer?: AccountId): Promise<StoredApproval> {
    const { state: approval } = stored;
    try {
      const reads = needsReadAtVisit(approval, pageVersion);
      const isBehind = reads || (viewer !== undefined && (await approverLookup.isNewcomer(approval, viewer)));
      if (!isBehind) return stored;
      return (await processAndRelay(stored, { reads, looksUp: needsLookup })).stored;
    } catch (error) {
      log.warn('upkeep-failed', { record: stored.id, ...describeError(error) });
      return stored;
    }
  }

  /**
   * Tries the start that would replace the approval. If its messages ask for that request, they follow the result.
   * Without an answer from the product, what the record says stands.
   */
  async function recheckStart(stored: StoredApproval, known?: SubjectState): Promise<CheckedStart> {
    const { state: approval } = stored;
    try {
      const state = known ?? (await deps.subjects.read(approval.subject));
      if (state === undefined) return { stored, obstacle: approval.startObstacle };
      const obstacle = await tryNextStart(deps, approval, state);
      const isInMessages = asksForRequest(approval) && !approval.isSuspended;
      return { stored: isInMessages ? await approvals.noteStartObstacle(stored, obstacle) : stored, obstacle };
    } catch (error) {
      log.warn('upkeep-failed', { record: stored.id, ...describeError(error) });
      return { stored, obstacle: approval.startObstacle };
    }
  }

  return {
    handle,
    recheckStart,
    run,
    processWaiting,
    refresh,
    noteUnreadable,
    readAndRefresh,
    refreshApprovers,
    visit,
    catchUp,
    checkUndo,
    extendLimitsForPause,
  };
}

/** The end of the wait that a product asked for, if any. A pause ends before `againAt`, which is spread out. */
function waitEndOf(error: unknown, againAt: Instant): Instant | undefined {
  if (error instanceof PausedError) return error.until;
  return error instanceof TransientError && error.retryAfterMs !== undefined ? againAt : undefined;
}

export type ApprovalUpkeep = ReturnType<typeof createApprovalUpkeep>;

const hasNewLookup = (before: Approval, after: Approval): boolean =>
  after.steps.some((step, index) => {
    const former = before.steps[index];
    return step.status === 'open' && former?.status === 'open' && step.staffedAt > former.staffedAt;
  });
