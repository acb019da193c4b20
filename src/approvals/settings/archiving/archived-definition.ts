import type * as z from 'zod/mini';
import { runChainStep } from '../../../base/runtime/background/chain';
import { queueKeptTask } from '../../../base/runtime/background/kept-tasks';
import { isTimeUp } from '../../../base/runtime/time-left';
import { isDirect } from '../../core/direct';
import type { Approval } from '../../core/model';
import { hasReasonForTurn } from '../../core/turns/commands';
import { asksForRequest, isSettingObstacle, type SettingObstacle } from '../../core/turns/start-obstacles';
import { turnsOf } from '../../core/turns/turns';
import { type IndexedStage, positionOf, positionsBetween } from '../../core/verdict/listing';
import { loadSettingObstacle } from '../../definition/setting-obstacles';
import type { ApprovalServices } from '../../services';
import { archivedTask, readTask } from '../../store/tasks';
import { syncShownState } from './archived-state';

/**
 * When an approved subject is edited, or Baton can't read it any more, it becomes someone's turn to act, such as to
 * request approval again. No one can request an archived definition, so archiving suspends such approvals: they
 * are no one's turn. Restoring the definition has them checked again. Both can also change the state that a subject shows.
 *
 * Other approvals record the obstacle, so that their messages give advice instead of Request again. Turning direct
 * requests off and on does the same for those.
 */

type Progress = z.output<typeof archivedTask.schema>;
type Position = Pick<Progress, 'stage' | 'from'>;

/** A queued task names its stage by position, so add new ones at the end. Open ones precede their outcomes. */
const STAGES: readonly IndexedStage[] = [
  'outdated',
  'replaced',
  'lapsed',
  'approved',
  'pending-outdated',
  'pending-outdated-overdue',
  'stuck',
  'stuck-overdue',
  'waiting',
  'overdue',
  'rejected',
  'expired',
  'cancelled',
  'archived',
  'unlisted',
];
const PAGE_SIZE = 50;
/**
 * No index lists a definition's approvals, so all are read. The pause leaves the store's capacity to people's calls.
 */
const PAUSE_SECONDS = 10;
/** After this many of the definition's approvals in one stage, the next stage gets a task of its own. */
const MAX_WITHOUT_PAUSE = 10;

/** Runs one task of the chain that begins when a definition is archived or restored, or direct requests are switched. */
export function syncArchiving(services: ApprovalServices, progress: Progress): Promise<void> {
  const { definition, changedAt = 0, queuedAt } = progress;
  const step = { kind: 'archived', id: `${definition}:${changedAt}`, queuedAt, isStored: true };
  return runChainStep(services, step, async () => {
    const next = await syncBatch(services, progress);
    if (next === undefined) return undefined;
    return { task: (at) => archivedTask.of({ ...progress, ...next, queuedAt: at }), pauseSeconds: PAUSE_SECONDS };
  });
}

/** Handles one page of approvals, and goes on to the next stage if that was the last. Returns where to continue. */
async function syncBatch(services: ApprovalServices, progress: Progress): Promise<Position | undefined> {
  const { clock, listed } = services;
  const { definition, stage, from } = progress;
  const stageName = STAGES[stage];
  if (stageName === undefined) return undefined;
  const obstacle = await loadSettingObstacle(services, definition);
  const wholeRange = positionsBetween();
  const page = await listed.listByStage(stageName, undefined, {
    range: { ...wholeRange, from: from ?? wholeRange.from },
    limit: PAGE_SIZE,
  });
  const ofDefinition = page.approvals.filter((approval) => approval.definition.id === definition);
  for (const approval of ofDefinition) {
    if (!isDirect(approval.definition)) await syncShownState(services, approval);
    if (changeFor(approval, obstacle) !== undefined) await syncTurns(services, approval, obstacle);
    if (isTimeUp(clock)) return { stage, from: positionAfter(approval) };
  }

  const last = page.cursor === undefined ? undefined : page.approvals.at(-1);
  if (last !== undefined) return { stage, from: positionAfter(last) };
  const next = { stage: stage + 1, from: undefined };
  return ofDefinition.length > MAX_WITHOUT_PAUSE ? next : syncBatch(services, { ...progress, ...next });
}

/** `~` sorts after every character of a position. */
const positionAfter = (approval: Approval): string => `${positionOf(approval)}~`;

async function syncTurns(services: ApprovalServices, { id }: Approval, obstacle?: SettingObstacle): Promise<void> {
  const { approvals } = services;
  const stored = await approvals.load(id);
  if (stored === undefined) return;
  switch (changeFor(stored.state, obstacle)) {
    case 'read':
      return queueKeptTask(services, readTask.of({ type: 'read-subject', approvals: [id] }));
    case 'suspend': {
      const suspended = await approvals.note(stored, { type: 'suspend' });
      // A lapse stays someone's turn.
      if (changeFor(suspended.state, obstacle) === 'note') await approvals.noteStartObstacle(suspended, obstacle);
      return approvals.queueRelay(id);
    }
    case 'note':
      await approvals.noteStartObstacle(stored, obstacle);
      return;
    case undefined:
      return;
  }
}

type Change = 'read' | 'suspend' | 'note';

function changeFor(approval: Approval, obstacle: SettingObstacle | undefined): Change | undefined {
  if (obstacle === undefined) return changeWithoutObstacle(approval);
  const { status, isSuspended, startObstacle } = approval;
  if (obstacle === 'definition-archived' && approval.status === 'approved') {
    if (!isSuspended && approval.shelved === undefined && hasReasonForTurn(approval)) return 'suspend';
    if (approval.validity !== 'lapsed') return undefined;
  }
  // An open approval may yet be rejected, and the click that rejects it reads no definition.
  const mayOfferRequest = status === 'pending' || asksForRequest(approval);
  return mayOfferRequest && startObstacle === undefined ? 'note' : undefined;
}

function changeWithoutObstacle(approval: Approval): Change | undefined {
  // An approval stays suspended if its page is archived, which only a read of the page shows.
  const mayResume = approval.status === 'approved' && approval.shelved === undefined && !approval.listing?.isRetired;
  if (approval.isSuspended && mayResume) return 'read';
  if (!isSettingObstacle(approval.startObstacle)) return undefined;
  // Before anyone is asked for a new request, a read finds out whether something else prevents it.
  return asksForRequest(approval) && turnsOf(approval).length > 0 ? 'read' : 'note';
}
