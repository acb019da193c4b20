import { describe, expect, it } from 'vitest';
import { MORE_FIELDS } from '../../../../sandbox/world/fields';
import { keepAfterUndo } from '../../../../src/approvals/core/commands/conditions/drop-steps';
import { condition } from '../../../../src/site/subjects/conditions/condition-schema';
import { isNeeded } from '../../../../src/site/subjects/core/doubts';
import { toWorkItemState } from '../../../../src/site/subjects/reading/work-item';
import { ADA, ALL, ANY, BEN, CLEO, decision, definition, RITA, terms, userStep } from '../../../support/builders';
import { asker, resubmission, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { replayed, startedApproval } from '../../../support/running-approvals';

const content = { parts: {}, names: { amount: 'Amount', other: 'Amount', fee: 'Fee', team: 'Team' } };
const LARGE = { op: 'at-least', fact: 'field:amount', value: 5_000 };
const SALES = { op: 'is', fact: 'field:team', values: ['Sales'] };
const all = (...of) => ({ op: 'all', of });
const any = (...of) => ({ op: 'any', of });
const factsOf = (values) => Object.fromEntries(Object.entries(values).map(([id, text]) => [`field:${id}`, [text]]));
const read = (values) => ['sync-conditions', 'drop-steps'].map((type) => ({ type, facts: factsOf(values), content }));
const inFinance = (command) => ({ ...command, step: 1 });
const states = ({ next }) => next.steps.map(({ status }) => status);

const MANAGER = userStep([ADA], ALL, 'Manager');
const finance = (when) => ({ ...userStep([BEN, CLEO], ALL, 'Finance'), when });
const begin = (steps, values) => startedApproval(definition({ steps }), { facts: factsOf(values), content });
const play = (when, values, ...commands) => replayed(begin([MANAGER, finance(when)], values), commands.flat());

describe('an empty field', () => {
  const operators = [...condition._zod.innerType._zod.propValues.op].filter(
    (op) => !['all', 'any', 'not'].includes(op),
  );
  /** Says whether an empty field asks the step. A new operator fails here until it has a line. */
  const ASKS = {
    is: (isQuantity) => isQuantity,
    contains: (isQuantity) => isQuantity,
    exists: () => false,
    'at-least': () => true,
    above: () => true,
    below: () => true,
  };

  it.each(Object.values(MORE_FIELDS))('asks a step that compares it as a number or a date: $name', ({ id, schema }) => {
    const { facts } = toWorkItemState({ id: '1', key: 'SHOP-1', fields: { [id]: null }, schema: { [id]: schema } }, '');
    const isQuantity = ['number', 'date', 'datetime'].includes(schema.type);

    const asked = operators.filter((op) => isNeeded({ op, fact: `field:${id}`, values: ['1'], value: 1 }, facts));

    expect(asked).toEqual(operators.filter((op) => ASKS[op](isQuantity)));
  });

  it.each([
    ['also demands a value', all({ op: 'exists', fact: LARGE.fact }, LARGE), {}],
    ['fails for another reason', all(LARGE, SALES), { team: 'HR' }],
    ['also tests its filled namesake', any(LARGE, { ...LARGE, fact: 'field:other' }), { other: '40' }],
  ])('leaves out a step whose condition %s', (_, when, values) => {
    expect(states(play(when, values, read(values)))).toEqual(['open', 'left-out']);
  });

  it('asks no step on a page, which has no such field', () => {
    expect(isNeeded(LARGE, { space: ['POL'] })).toBe(false);
  });

  it.each([
    ['the amount is removed', LARGE, { amount: '40' }, {}],
    ['the rest of the condition comes true', all(LARGE, SALES), { team: 'HR' }, { team: 'Sales' }],
  ])('adds the step, or outdates the approval, once %s', (_, when, before, after) => {
    expect(states(play(when, before, read(after)))).toEqual(['open', 'waiting']);
    expect(play(when, before, decision(ADA), read(after), read(after)).next.missingSteps).toEqual([1]);
    expect(play(when, before, decision(ADA), read(after), read(before)).next.missingSteps).toBeUndefined();
  });

  describe.each([
    ['0.9', { leftOut: [{ step: 1, emptyParts: ['amount'] }] }],
    ['0.5', {}],
  ])('that left a step out in version %s', (_, members) => {
    const fields = { atStart: [{ part: 'amount', name: 'Amount', text: '' }], kept: {}, ...members };
    const older = (...commands) => ({ next: { ...play(LARGE, { amount: '1' }, commands).next, fields }, events: [] });

    it('adds none to an open approval, and outdates no approved one', () => {
      expect(states(replayed(older(), [...read({}), ...read({})]))).toEqual(['open', 'left-out']);
      expect(replayed(older(decision(ADA)), read({})).next.outdatedAt).toBeUndefined();
    });

    it('still needs the step for a large amount', () => {
      expect(replayed(older(decision(ADA)), read({ amount: '9000' })).next.missingSteps).toEqual([1]);
    });
  });
});

describe('a step that is asked for an empty amount', () => {
  const small = read({ amount: '500' });

  it('leaves for a small one, whether it waits or is open', () => {
    expect(states(play(LARGE, {}, small))).toEqual(['open', 'left-out']);
    expect(play(LARGE, {}, decision(ADA), inFinance(decision(BEN)), small).next.status).toBe('approved');
  });

  it('stays for a large one, also if that is lowered later', () => {
    expect(states(play(LARGE, {}, read({ amount: '9000' }), small))).toEqual(['open', 'waiting']);
  });

  it('stays for a text that is no number', () => {
    expect(play(LARGE, {}, read({ amount: '80k' })).next.unchecked).toMatchObject([{ because: 'not-a-number' }]);
  });

  it('leaves only when all the numbers have arrived', () => {
    const either = any(LARGE, { ...LARGE, fact: 'field:fee' });

    expect(play(either, {}, small).next.unchecked).toMatchObject([{ part: 'fee', because: 'empty' }]);
    expect(states(play(either, {}, small, read({ amount: '500', fee: '5' })))).toEqual(['open', 'left-out']);
  });

  it.each(['reject', 'request-changes'])('stays after the decision %s', (kind) => {
    const steps = [MANAGER, { ...finance(LARGE), quorum: { type: 'all-responded' } }];
    const objection = { ...inFinance(decision(BEN, kind)), comment: 'Too vague' };

    const { next } = replayed(begin(steps, {}), [decision(ADA), objection, ...small]);

    expect([next.status, next.steps[1].approvers[0].decision?.kind]).toEqual(['pending', kind]);
  });

  it('stays after a request for changes whose maker has approved since', () => {
    const sentBack = [
      { ...decision(BEN, 'request-changes'), comment: 'Too vague' },
      resubmission(asker(RITA), content),
    ];

    const replay = replayed(begin([finance(LARGE), MANAGER], {}), [...sentBack, decision(BEN), ...small]);

    expect(replay.answers.slice(0, 3)).toEqual(['accepted', 'accepted', 'accepted']);
    expect(states(replay)).toEqual(['open', 'waiting']);
  });

  it.each([
    ['stays after an undo at which Baton couldn’t read the amount', undefined, ['open', 'waiting']],
    ['still leaves after an undo at which the amount was empty', { facts: {}, content }, ['left-out', 'open']],
  ])('%s', (_, source, expected) => {
    const steps = [{ ...finance(LARGE), quorum: ANY }, MANAGER];
    const started = startedApproval(definition({ steps, terms: terms({ undoMinutes: 10 }) }), { facts: {}, content });
    const undone = replayed(started, [decision(BEN), withdrawal(BEN)]).next;

    expect(states(replayed(keepAfterUndo(undone, 0, source), small))).toEqual(expected);
  });

  it('stays while the approval is outdated', () => {
    const outdated = { next: { ...play(LARGE, {}, decision(ADA)).next, outdatedAt: START }, events: [] };

    expect(states(replayed(outdated, small.slice(1)))).toEqual(['approved', 'open']);
  });

  it('has no decision from before if it joins again', () => {
    const commands = [decision(BEN), ...small, ...read({ amount: '9000' })];

    const [{ status, approvers }] = replayed(begin([finance(LARGE), MANAGER], {}), commands).next.steps;

    expect(status).not.toBe('left-out');
    expect(approvers.map(({ decision, round }) => [decision, round > 0])).toEqual([
      [undefined, true],
      [undefined, true],
    ]);
  });

  it('notes the other empty field that would have kept it', () => {
    expect(play(any(LARGE, SALES), {}, small).next.fields.leftOut).toEqual([{ step: 1, emptyParts: ['team'] }]);
  });

  it('stays if no other step would be left to decide', () => {
    expect(states(replayed(begin([finance(LARGE)], {}), small))).toEqual(['open']);
  });

  it('keeps its approval', () => {
    const approved = [decision(BEN), decision(CLEO)];

    expect(states(replayed(begin([finance(LARGE), MANAGER], {}), [...approved, ...small]))).toEqual([
      'approved',
      'open',
    ]);
  });
});
