import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { toAuditWrite } from '../../../src/base/runtime/audit';
import { toPersonId } from '../../../src/base/shared/brand';
import type { ExportJob } from '../../../src/features/audit/export/job';
import { readPeriod } from '../../../src/features/audit/export/period';
import { readMessages } from '../../../src/features/audit/messages/read';
import { toEvidenceWrite } from '../../../src/messaging/delivery/history/evidence';
import { createNotificationStore } from '../../../src/messaging/delivery/store';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const SENT = {
  kind: 'request',
  record: 'apr-1',
  subjectKey: '',
  step: 0,
  round: 0,
  version: 1,
  asks: false,
  progress: { status: 'sent' },
  attempts: 0,
  retryAt: 0,
  shown: 1,
  wanted: 1,
} as const;
const JOB: ExportJob = {
  v: 2,
  id: 'exp',
  by: 'ada',
  startedAt: 9,
  scope: { to: 9 },
  format: 'json',
  timeZone: 'UTC',
  separator: ',',
  read: 0,
  entries: 0,
};

/** Stores an event or a message at each of these times. */
async function given(events: readonly number[], messages: readonly number[]) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const notifications = createNotificationStore(store);
  for (const [sequence, at] of events.entries())
    await store.commit([
      toAuditWrite({ record: 'apr-1', sequence, at, actor: 'ada', correlation: 'c', event: { type: 'x' } }),
    ]);
  for (const [nth, createdAt] of messages.entries())
    await notifications.create({ ...SENT, key: `apr-1:${nth}`, recipient: toPersonId(`person-${nth}`), createdAt });
  clock.advance(60_000);
  return { clock, store, notifications };
}

it('merges events and messages in time order, each once, however many share an instant', async () => {
  const times = fc.array(fc.integer({ min: 0, max: 9 }), { maxLength: 20, size: 'max' });
  await fc.assert(
    fc.property(fc.tuple(times, times), async (lists) => {
      const [events = [], messages = []] = lists.map((list) => list.flatMap((at) => Array<number>(45).fill(at)));
      const deps = await given(events, messages);
      const found = [];
      for (let job: ExportJob | undefined = JOB; job !== undefined;) {
        const { read, next } = await readPeriod(deps, job);
        found.push(...read);
        expect(JSON.stringify({ next })).not.toContain('cursor');
        job = next && { ...JOB, ...next };
      }

      expect(found.map(({ at }) => at)).toEqual([...events, ...messages].sort());
      expect(new Set(found.map(({ record, sequence }) => `${record}#${sequence}`)).size).toBe(found.length);
    }),
    { seed: 1, numRuns: 12 },
  );
});

it('lists a message once if its deletion was interrupted', async () => {
  const deps = await given([], [1]);
  await deps.store.commit((await deps.notifications.loadAll(['apr-1:0'])).flatMap((row) => toEvidenceWrite(row) ?? []));
  deps.clock.advance(60_000);

  expect((await readPeriod(deps, JOB)).read).toHaveLength(1);
  expect((await readMessages(deps, ['apr-1'])).entries).toHaveLength(1);
});

it('resumes a record’s messages where the last call stopped', async () => {
  const deps = await given([], Array<number>(1_150).fill(1));

  const first = await readMessages(deps, ['apr-1', 'apr-2']);
  const second = await readMessages(deps, ['apr-1', 'apr-2'], { from: first.next });

  expect(new Set([...first.entries, ...second.entries].map(({ record }) => record)).size).toBe(1_150);
  expect(first.next).toEqual({ record: 'apr-1', entity: 'notification', after: expect.stringMatching(/^apr-1:/) });
  expect([second.entries.length, second.next]).toEqual([150, undefined]);
});
