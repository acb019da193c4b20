import { describe, expect, it } from 'vitest';
import { warningNotice } from '../../../src/assignments/notify/messages/notice';
import { refusalText } from '../../../src/assignments/notify/words';
import { toView } from '../../../src/assignments/panel/view';
import { toAccountId } from '../../../src/base/shared/brand';
import { APPROVAL_STATES, type ApprovalState } from '../../../src/site/subjects/core/approval-fact';
import { read } from '../../support/help-desk';
import { assignment, NOW } from '../core/given-assignment';

type Awaited = Exclude<ApprovalState, 'approved'>;

const [LEA, EVA] = [toAccountId('lea'), toAccountId('eva')];
const RULE = 'Approval first';

const EXPECTED: Record<Awaited, { words: string; hasFailed: boolean }> = {
  'not-started': { words: 'hasn’t been started', hasFailed: false },
  pending: { words: 'is still pending', hasFailed: false },
  provisional: { words: 'can still be undone for a few minutes', hasFailed: false },
  unreadable: { words: 'can’t be checked right now', hasFailed: false },
  rejected: { words: 'was rejected', hasFailed: true },
  expired: { words: 'expired before everyone had decided', hasFailed: true },
  cancelled: { words: 'was cancelled', hasFailed: true },
  outdated: { words: 'is outdated', hasFailed: true },
  lapsed: { words: 'is no longer valid', hasFailed: true },
};

describe.each(APPROVAL_STATES.filter((state) => state !== 'approved'))('work whose approval is "%s"', (state) => {
  const { words, hasFailed } = EXPECTED[state];
  const sentence = `The approval “Spending” ${words}.`;
  const approvals = [{ name: 'Spending', state }];
  const phase = { type: 'deferred', table: 1, rule: 0, ruleName: RULE, at: NOW, approvals } as const;
  const held = assignment({
    routing: undefined,
    asks: [{ kind: 'escalation', round: 1, to: LEA }],
    search: { cause: 'created', since: NOW, phase },
  });

  it('warns in the Assign dialog, and reads "Waiting for approval" only while a decision can come', () => {
    const view = toView(held, { actor: { by: LEA, isAdmin: true }, at: NOW, resolved: undefined, isLicensed: true });

    expect(view.warning).toBe(sentence);
    expect(view.headline).toEqual([hasFailed ? 'Offered to no one' : 'Waiting for approval']);
  });

  it('is reported to the lead with its approval', () => {
    const { template, values } = warningNotice(held, { type: 'assignment.warned', to: LEA, ruleName: RULE });

    expect(template.label).toBe(hasFailed ? 'Work not approved' : 'Work still waiting');
    expect(JSON.stringify(values)).toContain(hasFailed ? sentence : 'the approval “Spending”');
  });

  it('explains a late click to the person who was asked, and to no bystander', () => {
    expect(read(refusalText('too-late', held, LEA)).includes(sentence)).toBe(hasFailed);
    expect(read(refusalText('too-late', held, EVA))).not.toContain('Spending');
  });
});
