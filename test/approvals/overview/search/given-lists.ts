import { createHash } from 'node:crypto';
import type { Approval } from '../../../../src/approvals/core/model';
import { createMarks } from '../../../../src/approvals/store/marks';
import { approvalCodec } from '../../../../src/approvals/store/store';
import { createSubjectIndex } from '../../../../src/approvals/store/subject-index';
import type { Store } from '../../../../src/base/ports';
import { toApprovalId } from '../../../../src/base/shared/brand';
import { ADA, decision, definition, page, userStep } from '../../../support/builders';
import { fakeClock, noWait, START } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';
import { ALL_REQUESTABLE } from '../../../support/requestable';
import { played } from '../../../support/running-approvals';

export const ALONE = definition({ steps: [userStep([ADA])] });
export const PENDING = played(ALONE).next;
export const APPROVED = played(ALONE, decision(ADA)).next;

export const idOf = (n: number) =>
  toApprovalId(`apr-${createHash('sha256').update(String(n)).digest('hex').slice(0, 20)}`);

/** The approval number `n` on a page. Higher numbers start later. */
export const numbered = (n: number, like: Approval, pageId = '1'): Approval => ({
  ...like,
  id: idOf(n),
  startedAt: START + n,
  subject: page({ id: pageId }),
});

export function givenLists() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const subjectIndex = createSubjectIndex({ store, wait: noWait });
  const rowOf = (n: number): Record<string, unknown> => Object(store.all('approval').get(idOf(n)));
  const encode = (state: Approval, version: number) => ({
    ...approvalCodec.write({ id: state.id, version, sequence: 1, state, outbox: [], commands: [] }),
    version,
  });

  return {
    clock,
    store,
    rowOf,
    stateOf: (n: number) => approvalCodec.parse(rowOf(n)).state,
    marksOn: (own: Store = store) =>
      createMarks({ store: own, subjectIndex, definitions: ALL_REQUESTABLE.definitions }),

    /** Stores an approval as the engine does, over any earlier state of it. */
    async save(state: Approval): Promise<void> {
      await subjectIndex.register(state.subject, state.id);
      const version = Number(Object(store.all('approval').get(state.id)).version ?? 0) + 1;
      await store.commit([{ entity: 'approval', key: state.id, value: encode(state, version) }]);
    },

    /** Stores an approval as versions without the lists' indexes did. */
    async saveOld(state: Approval, { isRegistered = true } = {}): Promise<void> {
      if (isRegistered) await subjectIndex.register(state.subject, state.id);
      const { space, stage, position, rank, ...value }: ReturnType<typeof approvalCodec.write> = encode(state, 1);
      store.seed('approval', state.id, value);
    },
  };
}
