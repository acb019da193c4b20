import { expect, it } from 'vitest';
import { datedByUpdates } from '../../../../src/assignments/core/jira/changelog';

it.each([
  ['the latest edit, however late it is logged', [99_000], [50_000]],
  ['both entries of the latest edit', [50_009, 50_003], [50_000, 50_000]],
  ['an edit that Baton has seen', [50_003, 10_030], [50_000, 10_000]],
  ['a slow transition that Baton has seen', [10_700], [10_000]],
  ['a seen edit, but not the automation that followed it', [10_400, 10_003], [10_400, 10_000]],
  ['no edit that came well after a seen comment', [12_000], [12_000]],
  ['no edit from before the first read', [9_990], [9_990]],
])('uses the work item’s `updated` as the time of %s', (_what, logged, expected) => {
  const entries = logged.map((at) => ({ at }));

  expect(datedByUpdates(entries, { earlier: [10_000], latest: 50_000 }).map(({ at }) => at)).toEqual(expected);
});
