import type { AccountId, Instant } from '../../base/shared/brand';
import { quoteRefusal } from '../../messaging/core/explanation';
import { detailsOf } from '../../messaging/core/failures/failure';
import type { FailureDetails } from '../../messaging/core/model';
import { causeText } from '../../messaging/delivery/failures/failure-text';
import { type NotificationStore, notificationKey } from '../../messaging/delivery/store';
import { sentences } from '../../site/subjects/core/writes/obstacle-words';
import { isObstacle } from '../../site/subjects/core/writes/obstacles';
import { effectsOf } from '../core/approval';
import type { Approval } from '../core/model';
import { retryOffer } from '../core/offers/offers';
import { hasActionEnded } from '../core/verdict/action-end';
import { actionIndex, actionKey } from '../notify/keys';
import { actionText } from '../notify/words/status';
import type { ApprovalView } from '../views/contract';

/** Reads nothing unless the outcome still calls for an action. */
export async function loadFailedActions(
  notifications: Pick<NotificationStore, 'loadAll'>,
  approval: Approval,
  viewer: AccountId,
  at: Instant,
): Promise<ApprovalView['failedActions']> {
  const effects = effectsOf(approval);
  const wanted = [...effects.keys()].filter((index) => !hasActionEnded(approval, index, at));
  if (wanted.length === 0) return undefined;
  const keys = wanted.map((index) => notificationKey(approval.id, actionKey(index)));
  const failed = (await notifications.loadAll(keys)).filter(
    (row) => row.progress.status === 'dead' && !row.isDismissed,
  );
  if (failed.length === 0) return undefined;
  return failed.map(detailsOf).map((failure) => ({
    index: actionIndex(failure),
    text: `Baton couldn’t ${actionText(effects[actionIndex(failure)])}. ${explain(failure)}`,
    canRetry: retryOffer(approval, { id: viewer }, { index: actionIndex(failure), at }) !== undefined,
  }));
}

/** Without a diagnosis, the product's own words say more than Baton's. */
const explain = (failure: FailureDetails): string =>
  isObstacle(failure.reason)
    ? sentences(causeText(failure), quoteRefusal(failure))
    : (quoteRefusal(failure) ?? causeText(failure));
