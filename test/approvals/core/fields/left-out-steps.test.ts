import { describe, expect, it } from 'vitest';
import { approvalView, redactIfOutside } from '../../../../src/approvals/notify/hidden';
import { fieldLines } from '../../../../src/approvals/notify/words/conditions';
import { ADA, ALL, BEN, decision, definition, userStep } from '../../../support/builders';
import { replayed, startedApproval } from '../../../support/running-approvals';

const content = { parts: {}, names: { amount: 'Amount', other: 'Amount', team: 'Team' } };
const LARGE = { op: 'at-least', fact: 'field:amount', value: 5_000 };
const OTHER_LARGE = { ...LARGE, fact: 'field:other' };
const SALES = { op: 'is', fact: 'field:team', values: ['Sales'] };
const all = (...of) => ({ op: 'all', of });
const any = (...of) => ({ op: 'any', of });
const not = (of) => ({ op: 'not', of });
const factsOf = (values) => Object.fromEntries(Object.entries(values).map(([id, text]) => [`field:${id}`, [text]]));
const read = (values) => ({ type: 'sync-conditions', facts: factsOf(values), content });

function play(when, values, ...commands) {
  const steps = [userStep([ADA], ALL, 'Manager'), { ...userStep([BEN], ALL, 'Finance'), when }];
  return replayed(startedApproval(definition({ steps }), { facts: factsOf(values), content }), commands);
}

describe('an empty field', () => {
  const EMPTY = 'Amount: empty, so Finance isn’t asked';
  const ASKED = 'Amount: empty, so Finance is asked';
  const ONE = { op: 'is', fact: LARGE.fact, values: ['1'] };

  it.each([
    ['is at least', LARGE, {}, [ASKED]],
    ['is below', { ...LARGE, op: 'below' }, {}, [ASKED]],
    ['is', { op: 'is', fact: LARGE.fact, values: ['1'] }, {}, [EMPTY]],
    ['contains', { op: 'contains', fact: LARGE.fact, values: ['1'] }, {}, [EMPTY]],
    ['has a value', { op: 'exists', fact: LARGE.fact }, {}, [EMPTY]],
    ['a double negation', not(any(not(ONE))), {}, [EMPTY]],
    ['one of two alternatives', any(ONE, SALES), { team: 'HR' }, [EMPTY, 'Team: HR']],
    ['the only part that fails', all(ONE, not(SALES)), {}, [EMPTY]],
    ['a condition that fails anyway', all(LARGE, SALES), { team: 'HR' }, ['Team: HR']],
    ['a step that is asked anyway', not(ONE), {}, []],
    ['another space’s namesake', any(LARGE, OTHER_LARGE), { other: '40' }, ['Amount: 40']],
    ['two empty namesakes', any(LARGE, OTHER_LARGE), {}, [ASKED]],
  ])('is shown only if it decides on a step: %s', (_, when, values, lines) => {
    expect(fieldLines(play(when, values).next)).toEqual(lines);
  });

  it('follows edits and the outcome', () => {
    expect(fieldLines(play(ONE, { amount: '40' }, read({})).next)).toEqual([
      'Amount: empty (was 40), so Finance isn’t asked',
    ]);
    expect(fieldLines(play(ONE, {}, read({ amount: '1' }), read({})).next)).toEqual([]);
    expect(fieldLines(play(ONE, {}, decision(ADA)).next)).toEqual(['Amount: empty, so Finance wasn’t asked']);
  });

  it('is kept from readers without access, and from outside', () => {
    const { next } = play(LARGE, { amount: '40' }, read({}));
    const views = [approvalView(next, 'no'), redactIfOutside(next, { recipient: ADA, outside: true })];

    expect(views.flatMap((view) => fieldLines(view))).toEqual([]);
  });
});

describe('width and capitalization', () => {
  const financeAfter = (op, value, team) =>
    play({ op, fact: 'field:team', values: [value] }, { team }).next.steps[1]?.status;

  it.each([
    ['contains', 'VPN', 'ＶＰＮの申請'],
    ['contains', 'パスワード', 'ﾊﾟｽﾜｰﾄﾞ再発行'],
    ['contains', 'iptal', 'İptal talebi'],
    ['contains', 'ışık', 'IŞIK arızası'],
    ['contains', 'ΟΔΟΣ', 'οδοσήμανση'],
    ['is', 'ＩＴ', 'it'],
    ['is', 'Straße', 'STRASSE'],
  ])('never skip a step: %s "%s", with "%s"', (op, value, text) => {
    expect(financeAfter(op, value, text)).toBe('waiting');
  });

  it.each([
    ['パス', 'バス'],
    ['ハ', 'ﾊﾟ'],
    ['schon', 'schön'],
  ])('don’t make "%s" match "%s"', (value, text) => {
    expect(financeAfter('contains', value, text)).toBe('left-out');
  });

  const VPN = { op: 'contains', fact: 'field:team', values: ['VPN'] };

  it('outdate an approved approval after an edit beyond the stored excerpt', () => {
    const team = 'x'.repeat(5_000);

    expect(play(VPN, { team }, decision(ADA), read({ team: `${team}ＶＰＮ` })).next.missingSteps).toEqual([1]);
  });

  it.each([
    [['ＶＰＮ'], undefined],
    [['VPN'], [1]],
    [['ＶＰＮ 2', 'ＶＰＮ 2'], [1]],
    [['ＶＰＮ 2', 'ＶＰＮ'], undefined],
  ])('outdate what an earlier version approved only after an edit: %j', (texts, missingSteps) => {
    const { next } = play(VPN, { team: 'HR' }, decision(ADA));
    const older = { ...next, fields: { atStart: [{ part: 'team', name: 'Team', text: 'ＶＰＮ' }], kept: {} } };
    const reads = texts.map((team) => read({ team }));

    expect(replayed({ next: older, events: [] }, reads).next.missingSteps).toEqual(missingSteps);
  });
});
