import { expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { rankOf } from '../../../../src/approvals/core/verdict/listing';
import { toRowFilter } from '../../../../src/approvals/overview/space/filter';
import { toSpaceRow } from '../../../../src/approvals/overview/space/row-view';
import { badgeOf, causeOf } from '../../../../static/app/src/space/row-text';
import {
  ADA,
  BEN,
  DAY_MS,
  deadline,
  decision,
  definition,
  fingerprint,
  groupStep,
  page,
  step,
  terms,
  userStep,
} from '../../../support/builders';
import { inactive, staffing, stepClock, TICK } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { later, played } from '../../../support/running-approvals';

const PAGE = { id: page().id, title: 'Travel', url: '/wiki/1', spaceId: '1', version: 1, editedAt: START };

const onPage = (approval: Approval): Approval => ({ ...approval, subject: page(), basis: fingerprint(undefined, 1) });
const after = (...story: Parameters<typeof played>): Approval => onPage(played(...story).next);

const yearly = definition({ steps: [userStep([ADA])], terms: terms({ validity: { days: 365, renewDaysBefore: 30 } }) });
const END = START + 365 * DAY_MS;
const approved = after(yearly, decision(ADA));
const waiting = after(yearly);
const stuck = after(
  definition({ steps: [groupStep()] }),
  staffing([], { excluded: [inactive(BEN)], problem: 'nobody-active' }),
);
const overdue = after(
  definition({ steps: [step({ deadline: deadline({ onExpiry: 'wait' }) })] }),
  staffing([ADA, BEN], { clock: stepClock({ dueAt: START + 60_000, onExpiry: 'wait' }) }),
  later(DAY_MS, TICK),
);

it.each<[string, Approval, number, object]>([
  ['names the deactivated person of a stuck approval', stuck, START, { state: 'stuck', stuck: { deactivated: [BEN] } }],
  [
    'names the people that an overdue approval waits for',
    overdue,
    START,
    { state: 'overdue', open: { waitingFor: [ADA, BEN] } },
  ],
  [
    'tells requested changes from waiting',
    after(yearly, decision(ADA, 'request-changes')),
    START,
    { state: 'returned' },
  ],
  ['shows a valid approval with its end', approved, END - 1, { state: 'approved', validUntil: END }],
  ['shows a lapse before the sweep has recorded it', approved, END, { state: 'lapsed', validUntil: END }],
])('%s', (_rule, approval, at, row) => {
  expect(toSpaceRow(approval, { page: PAGE, at })).toMatchObject(row);
});

it('names the approvers, but no version, after Confluence has renumbered the approved one', () => {
  const row = toSpaceRow({ ...approved, basis: { ...approved.basis, renumbered: 0 } }, { page: PAGE, at: START });

  expect([row?.approved, row?.approvedUnnumbered]).toEqual([undefined, { by: [ADA], at: START }]);
});

it.each([
  ['is valid', START, PAGE, 'Approved, renewal open'],
  ['has lapsed, before the sweep has noticed', END, PAGE, 'No longer valid'],
  ['tolerates an edit', START, { ...PAGE, version: 2 }, 'Approved, changed since'],
])('gives an open renewal’s row the state of the earlier approval, which %s', (_what, at, page, label) => {
  const renewal: Approval = { ...waiting, listing: { renews: { id: approved.id, state: 'approved' } } };
  const people = { nameOf: () => 'Ada' };

  const row = toSpaceRow(renewal, { page, earlier: approved, at });

  expect([badgeOf(row, people).label, causeOf(row, people), row.validUntil]).toEqual([
    label,
    'Renewal: Waiting for Ada',
    END,
  ]);
});

it('shows no validity while a request about an edit is open', () => {
  const earlier = { ...approved, outdatedAt: START };

  expect(
    toSpaceRow({ ...waiting, follows: approved.id }, { page: PAGE, earlier, at: START })?.validUntil,
  ).toBeUndefined();
});

it('doesn’t show edited text as Approved, or credit it to an approver who didn’t see it', () => {
  const both = after(definition({ steps: [userStep([ADA]), userStep([BEN])] }), decision(ADA), decision(BEN));
  const steps = both.steps.map((each) => ({
    ...each,
    approvers: each.approvers.map((one) =>
      one.id === BEN && one.decision ? { ...one, decision: { ...one.decision, basis: 'later', version: 2 } } : one,
    ),
  }));

  const row = toSpaceRow({ ...both, steps }, { page: { ...PAGE, version: 2 }, at: START });

  expect(row).toMatchObject({ state: 'changed', approved: { version: 2, by: [BEN] } });
});

it('ranks outdated, lapsed, stuck, overdue, waiting, and approved in that order', () => {
  const ranks = [
    { ...approved, outdatedAt: START },
    after(yearly, decision(ADA), later(366 * DAY_MS, TICK)),
    stuck,
    overdue,
    waiting,
    approved,
  ].map(rankOf);

  expect(ranks).toEqual(ranks.toSorted());
  expect(new Set(ranks).size).toBe(ranks.length);
});

const renewing = (state: 'approved' | 'lapsed', validUntil?: number): Approval => ({
  ...waiting,
  listing: { renews: { id: approved.id, state, validUntil }, earlier: { id: approved.id, validUntil } },
});

it.each<[string, Approval, ('30-days' | 'never')?, string?]>([
  ['a renewal', renewing('approved', END), undefined, 'approved open'],
  ['a renewal after the lapse', renewing('lapsed', START), undefined, 'open lapsed'],
  ['an outdated request', { ...waiting, outdatedAt: START }, undefined, 'open outdated'],
  ['a renewal whose date is near', renewing('approved', START + DAY_MS), '30-days', 'approved open'],
  ['a renewal whose date is far', renewing('approved', END), '30-days', ''],
  ['a restart without an end date', renewing('approved'), 'never', 'approved open'],
])('lists %s under the right counts', (_what, approval, validUntil, expected) => {
  const counts = ['approved', 'open', 'outdated', 'lapsed'] as const;

  expect(counts.filter((show) => toRowFilter({ show, validUntil }, START).mayMatch(approval)).join(' ')).toBe(expected);
});
