import * as z from 'zod/mini';
import type { KnownSubjectEvent } from '../core/model';
import { eventAccount, eventProperties, eventSpace, eventSpaceId, idAsString } from './event-schemas';
import { toWorkItemEdit } from './work-item-edit';

const issueEvent = z.looseObject({
  eventType: z.enum(['avi:jira:created:issue', 'avi:jira:updated:issue', 'avi:jira:deleted:issue']),
  issue: z.looseObject({
    id: idAsString,
    key: z.optional(z.string()),
    fields: z.catch(z.optional(z.object({ project: z.object({ id: eventSpaceId }) })), undefined),
  }),
  atlassianId: z.catch(eventAccount, undefined),
  payloadIncludeProperties: z.nullish(eventProperties),
  clonedFrom: z.optional(z.looseObject({ id: idAsString })),
});

/**
 * Jira also reports assignments as updates. The changelog only tells whether an edit matters. The changes themselves
 * are read from the work item's history, because events can be lost or out of order.
 * https://developer.atlassian.com/platform/forge/events-reference/jira/
 */
export function parseWorkItemEvent(event: unknown): KnownSubjectEvent | undefined {
  const parsed = issueEvent.safeParse(event);
  if (!parsed.success) return undefined;

  const { eventType, issue, clonedFrom } = parsed.data;
  const subject = { kind: 'work-item', id: issue.id } as const;
  if (eventType === 'avi:jira:deleted:issue') {
    return { type: 'subject-deleted', subject, dedupeKey: `jira:deleted:issue:${issue.id}` };
  }
  return {
    type: 'subject-changed',
    subject,
    container: issue.key?.replace(/-\d+$/, ''),
    containerId: issue.fields?.project.id,
    by: parsed.data.atlassianId,
    copyOf: clonedFrom?.id,
    properties: parsed.data.payloadIncludeProperties ?? undefined,
    edit: toWorkItemEdit(event),
  };
}

const fileEvent = z.looseObject({
  eventType: z.enum(['avi:jira:created:attachment', 'avi:jira:deleted:attachment']),
  attachment: z.looseObject({ issueId: z.union([z.string(), z.number()]) }),
});

/** This event starts no approval, because Jira also reports the file in an update event, which has more facts. */
export function parseWorkItemAttachmentEvent(event: unknown): KnownSubjectEvent | undefined {
  const file = fileEvent.safeParse(event).data?.attachment;
  if (file === undefined) return undefined;
  const subject = { kind: 'work-item', id: String(file.issueId) } as const;
  return { type: 'subject-changed', subject, edit: { fields: ['attachment'] }, startsNothing: true };
}

const projectEvent = z.looseObject({
  eventType: z.literal('avi:jira:softdeleted:project'),
  project: eventSpace,
});

export function parseProjectEvent(event: unknown): KnownSubjectEvent | undefined {
  const project = projectEvent.safeParse(event).data?.project;
  if (project === undefined) return undefined;
  return { type: 'project-deleted', project: project.key, projectId: project.id };
}
