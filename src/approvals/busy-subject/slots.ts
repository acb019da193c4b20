import type { OutboxEntry } from '../../base/runtime/record';
import type { ApprovalId, Instant } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { awaitedRequestsOf } from '../notify/planning/access-notices';
import { MAX_AT_ONCE } from './limits';

/**
 * An edit changes the messages of all open approvals of its subject, but Slack takes only about 50 updates a minute.
 * Beyond that, every waiting update would be tried again each minute, and other people's messages would wait too. So
 * each older approval of a busy subject gets a time slot. A click or a command never waits for a slot.
 */

/** By then, the task in `subject-sync.ts` has run, and the minute of the first updates is over. */
const FIRST_SLOT_MS = MINUTE_MS;
const PER_MESSAGE_MS = 2_000;
const MAX_SPREAD_MS = 8 * MINUTE_MS;

/** An edit, and the new requests once editing has stopped. */
export const isCausedByEdit = ({ event }: OutboxEntry<ApprovalEvent>): boolean =>
  event.type === 'content.changed' || event.type === 'step.asked-again';

/** When an approval announces the edit of `editedAt`. `listed` has the subject's approvals, oldest first. 0 means at once. */
export function slotOf(approval: Approval, listed: readonly ApprovalId[], editedAt: Instant): Instant {
  const waiting = listed.slice(0, -MAX_AT_ONCE).reverse();
  const position = waiting.indexOf(approval.id);
  if (position < 0) return 0;
  // The others are taken to have as many messages as this one.
  const messages = Math.max(1, awaitedRequestsOf(approval).length);
  const slotMs = Math.min(messages * PER_MESSAGE_MS, MAX_SPREAD_MS / waiting.length);
  return editedAt + FIRST_SLOT_MS + Math.floor(position * slotMs);
}
