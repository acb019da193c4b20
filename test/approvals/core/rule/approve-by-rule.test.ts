import { describe, expect, it } from 'vitest';
import { isApprovedQuietly, isPassedByVote } from '../../../../src/approvals/core/approval';
import { isConcernedBy } from '../../../../src/approvals/core/content/concern';
import { processApproval } from '../../../../src/approvals/core/process';
import { objectionsToKeep } from '../../../../src/approvals/core/rule/obstacles';
import { eventsOf, startRun } from '../../../../src/approvals/core/run';
import { verdictOf } from '../../../../src/approvals/core/verdict/verdict';
import { definedTerms } from '../../../../src/approvals/schema/definition-contract';
import { brokenApprovalRules } from '../../../legal/approval-rules';
import {
  ADA,
  BEN,
  cancelBy,
  changePolicy,
  DAY_MS,
  decision,
  fingerprint,
  HOUR_MS,
  RITA,
  subjectState,
  workItem,
} from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { approvedByRule, order, requestFor, SMALL } from '../../../support/rules';
import { later, replayed } from '../../../support/running-approvals';

const POLICIES = definedTerms.shape.changes.def.innerType.shape.onChange.def.innerType.options;
const types = (events) => events.map(({ type }) => type);
const FINAL = later(HOUR_MS, { type: 'tick' });
const REJECTS = decision(ADA, 'reject', 'Too much');
const SENDS_BACK = decision(ADA, 'request-changes', 'Less, please');
const BOTH_APPROVE = [decision(ADA), decision(BEN)];

/** A request for 4,000 that began on this day, after these commands. */
function earlier(commands, day = 0) {
  const at = START + day * DAY_MS;
  return replayed(requestFor(4_000, { id: `apr-day-${day}`, at, terms: { undoMinutes: 5 } }), commands, at).next;
}
const retyped = (onSubject) => requestFor(400, { onSubject, at: START + 9 * DAY_MS }).next;

/** Processes a read that finds this amount, which also changes the content. */
function read(approval, amount, { series = [approval], commands = {}, facts = order(amount).facts, ...state } = {}) {
  const at = START + HOUR_MS;
  const reading = {
    state: subjectState({ content: order().content, facts, ...state }),
    content: fingerprint({ description: `Costs ${amount}` }),
    isMinor: false,
  };
  const fresh = { at, reading, lookups: [], rights: new Map(), chosen: new Map(), readers: new Map(), series };
  const { run } = processApproval(startRun({ state: approval, sequence: 9 }, at), { clicks: [], ...commands }, fresh);
  return { next: run.approval, events: eventsOf(run) };
}

describe('a start that meets the rule', () => {
  it('is approved and final at once, and gives no one a seat', () => {
    const { next, events } = requestFor(300, { terms: { undoMinutes: 5 } });

    expect(next).toMatchObject({ status: 'approved', byRule: true, settled: true, finalAt: START });
    expect(next.steps).toMatchObject([{ status: 'skipped', approvers: [] }]);
    expect(types(events)).toEqual(['approval.started', 'approval.closed', 'approval.settled']);
    expect([verdictOf([next], START).holds, isPassedByVote(next)]).toEqual([true, false]);
    expect(brokenApprovalRules(next)).toEqual([]);
  });

  it('goes to people if the subject’s other approvals are unknown', () => {
    expect(approvedByRule({ onSubject: undefined }).status).toBe('pending');
  });

  it('is announced only to a requester who asked by hand', () => {
    const ways = [{}, { automatic: true }, { isScripted: true }];
    expect(ways.map((way) => isApprovedQuietly(approvedByRule(way)))).toEqual([false, true, true]);
  });

  it('keeps the status of a work item whose approval it renews in time', () => {
    const terms = { validity: { days: 30, renewDaysBefore: 5 } };
    const first = approvedByRule({ terms, id: 'apr-0' });
    const renewal = (day) =>
      approvedByRule({ terms, automatic: true, follows: first.id, onSubject: [first], at: START + day * DAY_MS });

    expect([renewal(26).keepsStatus, renewal(31).keepsStatus]).toEqual([true, undefined]);
  });
});

describe('an order of 4,000 that is retyped as 400', () => {
  const rejected = earlier([REJECTS, FINAL]);
  const shelved = (approval, as) => ({ ...approval, shelved: { as, at: START } });
  const sentBack = earlier([SENDS_BACK, cancelBy(RITA)]);
  const approved = earlier([...BOTH_APPROVE, FINAL], 1);
  const bySilence = { ...approved, steps: approved.steps.map((step) => ({ ...step, because: 'expiry' })) };

  it.each([
    ['is open', [earlier([])]],
    ['was approved, but can be undone', [earlier(BOTH_APPROVE)]],
    ['was rejected', [rejected]],
    ['was rejected, and archived', [shelved(rejected, 'archived')]],
    ['was rejected, and deleted', [shelved(rejected, 'deleted')]],
    ['was sent back, and cancelled', [sentBack]],
    ['was sent back, and restarted', [{ ...sentBack, cancelled: 'restarted' }]],
    ['was sent back, and expired', [{ ...sentBack, status: 'expired', cancelled: undefined }]],
    ['was rejected, before one that was cancelled', [rejected, earlier([cancelBy(RITA)], 1)]],
    ['was rejected, before one that silence approved', [rejected, bySilence]],
    ['was rejected, before an approval that is deleted', [rejected, shelved(approved, 'deleted')]],
    ['was rejected after a newer one was approved', [earlier([later(2 * DAY_MS, REJECTS)]), approved]],
  ])('goes to people if an earlier request %s', (_, onSubject) => {
    expect(retyped(onSubject).status).toBe('pending');
  });

  it.each([
    ['was cancelled without an objection', [earlier([decision(ADA), cancelBy(RITA)])]],
    ['was approved by people', [approved]],
    ['was rejected, before one that people approved', [rejected, approved]],
    ['of another definition was rejected', [{ ...rejected, definition: { ...rejected.definition, id: 'other' } }]],
  ])('is approved by rule if an earlier request %s', (_, onSubject) => {
    expect(retyped(onSubject).byRule).toBe(true);
  });

  it('stops counting if a request that raced with it is rejected', () => {
    const series = [earlier([later(HOUR_MS, REJECTS)]), approvedByRule({ at: START + 1 })];
    expect(verdictOf(series, START + DAY_MS).state).toBe('rejected');
  });

  it('keeps the rejection listed on the subject until people approve', () => {
    expect(objectionsToKeep([rejected, earlier([cancelBy(RITA)], 1)])).toEqual([rejected]);
    expect(objectionsToKeep([rejected, approved])).toEqual([]);
  });
});

describe.each(POLICIES)('under the policy "%s"', (onChange) => {
  const terms = { changes: changePolicy({ onChange }) };
  const stateAfter = (...amounts) =>
    verdictOf([amounts.reduce((approval, amount) => read(approval, amount).next, approvedByRule({ terms }))], START)
      .state;

  it('an approval by rule holds as long as its rule does', () => {
    expect(isConcernedBy(approvedByRule({ terms }), { fields: ['amount'] })).toBe(true);
    expect([stateAfter(400), stateAfter(500), stateAfter(undefined)]).toEqual(['approved', 'outdated', 'outdated']);
    expect(types(read(approvedByRule({ terms }), 400).events)).toEqual(['fields.changed']);
  });

  it('an outdated one says so once, and stays outdated', () => {
    const { next, events } = read(approvedByRule({ terms }), 20_000);

    expect(types([...events, ...read(next, 30_000).events])).toEqual([
      'fields.changed',
      'steps.missing',
      'fields.changed',
    ]);
    expect(stateAfter(20_000, 300)).toBe('outdated');
    expect(brokenApprovalRules(next)).toEqual([]);
  });

  it('a forgotten amount closes the request if it meets the rule', () => {
    const { next, events } = read(requestFor(undefined, { terms }).next, 300);

    expect(next).toMatchObject({ byRule: true, settled: true, outdatedAt: undefined, steps: [{ status: 'skipped' }] });
    expect(types(events)).toEqual(['fields.changed', 'approval.closed', 'approval.settled']);
    expect(brokenApprovalRules(next)).toEqual([]);
  });
});

describe('an approval by rule', () => {
  it('isn’t outdated by its own action, but by the next edit of that field', () => {
    const onApproved = [{ type: 'set-field', field: 'amount', value: '900' }];
    const withAmount = (approval, amount) =>
      read(approval, amount, { content: { parts: { amount: `${amount}` } } }).next;
    const written = withAmount(approvedByRule({ terms: { onApproved } }), 900);

    expect(written.outdatedAt).toBeUndefined();
    expect(withAmount(written, 901).outdatedAt).toBeDefined();
  });

  it('isn’t outdated by the erasure of a person whom it tests, but by the next edit of a tested field', () => {
    const byReporter = (id) => ({ op: 'all', of: [SMALL, { op: 'is', fact: 'field:reporter', values: [id] }] });
    const factsFor = (amount, id) => ({ ...order(amount).facts, 'field:reporter': [id] });
    const approved = approvedByRule({ terms: { approveWhen: byReporter(RITA) }, facts: factsFor(300, RITA) });
    const erased = JSON.parse(JSON.stringify(approved).replaceAll(`"${RITA}"`, '"former:user-1"'));
    const stateAt = (amount) =>
      verdictOf([read(erased, amount, { facts: factsFor(amount, 'former:user-1') }).next], START).state;

    expect([stateAt(300), stateAt(20_000)]).toEqual(['approved', 'outdated']);
  });

  it('follows a move only if its rule tests the space', () => {
    const inShop = { op: 'all', of: [SMALL, { op: 'is', fact: 'project', values: ['SHOP'] }] };
    const factsIn = (key) => ({ ...order(300).facts, project: [key] });
    const moved = (approveWhen) =>
      read(approvedByRule({ terms: { approveWhen }, facts: factsIn('SHOP') }), 300, {
        facts: factsIn('HR'),
        subject: workItem({ container: 'HR', containerId: '2' }),
      }).next;

    expect([SMALL, inShop].map((rule) => verdictOf([moved(rule)], START).state)).toEqual(['approved', 'outdated']);
  });
});

describe('the label of an earlier approval', () => {
  const approveWhen = { op: 'is', fact: 'label', values: ['minor'] };
  const terms = { approveWhen, onApproved: [{ type: 'add-label', label: 'approved' }] };
  const request = requestFor(0, { terms, facts: { label: ['approved', 'major'] } }).next;
  const changesAfter = (approval, ...label) =>
    read(approval, 0, { facts: { label } }).events.flatMap((event) =>
      event.type === 'fields.changed' ? event.changes.map(({ before, after }) => [before, after]) : [],
    );

  it('is no change of the next request when Baton removes it', () => {
    expect(changesAfter(request, 'major')).toEqual([]);
    expect(changesAfter(request, 'legal')).toEqual([['major', 'legal']]);
  });

  it('is no change of a request that has it among its stored values', () => {
    const atStart = [{ ...request.fields.atStart[0], text: 'approved\nmajor' }];
    expect(changesAfter({ ...request, fields: { ...request.fields, atStart } }, 'approved', 'major')).toEqual([]);
  });

  it('is no forgotten value that would let a retyped amount close the request', () => {
    const factsFor = (amount) => ({ ...order(amount).facts, label: ['approved'] });
    const either = { ...terms, approveWhen: { op: 'any', of: [approveWhen, SMALL] } };
    const { next } = requestFor(4_000, { terms: either, facts: factsFor(4_000) });

    expect(read(next, 400, { facts: factsFor(400) }).next.status).toBe('pending');
  });

  it('is shown if a step’s condition names it', () => {
    const steps = request.steps.map((step) => ({ ...step, when: { ...approveWhen, values: ['approved', 'major'] } }));
    expect(changesAfter({ ...request, steps }, 'approved')).toMatchObject([[expect.any(String), 'approved']]);
  });
});

describe('an open request stays with people', () => {
  const forgotten = (...commands) => replayed(requestFor(undefined), commands).next;
  const click = { id: 'click', receivedAt: START, command: { ...REJECTS, step: 0 } };

  it.each([
    ['its amount is retyped', () => read(requestFor(4_000).next, 400)],
    ['a forgotten amount is too high, and then retyped', () => read(read(forgotten(), 4_000).next, 400)],
    ['someone has approved', () => read(forgotten(decision(ADA)), 300)],
    ['someone has asked for changes', () => read(forgotten(SENDS_BACK), 300)],
    ['a click is waiting', () => read(read(forgotten(), 300, { commands: { clicks: [click] } }).next, 300)],
    ['another click has arrived', () => read(forgotten(), 300, { commands: { hasMore: true } })],
    ['an earlier request was rejected', () => read(forgotten(), 300, { series: [earlier([REJECTS, FINAL], -1)] })],
  ])('if %s', (_, play) => {
    expect(play().next.status).toBe('pending');
  });
});
