import type { PersonId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { RefusedClick, UserAction } from '../../messaging/bridge/engine';
import { ownTopicOf } from '../../messaging/core/model';
import { notificationKey } from '../../messaging/delivery/store';
import { effectsOf } from '../core/approval';
import { mayRetry } from '../core/authority';
import type { Approval } from '../core/model';
import { actionFailedKey, actionIndex, actionKey, isForwarded } from '../notify/keys';
import { refused } from '../notify/slack/answers';

/** `hasFailed` is set if only the message still says that the action failed. */
type AskedRetry = { readonly index: number; readonly hasFailed?: true };

const refusal = (code: string, text: string): RefusedClick => ({ code, text: () => text, forEveryone: false });

const NOT_YOURS = refusal(
  'not-allowed',
  'Only the requester or the definition’s owner can try again. Ask one of them.',
);
const FORGOTTEN = refusal(
  'action-unknown',
  'This message is so old that Baton no longer knows which action failed. If the approval still counts, make the change yourself.',
);

/** The action of an outcome that a click on Try again is about. */
export function retryAskedBy(
  approval: Approval,
  { by, message, deletedRow }: UserAction,
): Result<AskedRetry, RefusedClick> {
  if (!mayRetry(approval, { id: by, isStandIn: message && isForwarded(message) })) return err(NOT_YOURS);
  if (deletedRow !== undefined) return retryWithoutRow(approval, by, deletedRow);
  const failure = message && ownTopicOf(message) === 'action-failed' ? message.failure : undefined;
  return failure === undefined ? err(refused('not-found')) : ok({ index: actionIndex(failure) });
}

/** A row's key is a hash. That of an action's first notice can be computed again, but not that of a failed retry. */
function retryWithoutRow(approval: Approval, by: PersonId, deletedRow: string): Result<AskedRetry, RefusedClick> {
  const effects = effectsOf(approval);
  const isNoticeOf = (index: number): boolean =>
    notificationKey(approval.id, actionFailedKey(actionKey(index), by)) === deletedRow;
  const index = effects.length === 1 ? 0 : effects.findIndex((_, each) => isNoticeOf(each));
  return index === -1 ? err(FORGOTTEN) : ok({ index, hasFailed: true });
}
