import { CONNECT_CONFLUENCE } from '../../../base/shared/known-states';
import type { Notification } from '../../../messaging/core/model';
import { NOT_SEEN, TOO_MANY } from '../../../messaging/core/next-action';
import { hasWaitedInVain } from '../../../messaging/core/waiting';
import type { Subject } from '../../../site/subjects/core/model';
import { refusalText } from '../../../site/subjects/core/writes/obstacle-words';
import { isObstacle } from '../../../site/subjects/core/writes/obstacles';
import type { Approval, Decision } from '../../core/model';

/** Judges a test request by the notifications that stand for its writes. */

const WRITES = ['comment', 'property'] as const;
type Write = (typeof WRITES)[number];
type Kind = Subject['kind'];

/** A row is missing until its write is planned, and again after its retention. */
export type TrialWrites = Readonly<Record<Write, Notification | undefined>>;

const PRODUCTS: Record<Kind, string> = { 'work-item': 'Jira', page: 'Confluence' };

const WRITE_NAMES: Record<Write, string> = {
  comment: 'Baton’s comment',
  property: 'Baton’s property, the hidden value that makes approvals searchable',
};

const PERMISSIONS: Record<Kind, Record<Write, string>> = {
  'work-item': {
    comment: 'Give Baton the permission “Add comments” in this space.',
    property: 'Give Baton the permission “Edit work items” in this space.',
  },
  page: {
    comment: 'In the space’s permissions, let Baton add comments.',
    property: 'Let Baton edit the page, under its Restrictions and in the space’s permissions.',
  },
};

export const CANNOT_OPEN: Record<Kind, string> = {
  'work-item': 'Baton can’t open this work item. Let Baton browse it, or choose another one.',
  page: 'Baton can’t open this page. Add Baton under Restrictions on the page, let it view the space, or choose another page.',
};

const NEEDS_OUTCOME = 'The test needs an approval or a rejection. Send it again, and select Approve.';

export const trialDecisionOf = ({ steps }: Approval): Decision | undefined =>
  steps.flatMap(({ approvers }) => approvers).find(({ decision }) => decision)?.decision;

/** Whether the product has accepted both writes since the decision. The property is also written at the start. */
export function hasTrialPassed(trial: Approval, writes: TrialWrites): boolean {
  const decision = trialDecisionOf(trial);
  return decision !== undefined && WRITES.every((write) => isWrittenSince(writes[write], decision));
}

const isWrittenSince = (row: Notification | undefined, { sequence }: Decision): boolean =>
  (row?.progress.status === 'sent' || row?.progress.status === 'updated') && row.shown >= sequence;

/** What keeps the test from passing until the admin does something. */
export function trialProblemsOf(trial: Approval, writes: TrialWrites): readonly string[] {
  const { kind } = trial.subject;
  if (trial.unreadable !== undefined) return [CANNOT_OPEN[kind]];
  if (trial.status === 'pending' && trialDecisionOf(trial) !== undefined) return [NEEDS_OUTCOME];
  return WRITES.flatMap((write) => describeFailedWrite(kind, write, writes[write]) ?? []);
}

function describeFailedWrite(kind: Kind, write: Write, row: Notification | undefined): string | undefined {
  if (row?.progress.status !== 'dead') return undefined;
  const { reason } = row.progress;
  const product = PRODUCTS[kind];
  const isOutage = reason === TOO_MANY || reason === NOT_SEEN || hasWaitedInVain(reason);
  if (!isOutage) return `${product} refused ${WRITE_NAMES[write]}. ${adviceFor(kind, write, reason)}`;
  // After a long outage, Baton goes on trying to write a property, but not a comment.
  if (write === 'property') return undefined;
  return `${product} wasn’t responding, so Baton couldn’t add its comment. Send the test again once ${product} is back.`;
}

function adviceFor(kind: Kind, write: Write, reason: string): string {
  if (reason === 'confluence-not-connected') return CONNECT_CONFLUENCE;
  if (reason.endsWith('-401'))
    return 'Check whether an update of Baton is waiting under Connected apps at admin.atlassian.com.';
  if (isObstacle(reason)) return refusalText(reason);
  if (reason.endsWith('-403')) return PERMISSIONS[kind][write];
  // The products also answer 400 or 404 for a missing permission.
  return `${PERMISSIONS[kind][write]} If that doesn’t help, look up the reason under History.`;
}
