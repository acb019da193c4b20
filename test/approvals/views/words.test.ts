import { describe, expect, it } from 'vitest';
import type { ApproverSource, Quorum, Scope } from '../../../src/approvals/core/definition';
import { asksText, dueText, effectText, quorumText, refusedText, scopeText } from '../../../src/approvals/views/words';
import { ANY, BEN, CLEO } from '../../support/builders';

it.each([
  ['type', 'the approver for its work type'],
  ['space', 'the approver for its space'],
  ['field:customfield_10104', 'the approver that a table names'],
])('describes a table by %s without its rows', (fact, text) => {
  const asks = { type: 'user', people: [BEN] } as const;

  expect(asksText({ type: 'table', fact, rows: [{ values: ['Sales'], asks }], otherwise: asks })).toBe(text);
});

describe('asksText', () => {
  it.each<[string, ApproverSource]>([
    ['1 person', { type: 'user', people: [BEN] }],
    ['2 people', { type: 'user', people: [BEN, CLEO] }],
    ['the group Finance', { type: 'group', groups: [{ id: 'g-1', name: 'Finance' }] }],
    [
      'the groups Finance and Legal',
      {
        type: 'group',
        groups: [
          { id: '1', name: 'Finance' },
          { id: '2', name: 'Legal' },
        ],
      },
    ],
    ['the people in Approvers', { type: 'field', field: { id: 'customfield_1', name: 'Approvers' } }],
    ['the role Leads', { type: 'role', role: { id: '7', name: 'Leads' } }],
    ['everyone who can administer the space', { type: 'space-permission', permission: 'administer-space' }],
    ['2 people by email', { type: 'external', emails: ['a@b.example', 'c@d.example'] }],
  ])('returns "%s"', (text, asks) => {
    expect(asksText(asks)).toBe(text);
  });

  it('uses the current number of approvers', () => {
    expect(asksText({ type: 'user', people: [BEN, CLEO] }, 3)).toBe('3 people');
  });
});

describe('a quorum', () => {
  it.each<[string, Quorum, number | undefined, boolean]>([
    ['all must approve', { type: 'all' }, 3, false],
    ['one must approve', ANY, 3, false],
    ['one must vote', ANY, 3, true],
    ['they must approve', { type: 'all' }, 1, false],
    ['they must approve', ANY, 1, false],
    ['2 of 3 must approve', { type: 'number', pass: 2 }, 3, false],
    ['2 must approve', { type: 'number', pass: 2 }, undefined, false],
    ['at least 60 % must approve', { type: 'percent', percent: 60 }, undefined, false],
    ['everyone decides, one approves', { type: 'all-responded' }, 3, false],
    ['the named person must approve', { type: 'named', people: [BEN] }, 3, false],
    ['all 2 named people must approve', { type: 'named', people: [BEN, CLEO] }, 3, false],
    [
      '2 of 3 or the named person must approve',
      {
        type: 'any-of',
        rules: [
          { type: 'number', pass: 2 },
          { type: 'named', people: [BEN] },
        ],
      },
      3,
      false,
    ],
    ['all must approve; 1 rejection fails it', { type: 'all', fail: 1 }, 3, false],
    ['all must approve; 2 rejections fail it', { type: 'all', fail: 2 }, 3, false],
  ])('is described as "%s"', (text, quorum, people, voting) => {
    expect(quorumText(quorum, { vote: voting, ...(people === undefined ? {} : { people }) })).toBe(text);
  });
});

describe('a scope', () => {
  it.each<[string, Scope]>([
    ['all spaces', { type: 'global' }],
    ['Jira spaces SHOP, OPS', { type: 'chosen', projects: ['SHOP', 'OPS'], spaces: [] }],
    ['Jira space SHOP; Confluence space HR', { type: 'chosen', projects: ['SHOP'], spaces: ['HR'] }],
    ['nowhere', { type: 'chosen', projects: [], spaces: [] }],
  ])('is described as "%s"', (text, scope) => {
    expect(scopeText(scope)).toBe(text);
  });
});

it('effectText names the transition or label', () => {
  expect(effectText({ type: 'transition', to: 'Done' })).toBe('transition to Done');
  expect(effectText({ type: 'add-label', label: 'approved' })).toBe('label approved');
});

describe('a refusal', () => {
  it.each([
    ['work-item', 'This approval does not exist on this work item. Reload the page.'],
    ['page', 'This approval does not exist on this page. Reload the page.'],
    [undefined, 'This approval isn’t one of yours. Reload the page.'],
  ] as const)('is worded for the kind of subject: %s', (kind, text) => {
    expect(refusedText('not-found', kind)).toBe(text);
  });
});

const OFFICE = { timeZone: 'UTC', hours: [{ day: 1, from: '09:00', to: '17:00' }], holidays: [] };

it.each([
  ['2 working days', { dueInMinutes: 960 }, OFFICE],
  ['60 hours of working time', { dueInMinutes: 3_600 }, OFFICE],
  ['2 working days', { dueInMinutes: 2_880, inWorkingDays: true }, OFFICE],
  ['16 hours', { dueInMinutes: 960 }, undefined],
] as const)('says that a step is due in %s', (text, length, calendar) => {
  const deadline = { ...length, remindBeforeMinutes: [], escalate: [], onExpiry: 'wait' } as const;
  expect(dueText({ deadline }, calendar)).toBe(` Due in ${text}.`);
});
