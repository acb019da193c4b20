import { expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { isForApprovers, TOPICS } from '../../../src/approvals/notify/topics';
import { reasonForNotice } from '../../../src/approvals/notify/words/email-reason';
import { toAccountId } from '../../../src/base/shared/brand';
import { inMail, noticeTo } from '../../support/approval-messages';
import { ADA, BEN, CLEO, OLGA, RITA, userStep, vote } from '../../support/builders';
import { approvalAfter } from '../../support/running-approvals';

const MO = toAccountId('mo');
const started = approvalAfter([{ ...userStep([BEN]), vote: vote({ moderator: MO }) }]);
const approval: Approval = {
  ...started,
  subject: { ...started.subject, kind: 'page' },
  terms: { ...started.terms, tell: { people: [MO] } },
  pageOwner: { id: ADA, since: 0 },
  editors: [{ id: CLEO }],
};

const READERS = {
  requester: [RITA, 'you requested the approval'],
  approver: [BEN, 'you were asked to decide'],
  delegator: [BEN, 'it concerns your delegation'],
  moderator: [MO, 'you moderate the vote'],
  informed: [MO, 'an admin chose you to hear of these approvals'],
  editor: [CLEO, 'you edited the page'],
  'page-owner': [ADA, 'you own the page'],
  'definition-owner': [OLGA, 'you own the definition of this approval'],
} as const;

it.each(Object.entries(TOPICS))('gives each reader of %s their own role as the reason', (topic, { to }) => {
  for (const [reader, reason] of to.map((role) => READERS[role]))
    expect(reasonForNotice(approval, topic, reader)).toBe(reason);
  expect(reasonForNotice(approval, topic, toAccountId('replaced'))).toBe('you had a part in this approval');
});

it('tells the owner of a failed action as the owner, also if she is an approver and owns the page', async () => {
  const withOlga = { ...approvalAfter([userStep([OLGA])]), pageOwner: { id: OLGA, since: 0 } };

  const { text } = await inMail(withOlga, noticeTo('action-failed', { recipient: OLGA }));

  expect(text).toContain('Baton sent this email because you own the definition of this approval.');
});

it('lets outsiders read only the notices about their own seat', () => {
  expect(Object.keys(TOPICS).filter(isForApprovers)).toEqual([
    'closing-email',
    'answer',
    'decision-removed',
    'content-changed',
    'place-taken',
  ]);
});
