import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Store } from '../../../src/base/ports';
import { auditKey, parseEntry } from '../../../src/base/runtime/audit';
import { defineDocument, definePinnedDocument } from '../../../src/base/runtime/define-document';
import { UnreadableError } from '../../../src/base/shared/errors';
import { err } from '../../../src/base/shared/result';
import { ADA, BEN } from '../../support/builders';
import { fakeClock, fakeIds } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const REF = { entity: 'lease', key: 'setup' } as const;
const schema = z.object({ v: z.literal(1), count: z.number() });
type Counter = z.output<typeof schema>;

const plain = defineDocument({ ...REF, schema, initial: { v: 1, count: 0 } });
const audited = defineDocument({
  ...REF,
  schema,
  initial: { v: 1, count: 0 },
  auditLines: (before, after) => [{ what: 'Count', before: `${before.count}`, after: `${after.count}` }],
});

const increment = (present: Counter): Counter => ({ ...present, count: present.count + 1 });

function givenPorts() {
  const clock = fakeClock();
  return { store: createMemoryStore({ clock }), clock, ids: fakeIds(), correlation: 'c' };
}

it('returns the initial value of a missing document without storing it', async () => {
  const { store } = givenPorts();
  expect(await plain.load(store)).toEqual({ version: 0, data: { v: 1, count: 0 } });
  expect(await store.getEntity(REF.entity, REF.key)).toBeUndefined();
});

it.each([
  ['without', plain],
  ['with', audited],
])('applies two concurrent updates to a new document %s audit lines', async (_name, document) => {
  const ports = givenPorts();
  await Promise.all([document.update(ports, ADA, increment), document.update(ports, BEN, increment)]);
  expect((await document.load(ports.store)).data.count).toBe(2);
});

it('records the first update in the audit log', async () => {
  const ports = givenPorts();
  await audited.update(ports, ADA, increment);
  expect(parseEntry(await ports.store.getEntity('audit', auditKey('set-1', 1)))).toMatchObject({
    actor: ADA,
    event: { lines: [{ what: 'Count', before: '0', after: '1' }] },
  });
});

it('keeps the initial value if the commit with the audit entry fails', async () => {
  const ports = givenPorts();
  const store: Store = { ...ports.store, commit: () => Promise.reject(new Error('down')) };
  await expect(audited.update({ ...ports, store }, ADA, increment)).rejects.toThrow('down');
  expect((await audited.load(store)).data.count).toBe(0);
});

it('writes nothing for a refused change', async () => {
  const ports = givenPorts();
  expect(await audited.updateOrRefuse(ports, ADA, () => err('full'))).toEqual(err('full'));
  expect((await audited.load(ports.store)).version).toBe(0);
});

it('throws for an unreadable row instead of using the initial value', () => {
  expect(() => plain.from(new Map([[REF.key, { version: 1, data: { v: 2 } }]]))).toThrow(UnreadableError);
});

it('gives all readers of a pinned document the value that was stored first', async () => {
  const { store } = givenPorts();
  const pinned = definePinnedDocument({
    ...REF,
    schema,
    initial: async ({ count }: { store: Store; count: number }) => ({ v: 1, count }) as const,
  });
  const loaded = await Promise.all([pinned.load({ store, count: 1 }), pinned.load({ store, count: 2 })]);
  expect(loaded.map(({ data }) => data.count)).toEqual([1, 1]);
});
