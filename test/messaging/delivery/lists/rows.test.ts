import { expect, it } from 'vitest';
import type { ListEntry, Snapshot } from '../../../../src/messaging/core/notifier';
import { markClaimed, markFailed } from '../../../../src/messaging/core/progress';
import { listEntryOf } from '../../../../src/messaging/delivery/lists/rows';
import { notification } from '../../../support/builders';

const entry = {} as ListEntry;
const snapshot = { obsoleteReason: () => undefined, listEntryOf: () => entry } as unknown as Snapshot;

it.each([
  ['lets a request join a list after its email was refused', { type: 'give-up', reason: 'mail-refused' }, entry],
  ['keeps a request out of a list if its email may have arrived', { type: 'unknown' }, undefined],
] as const)('%s', (_, verdict, expected) => {
  const emailed = markClaimed(notification({ route: 'email-first' }), 'email', 0);

  expect(listEntryOf(markFailed(emailed, verdict, 0), snapshot, 0)).toBe(expected);
});
