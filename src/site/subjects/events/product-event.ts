import * as z from 'zod/mini';
import { defineTask } from '../../../base/ledger/task';
import { toAccountId } from '../../../base/shared/brand';
import { PAGE_BODY } from '../core/edit';
import {
  type Edit,
  type KnownSubjectEvent,
  type ReportedChange,
  SUBJECT_KINDS,
  type SubjectEvent,
} from '../core/model';
import { spaceFacts } from '../core/spaces';
import { toWorkItemEdit } from './work-item-edit';

const anyEvent = z.looseObject({ eventType: z.string() });
const subject = z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() });
const facts = z.record(z.string(), z.array(z.string()));
const properties = z.record(z.string(), z.unknown());
const account = z.optional(z.pipe(z.string(), z.transform(toAccountId)));
export const reportedChange = z.object({
  id: z.string(),
  at: z.number(),
  by: account,
  added: facts,
  removed: facts,
});
const edit = z.object({
  fields: z.optional(z.array(z.string())),
  facts: z.optional(facts),
  toggled: z.optional(facts),
  title: z.optional(z.string()),
});
/** A product event in the queue. */
export const subjectTask = defineTask(
  z.discriminatedUnion('type', [
    z.object({
      type: z.literal('subject-changed'),
      subject,
      container: z.optional(z.string()),
      containerId: z.optional(z.string()),
      by: account,
      copyOf: z.optional(z.string()),
      properties: z.optional(properties),
      told: z.optional(reportedChange),
      edit: z.optional(edit),
      startsNothing: z.optional(z.boolean()),
      missedSince: z.optional(z.number()),
    }),
    z.object({ type: z.literal('subject-deleted'), subject, dedupeKey: z.string() }),
    z.object({ type: z.literal('project-deleted'), project: z.string(), projectId: z.optional(z.string()) }),
  ]),
);

export function parseSubjectEvent(event: unknown): SubjectEvent {
  const eventType = anyEvent.safeParse(event).data?.eventType ?? 'unreadable';
  return (
    parseWorkItemEvent(event) ??
    parseFileEvent(event) ??
    parseProjectEvent(event) ??
    parsePageEvent(event) ??
    parseAttachmentEvent(event) ?? { type: 'unsupported', eventType }
  );
}

const spaceId = z.catch(z.optional(z.pipe(z.union([z.string(), z.number()]), z.transform(String))), undefined);
const space = z.looseObject({ key: z.string(), id: spaceId });
type EventSpace = z.output<typeof space>;

const placeOf = (found: EventSpace | undefined) => ({ container: found?.key, containerId: found?.id });
const factsOf = ({ key, id }: EventSpace) => spaceFacts({ kind: 'page', container: key, containerId: id });

const pageEventShape = {
  atlassianId: account,
  eventCreatedDate: z.string().check(z.refine((text) => Number.isFinite(Date.parse(text)))),
  content: z.looseObject({
    id: z.pipe(z.union([z.string(), z.number()]), z.transform(String)),
    type: z.literal('page'),
    status: z.optional(z.string()),
    title: z.catch(z.optional(z.string()), undefined),
    version: z.optional(z.looseObject({ number: z.number() })),
    space: z.optional(space),
  }),
};
const pageEvent = z.looseObject({
  ...pageEventShape,
  eventType: z.enum([
    'avi:confluence:created:page',
    'avi:confluence:updated:page',
    'avi:confluence:initialized:page',
    'avi:confluence:started:page',
    'avi:confluence:snapshotted:page',
    'avi:confluence:published:page',
    'avi:confluence:permissions_updated:page',
    'avi:confluence:moved:page',
    'avi:confluence:copied:page',
    'avi:confluence:archived:page',
    'avi:confluence:unarchived:page',
    'avi:confluence:restored:page',
    'avi:confluence:trashed:page',
    'avi:confluence:deleted:page',
  ]),
  prevContent: z.optional(z.looseObject({ space })),
  originContentId: z.optional(z.pipe(z.union([z.string(), z.number()]), z.transform(String))),
});
const labelEvent = z.looseObject({
  ...pageEventShape,
  eventType: z.enum(['avi:confluence:added:label', 'avi:confluence:removed:label']),
  label: z.looseObject({ name: z.string() }),
});

type PageEvent = z.infer<typeof pageEvent>;
type LabelEvent = z.infer<typeof labelEvent>;

const EDITS = new Set(['avi:confluence:updated:page', 'avi:confluence:snapshotted:page']);
const DELETIONS = new Set(['avi:confluence:trashed:page', 'avi:confluence:deleted:page']);

/** https://developer.atlassian.com/platform/forge/events-reference/confluence/ */
function parsePageEvent(event: unknown): KnownSubjectEvent | undefined {
  const page = pageEvent.safeParse(event);
  if (page.success) return toPageChange(page.data);

  const label = labelEvent.safeParse(event);
  return label.success ? toLabelChange(label.data) : undefined;
}

function toPageChange(event: PageEvent): KnownSubjectEvent | undefined {
  const { eventType, content } = event;
  const subject = { kind: 'page', id: content.id } as const;
  // A restored page can be trashed again, so the key includes the time.
  if (DELETIONS.has(eventType)) {
    return { type: 'subject-deleted', subject, dedupeKey: keyOf(event, content.version?.number ?? '') };
  }
  if (content.status === 'draft') return undefined;

  const [from, to] = [event.prevContent?.space, content.space];
  const changed = {
    type: 'subject-changed',
    subject,
    ...placeOf(to),
    by: event.atlassianId,
    copyOf: event.originContentId,
  } as const;
  if (from === undefined || to === undefined || from.key === to.key) return { ...changed, edit: toPageEdit(event) };
  return { ...changed, told: { ...changeOf(event), added: factsOf(to), removed: factsOf(from) } };
}

/** Other events may be the first time Baton sees a page, so only an edit after version 1 narrows down what changed. */
function toPageEdit({ eventType, content: { title, version, space } }: PageEvent): Edit {
  const known = space && factsOf(space);
  const isEdit = EDITS.has(eventType) && title !== undefined && (version?.number ?? 0) > 1;
  return isEdit ? { fields: [PAGE_BODY], facts: known, title } : { facts: known };
}

/** Adding or removing a label doesn't change the content, but it can make a condition true. */
function toLabelChange(event: LabelEvent): KnownSubjectEvent {
  const { eventType, content, label } = event;
  const named = { label: [label.name] };
  const [added, removed] = eventType === 'avi:confluence:added:label' ? [named, {}] : [{}, named];
  return {
    type: 'subject-changed',
    subject: { kind: 'page', id: content.id },
    ...placeOf(content.space),
    by: event.atlassianId,
    told: { ...changeOf(event, label.name), added, removed },
    edit: { fields: ['labels'], toggled: named },
  };
}

const changeOf = (
  event: PageEvent | LabelEvent,
  ...what: readonly string[]
): Omit<ReportedChange, 'added' | 'removed'> => ({
  id: keyOf(event, ...what),
  at: Date.parse(event.eventCreatedDate),
  by: event.atlassianId,
});

const keyOf = (
  { eventType, content, eventCreatedDate }: PageEvent | LabelEvent,
  ...what: readonly (string | number)[]
) => [eventType.replace(/^avi:/, ''), content.id, ...what, eventCreatedDate].join(':');

const attachmentEvent = z.looseObject({
  eventType: z.enum([
    'avi:confluence:created:attachment',
    'avi:confluence:updated:attachment',
    'avi:confluence:trashed:attachment',
    'avi:confluence:restored:attachment',
  ]),
  attachment: z.looseObject({ container: pageEventShape.content, space: pageEventShape.content.shape.space }),
});

/** Treats an attachment event as a change to its page, because the page may embed the file. */
function parseAttachmentEvent(event: unknown): KnownSubjectEvent | undefined {
  const attachment = attachmentEvent.safeParse(event).data?.attachment;
  if (attachment === undefined || attachment.container.status === 'draft') return undefined;
  const subject = { kind: 'page', id: attachment.container.id } as const;
  return { type: 'subject-changed', subject, ...placeOf(attachment.space), edit: { fields: [PAGE_BODY] } };
}

const issueEvent = z.looseObject({
  eventType: z.enum(['avi:jira:created:issue', 'avi:jira:updated:issue', 'avi:jira:deleted:issue']),
  issue: z.looseObject({
    id: z.pipe(z.union([z.string(), z.number()]), z.transform(String)),
    key: z.optional(z.string()),
    fields: z.catch(z.optional(z.object({ project: z.object({ id: spaceId }) })), undefined),
  }),
  atlassianId: z.catch(account, undefined),
  payloadIncludeProperties: z.nullish(properties),
  clonedFrom: z.optional(z.looseObject({ id: z.pipe(z.union([z.string(), z.number()]), z.transform(String)) })),
});

/**
 * Jira also reports assignments as updates. The changelog only tells whether an edit matters. The changes themselves are
 * read from the work item's history, because events can be lost or out of order.
 * https://developer.atlassian.com/platform/forge/events-reference/jira/
 */
function parseWorkItemEvent(event: unknown): KnownSubjectEvent | undefined {
  const parsed = issueEvent.safeParse(event);
  if (!parsed.success) return undefined;

  const { eventType, issue, clonedFrom } = parsed.data;
  const subject = { kind: 'work-item', id: issue.id } as const;
  return eventType === 'avi:jira:deleted:issue'
    ? { type: 'subject-deleted', subject, dedupeKey: `jira:deleted:issue:${issue.id}` }
    : {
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

function parseFileEvent(event: unknown): KnownSubjectEvent | undefined {
  const file = fileEvent.safeParse(event).data?.attachment;
  if (file === undefined) return undefined;
  const subject = { kind: 'work-item', id: String(file.issueId) } as const;
  return { type: 'subject-changed', subject, edit: { fields: ['attachment'] }, startsNothing: true };
}

const projectEvent = z.looseObject({
  eventType: z.literal('avi:jira:softdeleted:project'),
  project: space,
});

function parseProjectEvent(event: unknown): KnownSubjectEvent | undefined {
  const project = projectEvent.safeParse(event).data?.project;
  return project && { type: 'project-deleted', project: project.key, projectId: project.id };
}
