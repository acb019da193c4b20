import { expect, it } from 'vitest';
import type { DeadlockReason } from '../../../src/approvals/core/model';
import { decidedText, remedyText, stuckText } from '../../../src/approvals/core/words';
import { deadlockReason } from '../../../src/approvals/schema/step-schema';

it.each<[DeadlockReason, string]>([
  ['nobody-to-ask', 'nobody to ask. An admin can add an approver, or correct the definition and restart the approval.'],
  [
    'nobody-active',
    'nobody to ask but people without an active account. An admin can add an approver, or correct the definition and restart the approval.',
  ],
  [
    'too-many-people',
    'more people to ask than the 100 that an approval has room for. An admin can choose fewer people in the definition and restart the approval.',
  ],
  [
    'quorum-out-of-reach',
    'too few people left to decide it. An admin can add or replace an approver, or someone can undo their decision.',
  ],
  ['tie', 'options with the same number of votes. An admin can add an approver, or someone can undo their vote.'],
  ['no-moderator', 'no moderator who can decide the vote. An admin can close the vote.'],
])('stuckText names the reason and the remedy: %s', (reason, text) => {
  expect(stuckText('Step Leads', reason, [])).toBe(`Step Leads has ${text}`);
});

it.each<[DeadlockReason, string]>([
  ['group-hidden', 'Browse users and groups'],
  ['role-hidden', 'Administer projects'],
])('stuckText names the permission that Baton lacks: %s', (reason, permission) => {
  expect(stuckText('Step Leads', reason, [])).toBe(
    `Baton can’t see who the approvers are. A Jira admin can give Baton the “${permission}” permission.`,
  );
});

it.each([
  ['chosen', 'the requester can cancel and ask someone else.'],
  ['page-owner', 'give the page a new owner.'],
] as const)('stuckText doesn’t blame the definition for a step that asks %s', (type, remedy) => {
  expect(stuckText('This step', 'nobody-active', [], { type })).toContain(`An admin can add an approver, or ${remedy}`);
});

it('decidedText lists the chosen options', () => {
  const options = ['Yes', 'No', 'Later'].map((name) => ({ name, rejects: false }));

  expect(decidedText({ options, choice: 'multiple', tie: 'first' }, { kind: 'vote', options: [0, 2] })).toBe(
    'voted for “Yes” and “Later”',
  );
  expect(decidedText(undefined, { kind: 'request-changes' })).toBe('asked for changes');
});

it.each(deadlockReason.options)('advises no restart for %s if a new request would be refused', (reason) => {
  const remedy = remedyText(reason, undefined, 'admin', 'definition-archived');

  expect(remedy).toMatch(/admin can \w/);
  expect(remedy).not.toContain('restart');
});
