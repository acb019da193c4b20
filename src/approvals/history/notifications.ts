import { toApprovalId } from '../../base/shared/brand';
import { isChannelNotice } from '../../messaging/core/model';
import type { DescribedRow, NotificationDetails, RecordHistory } from '../../messaging/delivery/describe';
import { effectsOf } from '../core/approval';
import type { Approval } from '../core/model';
import { customerCommentOf } from '../notify/customer-comments';
import { actionIndex, COMMENTS, LABELS } from '../notify/keys';
import { noticeTypeOf } from '../notify/notices';
import { notAskedReason } from '../notify/planning/obsolete';
import type { ApprovalQueries } from '../store/store';
import { effectText } from '../views/words';
import { type RetryDeps, retryFailedAction, TOO_LATE } from './retry-action';

type Deps = { queries: Pick<ApprovalQueries, 'loadListed'> };

/** Only work items have a key, such as ABC-1. */
const KEY_OF_PAGES = '';

/** Tells History what each notification of an approval is about. */
export const createApprovalHistory = ({ queries }: Deps): RecordHistory => ({
  async describe(notifications) {
    const ids = [...new Set(notifications.map(({ record }) => toApprovalId(record)))];
    const found = await queries.loadListed(ids);
    const approvals = new Map(found.map(({ state }) => [state.id, state]));
    return new Map(notifications.map((row) => [row.key, describe(row, approvals.get(toApprovalId(row.record)))]));
  },

  productOf: ({ subjectKey }) => (subjectKey === KEY_OF_PAGES ? 'confluence' : 'jira'),
});

/** Also lets History retry an outcome's failed action, such as a transition. */
export const openApprovalHistory = (
  deps: Deps & RetryDeps & { queries: Pick<ApprovalQueries, 'loadMany'> },
): RecordHistory => ({
  ...createApprovalHistory(deps),
  async retryAction(row, by) {
    const [stored] = await deps.queries.loadMany([toApprovalId(row.record)]);
    return stored === undefined ? TOO_LATE : retryFailedAction(deps, stored.state, { by, index: actionIndex(row) });
  },
});

/** `approval` is undefined if it was permanently deleted. */
function describe(row: DescribedRow, approval: Approval | undefined): NotificationDetails {
  return {
    topic: topicOf(row, approval),
    subject: approval?.subject.kind === 'page' ? approval.subject.title : undefined,
    definitionName: approval?.definition.name,
    on: approval?.subject ?? (row.subjectKey === KEY_OF_PAGES ? undefined : { kind: 'work-item', id: row.subjectKey }),
    channel: isChannelNotice(row) ? approval?.terms.tell?.channel?.name : undefined,
    reason: approval && exactReason(row, approval),
  };
}

function topicOf(row: DescribedRow, approval: Approval | undefined): string | undefined {
  const effect = row.kind === 'effect' && approval !== undefined ? effectsOf(approval)[actionIndex(row)] : undefined;
  if (row.topic === LABELS) return 'labels';
  if (row.topic === COMMENTS) return 'comments on an approval that stopped counting';
  const messageType = customerCommentOf(row) ?? noticeTypeOf(row);
  return messageType?.label ?? (effect && effectText(effect));
}

/**
 * Only in format 1 and earlier of notifications, `no-longer-asked` can mean that the recipient was excluded. This
 * derives the exact reason from the approval.
 */
function exactReason({ progress, step, recipient }: DescribedRow, approval: Approval): string | undefined {
  const isVague = progress?.status === 'suppressed' && progress.reason === 'no-longer-asked';
  return isVague && recipient !== undefined ? notAskedReason(approval, step, recipient) : undefined;
}
