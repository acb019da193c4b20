import { createHash } from 'node:crypto';
import type { ApprovalCommand } from '../../src/approvals/core/command';
import type {
  ChangePolicy,
  Deadline,
  Definition,
  Quorum,
  StepDefinition,
  Terms,
  Vote,
} from '../../src/approvals/core/definition';
import type { DecisionKind } from '../../src/approvals/core/model';
import type { Receipt } from '../../src/base/runtime/submission';
import {
  type AccountId,
  type PersonId,
  toAccountId,
  toApprovalId,
  toDefinitionId,
  toExternalId,
  toSlackTeamId,
  toSlackUserId,
} from '../../src/base/shared/brand';
import type { Notification } from '../../src/messaging/core/model';
import type { Person } from '../../src/site/people/core/model';
import type { Fingerprint, Subject, SubjectState } from '../../src/site/subjects/core/model';
import { START } from './fake-ports';

export const ADA = toAccountId('ada');
export const BEN = toAccountId('ben');
export const CLEO = toAccountId('cleo');
/** The requester, who is not an approver. */
export const RITA = toAccountId('rita');
/** The owner of the definition, who is not an approver. */
export const OLGA = toAccountId('olga');
/** An external approver. */
export const EVE = toExternalId('eve@partner.example');

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;

export const ALL: Quorum = { type: 'all' };
export const ANY: Quorum = { type: 'any' };

export const crowd = (size: number): AccountId[] => Array.from({ length: size }, (_, n) => toAccountId(`person-${n}`));

export const workItem = (more: Partial<Subject> = {}): Subject => ({
  kind: 'work-item',
  id: '10001',
  key: 'OPS-1',
  title: 'Open the new bridge',
  url: 'https://lighthouse.example/browse/OPS-1',
  container: 'OPS',
  ...more,
});

export const page = (more: Partial<Subject> = {}): Subject => ({
  kind: 'page',
  id: '20001',
  key: '',
  title: 'Travel policy',
  url: 'https://lighthouse.example/wiki/spaces/HR/pages/20001',
  container: 'HR',
  ...more,
});

/** Everything Baton reads from a work item. */
export const subjectState = (more: Partial<SubjectState> = {}): SubjectState => ({
  subject: workItem(),
  facts: { project: ['OPS'], type: ['Change'], status: ['Review'] },
  isClosed: false,
  involved: { reporter: RITA },
  peopleFields: {},
  content: { parts: { summary: 'Open the new bridge', description: 'On Monday.' } },
  ...more,
});

/** The fingerprint of content with these parts. */
export const fingerprint = (
  parts: Readonly<Record<string, string>> = { summary: 'Open the new bridge', description: 'On Monday.' },
  version?: number,
): Fingerprint => ({
  digest: createHash('sha256').update(JSON.stringify(parts)).digest('base64url'),
  parts: Object.fromEntries(
    Object.entries(parts).map(([part, text]) => [part, { hash: `hash of ${text}`, excerpt: text.slice(0, 200) }]),
  ),
  ...(version === undefined ? {} : { version }),
});

/** A step in which Ada and Ben both have to approve. */
export const step = (more: Partial<StepDefinition> = {}): StepDefinition => ({
  name: 'Review',
  together: false,
  asks: { type: 'user', people: [ADA, BEN] },
  quorum: ALL,
  allow: { requestChanges: true, abstain: true },
  comment: 'never',
  exclude: [],
  ...more,
});

export const userStep = (people: readonly AccountId[], quorum: Quorum = ALL, name = 'Review'): StepDefinition =>
  step({ name, quorum, asks: { type: 'user', people } });

/** A step whose approvers come from a group. */
export const groupStep = (more: Partial<StepDefinition> = {}): StepDefinition =>
  step({ asks: { type: 'group', groups: [{ id: 'g-1', name: 'reviewers' }] }, ...more });

export const externalStep = (emails: readonly string[], more: Partial<StepDefinition> = {}): StepDefinition =>
  step({ asks: { type: 'external', emails }, ...more });

/** A vote with two options: `Yes` and `No`. The approval is rejected if `No` wins. */
export const vote = (more: Partial<Vote> = {}): Vote => ({
  options: [
    { name: 'Yes', rejects: false },
    { name: 'No', rejects: true },
  ],
  choice: 'single',
  tie: 'deadlock',
  ...more,
});

/** A deadline four hours after the step opens. */
export const deadline = (more: Partial<Deadline> = {}): Deadline => ({
  dueInMinutes: 240,
  remindBeforeMinutes: [],
  escalate: [],
  onExpiry: 'expire',
  ...more,
});

export const changePolicy = (more: Partial<ChangePolicy> = {}): ChangePolicy => ({
  onChange: 'ignore',
  parts: [],
  ignoreMinorEdits: false,
  ignoreWhitespace: false,
  ...more,
});

/** Terms with no undo period, so an outcome is final immediately. */
export const terms = (more: Partial<Terms> = {}): Terms => ({
  changes: changePolicy(),
  undoMinutes: 0,
  onApproved: [],
  onRejected: [],
  ...more,
});

export const definition = (more: Partial<Definition> = {}): Definition => ({
  id: toDefinitionId('def-1'),
  version: 3,
  name: 'Change approval',
  description: '',
  owner: OLGA,
  scope: { type: 'global' },
  steps: [step()],
  terms: terms(),
  ...more,
});

export const decision = (by: PersonId, kind: DecisionKind = 'approve', comment?: string): ApprovalCommand => ({
  type: 'decide',
  by,
  kind,
  via: 'slack',
  ...(comment === undefined ? {} : { comment }),
});

export const cancelBy = (id: AccountId): ApprovalCommand => ({ type: 'cancel', by: { id } });

export const SUBJECT_DELETED: ApprovalCommand = { type: 'cancel', by: { type: 'system' }, reason: 'subject-deleted' };

/** A site that sends direct messages, in the workspace of `personInSlack`. */
export const DIRECT_SITE = { mode: 'direct', workspaces: [{ team: toSlackTeamId('T1') }] } as const;

export const personInSlack = (accountId: AccountId): Person => ({
  accountId,
  slack: { type: 'user', team: toSlackTeamId('T1'), user: toSlackUserId(`U-${accountId}`) },
});

export const personOutsideSlack = (accountId: AccountId): Person => ({
  accountId,
  slack: { type: 'none', reason: 'no-slack-user' },
});

/** A request to Ada that has not been sent. */
export const notification = (more: Partial<Notification> = {}): Notification => ({
  key: `apr-1:${'0'.repeat(24)}`,
  version: 1,
  kind: 'request',
  record: toApprovalId('apr-1'),
  subjectKey: 'OPS-1',
  step: 0,
  recipient: ADA,
  round: 0,
  asks: true,
  createdAt: START,
  progress: { status: 'pending' },
  attempts: 0,
  retryAt: START,
  shown: 0,
  wanted: 2,
  ...more,
});

export const slackMessage = (ts = '1.1'): NonNullable<Notification['slack']> => ({
  team: toSlackTeamId('T1'),
  user: toSlackUserId('U-ada'),
  posted: { channel: 'D1', ts },
});

/** The receipt of a click in a direct message. */
export const receipt = (receivedAt = START): Receipt => ({
  receivedAt,
  answerTo: {
    team: toSlackTeamId('T1'),
    user: toSlackUserId('U-ada'),
    responseUrl: 'https://hooks.slack.com/actions/1',
  },
});
