import type * as z from 'zod/mini';
import { runChainStep } from '../../base/runtime/background/chain';
import { type KeptTaskPorts, queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { isTimeUp } from '../../base/runtime/time-left';
import type { ArchivedSpaces } from '../../site/subjects/archived-spaces';
import { archiveOfSpace, type SpaceRef } from '../../site/subjects/core/archives';
import { awaitsUnarchiving } from '../core/approval';
import type { Approval } from '../core/model';
import { hasReasonForTurn } from '../core/turns/commands';
import { type IndexedStage, OPEN_STAGES, positionOf, positionsBetween } from '../core/verdict/listing';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { ListQueries } from '../store/list-queries';
import { archivedSpaceTask } from '../store/tasks';

/**
 * Jira and Confluence send no events for the subjects of a space that is archived or restored. So a chain of tasks visits
 * the space's approvals. Each task looks up what is true now, so the order of archiving and restoring doesn't matter.
 */

type Deps = KeptTaskPorts & {
  archivedSpaces: Pick<ArchivedSpaces, 'has'>;
  listed: Pick<ListQueries, 'listByStage'>;
  approvals: Pick<Approvals, 'load' | 'note' | 'queueRelay'>;
  upkeep: Pick<ApprovalUpkeep, 'readAndRefresh'>;
};
type Progress = z.output<typeof archivedSpaceTask.schema>;
type Position = Pick<Progress, 'stage' | 'from'>;

/** Open approvals come first, because people wait for them. An approval that is itself `archived` still renews. */
const STAGES: readonly IndexedStage[] = [...OPEN_STAGES, 'lapsed', 'outdated', 'approved', 'replaced', 'archived'];
const PAGE_SIZE = 50;
/** A task ends at either limit. Each changed approval also updates its messages. */
const STEP = { rows: 200, changed: 10 };
const PAUSE_SECONDS = 10;

export async function queueSpaceSync(deps: Deps, space: SpaceRef): Promise<void> {
  const isArchived = await deps.archivedSpaces.has(space);
  const start = { space, changedAt: deps.clock.now(), isBulk: !isArchived, stage: 0 };
  return queueKeptTask(deps, archivedSpaceTask.of({ type: 'sync-archived-space', ...start }));
}

export function syncArchivedSpace(deps: Deps, progress: Progress): Promise<void> {
  const { space, changedAt, queuedAt } = progress;
  const step = { kind: 'archived-space', id: `${space.kind}:${space.id}:${changedAt}`, queuedAt, isStored: true };
  return runChainStep(deps, step, async () => {
    const next = await syncPortion(deps, progress);
    if (next === undefined) return undefined;
    return { task: (at) => archivedSpaceTask.of({ ...progress, ...next, queuedAt: at }), pauseSeconds: PAUSE_SECONDS };
  });
}

/** Returns where to continue, or undefined at the end. */
async function syncPortion(deps: Deps, progress: Progress): Promise<Position | undefined> {
  const isArchived = await deps.archivedSpaces.has(progress.space);
  let rows = 0;
  let changed = 0;
  for await (const { stage, approval } of scanSpace(deps, progress)) {
    const isFull = rows >= STEP.rows || changed >= STEP.changed || (changed > 0 && isTimeUp(deps.clock));
    if (isFull) return { stage, from: positionOf(approval) };
    rows += 1;
    if (!(isArchived ? needsPause(approval) : needsResuming(approval))) continue;
    changed += 1;
    await (isArchived ? pause : resume)(deps, approval, progress.space);
  }
  return undefined;
}

async function* scanSpace(
  { listed }: Deps,
  { space: { kind, id }, ...start }: Progress,
): AsyncGenerator<{ stage: number; approval: Approval }> {
  const space = { kind, container: '', containerId: id };
  const whole = positionsBetween();
  for (const [stage, name] of [...STAGES.entries()].slice(start.stage)) {
    const range = { ...whole, from: (stage === start.stage && start.from) || whole.from };
    let cursor: string | undefined;
    do {
      const page = await listed.listByStage(name, space, { range, cursor, limit: PAGE_SIZE });
      yield* page.approvals.map((approval) => ({ stage, approval }));
      cursor = page.cursor;
    } while (cursor !== undefined);
  }
}

/** Any other approved approval finds out by itself, when it reads its subject for an edit or a renewal. */
function needsPause(approval: Approval): boolean {
  if (approval.status === 'pending') return approval.subjectArchive === undefined;
  return approval.status === 'approved' && !approval.isSuspended && hasReasonForTurn(approval);
}

function needsResuming(approval: Approval): boolean {
  if (approval.status === 'pending') return approval.subjectArchive === archiveOfSpace(approval.subject.kind);
  return awaitsUnarchiving(approval) || (approval.isSuspended === true && !approval.listing?.isRetired);
}

/** Costs no REST points, so reminders pause even while the quota is low. */
async function pause({ approvals }: Deps, { id }: Approval, space: SpaceRef): Promise<void> {
  const stored = await approvals.load(id);
  // The index lags, and the subject may have been moved just before.
  if (stored?.state.subject.containerId !== space.id || !needsPause(stored.state)) return;
  const { outbox } = await approvals.note(
    stored,
    stored.state.status === 'pending'
      ? { type: 'note-closed', archive: archiveOfSpace(space.kind) }
      : { type: 'suspend' },
  );
  if (outbox.length > 0) await approvals.queueRelay(id);
}

/** Needs a read, because the subject itself may be archived, done, or edited. */
async function resume({ approvals, upkeep }: Deps, { id }: Approval): Promise<void> {
  const stored = await approvals.load(id);
  if (stored !== undefined) await upkeep.readAndRefresh(stored, { isBulk: true });
}
