import { describe, expect, it } from 'vitest';
import { DIRECT } from '../../../../src/approvals/core/direct';
import { carriedOver } from '../../../../src/approvals/core/steps/chosen';
import { decidingApprovalsPerSeries, seriesIdOf, successorsOf } from '../../../../src/approvals/core/verdict/verdict';
import { ADA, BEN, CLEO, RITA, step, userStep } from '../../../support/builders';
import { closedDirect, DIRECT_DEFINITION, pendingDirect } from '../../../support/direct-requests';
import { START } from '../../../support/fake-ports';
import { startedApproval } from '../../../support/running-approvals';

const named = (...names: readonly string[]) =>
  names.map((name) => (name === 'Fixed' ? userStep([CLEO]) : step({ name, asks: { type: 'chosen' } })));

describe('a restart or renewal', () => {
  it.each([
    ['the same steps', ['A', 'B'], ['A', 'B'], { 0: ADA, 1: BEN }],
    ['swapped steps', ['A', 'B'], ['B', 'A'], { 0: BEN, 1: ADA }],
    ['an inserted step', ['A', 'B'], ['Fixed', 'A', 'B'], { 1: ADA, 2: BEN }],
    ['a removed step', ['A', 'B'], ['B'], { 0: BEN }],
    ['a new chosen step', ['A'], ['C', 'A'], { 1: ADA }],
    ['steps of the same name', ['A', 'A'], ['Fixed', 'A', 'A'], { 1: ADA, 2: BEN }],
    ['the only chosen step renamed', ['A'], ['Fixed', 'C'], { 1: ADA }],
    ['one of two steps renamed', ['A', 'B'], ['A', 'C'], { 0: ADA }],
    ['no chosen step left', ['A'], ['Fixed'], {}],
  ])('keeps the chosen people if the definition now has %s', (_, before, after, expected) => {
    const chosen = [ADA, BEN].slice(0, before.length).map((id, index) => ({ step: index, people: [id] }));
    const former = startedApproval(named(...before), { chosen }).next;

    const carried = carriedOver(former, { steps: named(...after) }, START).chosen ?? [];

    expect(Object.fromEntries(carried.map((each) => [each.step, each.people[0]]))).toEqual(expected);
  });

  it('keeps the note, and keeps the due date unless it has passed', () => {
    const [note, due] = [
      { by: RITA, comment: 'Urgent' },
      { at: START + 100, timeZone: 'UTC' },
    ];
    const former = pendingDirect(1, { note, due });

    expect(carriedOver(former, DIRECT_DEFINITION, START + 99)).toMatchObject({ note, due });
    expect(carriedOver(former, DIRECT_DEFINITION, START + 100)).toMatchObject({ note, due: undefined });
  });
});

describe('direct requests', () => {
  const [first, other] = [closedDirect(1, { status: 'rejected' }), closedDirect(2)];

  it('can exist side by side', () => {
    expect(decidingApprovalsPerSeries([first, other], START).map(({ approval }) => approval)).toEqual([other, first]);
    expect(successorsOf(first, [first, other])).toEqual([]);
  });

  it('are replaced only by their own restarts, even if an intermediate restart is gone', () => {
    const second = pendingDirect(3, carriedOver(first, DIRECT_DEFINITION, START));
    const third = pendingDirect(4, carriedOver(second, DIRECT_DEFINITION, START));

    expect(decidingApprovalsPerSeries([first, other, third], START).map(({ approval }) => approval)).toEqual([
      third,
      other,
    ]);
    expect(successorsOf(first, [first, other, third])).toEqual([third]);
  });

  it('never form a series under the built-in definition’s ID', () => {
    expect(seriesIdOf(other)).not.toBe(DIRECT);
  });
});
