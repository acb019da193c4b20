import { expect, it } from 'vitest';
import { hasTooFewWithout } from '../../../src/approvals/core/editors/editor-seats';
import type { Approval, Step } from '../../../src/approvals/core/model';
import { ADA, ALL, ANY, BEN, CLEO, RITA, userStep } from '../../support/builders';

const LEFT = { reason: 'no-longer-named', at: 0 } as const;

/** Ben, one of three approvers, has edited the page and left the step. */
function afterEdit(more: Partial<Step>) {
  const approvers = [{ id: BEN, left: LEFT }, { id: CLEO }, { id: ADA }].map((seat) => ({
    round: 0,
    delegates: [],
    ...seat,
  }));
  const step = {
    ...userStep([BEN, CLEO, ADA]),
    status: 'waiting',
    exclude: ['requester'],
    excluded: [],
    places: 3,
    approvers,
    ...more,
  } as Step;
  const approval: Partial<Approval> = {
    requester: RITA,
    formerRequesters: [BEN],
    editors: [{ id: BEN }],
    steps: [step],
  };
  return approval as Approval;
}

it.each<[Step['quorum'], boolean]>([
  [ALL, false],
  [ANY, false],
  [{ type: 'number', pass: 2 }, false],
  [{ type: 'number', pass: 3 }, true],
  [{ type: 'named', people: [BEN] }, true],
])('foresees whether a new request under %j is stuck without the editor: %s', (quorum, isStuck) => {
  expect(hasTooFewWithout(afterEdit({ quorum }), [BEN])).toBe(isStuck);
});
