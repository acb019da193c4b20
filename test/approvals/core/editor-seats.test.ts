import { describe, expect, it } from 'vitest';
import type { Approval, Approver, Step } from '../../../src/approvals/core/model';
import { hasTooFewWithout, withoutEditorSeats } from '../../../src/approvals/core/turns/editor-seats';
import { ADA, ALL, ANY, BEN, CLEO, RITA, userStep } from '../../support/builders';

const LEFT = { reason: 'no-longer-named', at: 0 } as const;

/** Ben, one of three approvers, has edited the page and left the step. */
function afterEdit(more: Partial<Step>, ben: Partial<Approver> = {}) {
  const approvers = [{ id: BEN, left: LEFT, ...ben }, { id: CLEO }, { id: ADA }].map((seat) => ({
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
  return { step, approval: approval as Approval };
}

describe('a new round after an approver’s edit', () => {
  it.each<[number, string, Partial<Step>, Partial<Approver>]>([
    [2, 'all must approve', {}, {}],
    [2, 'all must respond', { quorum: { type: 'all-responded' } }, {}],
    [2, 'a share must approve', { quorum: { type: 'percent', percent: 70 } }, {}],
    [3, 'a number must approve', { quorum: { type: 'number', pass: 3 } }, {}],
    [
      3,
      'the quorum names him',
      { quorum: { type: 'any-of', rules: [{ type: 'all' }, { type: 'named', people: [BEN] }] } },
      {},
    ],
    [3, 'the last editor is excluded', { exclude: ['requester', 'last-editor'] }, {}],
    [3, 'he has objected', {}, { hasObjected: true }],
    [3, 'his objection was refused', {}, { objectedIn: 0 }],
    [3, 'he was added by hand', {}, { left: undefined, added: 'by-hand', barred: 'requester' }],
    [3, 'the empty seat is someone else’s', {}, { left: { ...LEFT, withSeat: true } }],
  ])('has %i seats if %s', (places, _when, more, ben) => {
    const { approval, step } = afterEdit(more, ben);

    expect(withoutEditorSeats(approval, step, step.approvers).places).toBe(places);
  });
});

it.each<[Step['quorum'], boolean]>([
  [ALL, false],
  [ANY, false],
  [{ type: 'number', pass: 2 }, false],
  [{ type: 'number', pass: 3 }, true],
  [{ type: 'named', people: [BEN] }, true],
])('foresees whether a new request under %j is stuck without the editor: %s', (quorum, isStuck) => {
  expect(hasTooFewWithout(afterEdit({ quorum }).approval, [BEN])).toBe(isStuck);
});
