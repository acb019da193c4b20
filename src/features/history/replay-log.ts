import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import { type AuditEntry, parseEntry, toAuditWrite } from '../../base/runtime/audit';
import { queryPages } from '../../base/runtime/paging';
import type { Notification } from '../../messaging/core/model';
import { SUBJECT_KINDS, type SubjectKey } from '../../site/subjects/core/model';

export const replayEvent = z.object({
  type: z.literal('notification.replayed'),
  on: z.optional(z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() })),
  to: z.optional(z.string()),
  channel: z.optional(z.string()),
  /** The request was originally emailed, and this replay sent it to Slack. */
  toSlack: z.optional(z.literal(true)),
  isAction: z.optional(z.literal(true)),
  webhook: z.optional(z.object({ name: z.string(), type: z.string() })),
});
export type ReplayEvent = z.output<typeof replayEvent>;

/** The key begins with the subject, so that the subject's trace can find the entry. */
const prefixOf = (on: SubjectKey | undefined): string => (on ? `replay-${on.kind}-${on.id}-` : 'replay-');

/** Builds the audit entry to commit with a replayed row. The entry remains after retention deletes the row. */
export function toReplayWrite(
  { key, kind, version, recipient, slack, webhook, isOwedInSlack }: Notification,
  on: SubjectKey | undefined,
  act: Pick<AuditEntry, 'at' | 'actor' | 'correlation'>,
): EntityWrite {
  const event: ReplayEvent = {
    type: 'notification.replayed',
    on: on && { kind: on.kind, id: on.id },
    to: recipient,
    isAction: kind === 'effect' || undefined,
    channel: slack?.channel?.name,
    toSlack: isOwedInSlack,
    webhook: webhook && { name: webhook.name, type: webhook.type },
  };
  return toAuditWrite({ ...act, record: `${prefixOf(on)}${key}`, sequence: version, list: 'replay', event });
}

export async function loadReplays(store: Pick<Store, 'query'>, subject: SubjectKey): Promise<readonly AuditEntry[]> {
  const entries: AuditEntry[] = [];
  for await (const page of queryPages(store, { entity: 'audit', index: 'by-key', prefix: prefixOf(subject) })) {
    entries.push(...page.map(({ value }) => parseEntry(value)));
  }
  return entries;
}
