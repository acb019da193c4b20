import type * as z from 'zod/mini';
import { runChainStep } from '../../base/ledger/paging';
import { inParallel } from '../../base/shared/parallel';
import { type IndexedStage, positionOf, positionsBetween } from '../core/verdict/listing';
import type { ApprovalServices } from '../services';
import { archivedTask } from '../store/tasks';

type Progress = z.output<typeof archivedTask.schema>;
type Position = Pick<Progress, 'stage' | 'from'>;

/** Where an approved approval can be listed. The turns of a failed request end with those of the approval before it. */
const STAGES: readonly IndexedStage[] = ['outdated', 'replaced', 'lapsed', 'approved'];
const PAGE_SIZE = 50;
/** No index lists a definition's approvals, so the search goes slowly enough to leave the store to people. */
const PAUSE_SECONDS = 10;
/** After this many changes in one stage, the next stage gets a task of its own. */
const MAX_WITHOUT_PAUSE = 10;

/**
 * No one can request an archived definition again, so no notice may ask for that until it is restored.
 */
export function syncArchiving(services: ApprovalServices, progress: Progress): Promise<void> {
  const { definition, changedAt = 0, queuedAt } = progress;
  return runChainStep(services, { kind: 'archived', id: `${definition}:${changedAt}`, queuedAt }, async () => {
    const next = await syncBatch(services, progress);
    if (next === undefined) return undefined;
    return { task: (at) => archivedTask.of({ ...progress, ...next, queuedAt: at }), pauseSeconds: PAUSE_SECONDS };
  });
}

/** Handles one page of approvals, and goes on to the next stage if that was the last. Returns where to continue. */
async function syncBatch(services: ApprovalServices, progress: Progress): Promise<Position | undefined> {
  const { definitions, listed, queries, approvals } = services;
  const { definition, stage, from } = progress;
  const name = STAGES[stage];
  if (name === undefined) return undefined;
  const isArchived = (await definitions.load(definition)) === undefined;
  const all = positionsBetween();
  const page = await listed.listByStage(name, undefined, {
    range: { ...all, from: from ?? all.from },
    limit: PAGE_SIZE,
  });
  const own = page.approvals.filter((each) => each.definition.id === definition && !each.listing?.isRetired);
  const affected = own.filter((each) =>
    isArchived ? (each.outdatedAt ?? each.edited ?? each.unreadable) : each.isDormant,
  );
  await inParallel(1, await queries.loadMany(affected.map(({ id }) => id)), async (stored) => {
    // The page may be archived too, which only a read shows.
    if (!isArchived) return approvals.queueRead([stored.state.id]);
    await approvals.note(stored, { type: 'make-dormant' });
    await approvals.queueRelay(stored.state.id);
  });

  const last = page.cursor === undefined ? undefined : page.approvals.at(-1);
  if (last !== undefined) return { stage, from: `${positionOf(last)}~` };
  const next = { stage: stage + 1, from: undefined };
  return affected.length > MAX_WITHOUT_PAUSE ? next : syncBatch(services, { ...progress, ...next });
}
