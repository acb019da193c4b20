import { expect, it } from 'vitest';
import type { Quorum } from '../../../src/approvals/core/definition';
import { seatOf } from '../../../src/approvals/core/steps/seat';
import { abstentionNotes } from '../../../src/approvals/notify/words/abstention';
import { ALL, crowd, decision, userStep } from '../../support/builders';
import { approvalAfter } from '../../support/running-approvals';

const FIVE = crowd(5);
const MOST: Quorum = { type: 'percent', percent: 80 };

it.each<[Quorum, number, readonly string[]]>([
  [MOST, 3, ['If you abstain, the approvals so far are enough.']],
  [MOST, 2, ['Abstaining can lower the number of approvals needed.']],
  [ALL, 3, ['If you abstain, the approvals so far are enough.']],
  [ALL, 2, []],
  [{ type: 'number', pass: 4 }, 3, []],
])(
  'tells the last of five what abstaining does under %j, after one abstention and %i approvals',
  (quorum, count, notes) => {
    const decisions = [decision(FIVE[3], 'abstain'), ...FIVE.slice(0, count).map((id) => decision(id))];
    const seat = seatOf(approvalAfter([userStep(FIVE, quorum)], ...decisions), FIVE[4]);

    expect(seat.ok && abstentionNotes(seat.value).flat()).toEqual(notes);
  },
);
