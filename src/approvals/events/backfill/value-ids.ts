import { isDeepStrictEqual } from 'node:util';
import type { Store } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import { asRecord } from '../../../base/shared/parse';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { namedListValuesIn } from '../../../site/subjects/core/naming';
import { mapStepAndActionIds } from '../../core/definition-ids';
import type { Approval } from '../../core/model';
import { tracksSubject } from '../../core/verdict/listing';
import { approvalCodec } from '../../store/store';

/**
 * Older approvals have copied conditions and actions that name options, components, and the like only by their names,
 * which can change. This adds the IDs.
 */

type Deps = { store: Pick<Store, 'getEntity' | 'commit'>; vocabulary: Pick<Vocabulary, 'resolveValues'> };

export const lacksValueIds = (approval: Approval): boolean =>
  approval.subject.kind === 'work-item' &&
  tracksSubject(approval) &&
  namedListValuesIn(approval, mapStepAndActionIds).some(({ saved }) => saved.length === 0);

/**
 * Returns whether any ID was missing. Patches the row instead of encoding it again, which would convert an older format
 * and could make work due.
 */
export const addValueIds = ({ store, vocabulary }: Deps, { id }: Approval): Promise<boolean> =>
  retryOnConflict(`approval ${id}`, async () => {
    const row = await store.getEntity('approval', id);
    if (row === undefined) return false;
    const { version, state } = approvalCodec.parse(row);
    const { containerId, container } = state.subject;
    const next = await vocabulary.resolveValues(state, mapStepAndActionIds, [containerId ?? container]);
    const valuesIn = (approval: Approval) => namedListValuesIn(approval, mapStepAndActionIds);
    if (isDeepStrictEqual(valuesIn(next), valuesIn(state))) return false;

    const data = asRecord(asRecord(row).data);
    const old = asRecord(data.approval);
    const steps = [old.steps].flat().map((step, index) => ({ ...asRecord(step), when: next.steps[index]?.when }));
    const { approveWhen, onApproved, onRejected } = next.terms;
    const approval = { ...old, steps, terms: { ...asRecord(old.terms), approveWhen, onApproved, onRejected } };
    const value = { ...asRecord(row), version: version + 1, data: { ...data, approval } };
    const result = await store.commit([{ entity: 'approval', key: id, value, ifVersion: version }]);
    // Undefined makes `retryOnConflict` try again.
    return result === 'committed' ? true : undefined;
  });
