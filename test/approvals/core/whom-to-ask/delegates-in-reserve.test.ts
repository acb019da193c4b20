import { describe, expect, it } from 'vitest';
import type { Quorum, StepDefinition } from '../../../../src/approvals/core/definition';
import { currentApprovers, LOOKUP_DUE } from '../../../../src/approvals/core/steps/steps';
import type { PersonId } from '../../../../src/base/shared/brand';
import { NEVER } from '../../../../src/base/time/instant';
import { ADA, ALL, ANY, BEN, CLEO, deadline, decision, OLGA, userStep, vote } from '../../../support/builders';
import { ADMIN, addition, delegate, inactive, inStep, reassignment, staffing } from '../../../support/commands';
import { type Dated, lastAnswer, played } from '../../../support/running-approvals';

/** Ben stands in for Olga in the first step. The second asks him, Ada, and Cleo. */
const FINANCE = [BEN, ADA, CLEO];
const FOR_OLGA = staffing([[OLGA, delegate(BEN)]]);
const LOOKUP = staffing(FINANCE, { step: 1 });
const TWO: Quorum = { type: 'number', pass: 2 };

const afterBen = (second: StepDefinition, ...commands: readonly Dated[]) =>
  played([userStep([OLGA]), second], FOR_OLGA, decision(BEN), LOOKUP, ...commands);
const askedIn = ({ next }: ReturnType<typeof played>) => currentApprovers(next.steps[1]).map(({ id }) => id);

describe('a person who has approved a step as a delegate', () => {
  it.each<Quorum>([ANY, TWO, { type: 'any-of', rules: [TWO, { type: 'named', people: [ADA] }] }])(
    'is left out of a later one with the quorum %j',
    (quorum) => {
      const replay = afterBen(userStep(FINANCE, quorum));

      expect(askedIn(replay)).toEqual([ADA, CLEO]);
      expect(replay.events.filter((event) => 'asked' in event && event.asked?.includes(BEN))).toEqual([]);
    },
  );

  it.each<[string, Partial<StepDefinition>]>([
    ['needs everyone', { quorum: ALL }],
    ['needs a percentage', { quorum: { type: 'percent', percent: 30 } }],
    ['needs every answer', { quorum: { type: 'all-responded' } }],
    ['needs all three approvals', { quorum: { type: 'number', pass: 3 } }],
    ['one rejection can fail', { quorum: { ...ANY, fail: 1 } }],
    ['names them in its quorum', { quorum: { type: 'any-of', rules: [TWO, { type: 'named', people: [BEN] }] } }],
    ['is a vote', { vote: vote() }],
    ['escalates to them', { deadline: deadline({ escalate: [{ afterMinutes: 60, to: BEN }] }) }],
  ])('is still asked in a step that %s', (_name, more) => {
    expect(askedIn(afterBen({ ...userStep(FINANCE, ANY), ...more }))).toEqual(FINANCE);
  });

  it('is told why they can’t decide there', () => {
    const steps = [userStep([OLGA]), userStep(FINANCE, ANY)];

    expect(lastAnswer(steps, FOR_OLGA, decision(BEN), LOOKUP, inStep(1, decision(BEN)))).toBe('decided-other-step');
  });

  it('is asked once the others have abstained, and the step is never stuck', () => {
    const abstentions = [decision(ADA, 'abstain'), decision(CLEO, 'abstain')];
    expect(afterBen(userStep(FINANCE, ANY), ...abstentions).next.steps[1]).toMatchObject({ staffedAt: LOOKUP_DUE });

    const { next, events } = afterBen(userStep(FINANCE, ANY), ...abstentions, LOOKUP, decision(BEN));

    expect(next.status).toBe('approved');
    expect(events.map(({ type }) => type)).not.toContain('step.deadlocked');
  });

  it('is asked once too few others are active', () => {
    const withoutAda = staffing([BEN, CLEO], { step: 1, excluded: [inactive(ADA)] });

    expect(askedIn(afterBen(userStep(FINANCE, TWO), withoutAda)).toSorted()).toEqual([BEN, CLEO]);
  });

  const away = (...people: readonly PersonId[]) => ({ away: people.map((id) => ({ id, until: NEVER })) });
  const lookupWith = (found: object) => ({ ...LOOKUP, staffing: { ...LOOKUP.staffing, ...found } });

  it.each([
    ['are away', away(ADA, CLEO), true],
    ['have no access', { withoutAccess: [ADA, CLEO] }, true],
    ['are away or have no access', { ...away(ADA), withoutAccess: [CLEO] }, true],
    ['include one who can answer', away(ADA), false],
  ])('is asked or not while the others %s', (_name, found, isAsked) => {
    expect(askedIn(afterBen(userStep(FINANCE, ANY), lookupWith(found))).includes(BEN)).toBe(isAsked);
  });

  it.each(['abstain', 'reject'] as const)('is asked once the only colleague at work chose to %s', (kind) => {
    const commands = [lookupWith(away(CLEO)), decision(ADA, kind)];

    expect(afterBen(userStep(FINANCE, ANY), ...commands).next.steps[1]).toMatchObject({ staffedAt: LOOKUP_DUE });
    expect(askedIn(afterBen(userStep(FINANCE, ANY), ...commands, lookupWith(away(CLEO))))).toContain(BEN);
  });

  it('leaves no empty seat once the others are back', () => {
    const steps = [userStep([OLGA]), userStep(FINANCE, ANY)];
    const back = [FOR_OLGA, decision(BEN), lookupWith(away(ADA, CLEO)), LOOKUP];

    expect(askedIn(played(steps, ...back))).toEqual([ADA, CLEO]);
    expect(played(steps, ...back, decision(ADA, 'reject'), decision(CLEO, 'reject')).next.status).toBe('rejected');
  });

  it.each([reassignment(ADA, BEN, ADMIN, 1), addition(BEN, ADMIN, 1)])('can get a seat through $type', (command) => {
    expect(afterBen(userStep(FINANCE, ANY), command, decision(BEN)).next.status).toBe('approved');
    expect(afterBen(userStep(FINANCE, ANY), command, LOOKUP, decision(BEN)).next.status).toBe('approved');
  });

  it('isn’t asked to overrule the others', () => {
    expect(afterBen(userStep(FINANCE, ANY), decision(ADA, 'reject'), decision(CLEO, 'reject')).next.status).toBe(
      'rejected',
    );
  });

  it('keeps a place that an admin has given them', () => {
    const steps = [userStep([OLGA]), userStep([ADA], ANY)];
    const lookup = staffing([ADA, BEN], { step: 1 });

    expect(askedIn(played(steps, FOR_OLGA, decision(BEN), addition(BEN, ADMIN, 1), lookup))).toEqual([ADA, BEN]);
  });
});

it('is still asked after rejecting as a delegate', () => {
  const steps = [userStep([OLGA, ADA], ANY), userStep(FINANCE, ANY)];
  const first = [staffing([[OLGA, delegate(BEN)], ADA]), decision(BEN, 'reject'), decision(ADA)];

  expect(askedIn(played(steps, ...first, LOOKUP))).toEqual(FINANCE);
});

it.each<[string, StepDefinition, string]>([
  ['only them', userStep([BEN]), 'step-not-open'],
  ['them by name', userStep(FINANCE, { type: 'named', people: [BEN] }), 'step-not-open'],
  ['all three', userStep(FINANCE, { type: 'number', pass: 3 }), 'step-not-open'],
  ['any of three', userStep(FINANCE, ANY), 'accepted'],
])('a delegate’s approval, if a later step excludes earlier deciders and needs %s', (_name, second, answer) => {
  const steps = [userStep([OLGA]), { ...second, exclude: ['earlier-deciders'] as const }];

  expect(lastAnswer(steps, FOR_OLGA, decision(BEN))).toBe(answer);
});
