import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { toStateFieldValue } from '../../../../src/approvals/notify/subject/state-field-value';
import {
  toLozenge,
  toSearchProperty,
  toStateProperty,
  toSubjectProperty,
} from '../../../../src/approvals/notify/subject/state-property';
import { type PersonId, toAccountId, toApprovalId, toDefinitionId } from '../../../../src/base/shared/brand';
import { ADA, BEN, CLEO, EVE, RITA, step, userStep } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { approver, closedApproval, pendingApproval } from '../../../support/running-approvals';

/** The same approval under another ID, started `hours` later. */
function as<A extends Approval>(approval: A, name: string, hours = 0): A {
  const definition = { ...approval.definition, id: toDefinitionId(`def-${name}`), name };
  return { ...approval, id: toApprovalId(`apr-${name}-${hours}`), startedAt: START + hours * 3_600_000, definition };
}

const open = (...people: readonly PersonId[]) => {
  const pending = pendingApproval([userStep([ADA])]);
  return {
    ...pending,
    steps: pending.steps.map((each) => ({ ...each, approvers: people.map((id) => approver(id)) })),
  };
};

describe('toStateProperty', () => {
  it('describes the newest approval', () => {
    const first = as(closedApproval(), 'Purchase');
    const last = as(open(BEN), 'Release', 1);

    expect(toStateProperty([first, last])).toEqual({
      approval: 'apr-Release-1',
      definition: 'Release',
      definitionId: 'def-Release',
      state: 'pending',
      step: 'Review',
      startedAt: '2026-03-02T10:00:00.000Z',
      states: ['pending', 'approved'],
      definitions: ['Release', 'Purchase'],
      approved: ['Purchase'],
      openApprovers: ['ben'],
      outdated: false,
    });
    expect(toStateProperty([last, first])).toEqual(toStateProperty([first, last]));
  });

  it('contains the closing time and no step for a closed approval', () => {
    const property = toStateProperty([closedApproval()]);

    expect(property).toMatchObject({ state: 'approved', closedAt: '2026-03-02T09:00:00.000Z' });
    expect(property.step).toBeUndefined();
  });

  it('does not depend on the order of approvals started at the same time', () => {
    const [one, other] = [as(closedApproval(), 'A'), as(open(BEN), 'B')];

    expect(toStateProperty([one, other])).toEqual(toStateProperty([other, one]));
  });

  it('is empty if there are no approvals, and doesn’t change when one is archived', () => {
    const nothing = { states: [], definitions: [], approved: [], openApprovers: [], outdated: false };

    expect(toStateProperty([])).toEqual(nothing);
    expect(toStateProperty([closedApproval({ shelved: { as: 'archived', at: START } })])).toEqual(
      toStateProperty([closedApproval()]),
    );
  });

  it.each([
    ['pending', open(BEN)],
    ['outdated', { ...open(BEN), outdatedAt: START }],
    ['approved', closedApproval()],
    ['approved', closedApproval({ validity: 'valid' })],
    ['approved', closedApproval({ validity: 'renewing' })],
    ['lapsed', closedApproval({ validity: 'lapsed' })],
    ['lapsed', closedApproval({ validity: 'lapsed', outdatedAt: START })],
    ['outdated', closedApproval({ outdatedAt: START })],
    ['rejected', closedApproval({ status: 'rejected' })],
    ['rejected', closedApproval({ status: 'rejected', outdatedAt: START })],
    ['expired', closedApproval({ status: 'expired' })],
    ['cancelled', closedApproval({ status: 'cancelled' })],
  ] as const)('contains the state %s', (state, approval) => {
    expect(toStateProperty([approval])).toMatchObject({ state, states: [state] });
  });
});

it.each([
  ['open', 'renewing', open(BEN), 'approved', ['pending', 'approved'], 'Approved'],
  ['open', 'lapsed', open(BEN), 'lapsed', ['pending', 'lapsed'], 'No longer valid'],
  ['unanswered', 'renewing', closedApproval({ status: 'expired', steps: [] }), 'approved', ['approved'], 'Approved'],
  ['unanswered', 'lapsed', closedApproval({ status: 'expired', steps: [] }), 'lapsed', ['lapsed'], 'No longer valid'],
] as const)(
  'lets searches look past the %s renewal of a %s approval',
  (_what, validity, like, state, states, field) => {
    const earlier = as(closedApproval({ validity, validUntil: START + 1 }), 'Policy');
    const approvals = [earlier, { ...as(like, 'Policy', 1), follows: earlier.id }];

    expect(toStateProperty(approvals)).toMatchObject({
      state,
      states,
      openApprovers: like.status === 'pending' ? [BEN] : [],
    });
    expect([toSearchProperty(approvals).state, toStateFieldValue(approvals)]).toEqual([state, field]);
  },
);

describe('the list of approved definitions', () => {
  it.each([
    ['contains a definition whose newest approval is approved', [as(closedApproval(), 'A', 1)], ['A']],
    [
      'leaves out a definition with a newer, pending approval',
      [as(closedApproval(), 'A', 1), as(open(BEN), 'A', 2)],
      [],
    ],
    [
      'contains a definition that was approved after a rejection',
      [as(closedApproval({ status: 'rejected' }), 'A', 1), as(closedApproval(), 'A', 2)],
      ['A'],
    ],
    ['leaves out a definition whose approval is outdated', [as(closedApproval({ outdatedAt: START }), 'A')], []],
    ['leaves out a definition whose approval has lapsed', [as(closedApproval({ validity: 'lapsed' }), 'A')], []],
    [
      'contains several approved definitions, newest first',
      [as(closedApproval(), 'A', 1), as(closedApproval(), 'B', 2), as(open(BEN), 'C', 3)],
      ['B', 'A'],
    ],
  ])('%s', (_what, approvals, approved) => {
    expect(toStateProperty(approvals).approved).toEqual(approved);
  });
});

describe('the list of open approvers', () => {
  const decision = { kind: 'approve', at: START, via: 'jira', sequence: 1, commented: false, basis: 'd' } as const;

  it('contains each account in an open step once', () => {
    expect(toStateProperty([as(open(BEN, CLEO, EVE), 'A', 1), as(open(BEN, RITA), 'B', 2)]).openApprovers).toEqual([
      'ben',
      'rita',
      'cleo',
    ]);
  });

  it('leaves out approvers who have decided or left, and steps that are not open', () => {
    const pending = pendingApproval([userStep([ADA]), step({ name: 'Later', asks: { type: 'user', people: [CLEO] } })]);
    const left = { reason: 'inactive', at: START } as const;
    const [first, ...later] = pending.steps;
    if (first === undefined) throw new Error('no step');
    const approvers = [approver(ADA, { decision }), approver(BEN, { left }), approver(RITA)];

    expect(toStateProperty([{ ...pending, steps: [{ ...first, approvers }, ...later] }]).openApprovers).toEqual([
      'rita',
    ]);
  });
});

it('stays within the size limit for any number of approvals and people', () => {
  const people = (n: number) =>
    Array.from({ length: 100 }, (_, i) => toAccountId(`712020:${n}-${i}-${'é'.repeat(20)}`));
  const approvals = Array.from({ length: 30 }, (_, n) => as(open(...people(n)), `Definition ${n}`, n));

  const property = toStateProperty([...approvals, as(closedApproval(), 'Release', 99)]);

  expect(Buffer.byteLength(JSON.stringify(property))).toBeLessThanOrEqual(32_768);
  expect(property.openApprovers.length).toBeGreaterThan(100);
  expect(property).toMatchObject({ approved: ['Release'], definitions: expect.arrayContaining(['Definition 0']) });
});

describe('a short status', () => {
  const approved = as(closedApproval(), 'Purchase', 2);
  const pending = as(open(BEN), 'Release', 1);

  it('shows a pending approval in preference to a closed one', () => {
    expect(toLozenge([approved, pending])).toEqual({ label: 'Waiting for approval', type: 'inprogress' });
    expect(toLozenge([approved])).toEqual({ label: 'Approved', type: 'success' });
    expect(toLozenge([])).toBeUndefined();
  });

  it('becomes the title of a page’s byline', () => {
    expect(toSubjectProperty('page', [approved])).toMatchObject({ title: 'Approved', tooltip: 'Purchase' });
    expect(toSubjectProperty('page', [pending])).toMatchObject({ title: 'Waiting for 1 approver' });
    expect(toSubjectProperty('page', [])).toMatchObject({ title: 'Approvals' });
    expect(toSubjectProperty('work-item', [approved])).not.toHaveProperty('title');
  });
});
