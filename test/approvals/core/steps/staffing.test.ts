import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StepExclusion } from '../../../../src/approvals/core/definition';
import { MAX_LISTED_INACTIVE, type StaffingContext, staffingOf } from '../../../../src/approvals/core/steps/staffing';
import { type PersonId, toDefinitionId } from '../../../../src/base/shared/brand';
import { delegations, rule } from '../../../site/people/given-delegations';
import { ADA, BEN, CLEO, crowd, DAY_MS, EVE, HOUR_MS, OLGA, RITA } from '../../../support/builders';
import { START } from '../../../support/fake-ports';

const DEFINITION = toDefinitionId('def-1');

const contextWith = (more: Partial<StaffingContext> = {}): StaffingContext => ({
  exclude: [],
  requester: RITA,
  involved: {},
  delegations: new Map(),
  definition: DEFINITION,
  at: START,
  room: 100,
  ...more,
});

const active = (...ids: readonly PersonId[]) => ids.map((id) => ({ id, active: true }));
const idsOf = (people: readonly { readonly id: PersonId }[]) => people.map(({ id }) => id);

describe('staffingOf', () => {
  it('selects each person found once, in order', () => {
    const staffing = staffingOf({ people: active(CLEO, ADA, CLEO, EVE, ADA) }, contextWith());

    expect(staffing).toEqual({ people: [CLEO, ADA, EVE].map((id) => ({ id, delegates: [] })), excluded: [] });
  });

  it.each<[string, readonly StepExclusion[], Partial<StaffingContext>, StepExclusion]>([
    ['the requester', ['requester'], { requester: ADA }, 'requester'],
    ['the assignee', ['assignee'], { involved: { assignee: ADA } }, 'assignee'],
    ['the reporter', ['reporter'], { involved: { reporter: ADA } }, 'reporter'],
    ['the last editor', ['last-editor'], { involved: { 'last-editor': ADA } }, 'last-editor'],
    [
      'a person with two roles, giving the first as the reason,',
      ['assignee', 'requester'],
      { requester: ADA, involved: { assignee: ADA } },
      'assignee',
    ],
  ])('excludes %s if the definition says so', (_name, exclude, more, because) => {
    const staffing = staffingOf({ people: active(ADA, BEN) }, contextWith({ exclude, ...more }));

    expect(idsOf(staffing.people)).toEqual([BEN]);
    expect(staffing.excluded).toEqual([{ id: ADA, because }]);
  });

  it('selects everyone involved if the definition excludes no one', () => {
    const involved = { assignee: ADA, reporter: BEN, 'last-editor': CLEO };

    expect(idsOf(staffingOf({ people: active(ADA, BEN, CLEO) }, contextWith({ involved })).people)).toEqual([
      ADA,
      BEN,
      CLEO,
    ]);
  });

  it('leaves out inactive accounts and lists them', () => {
    const staffing = staffingOf({ people: [{ id: ADA, active: false }, ...active(BEN)] }, contextWith());

    expect(idsOf(staffing.people)).toEqual([BEN]);
    expect(staffing.excluded).toEqual([{ id: ADA, because: 'inactive' }]);
  });

  it('limits the number of inactive accounts listed, but always lists excluded people', () => {
    const gone = crowd(MAX_LISTED_INACTIVE + 40).map((id) => ({ id, active: false }));

    const { excluded } = staffingOf(
      { people: [...gone, ...active(RITA, ADA)] },
      contextWith({ exclude: ['requester'] }),
    );

    expect(excluded).toHaveLength(MAX_LISTED_INACTIVE + 1);
    expect(excluded.at(-1)).toEqual({ id: RITA, because: 'requester' });
  });

  it('lists an inactive moderator', () => {
    const { excluded } = staffingOf({ people: active(ADA) }, contextWith({ inactiveModerator: OLGA }));

    expect(excluded).toEqual([{ id: OLGA, because: 'inactive' }]);
  });

  it('reports a problem if no one was found', () => {
    expect(staffingOf({ people: [] }, contextWith())).toEqual({ people: [], excluded: [], problem: 'nobody-to-ask' });
  });

  it('reports a problem if everyone found is inactive or excluded', () => {
    const people = [{ id: ADA, active: false }, ...active(RITA)];

    expect(staffingOf({ people }, contextWith({ exclude: ['requester'] }))).toMatchObject({
      people: [],
      problem: 'nobody-active',
    });
  });

  it.each([
    ['all if they just fit', 3, undefined, 3],
    ['none if there is one too many', 2, 'too-many-people', 0],
    ['none if there is no room', 0, 'too-many-people', 0],
  ])('selects all approvers or none: %s', (_name, room, problem, asked) => {
    const staffing = staffingOf({ people: active(...crowd(3)) }, contextWith({ room }));

    expect(staffing.problem).toBe(problem);
    expect(staffing.people).toHaveLength(asked);
  });

  it('counts only selected approvers against the limit', () => {
    const people = [...active(RITA, ADA), { id: BEN, active: false }];

    expect(staffingOf({ people }, contextWith({ exclude: ['requester'], room: 1 })).problem).toBeUndefined();
  });
});

describe('delegates', () => {
  const until = START + DAY_MS;

  it('are listed with the end of the delegation', () => {
    const given = delegations([rule(ADA, [CLEO, EVE], { until })]);

    const [ada] = staffingOf({ people: active(ADA) }, contextWith({ delegations: given })).people;

    expect(ada?.delegates).toEqual([
      { id: CLEO, until },
      { id: EVE, until },
    ]);
  });

  it.each<[string, Partial<StaffingContext>, readonly PersonId[]]>([
    ['is excluded by the definition', { exclude: ['requester'], requester: CLEO }, [ADA]],
    ['is excluded as the last editor', { exclude: ['last-editor'], involved: { 'last-editor': CLEO } }, [ADA]],
    ['is an approver of the step', {}, [ADA, CLEO]],
    ['has a delegation that has ended', { at: until }, [ADA]],
    ['has a delegation that has not started', { at: START - HOUR_MS }, [ADA]],
    ['has a delegation for another definition', { definition: toDefinitionId('def-2') }, [ADA]],
  ])('do not include a person who %s', (_name, more, people) => {
    const given = delegations([rule(ADA, [CLEO], { until, definitions: [DEFINITION] })]);

    const [ada] = staffingOf({ people: active(...people) }, contextWith({ delegations: given, ...more })).people;

    expect(ada).toEqual({ id: ADA, delegates: [] });
  });

  it('can be away themselves, but do not pass the delegation on', () => {
    const given = delegations([rule(ADA, [BEN]), rule(BEN, [CLEO])]);

    const { people } = staffingOf({ people: active(ADA) }, contextWith({ delegations: given }));

    expect(people.map(({ delegates }) => idsOf(delegates))).toEqual([[BEN]]);
  });

  it('do not include the approver', () => {
    const given = delegations([rule(ADA, [ADA, CLEO])]);

    const [ada] = staffingOf({ people: active(ADA) }, contextWith({ delegations: given })).people;

    expect(ada?.delegates.map(({ id }) => id)).toEqual([CLEO]);
  });
});

describe('staffingOf with any people and delegations', () => {
  const all = [...crowd(6), EVE, OLGA];
  const somePerson = fc.constantFrom(...all);
  const anAccount = fc.constantFrom(...crowd(6), OLGA);
  const someFound = fc.array(fc.record({ id: somePerson, active: fc.boolean() }), { maxLength: 12 });
  const someRules = fc.array(
    fc.tuple(somePerson, fc.array(somePerson, { maxLength: 4 })).map(([person, to]) => rule(person, to)),
    { maxLength: 8 },
  );
  const someAround = fc
    .record({
      exclude: fc.subarray<StepExclusion>(['requester', 'assignee', 'reporter', 'last-editor']),
      requester: anAccount,
      involved: fc.record({ assignee: anAccount, reporter: anAccount, 'last-editor': anAccount }, { requiredKeys: [] }),
      delegations: someRules.map(delegations),
      room: fc.integer({ min: 0, max: 8 }),
    })
    .map(contextWith);

  it('never selects excluded people as approvers or delegates, and gives each person one role', async () => {
    await fc.assert(
      fc.property(someFound, someAround, (people, about) => {
        const staffing = staffingOf({ people }, about);
        const ineligible: readonly (PersonId | undefined)[] = about.exclude
          .filter((each) => each !== 'earlier-deciders')
          .map((each) => (each === 'requester' ? about.requester : about.involved[each]));
        const asked = idsOf(staffing.people);
        const named = [...asked, ...staffing.people.flatMap(({ delegates }) => idsOf(delegates))];

        expect(named.filter((id) => ineligible.includes(id))).toEqual([]);
        expect(new Set(asked).size).toBe(asked.length);
        for (const { delegates } of staffing.people) {
          expect(idsOf(delegates).filter((id) => asked.includes(id))).toEqual([]);
        }
      }),
    );
  });

  it('selects or excludes each person found, unless there are too many', async () => {
    await fc.assert(
      fc.property(someFound, someAround, (people, about) => {
        const staffing = staffingOf({ people }, about);
        const accounted = new Set([...idsOf(staffing.people), ...idsOf(staffing.excluded)]);
        const missing = people.filter(({ id }) => !accounted.has(id));

        expect(staffing.problem === undefined).toBe(staffing.people.length > 0);
        expect(missing.length > 0).toBe(staffing.problem === 'too-many-people');
        expect(staffing.people.length).toBeLessThanOrEqual(about.room);
      }),
    );
  });
});
