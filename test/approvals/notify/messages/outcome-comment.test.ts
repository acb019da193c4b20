import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import type { Approval } from '../../../../src/approvals/core/model';
import { type PersonId, toAccountId } from '../../../../src/base/shared/brand';
import type { People } from '../../../../src/site/people/core/model';
import { validateAdf } from '../../../support/adf-schema';
import { inComment } from '../../../support/approval-messages';
import {
  ALL,
  BEN,
  CLEO,
  crowd,
  DAY_MS,
  EVE,
  externalStep,
  step,
  terms,
  userStep,
  vote,
} from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { approvalOf, closedApproval, DEV, played, type Terms } from '../../../support/running-approvals';

const NO_PEOPLE: People = new Map();

const OUTCOMES: readonly [string, Terms][] = [
  [
    'an approval',
    {
      decisions: [
        [BEN, 'approve'],
        [CLEO, 'approve', 'Fine'],
      ],
    },
  ],
  ['a rejection', { decisions: [[BEN, 'reject']] }],
  ['a cancellation without decisions', { cancelled: 'by-requester' }],
  [
    'an approval by a hundred people',
    { steps: [userStep(crowd(100))], decisions: crowd(100).map((by) => [by, 'approve']) },
  ],
  [
    'names with control characters',
    { name: 'a\u0000b\n', steps: [userStep([BEN], ALL, '\u0001')], decisions: [[BEN, 'approve']] },
  ],
  ['empty names', { name: '', steps: [userStep([BEN], ALL, '')], decisions: [[BEN, 'approve']] }],
  ['an approval that is still open', {}],
];

describe('the comment on a work item', () => {
  it.each(OUTCOMES)('is valid ADF: %s', (_name, terms) => {
    expect(validateAdf(inComment(approvalOf(terms), NO_PEOPLE))).toBe(true);
  });
});

const wordsOf = (value: unknown): string => {
  if (Array.isArray(value)) return value.map(wordsOf).join('');
  if (typeof value !== 'object' || value === null) return '';
  const { type, text, attrs, content } = node.parse(value);
  if (type === 'hardBreak') return ' ';
  return text ?? (attrs === undefined ? wordsOf(content) : `@${attrs.id}`);
};
const node = z.looseObject({ text: z.string().optional(), attrs: z.looseObject({ id: z.string() }).optional() });

it('names known people instead of mentioning them', () => {
  const slack = { type: 'none', reason: 'no-slack-user' } as const;
  const people: People = new Map([[BEN, { accountId: BEN, name: 'Ben Castle', slack }]]);
  const terms: Terms = {
    steps: [userStep([BEN, CLEO], ALL)],
    decisions: [
      [BEN, 'approve'],
      [CLEO, 'approve'],
    ],
  };

  const words = wordsOf(inComment(approvalOf(terms), people).content);

  expect(words).toContain('Ben Castle approved');
  expect(words).toContain('@cleo approved');
});

it('names the outcome, and mentions the requester and approvers whose names are unknown', () => {
  const terms: Terms = {
    steps: [userStep([BEN], ALL, 'First'), userStep([CLEO, DEV], ALL, 'Second')],
    decisions: [
      [BEN, 'approve'],
      [CLEO, 'reject'],
    ],
  };

  const { content } = inComment(approvalOf(terms), NO_PEOPLE);

  const [head, list] = content;
  expect(wordsOf(head)).toBe('Release: rejected. Requested by @rita.');
  expect((list?.content ?? []).map(wordsOf)).toEqual([
    '@ben approved in Slack on Mar 2, 2026, 9:00 AM UTC (First)',
    '@cleo rejected in Slack on Mar 2, 2026, 9:00 AM UTC (Second)',
  ]);
});

type DecideCommand = Extract<ApprovalCommand, { type: 'decide' }>;

function commentLines(approval: Approval): readonly string[] {
  const { content } = inComment(approval, NO_PEOPLE);
  const list = content.find(({ type }) => type === 'bulletList');
  return [
    content
      .filter((each) => each !== list)
      .map(wordsOf)
      .join(' '),
    ...(list?.content ?? []).map(wordsOf),
  ];
}

const decided = (by: PersonId, more: Partial<DecideCommand> = {}): ApprovalCommand => ({
  type: 'decide',
  by,
  kind: 'approve',
  via: 'jira',
  ...more,
});

describe('the outcome', () => {
  it.each([
    ['approved', closedApproval(), 'approved. Requested by @rita.'],
    ['rejected', closedApproval({ status: 'rejected' }), 'rejected. Requested by @rita.'],
    ['expired', closedApproval({ status: 'expired' }), 'expired. Requested by @rita.'],
    ['canceled', closedApproval({ status: 'cancelled' }), 'cancelled. Requested by @rita.'],
    [
      'restarted',
      closedApproval({ status: 'cancelled', cancelled: 'restarted' }),
      'cancelled and restarted. Requested by @rita.',
    ],
    [
      'approved for a limited time',
      closedApproval({ validUntil: START + 30 * DAY_MS }),
      'approved. Requested by @rita. Valid until Apr 1, 2026, 9:00 AM UTC.',
    ],
    [
      'approved, with changed content',
      closedApproval({ outdatedAt: START }),
      'approved. Requested by @rita. The content changed after the request.',
    ],
    [
      'approved, with changed content and skipped effects',
      closedApproval({ outdatedAt: START, terms: terms({ onApproved: [{ type: 'add-label', label: 'ready' }] }) }),
      'approved. Requested by @rita. The content changed after the request, so Baton skipped the actions that follow this outcome.',
    ],
  ])('is described for an approval that is %s', (_outcome, approval, words) => {
    expect(commentLines(approval)[0]).toBe(`Change approval: ${words}`);
  });
});

describe('a decision in the comment', () => {
  it.each([
    ['in Slack', 'slack'],
    ['in Jira', 'jira'],
    ['in Confluence', 'confluence'],
    ['by email', 'email'],
    ['through the API', 'api'],
  ] as const)('says where it was made: %s', (where, via) => {
    const { next } = played([userStep([BEN])], decided(BEN, { via }));

    expect(commentLines(next)).toContain(`@ben approved ${where} on Mar 2, 2026, 9:00 AM UTC`);
  });

  it('is listed whether it is an approval, an abstention or a rejection', () => {
    const steps = [
      userStep([BEN], ALL, 'First'),
      step({ asks: { type: 'user', people: [CLEO, DEV] }, name: 'Second' }),
    ];
    const { next } = played(steps, decided(BEN), decided(CLEO, { kind: 'abstain' }), decided(DEV, { kind: 'reject' }));

    expect(
      commentLines(next)
        .slice(1)
        .map((line) => line.split(' in ')[0]),
    ).toEqual(['@ben approved', '@cleo abstained', '@dev rejected']);
  });

  it('names the delegate and the approver', () => {
    const approval = closedApproval();
    const steps = approval.steps.map((each) => ({
      ...each,
      approvers: each.approvers.map((approver) => ({
        ...approver,
        ...(approver.decision === undefined ? {} : { decision: { ...approver.decision, by: toAccountId('dev') } }),
      })),
    }));

    expect(commentLines({ ...approval, steps })).toContain(
      '@dev approved for @ada in Slack on Mar 2, 2026, 9:00 AM UTC',
    );
  });

  it('names an external approver by email address', () => {
    const { next } = played([externalStep(['eve@partner.example'])], decided(EVE, { via: 'email' }));

    expect(commentLines(next)).toContain('eve@partner.example approved by email on Mar 2, 2026, 9:00 AM UTC');
  });

  it('lists the chosen options and the result of a vote', () => {
    const asks = { type: 'user', people: [BEN, CLEO, DEV] } as const;
    const ballot = vote({ choice: 'multiple', tie: 'first' });
    const { next } = played(
      [step({ asks, vote: ballot })],
      decided(BEN, { kind: 'vote', options: [0] }),
      decided(CLEO, { kind: 'vote', options: [0, 1] }),
      decided(DEV, { kind: 'vote', options: [0] }),
    );

    expect(commentLines(next).slice(2)).toEqual([
      '@cleo voted for “Yes” and “No” in Jira on Mar 2, 2026, 9:00 AM UTC',
      '@dev voted for “Yes” in Jira on Mar 2, 2026, 9:00 AM UTC',
      '“Yes” won. Votes: Yes 3, No 1.',
    ]);
  });
});

it('omits the list of decisions if no one decided', () => {
  expect(inComment(approvalOf({ cancelled: 'by-requester' }), NO_PEOPLE).content).toHaveLength(1);
});

it("does not include the approver's remark", () => {
  const commentLines = JSON.stringify(inComment(approvalOf({ decisions: [[BEN, 'reject', 'between us']] }), NO_PEOPLE));

  expect(commentLines).not.toContain('between us');
});
