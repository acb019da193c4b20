import type { DefinitionId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { type IndexedStage, positionOf, positionsBetween } from '../core/verdict/listing';
import type { ApprovalServices } from '../services';
import { archivedTask } from '../store/tasks';

type Progress = { readonly definition: DefinitionId; readonly stage: number; readonly from?: string };

/** Where an approved approval can be listed. The turns of a failed request end with those of the approval before it. */
const STAGES: readonly IndexedStage[] = ['outdated', 'replaced', 'lapsed', 'approved'];
const PAGE_SIZE = 50;
/** No index lists a definition's approvals, so the search goes slowly enough to leave the store to people. */
const PAUSE_SECONDS = 10;

/**
 * No one can request an archived definition again, so no notice may ask for that until it is restored. Handles one page
 * of approvals.
 */
export async function followArchiving(
  services: ApprovalServices,
  { definition, stage, from }: Progress,
): Promise<void> {
  const { definitions, listed, queries, approvals, queue } = services;
  const name = STAGES[stage];
  if (name === undefined) return;
  const isArchived = (await definitions.load(definition)) === undefined;
  const all = positionsBetween();
  const page = await listed.inStage(name, undefined, { range: { ...all, from: from ?? all.from }, limit: PAGE_SIZE });
  const own = page.approvals.filter((each) => each.definition.id === definition && !each.listing?.isRetired);
  const affected = own.filter((each) =>
    isArchived ? (each.outdatedAt ?? each.edited ?? each.unreadable) : each.isDormant,
  );
  await inParallel(1, await queries.byIds(affected.map(({ id }) => id)), async (stored) => {
    // The page may be archived too, which only a read shows.
    if (!isArchived) return approvals.queueRead([stored.state.id]);
    await approvals.note(stored, { type: 'make-dormant' });
    await approvals.queueRelay(stored.state.id);
  });

  const last = page.cursor === undefined ? undefined : page.approvals.at(-1);
  const next = last === undefined ? { stage: stage + 1 } : { stage, from: `${positionOf(last)}~` };
  await queue.push(
    'commands',
    archivedTask.of({ type: 'definition-archived', definition, ...next }),
    last && PAUSE_SECONDS,
  );
}
