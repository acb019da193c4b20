import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { createActivityCalls } from '../../../src/approvals/settings/activity';
import { toApprovalId } from '../../../src/base/shared/brand';
import { inChunks } from '../../../src/base/shared/parallel';
import { subjectRef } from '../../../src/site/subjects/core/model';
import { ADMIN } from '../../support/callers';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { pendingApproval } from '../../support/running-approvals';

it.each([
  [199, 199, false],
  [350, 200, true],
])('reports %i open approvals as %i, and says whether the count was cut off', async (length, count, isCut) => {
  const approval = pendingApproval();
  async function* scanPending(): AsyncGenerator<readonly Approval[]> {
    yield* inChunks(
      100,
      Array.from({ length }, (_, n) => ({ ...approval, id: toApprovalId(`apr-${n}`) })),
    );
  }
  const calls = createActivityCalls({
    store: createMemoryStore({ clock: fakeClock() }),
    clock: fakeClock(),
    profiles: { fetchByIds: async () => new Map(), fetchActiveStatus: async () => new Map() },
    definitions: { list: async () => [] },
    queries: { scanPending },
    visibilityFor: () => ({
      findVisibleRefs: async (all) => ({ shown: new Set(all.map(subjectRef)), isComplete: true }),
    }),
  });

  expect(await calls['definitions/activity'](ADMIN, undefined)).toMatchObject({
    value: { open: { [approval.definition.id]: count }, isCut },
  });
});
