import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { checkDefinition, checkParts } from '../../../src/approvals/definition/check-definition';
import { exportDefinition, parseStored, toStored } from '../../../src/approvals/definition/definition-codec';
import { parseDraft, readableParts } from '../../../src/approvals/schema/definition-draft';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { loadWorkingTime, type WorkingTime } from '../../../src/base/time/calendar';
import { draft, draftStep, someDraft } from '../definition/drafts';

let zones: WorkingTime;
beforeAll(async () => {
  zones = await loadWorkingTime();
});

const throughJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
const exported = () => ({ ...exportDefinition(draft()) });

function faultsOf(value: unknown) {
  const parsed = parseDraft(value);
  return parsed.ok ? [] : parsed.error;
}

describe('any valid draft', () => {
  it('passes the check', async () => {
    await fc.assert(
      fc.property(someDraft, (each) => {
        expect(checkDefinition(each, zones)).toEqual({ ok: true, value: true });
      }),
    );
  });

  it('survives export and import', async () => {
    await fc.assert(
      fc.property(someDraft, (each) => {
        expect(parseDraft(throughJson(exportDefinition(each)))).toStrictEqual({ ok: true, value: each });
      }),
    );
  });

  it('survives storage', async () => {
    await fc.assert(
      fc.property(someDraft, fc.constantFrom('active', 'archived'), (each, state) => {
        const definition = { ...each, id: toDefinitionId('def-1'), version: 7, owner: toAccountId('ada') };
        expect(parseStored(throughJson(toStored(definition, state)))).toStrictEqual({ definition, state });
      }),
    );
  });
});

describe('an export', () => {
  it('contains no site-specific data', () => {
    const definition = { ...draft(), id: toDefinitionId('def-1'), version: 7, owner: toAccountId('ada') };

    expect(exportDefinition(definition)).toEqual({ baton: 'approval-definition', format: 1, ...draft() });
  });
});

describe('a draft', () => {
  it('gets default values for omitted settings', () => {
    const short = {
      name: 'Change',
      steps: [{ name: 'Review', asks: { type: 'user', people: ['ada'] }, quorum: { type: 'all' } }],
    };

    expect(parseDraft(short)).toStrictEqual({ ok: true, value: draft() });
  });

  it('gets default values in votes and deadlines', () => {
    const step = {
      ...draftStep(),
      vote: { options: [{ name: 'Yes' }, { name: 'No', rejects: true }] },
      deadline: { dueInMinutes: 60 },
    };

    expect(parseDraft({ ...draft(), steps: [step] })).toStrictEqual({
      ok: true,
      value: draft({
        steps: [
          draftStep({
            vote: {
              options: [
                { name: 'Yes', rejects: false },
                { name: 'No', rejects: true },
              ],
              choice: 'single',
              tie: 'deadlock',
            },
            deadline: { dueInMinutes: 60, remindBeforeMinutes: [], escalate: [], onExpiry: 'expire' },
          }),
        ],
      }),
    });
  });

  it('keeps its ID', () => {
    expect(parseDraft({ ...draft(), id: 'def-1' })).toMatchObject({ ok: true, value: { id: 'def-1' } });
  });
});

describe('a fault', () => {
  const withStep = (more: object) => ({ ...draft(), steps: [draftStep(), { ...draftStep(), ...more }] });

  it.each<[string, string, unknown]>([
    ['value', 'must be names and values in { }', 'Change'],
    ['value', 'must be names and values in { }', null],
    ['baton', 'must be approval-definition', { ...exported(), baton: 'rule' }],
    ['format', 'must be the number 1', { ...exported(), format: 2 }],
    ['name', 'is missing', { ...draft(), name: undefined }],
    ['colour', 'is not known here', { ...draft(), colour: 'red' }],
    ['steps[1].approvers', 'is not known here', withStep({ approvers: [] })],
    [`${'x'.repeat(50)}…`, 'is not known here', { ...draft(), ['x'.repeat(300)]: 1 }],
    ['steps[1].quorum.pass', 'is not known here', withStep({ quorum: { type: 'any', pass: 2 } })],
    [
      'steps[1].quorum.rules[0].fail',
      'is not known here',
      withStep({ quorum: { type: 'any-of', rules: [{ type: 'any', fail: 1 }] } }),
    ],
    [
      'steps[1].quorum.rules[0].type',
      'must be one of all, any, all-responded, number, percent, named',
      withStep({ quorum: { type: 'any-of', rules: [{ type: 'any-of', rules: [] }] } }),
    ],
    [
      'steps[1].asks.type',
      'must be one of user, group, manager, field, role, space-permission, chosen, page-owner, external, table',
      withStep({ asks: { type: 'robot' } }),
    ],
    ['steps[1].asks.people[1]', 'must be text in quotes', withStep({ asks: { type: 'user', people: ['a', 7] } })],
    ['steps[1].quorum.pass', 'must be a number', withStep({ quorum: { type: 'number', pass: '2' } })],
    [
      'terms.changes.onChange',
      'must be one of ignore, tell, mark, ask-again',
      { ...draft(), terms: { changes: { onChange: 'shout' } } },
    ],
    ['terms.undo', 'is not known here', { ...draft(), terms: { undo: 5 } }],
    ['startWhen.of', 'is missing', { ...draft(), startWhen: { op: 'not' } }],
  ])('is reported when %s %s', (field, problem, value) => {
    expect(faultsOf(value)).toEqual([{ field, problem }]);
  });

  it('is reported together with all other faults', () => {
    const faults = faultsOf({ ...withStep({ asks: { type: 'user' }, comment: 'loud' }), colour: 'red', format: 3 });

    expect(faults.map(({ field }) => field).sort()).toEqual([
      'colour',
      'format',
      'steps[1].asks.people',
      'steps[1].comment',
    ]);
  });

  it('is reported for a deeply nested condition', () => {
    let startWhen: object = { op: 'exists', fact: 'label' };
    for (let depth = 1; depth < 100_000; depth += 1) startWhen = { op: 'not', of: startWhen };

    expect(faultsOf({ ...draft(), startWhen })).toEqual([
      { field: 'startWhen.of.of.of.of.of', problem: 'must be nested at most 5 deep' },
    ]);
  });
});

describe('an invalid draft', () => {
  const alsoWrong = (written: unknown) => checkParts(readableParts(written), zones).map(({ field }) => field);
  const step = { ...draftStep(), name: '', quorum: { type: 'percent', percent: 300 } };

  it('still has its readable parts checked', () => {
    const written = { ...draft(), name: '', steps: [{ ...step, comment: 'loud' }, step], terms: { undoMinutes: 90 } };

    expect(faultsOf(written).map(({ field }) => field)).toEqual(['steps[0].comment']);
    expect(alsoWrong(written)).toEqual(['name', 'steps[1].name', 'steps[1].quorum.percent', 'terms.undoMinutes']);
  });

  it('is still checked if it has misspelled members', () => {
    expect(alsoWrong({ ...draft(), colour: 'red', steps: [{ ...step, qourum: 1 }] })).toEqual([
      'steps[0].name',
      'steps[0].quorum.percent',
    ]);
  });

  it.each([['text'], [null], [[]], [{ steps: 7 }], [{ steps: [null] }]])(
    'has no further faults if it is %j',
    (written) => {
      expect(alsoWrong(written)).toEqual([]);
    },
  );

  it('gets at most 100 faults listed, plus a note that there are more', () => {
    const unknown = Object.fromEntries(Array.from({ length: 5_000 }, (_, index) => [`colour${index}`, 'red']));
    const faults = faultsOf({ ...draft(), ...unknown });

    expect(faults).toHaveLength(101);
    expect(faults.at(-1)).toEqual({ field: 'value', problem: 'has more problems than these' });
  });

  it('reports only that there are too many steps if it has 10,000 invalid steps', () => {
    const steps = Array.from({ length: 10_000 }, () => ({ name: 7 }));

    expect(faultsOf({ ...draft(), steps })).toEqual([{ field: 'steps', problem: 'must have at most 50 steps' }]);
  });

  it('is checked without an exception even if it is deeply nested', () => {
    let startWhen: object = { op: 'exists', fact: 'label' };
    for (let depth = 1; depth < 100_000; depth += 1) startWhen = { op: 'not', of: startWhen };

    expect(alsoWrong({ ...draft(), name: '', startWhen })).toEqual(['name']);
  });
});
