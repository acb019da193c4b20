import { expect, it } from 'vitest';
import { toAccountId } from '../../../src/base/shared/brand';
import { type KnownAdmin, lastVisitorsOf, withVisit } from '../../../src/messaging/workspaces/known-admins';
import { BEN, RITA } from '../../support/builders';

const FORMER: KnownAdmin = { account: BEN, visitedAt: 1, isFormer: true };

it('keeps only the last five visitors', () => {
  const visitors = [1, 2, 3, 4, 5, 6].map((nth) => toAccountId(`admin-${nth}`));
  let admins: readonly KnownAdmin[] = [];

  for (const [at, visitor] of visitors.entries()) admins = withVisit(admins, { visitor, at, candidates: [] });

  expect(admins).toHaveLength(5);
  expect(lastVisitorsOf(admins)).toEqual(visitors.slice(1).toReversed());
});

it('keeps a former admin marked while they could be a contact, and then forgets them', () => {
  const visit = { visitor: RITA, at: 2 };

  expect(withVisit([FORMER], { ...visit, candidates: [BEN] })).toContainEqual(FORMER);
  expect(withVisit([FORMER], { ...visit, candidates: [] })).toEqual([{ account: RITA, visitedAt: 2 }]);
});

it('takes a former admin’s visit as proof that they are an admin again', () => {
  expect(lastVisitorsOf(withVisit([FORMER], { visitor: BEN, at: 2, candidates: [] }))).toEqual([BEN]);
});

it('doesn’t count a candidate as a visitor', () => {
  expect(lastVisitorsOf(withVisit([], { visitor: RITA, at: 2, candidates: [BEN] }))).toEqual([RITA]);
});
