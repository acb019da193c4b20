import { phrase } from '../../../messaging/templates/phrase';
import { knownAdminFor } from '../words/advice';
import type { ApprovalMessage, MessageSource } from './message';

/** Adds whom to ask to a message that gives asking an admin as one way out. A reader without access gets no name. */
export function withAdminName({ approval, row }: MessageSource, message: ApprovalMessage): ApprovalMessage {
  const person = row.recipient && !row.hidden ? knownAdminFor(approval, row.recipient) : undefined;
  if (person === undefined) return message;
  const note = phrase`If you need an admin, ask ${{ person }}, who owns the definition.`;
  return { ...message, notes: [...(message.notes ?? []), note] };
}
