import { expect, it } from 'vitest';
import { explore, NO_FAULTS } from './run-explorer';

const PEOPLE = 'reassign,add,remove,leave';
const SHELVES = 'archive,delete';

it.each([
  ['series', `--only plain,undo --without move,edit,wait-almost,pause,archive,${PEOPLE}`],
  ['rounds', `--line 1 --only silence-tell,silence-mark,two-steps,delegate --without move,cancel,${PEOPLE},${SHELVES}`],
  ['seats', `--line 1 --only role,whole-role --without edit,cancel,request-changes,approve-unseen,${SHELVES}`],
  [
    'returned steps',
    `--line 1 --only role --without edit,cancel,restart,reassign,remove,leave,away,approve-unseen,${SHELVES}`,
  ],
])('keeps the invariants in every story of up to six actions about %s', async (_, options) => {
  const printed = await explore(`--depth 6 ${options}`);

  expect(printed, printed).toMatch(NO_FAULTS);
});

it.each([
  ['the narrow searches', 'narrow'],
  ['every example definition', 'examples'],
])('keeps the invariants in %s', async (_, group) => {
  const printed = await explore(`--only ${group}`);

  expect(printed, printed).toMatch(NO_FAULTS);
});
