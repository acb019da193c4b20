import { expect, it } from 'vitest';
import { loadWantedField, withStateField } from '../../../src/approvals/notify/subject/state-field';
import { approvalCodec } from '../../../src/approvals/store/store';
import { createSubjectIndex } from '../../../src/approvals/store/subject-index';
import { writeNext } from '../../../src/base/runtime/document';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import { ADA, decision, definition, userStep } from '../../support/builders';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { played } from '../../support/running-approvals';

const ORDER = definition({ steps: [userStep([ADA])] });
const OPEN = played(ORDER).next;
const APPROVED = { ...played(ORDER, decision(ADA)).next, settled: true };
const { subject } = OPEN;

function givenWorkItem() {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const item = { id: subject.id, fields: { state: null } };
  /** Each stands in for one of the next writes, and decides when it lands. */
  const writes: ((land: () => void) => Promise<void>)[] = [];
  const jira = {
    fetchFieldsAsApp: async () => [{ id: 'state', schema: { custom: 'module' } }],
    fetchWorkItems: async () => [structuredClone(item)],
    async setAppField(_id, _field, state) {
      const land = () => Object.assign(item.fields, { state });
      await (writes.shift()?.(land) ?? land());
    },
  };
  const deps = { store, clock, jira, wait: async () => {}, moduleId: async () => 'module' };

  /** A higher number makes a newer approval. */
  async function save(number: number, approval): Promise<void> {
    const state = { ...approval, id: `apr-${number}`, startedAt: approval.startedAt + number };
    await createSubjectIndex(deps).register(subject, state.id);
    const version = (await store.getEntity('approval', state.id))?.version ?? 0;
    const row = approvalCodec.write({ state, sequence: 1, outbox: [], commands: [] });
    await writeNext(store, { entity: 'approval', key: state.id, version }, row);
  }
  const deliver = (number: number, property = async () => {}) =>
    withStateField({ property }, deps).property({ row: { record: `apr-${number}` }, snapshot: { subject } });
  const remembered = async () => (await loadWantedField(deps, subject)).entry.stateField;
  return { fields: item.fields, writes, save, deliver, remembered };
}

it('repairs an "Approved" that landed after a newer value, if its writer failed afterward', async () => {
  const { fields, writes, save, deliver, remembered } = givenWorkItem();
  await save(1, APPROVED);
  writes.push(async (land) => {
    await save(2, OPEN);
    await deliver(2);
    land();
    throw new TransientError('rate-limited');
  });
  await expect(deliver(1)).rejects.toThrow('rate-limited');

  await deliver(1);

  expect([fields.state, await remembered()]).toEqual(['Waiting for approval', { value: 'Waiting for approval' }]);
});

it('doesn’t trust a write whose answer came after that of another', async () => {
  const { fields, writes, save, deliver } = givenWorkItem();
  await save(1, OPEN);
  writes.push(async (land) => {
    land();
    await save(1, APPROVED);
    await save(2, APPROVED);
    await deliver(2);
    await save(3, OPEN);
  });

  await deliver(1);
  await deliver(3);

  expect(fields.state).toBe('Waiting for approval');
});

it('remembers an "Approved" whose answer was lost, so that people hear if it can’t be taken back', async () => {
  const { writes, save, deliver, remembered } = givenWorkItem();
  await save(1, APPROVED);
  writes.push(async (land) => {
    land();
    throw new TransientError('timeout');
  });
  await expect(deliver(1)).rejects.toThrow('timeout');
  await save(2, OPEN);
  writes.push(() => Promise.reject(new PermanentError('jira-403')));

  await expect(deliver(2)).rejects.toThrow('jira-403');

  expect((await remembered())?.value).toBe('Approved');
});

it('writes the field even if Baton may not write the property', async () => {
  const { fields, save, deliver } = givenWorkItem();
  await save(1, OPEN);

  await expect(deliver(1, () => Promise.reject(new PermanentError('jira-403')))).rejects.toThrow('jira-403');

  expect(fields.state).toBe('Waiting for approval');
});
