import type * as z from 'zod/mini';
import { runChainStep } from '../../base/ledger/background/chain';
import { queueKeptTask } from '../../base/ledger/background/kept-tasks';
import { isTimeUp } from '../../base/ledger/time-left';
import type { Approval } from '../core/model';
import { hasReasonForTurn } from '../core/turns/commands';
import { isStuckUntilRestart } from '../core/turns/vouching';
import { type IndexedStage, positionOf, positionsBetween } from '../core/verdict/listing';
import type { ApprovalServices } from '../services';
import { archivedTask, readTask } from '../store/tasks';
import { syncShownState } from './archived-state';

/**
 * When an approved subject is edited, or Baton can't read it any more, it becomes someone's turn to act, such as to
 * request approval again. No one can request an archived definition, so archiving makes such approvals dormant: they
 * are no one's turn. Restoring the definition has them checked again. Both can also change the state that a subject shows.
 */

type Progress = z.output<typeof archivedTask.schema>;
type Position = Pick<Progress, 'stage' | 'from'>;

/**
 * The stages of the index that can hold an approval with a verdict, or an open one that needs a restart. Queued tasks
 * refer to a stage by its position.
 */
const STAGES: readonly IndexedStage[] = [
  'outdated',
  'replaced',
  'lapsed',
  'approved',
  'pending-outdated',
  'pending-outdated-overdue',
  'stuck',
  'stuck-overdue',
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

/** Runs one task of the chain that begins when a definition is archived or restored. */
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
  const { clock, definitions, listed } = services;
  const { definition, stage, from } = progress;
  const stageName = STAGES[stage];
  if (stageName === undefined) return undefined;
  const isArchived = (await definitions.load(definition)) === undefined;
  const wholeRange = positionsBetween();
  const page = await listed.listByStage(stageName, undefined, {
    range: { ...wholeRange, from: from ?? wholeRange.from },
    limit: PAGE_SIZE,
  });
  const ofDefinition = page.approvals.filter((approval) => approval.definition.id === definition);
  for (const approval of ofDefinition) {
    await syncShownState(services, approval);
    if (needsSync(approval, isArchived)) await syncTurns(services, approval, isArchived);
    if (isTimeUp(clock)) return { stage, from: positionAfter(approval) };
  }

  const last = page.cursor === undefined ? undefined : page.approvals.at(-1);
  if (last !== undefined) return { stage, from: positionAfter(last) };
  const next = { stage: stage + 1, from: undefined };
  return ofDefinition.length > MAX_WITHOUT_PAUSE ? next : syncBatch(services, { ...progress, ...next });
}

/** `~` sorts after every character of a position. */
const positionAfter = (approval: Approval): string => `${positionOf(approval)}~`;

async function syncTurns(services: ApprovalServices, { id }: Approval, isDefinitionArchived: boolean): Promise<void> {
  const { approvals } = services;
  const stored = await approvals.load(id);
  if (stored === undefined) return;
  // A restored definition's approval stays dormant if its page is archived, which only a read of the page shows.
  // A read also finds out whether an open approval can restart.
  if (!isDefinitionArchived || stored.state.status === 'pending')
    return queueKeptTask(services, readTask.of({ type: 'read-subject', approvals: [id] }));
  await approvals.note(stored, { type: 'make-dormant' });
  await approvals.queueRelay(id);
}

function needsSync(approval: Approval, isDefinitionArchived: boolean): boolean {
  if (approval.status === 'pending') return approval.outdatedAt !== undefined || isStuckUntilRestart(approval);
  // The turns of a later request that failed end with those of the approved one.
  if (approval.status !== 'approved' || approval.shelved !== undefined) return false;
  return isDefinitionArchived
    ? hasReasonForTurn(approval)
    : approval.isDormant === true && !approval.listing?.isRetired;
}
