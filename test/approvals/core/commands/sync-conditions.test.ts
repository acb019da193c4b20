import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import { lacksConditions } from '../../../../src/approvals/core/commands/conditions/adopt-conditions';
import type { ChangePolicy, StepDefinition, Terms } from '../../../../src/approvals/core/definition';
import { currentFields, fieldsRevision } from '../../../../src/approvals/core/fields/fields';
import type { ApprovalTransition } from '../../../../src/approvals/core/transition';
import type { Condition } from '../../../../src/site/subjects/core/condition';
import type { Effect, SubjectFacts } from '../../../../src/site/subjects/core/model';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  fingerprint,
  terms,
  userStep,
} from '../../../support/builders';
import { observation, staffing, withdrawal } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { DEV, replayed, startedApproval, statusesOf } from '../../../support/running-approvals';

const LARGE: Condition = { op: 'at-least', fact: 'field:amount', value: 1000 };
const is = (fact: string, value: string): Condition => ({ op: 'is', fact, values: [value] });
const not = (of: Condition): Condition => ({ op: 'not', of });

const manager = userStep([ADA], ALL, 'Manager');
const finance = { ...userStep([BEN], ALL, 'Finance'), when: LARGE };
const director = userStep([CLEO], ALL, 'Director');
const board = userStep([DEV], ALL, 'Board');

const read = (facts: SubjectFacts): ApprovalCommand => ({
  type: 'sync-conditions',
  facts,
  content: { parts: facts.priority ? { priority: facts.priority.join() } : {} },
});
const amount = (value: number) => read({ 'field:amount': [String(value)] });
const [RAISE, LOWER] = [amount(50_000), amount(500)];
const [EDIT, RESTORE] = [observation(fingerprint({ summary: 'Other' })), observation(fingerprint())];
const policy = (onChange: ChangePolicy['onChange']) => ({ changes: changePolicy({ onChange }) });

const given =
  (steps: readonly StepDefinition[], more: Partial<Terms> = {}, facts: SubjectFacts = { 'field:amount': ['500'] }) =>
  (...commands: readonly ApprovalCommand[]) =>
    replayed(startedApproval(definition({ steps, terms: terms(more) }), { facts }), commands);

describe('a step that becomes needed', () => {
  it('waits for its turn', () => {
    const play = given([manager, finance]);
    expect(statusesOf(play(RAISE))).toEqual(['pending', 'open', 'waiting']);
    expect(statusesOf(play(RAISE, decision(ADA)))).toEqual(['pending', 'approved', 'open']);
  });

  it('is reached at once if its turn has come or passed', () => {
    const play = given([finance, finance, manager, { ...finance, together: true }, finance]);
    expect(statusesOf(play(RAISE))).toEqual(['pending', 'resolving', 'resolving', 'open', 'resolving', 'waiting']);
  });

  it('holds back later steps that have not been reached yet', () => {
    const play = given([finance, manager, director]);
    expect(statusesOf(play(RAISE, decision(ADA)))).toEqual(['pending', 'resolving', 'approved', 'waiting']);
  });

  it('stays in the approval even if its condition becomes false again', () => {
    expect(statusesOf(given([manager, finance])(RAISE, LOWER, decision(ADA)))).toEqual(['pending', 'approved', 'open']);
  });

  it('sends no early requests if the same edit restarts the approval', () => {
    const again = given([manager, finance, director], policy('ask-again'))(decision(ADA), RAISE, EDIT);
    expect(statusesOf(again)).toEqual(['pending', 'open', 'waiting', 'waiting']);
    expect(again.next.steps[1]?.approvers[0]?.round).toBe(0);
  });
});

describe('undoing a decision in a step that was added late', () => {
  const play = given([manager, finance, director, board], { undoMinutes: 10 });
  const joined = [decision(ADA), RAISE, staffing([BEN], { step: 1 })];

  it.each<[string, ApprovalCommand[], string]>([
    ['leaves a parallel step open', [decision(BEN)], 'open'],
    ['keeps a parallel step approved, and resets the step after it', [decision(CLEO), decision(BEN)], 'approved'],
    ['resumes a step that the undone rejection had cut short', [decision(BEN, 'reject')], 'open'],
    [
      'leaves a parallel step open if the decision was a request for changes',
      [decision(BEN, 'request-changes', 'Less.')],
      'open',
    ],
    [
      'resets later steps that had waited for the added step',
      [withdrawal(ADA), decision(ADA), decision(BEN)],
      'waiting',
    ],
  ])('%s', (_name, commands, status) => {
    const undone = play(...joined, ...commands, withdrawal(BEN));
    expect(new Set(undone.answers)).toEqual(new Set(['accepted']));
    expect(statusesOf(undone)).toEqual(['pending', 'approved', 'open', status, 'waiting']);
  });
});

describe('an approved approval', () => {
  it.each(['ignore', 'tell', 'mark', 'ask-again'] as const)(
    'is outdated while a newly required step is missing, with the policy "%s"',
    (onChange) => {
      const play = given([manager, finance], policy(onChange));
      expect(play(decision(ADA), RAISE).next).toMatchObject({
        status: 'approved',
        outdatedAt: START,
        missingSteps: [1],
      });
      expect(play(decision(ADA), RAISE, LOWER).next.outdatedAt).toBeUndefined();
    },
  );

  it.each<[string, ChangePolicy['onChange'], ApprovalCommand[], number | undefined]>([
    ['stays outdated if only the content is restored', 'mark', [RESTORE], START],
    ['stays outdated if only the field is restored', 'mark', [LOWER], START],
    ['is up to date once both the content and the field are restored', 'mark', [RESTORE, LOWER], undefined],
    ['is up to date once the field is restored if the policy is "tell"', 'tell', [LOWER], undefined],
  ])('%s', (_name, onChange, commands, outdatedAt) => {
    const { next } = given([manager, finance], policy(onChange))(decision(ADA), RAISE, EDIT, ...commands);
    expect(next.outdatedAt).toBe(outdatedAt);
  });

  it('adds the missing step after an undo', () => {
    const undone = given([manager, finance], { undoMinutes: 10 })(decision(ADA), RAISE, withdrawal(ADA), RAISE);
    expect(statusesOf(undone)).toEqual(['pending', 'open', 'waiting']);
    expect(undone.next.outdatedAt).toBeUndefined();
  });

  const onApproved: Effect[] = [
    { type: 'add-label', label: 'Signed' },
    { type: 'set-field', field: 'priority', value: 'High' },
  ];
  it.each<[string, Condition, SubjectFacts, SubjectFacts, boolean]>([
    [
      'is not outdated by a new status',
      not(is('status', 'Review')),
      { status: ['Review'] },
      { status: ['Done'] },
      false,
    ],
    [
      'is not outdated by a new resolution',
      { op: 'exists', fact: 'field:resolution' },
      {},
      { 'field:resolution': ['Done'] },
      false,
    ],
    [
      'is not outdated by a field that its own effects set',
      is('priority', 'High'),
      { priority: ['Low'] },
      { priority: ['High'] },
      false,
    ],
    [
      'is outdated by another value in a field that its own effects set',
      is('priority', 'Highest'),
      { priority: ['Low'] },
      { priority: ['Highest'] },
      true,
    ],
    ['is not outdated by a label that its own effects add', is('label', 'signed'), {}, { label: ['signed'] }, false],
    [
      'is not outdated by the removal of a label that its own effects add',
      not(is('label', 'signed')),
      { label: ['signed'] },
      {},
      false,
    ],
    [
      'is outdated by another label that makes a step necessary',
      is('label', 'legal'),
      {},
      { label: ['signed', 'legal'] },
      true,
    ],
    [
      'is outdated by a cleared field that makes a step necessary',
      not({ op: 'exists', fact: 'field:quote' }),
      { 'field:quote': ['Q1'] },
      {},
      true,
    ],
  ])('%s', (_name, when, before, now, isOutdated) => {
    const { next } = given([manager, { ...finance, when }], { onApproved }, before)(decision(ADA), read(now));
    expect(next.outdatedAt !== undefined).toBe(isOutdated);
  });

  it('evaluates conditions with the work item’s status at closing, not its status at the start', () => {
    const when: Condition = { op: 'all', of: [LARGE, is('status', 'Review')] };
    const play = given([manager, { ...finance, when }], {}, { status: ['Open'] });
    const { next } = play(
      read({ status: ['Review'], 'field:amount': ['500'] }),
      decision(ADA),
      read({ status: ['Done'], 'field:amount': ['5000'] }),
    );
    expect(next.missingSteps).toEqual([1]);
  });
});

describe('the fields that conditions read', () => {
  const play = given([manager, finance]);

  it('are reported with their previous and new values when they change', () => {
    const { next, events } = play(amount(600), amount(700));
    expect(events.at(-1)).toEqual({
      type: 'fields.changed',
      changes: [{ part: 'amount', before: '600', after: '700' }],
    });
    expect([fieldsRevision(next), next.changedFrom]).toEqual([events.length, events.length]);
  });

  it('have revision 0 whenever they have their initial values', () => {
    expect([play(), play(RAISE, LOWER)].map(({ next }) => fieldsRevision(next))).toEqual([0, 0]);
  });

  it('are no longer tracked after a rejection', () => {
    expect(play(decision(ADA, 'reject'), RAISE).answers.at(-1)).toBe('unchanged');
  });

  it.each<[string, string, SubjectFacts, SubjectFacts]>([
    ['a change to another field', 'label', {}, { priority: ['High'] }],
    ['a different order of values', 'label', { label: ['a', 'b'] }, { label: ['b', 'a'] }],
    ['a translated name', 'type', { type: ['Task'], 'id:type': ['1'] }, { type: ['Aufgabe'], 'id:type': ['1'] }],
  ])('are not affected by %s', (_name, fact, before, now) => {
    expect(given([manager, { ...finance, when: is(fact, 'x') }], {}, before)(read(now)).answers).toEqual(['unchanged']);
  });

  it('are truncated in the record, but evaluated in full', () => {
    const label = [...Array.from({ length: 500 }, (_, n) => `label-${n}`), 'zoning'];
    const { next } = given([manager, { ...finance, when: is('label', 'zoning') }])(read({ label }));
    expect(next.steps[1]?.status).toBe('waiting');
    expect(currentFields(next)[0]?.text.at(-1)).toBe('…');
    expect(JSON.stringify(next.fields).length).toBeLessThan(500);
  });
});

describe('an older record without step conditions', () => {
  const { next, events } = given([manager, finance])();
  const old: ApprovalTransition = {
    events,
    next: { ...next, fields: undefined, steps: next.steps.map(({ when: _, ...step }) => step) },
  };
  const adopt = (steps: readonly StepDefinition[]): ApprovalCommand => ({ type: 'adopt-conditions', steps });

  it('copies the conditions from the definition, and keeps its revision when the fields are first read', () => {
    const adopted = replayed(old, [adopt([manager, finance]), RAISE]);
    expect([old.next, adopted.next, next].map(lacksConditions)).toEqual([true, false, false]);
    expect(statusesOf(adopted)).toEqual(['pending', 'open', 'waiting']);
    expect([fieldsRevision(adopted.next), adopted.next.changedFrom]).toEqual([0, undefined]);
  });

  it.each<[string, StepDefinition[]]>([
    ['was renamed', [manager, { ...finance, name: 'Treasury' }]],
    ['has moved', [finance, manager]],
    ['no longer has a condition', [manager, { ...finance, when: undefined }]],
    ['was removed', []],
  ])('leaves out a step that %s, and reports it once', (_name, steps) => {
    const adopted = replayed(old, [adopt(steps), adopt([manager, finance]), RAISE]);
    expect(adopted.answers).toEqual(['accepted', 'unchanged', 'unchanged']);
    expect(adopted.events.at(-1)).toEqual({ type: 'conditions.unknown', steps: [1] });
  });

  it('gets no conditions once it is closed', () => {
    expect(replayed(old, [decision(ADA), adopt([manager, finance])]).answers.at(-1)).toBe('unchanged');
  });
});
