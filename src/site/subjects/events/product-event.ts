import * as z from 'zod/mini';
import { defineTask } from '../../../base/runtime/task';
import { SUBJECT_KINDS, type SubjectEvent } from '../core/model';
import { parsePageAttachmentEvent, parsePageEvent } from './confluence-events';
import { eventAccount, eventProperties } from './event-schemas';
import { parseProjectEvent, parseWorkItemAttachmentEvent, parseWorkItemEvent } from './jira-events';
import { parseSpaceArchiveEvent } from './space-events';

const anyEvent = z.looseObject({ eventType: z.string() });

/** Turns the payload of any Jira or Confluence event into Baton's own form. It never throws. */
export function parseSubjectEvent(event: unknown): SubjectEvent {
  const eventType = anyEvent.safeParse(event).data?.eventType ?? 'unreadable';
  return (
    parseWorkItemEvent(event) ??
    parseWorkItemAttachmentEvent(event) ??
    parseProjectEvent(event) ??
    parseSpaceArchiveEvent(event) ??
    parsePageEvent(event) ??
    parsePageAttachmentEvent(event) ?? { type: 'unsupported', eventType }
  );
}

const subject = z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() });
const facts = z.record(z.string(), z.array(z.string()));
/** A page's move or label change. Confluence keeps no history of these, so only the event tells of them. */
export const reportedChange = z.object({
  id: z.string(),
  at: z.number(),
  by: eventAccount,
  added: facts,
  removed: facts,
});
const edit = z.object({
  fields: z.optional(z.array(z.string())),
  facts: z.optional(facts),
  toggled: z.optional(facts),
  title: z.optional(z.string()),
});
/** A parsed event in the queue. `KnownSubjectEvent` in `core/model.ts` explains each member. */
export const subjectTask = defineTask(
  z.discriminatedUnion('type', [
    z.object({
      type: z.literal('subject-changed'),
      subject,
      container: z.optional(z.string()),
      containerId: z.optional(z.string()),
      by: eventAccount,
      copyOf: z.optional(z.string()),
      properties: z.optional(eventProperties),
      told: z.optional(reportedChange),
      edit: z.optional(edit),
      startsNothing: z.optional(z.boolean()),
      missedSince: z.optional(z.number()),
    }),
    z.object({ type: z.literal('subject-deleted'), subject, dedupeKey: z.string() }),
    z.object({ type: z.literal('project-deleted'), project: z.string(), projectId: z.optional(z.string()) }),
  ]),
);
