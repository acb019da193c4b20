import { describe, expect, it } from 'vitest';
import { isConcernedBy } from '../../../../src/approvals/core/content/concern';
import { withDisplay } from '../../../../src/approvals/core/content/display';
import { seenOf } from '../../../../src/approvals/core/content/seen';
import type { Approval } from '../../../../src/approvals/core/model';
import { approvalView, hasUnshownContent } from '../../../../src/approvals/notify/hidden';
import { detailsFor } from '../../../../src/approvals/notify/messages/details';
import { messageOf } from '../../../../src/approvals/notify/texts';
import { TOPICS } from '../../../../src/approvals/notify/topics';
import { toExternalId } from '../../../../src/base/shared/brand';
import { personToken } from '../../../../src/site/subjects/core/person-token';
import { inChannel, inMail, inSlack } from '../../../support/approval-messages';
import { ADA, BEN, definition, terms, userStep } from '../../../support/builders';
import { closedApproval, inFull, pendingApproval, startedApproval } from '../../../support/running-approvals';
import { wordsOf } from '../../../support/slack-reading';

const facts = { priority: ['High'], type: ['Task'], status: ['Open'], 'field:amount': ['4800'] };
const content = { parts: { amount: '4,800', assignee: personToken(ADA) }, names: { amount: 'Amount' } };
const order = definition({ steps: [userStep([BEN])], terms: terms({ details: ['duedate', 'amount'] }) });
const approval = startedApproval(order, { facts, content }).next;

describe('detailsFor', () => {
  it('returns the values that are not empty to a reader with access', () => {
    expect(detailsFor(approval, { recipient: BEN })).toEqual({
      fields: [{ id: 'amount', name: 'Amount', value: ['4,800'] }],
      priority: ['High'],
      type: ['Task'],
      status: ['Open'],
      assignee: [{ person: ADA }],
    });
  });

  it.each([
    ['a channel', {}],
    ['an external approver', { recipient: toExternalId('kim@example.com') }],
    ['a reader without access', { recipient: BEN, hidden: true as const }],
  ])('returns nothing to %s', (_name, reader) => {
    expect(detailsFor(approval, reader)).toEqual({ fields: [] });
  });

  it('finds nothing in the view for a reader without access', () => {
    expect(detailsFor(approvalView(approval, 'no'), { recipient: BEN })).toEqual({ fields: [] });
  });
});

describe('display values', () => {
  const edited = withDisplay(approval, { facts: { ...facts, priority: [] }, content }, 7);

  it('are refreshed when the subject is read, without changing what counts as seen', () => {
    expect(detailsFor(edited, { recipient: BEN }).priority).toBeUndefined();
    expect(seenOf(edited)).toBe(seenOf(approval));
  });

  it.each(['priority', 'issuetype', 'status', 'assignee'])('are read again after an edit of %s', (field) => {
    expect(isConcernedBy(pendingApproval(), { fields: [field] })).toBe(true);
    expect(isConcernedBy(pendingApproval(), { fields: ['labels'] })).toBe(false);
  });

  it('cost no read once the approval is closed', () => {
    expect(isConcernedBy(closedApproval(), { fields: ['priority', 'issuetype'] })).toBe(false);
  });

  it.each(Object.keys(TOPICS))('reach the template of the notice "%s"', (topic) => {
    const approved = inFull(closedApproval({ display: approval.display, fields: approval.fields }));
    const row = { kind: 'notice', step: 0, round: 0, recipient: BEN, topic } as const;
    expect(messageOf({ approval: approved, row }).fieldValues).toMatchObject(detailsFor(approval, row));
  });

  it('need no write if they are unchanged', () => {
    expect(withDisplay(approval, { facts, content }, 7)).toBe(approval);
  });

  it('require a new access check before an older message shows them', () => {
    const rows = [{ recipient: BEN, shown: 6 }, { recipient: BEN, shown: 7 }, { shown: 6 }];
    expect(rows.map((row) => hasUnshownContent(edited, row))).toEqual([true, false, false]);
  });
});

describe('a request', () => {
  const changes = ['A', 'B', 'C', 'D'].map((name) => ({ part: name, name, before: 'old', after: 'new' }));
  const again: Approval = {
    ...approval,
    askedAgain: { at: 0, changes },
    steps: approval.steps.map((step) => ({
      ...step,
      approvers: step.approvers.map((each) => ({ ...each, round: 1 })),
    })),
  };

  it('shows the details and three changes in Slack and in both parts of an email', async () => {
    const { text, html = '' } = await inMail(again, { round: 1 });
    for (const words of [wordsOf(inSlack(again, { round: 1 })), text, html.replace(/<[^>]+>/g, '')]) {
      expect(words).toMatch(/Amount:?\s*4,800/);
      expect(words.match(/changed from old to new/g)).toHaveLength(3);
      expect(words).toContain('Also changed: D.');
    }
  });

  it.each([
    ['names the requester', again, /^<@\S+> needs your decision\.$/],
    ['names nobody after an automatic start', { ...again, automatic: true }, /^This work item needs your decision\.$/],
  ])('%s in a second round, and keeps the changes out of the opening sentence', (_name, asked, opening) => {
    expect(
      wordsOf(inSlack(asked, { round: 1 }))
        .split('\n')
        .find((line) => line.includes('needs')),
    ).toMatch(opening);
  });

  it('shows no values in a channel', () => {
    expect(JSON.stringify(inChannel(again, { round: 1 }))).not.toMatch(/4,800|old to new/);
  });
});
