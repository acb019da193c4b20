import type { DefinitionId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { subjectTurnsOf } from '../core/turns/closed-turns';
import { type IndexedStage, positionOf, positionsBetween } from '../core/verdict/listing';
import type { ApprovalServices } from '../services';
import { archivedTask } from '../store/tasks';

type Progress = { readonly definition: DefinitionId; readonly stage: number; readonly from?: string };

/** Where a closed approval with a turn can be listed, the most likely first. */
const STAGES: readonly IndexedStage[] = [
  'outdated',
  'rejected',
  'cancelled',
  'expired',
  'lapsed',
  'replaced',
  'approved',
];
const PAGE_SIZE = 50;
/** No index lists a definition's approvals, so the search goes slowly enough to leave the store to people. */
const PAUSE_SECONDS = 10;

/** No one can request an archived definition again, so no notice may go on asking for that. Handles one page. */
export async function endTurnsOfDefinition(
  services: ApprovalServices,
  { definition, stage, from }: Progress,
): Promise<void> {
  const { definitions, listed, queries, approvals, queue } = services;
  const name = STAGES[stage];
  if (name === undefined || (await definitions.load(definition)) !== undefined) return;
  const all = positionsBetween();
  const page = await listed.inStage(name, undefined, { range: { ...all, from: from ?? all.from }, limit: PAGE_SIZE });
  const waiting = page.approvals.filter((each) => each.definition.id === definition && subjectTurnsOf(each).length > 0);
  await inParallel(1, await queries.byIds(waiting.map(({ id }) => id)), async (stored) => {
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
