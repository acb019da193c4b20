import { expect, it } from 'vitest';
import type { Assignment } from '../../../../src/assignments/schema/assignment-schema';
import { type Bundle, createBundles } from '../../../../src/assignments/slack/bundles/bundles';
import type { StoredAssignment } from '../../../../src/assignments/store/store';
import { BEN } from '../../../support/builders';
import { fakeClock } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

const ID = 'bdl-1';

/** Ben has held the work item since round 2, and is notified in the bundle. */
function member(id: string, changes: Partial<Assignment> = {}): StoredAssignment {
  const state: Assignment = {
    item: { id, key: `OPS-${id}`, title: 'Leak', space: '1', createdAt: 0, updatedAt: 0, progress: 'to-do' },
    siteUrl: 'https://lighthouse.example',
    holder: { id: BEN, since: 0, how: 'automatic', round: 2 },
    asks: [{ kind: 'assigned', round: 2, to: BEN, bundle: ID }],
    asked: [],
    counted: [],
    ...changes,
  };
  return { id: `asg-${id}`, version: 1, sequence: 2, state, outbox: [], commands: [] };
}

/** Each report starts from the bundle as it was created, like relays that run at the same time. */
async function membersAfter(...reports: readonly StoredAssignment[]): Promise<Bundle['members'] | undefined> {
  const clock = fakeClock();
  const { create, updateStages, records } = createBundles({
    store: createMemoryStore({ clock }),
    clock,
    correlation: 'c-1',
  });
  await create({
    id: ID,
    kind: 'assigned',
    to: BEN,
    members: [
      { id: 'asg-1', round: 2 },
      { id: 'asg-2', round: 1 },
    ],
  });
  const created = await records.load(ID);
  if (created === undefined) return undefined;
  for (const report of reports) await updateStages(created, [report]);
  return (await records.load(ID))?.state.members;
}

it('ignores a report from a member whose request belongs to another bundle', async () => {
  const elsewhere = member('1', { asks: [{ kind: 'assigned', round: 2, to: BEN, bundle: 'bdl-2' }] });

  expect(await membersAfter(elsewhere)).toContainEqual(['1', 2, 'new']);
});

it('ignores a report that arrives after a newer one', async () => {
  expect(await membersAfter(member('1', { closed: { at: 1 } }), member('1'))).toContainEqual(['1', 2, 'ended']);
});

it('keeps concurrent reports from all members, and records each member’s actual round', async () => {
  expect(await membersAfter(member('1'), member('2'))).toEqual([
    ['1', 2, 'held'],
    ['2', 2, 'held'],
  ]);
});
