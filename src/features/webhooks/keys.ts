import type { KeyRound } from '../../messaging/core/keys';
import type { PlannedNotification } from '../../messaging/core/model';

/** One event for one webhook. The values are hashed and stored, so changing one sends the event twice. */
export const webhookEventKey = (webhookId: string, sequence: number): PlannedNotification => ({
  kind: 'webhook',
  step: 0,
  round: sequence,
  topic: webhookId,
});

export const eventSequence = (row: KeyRound): number => row.round;
