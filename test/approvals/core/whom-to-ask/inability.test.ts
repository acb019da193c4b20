import { expect, it } from 'vitest';
import { canAnyoneActFor, type Inability, inabilityOf } from '../../../../src/approvals/core/whom-to-ask/inability';
import { type PersonId, toExternalId } from '../../../../src/base/shared/brand';
import { ADA, BEN, CLEO } from '../../../support/builders';
import { approver } from '../../../support/running-approvals';

const ADDRESS = toExternalId('pat@agency.example');
const delegates = [{ id: BEN, until: 20 }];

type Role = { readonly person: PersonId; readonly holder: PersonId; readonly seats: readonly object[] };
const ROLES = {
  approver: { person: ADA, holder: ADA, seats: [approver(ADA)] },
  outsider: { person: ADA, holder: ADA, seats: [approver(ADA, { outside: true })] },
  delegate: { person: BEN, holder: ADA, seats: [approver(ADA, { delegates })] },
  moderator: { person: ADA, holder: ADA, seats: [] },
  address: { person: ADDRESS, holder: ADDRESS, seats: [approver(ADDRESS, { outside: true })] },
} satisfies Record<string, Role>;

type Case = { given(role: Role): { approval?: object; step?: object }; stops: readonly (keyof typeof ROLES)[] };
/** A lookup checks only accounts. */
const lacking = (id: PersonId) => ({ withoutAccess: id === ADDRESS ? [] : [id] });

const CASES: Record<Inability, Case> = {
  away: {
    given: ({ person }) => ({ approval: { away: [{ id: person, until: 20 }] } }),
    stops: ['approver', 'outsider', 'delegate', 'moderator', 'address'],
  },
  'no-access': { given: ({ person }) => ({ step: lacking(person) }), stops: ['approver', 'delegate', 'moderator'] },
  'shut-out': {
    given: (role) => ({
      approval: { sharing: { isStopped: true } },
      step: role === ROLES.outsider ? lacking(role.person) : {},
    }),
    stops: ['outsider', 'address'],
  },
  'approver-without-access': {
    given: ({ person, holder }) => ({ step: lacking(person === holder ? CLEO : holder) }),
    stops: ['delegate'],
  },
  'vote-used': {
    given: ({ seats, person }) => ({ step: { approvers: [...seats, { id: CLEO, decision: { by: person } }] } }),
    stops: ['delegate'],
  },
  'cannot-close-vote': {
    given: ({ seats }) => ({ step: { approvers: seats.map((seat) => ({ ...seat, decision: { kind: 'vote' } })) } }),
    stops: ['delegate'],
  },
};

it.each(Object.entries(CASES))('says whom the reason %s stops', (reason, { given, stops }) => {
  const found = Object.entries(ROLES).flatMap(([name, role]) => {
    const { approval = {}, step } = given(role);
    const inability = inabilityOf(approval, { approvers: role.seats, ...step }, role.person, role.holder);
    return inability === undefined ? [] : [[name, inability]];
  });

  expect(found).toEqual(stops.map((name) => [name, reason]));
});

it('finds someone to act for an absent approver only while a delegate is able to', () => {
  const approval = { away: [{ id: ADA, until: 20 }] };
  const step = { approvers: ROLES.delegate.seats, staffedAt: 10 };

  expect(canAnyoneActFor(approval, step, ADA)).toBe(true);
  expect(canAnyoneActFor(approval, { ...step, withoutAccess: [BEN] }, ADA)).toBe(false);
  expect(canAnyoneActFor(approval, { ...step, staffedAt: 20 }, ADA)).toBe(false);
});
