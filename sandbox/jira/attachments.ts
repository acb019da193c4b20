import { getMimeType } from 'hono/utils/mime';
import { z } from 'zod';
import { jiraTime } from './beans';
import type { WorkItemRecord } from './records';
import type { JiraSite } from './site';

const attachments = z.array(z.looseObject({ id: z.string(), filename: z.string() })).catch([]);

/** An entry of the field `attachment`. The stand-in keeps no file contents. */
type Attachment = z.infer<typeof attachments>[number];

/** Oldest first. */
export const attachmentsOf = ({ custom }: WorkItemRecord): Attachment[] => attachments.parse(custom.attachment ?? []);

export const withAttachments = (item: WorkItemRecord, attachment: readonly Attachment[]): WorkItemRecord => ({
  ...item,
  custom: { ...item.custom, attachment },
});

export function newAttachment(
  { store, beans, clock }: JiraSite,
  filename: string,
  author: string,
  size = 48_213,
): Attachment {
  const id = store.nextAttachmentId();
  return {
    self: `${beans.api}/attachment/${id}`,
    id,
    filename,
    author: beans.userById(author),
    created: jiraTime(clock.now()),
    size,
    mimeType: getMimeType(filename) ?? 'application/octet-stream',
    content: `${beans.api}/attachment/content/${id}`,
  };
}
