import type { DefinitionId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { AS_RECORDED, decidingApprovalsPerSeries } from '../core/verdict/verdict';
import type { Definitions } from '../definition/definitions';

/**
 * The archived definitions among a subject's approvals, whose verdicts the subject's overall state passes over. They
 * only matter if several verdicts compete and no definition's is pending, so nothing is read otherwise.
 */
export async function findArchivedDefinitions(
  definitions: Pick<Definitions, 'find'>,
  onSubject: readonly Approval[],
): Promise<readonly DefinitionId[]> {
  const verdicts = decidingApprovalsPerSeries(onSubject, AS_RECORDED);
  const byDefinition = verdicts.filter(({ approval }) => !isDirect(approval.definition));
  if (verdicts.length < 2 || byDefinition.some(({ state }) => state === 'pending')) return [];
  const ids = byDefinition.map(({ approval }) => approval.definition.id);
  const archived = await inParallel(1, ids, async (id) => {
    const stored = await definitions.find(id);
    return stored?.state === 'active' ? [] : [id];
  });
  return archived.flat();
}
