import type { DefinitionId } from '../../base/shared/brand';
import { describeError, UnreadableError } from '../../base/shared/errors';
import { lazily, lazilyFor } from '../../base/shared/lazily';
import type { ApprovalFacts, ListedDefinition } from '../../features/approval-facts';
import type { ApprovalFact } from '../../site/subjects/core/approval-fact';
import { spacesIn } from '../core/scope';
import { seriesIdOf, verdictOf } from '../core/verdict/verdict';
import type { StoredDefinition } from '../definition/definition-codec';
import type { ApprovalServices } from '../services';

/**
 * How soon the caller should ask again about a state that can end without an event from the approval: Baton may regain
 * access, or an edit may be undone before the record has it.
 */
const RECHECK_MS = 15 * 60_000;
const DEFINITION_ID = /^[\w-]{1,100}$/;

/** Reports a work item's approval status to other modules. */
export function createApprovalFacts(services: ApprovalServices): ApprovalFacts {
  const { clock, log, subjects, definitions, loadApprovals, refreshApprovals } = services;
  // The store refuses a malformed key instead of finding nothing.
  const find = async (id: DefinitionId) => (DEFINITION_ID.test(id) ? definitions.find(id) : undefined);
  const loadDefinitionName = lazilyFor(async (id: DefinitionId) => (await find(id))?.definition.name);

  async function loadIfReadable(workItemId: string) {
    try {
      return await loadApprovals({ kind: 'work-item', id: workItemId });
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
      log.warn('approval-fact-unreadable', { workItem: workItemId, ...describeError(error) });
      return undefined;
    }
  }

  return {
    async on(workItemId, definitionIds) {
      const stored = await loadIfReadable(workItemId);
      const readWorkItem = lazily(() => subjects.read({ kind: 'work-item', id: workItemId }));

      async function resolveState(definition: DefinitionId): Promise<Pick<ApprovalFact, 'state' | 'recheckAt'>> {
        const recheckAt = clock.now() + RECHECK_MS;
        if (stored === undefined) return { state: 'unreadable', recheckAt };
        const series = stored.map(({ state }) => state).filter((each) => seriesIdOf(each) === definition);
        const recorded = verdictOf(series, clock.now()).state;
        // The content matters only to an approval that has been approved.
        if (!series.some(({ status }) => status === 'approved')) return { state: recorded };
        const subject = await readWorkItem();
        if (subject === undefined) return { state: 'unreadable', recheckAt };
        const { state } = verdictOf(await refreshApprovals(subject, stored, definition), clock.now());
        return { state, recheckAt: state === recorded ? undefined : recheckAt };
      }

      const facts: ApprovalFact[] = [];
      for (const definition of definitionIds) {
        const found = await resolveState(definition);
        facts.push({
          definition,
          name: found.state === 'approved' ? undefined : await loadDefinitionName(definition),
          ...found,
        });
      }
      return facts;
    },
    find: async (ids) => (await Promise.all(ids.map(find))).flatMap((each) => (each ? [toListed(each)] : [])),
    list: async () => (await definitions.list()).map((definition) => toListed({ definition, state: 'active' })),
  };
}

const toListed = ({ definition: { id, name, scope }, state }: StoredDefinition): ListedDefinition => ({
  id,
  name,
  isArchived: state !== 'active',
  spaces: scope.type === 'global' ? undefined : spacesIn(scope, 'work-item'),
});
