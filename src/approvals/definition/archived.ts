import type { DefinitionId } from '../../base/shared/brand';
import { inSequence } from '../../base/shared/parallel';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { AS_RECORDED, decidingApprovalsPerSeries } from '../core/verdict/verdict';
import type { Definitions } from './definitions';

/**
 * The archived definitions among a subject's approvals, whose verdicts the subject's overall state passes over. They
 * only matter if several verdicts compete, and a pending one counts anyway, so nothing is read otherwise.
 */
export async function findArchivedDefinitions(
  definitions: Pick<Definitions, 'find'>,
  onSubject: readonly Approval[],
): Promise<readonly DefinitionId[]> {
  const verdicts = decidingApprovalsPerSeries(onSubject, AS_RECORDED);
  if (verdicts.length < 2) return [];
  const decided = verdicts.filter(({ approval, state }) => !isDirect(approval.definition) && state !== 'pending');
  const ids = decided.map(({ approval }) => approval.definition.id);
  const archived = await inSequence(ids, async (id) => {
    const stored = await definitions.find(id);
    return stored?.state === 'active' ? [] : [id];
  });
  return archived.flat();
}
