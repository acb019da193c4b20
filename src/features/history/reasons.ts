import { RECONNECT, remedyFor } from '../../clients/slack/remedies';
import { createReasonText } from '../../messaging/delivery/failures/words';
import { webhookReason } from '../webhooks/words';
import type { ReasonTexts } from './view';

/** Explains the reason code of any notification. */
export const REASONS: ReasonTexts = { reason: createReasonText((code) => webhookReason(code) ?? remedyFor(code)) };

/**
 * For records of past messages, which are still read after Slack has been connected again. While it isn't, Health says
 * what to do.
 */
export const PAST_REASONS: ReasonTexts = {
  reason(code) {
    if (code === 'not-connected' || remedyFor(code) === RECONNECT) return 'Slack wasn’t connected at the time.';
    if (code === 'workspace-not-connected')
      return 'The workspace that the definition names wasn’t connected at the time.';
    return REASONS.reason(code);
  },
};
