import * as z from 'zod/mini';
import { changedFields } from '../core/changelog';
import { fieldFacts } from '../core/fact-fields';
import type { Edit, SubjectFacts } from '../core/model';
import { isTranslated } from '../core/naming';
import { spaceFacts } from '../core/spaces';
import { idAsString } from './event-schemas';

const text = z.nullish(z.string());
const named = z.catch(z.optional(z.object({ id: idAsString, name: z.string() })), undefined);

const project = z.catch(z.optional(z.object({ id: idAsString })), undefined);

const entry = z.object({
  field: z.string(),
  fieldId: text,
  fieldtype: text,
  from: z.nullish(idAsString),
  to: z.nullish(idAsString),
  fromString: text,
  // Every object inherits a `toString`, which shows through if Jira omits the member.
  toString: z.catch(text, undefined),
});
const payload = z.object({
  eventType: z.string(),
  issue: z.object({
    key: z.optional(z.string()),
    // Atlassian's docs use both spellings for the work type field.
    fields: z._default(z.object({ issuetype: named, issueType: named, status: named, project }), {}),
  }),
  changelog: z.nullish(z.object({ items: z.array(entry), total: z.optional(z.number()) })),
});

type Payload = z.output<typeof payload>;
type Entry = z.output<typeof entry>;

/**
 * Reads what an event proves about a work item: the `fields` that changed, the values afterward (`facts`), and the
 * values that were added or removed (`toggled`). If the changelog is missing, truncated, or unrecognized, the result is
 * empty, which means that anything may have changed.
 */
export function toWorkItemEdit(event: unknown): Edit {
  const { data } = payload.safeParse(event);
  if (data === undefined) return {};
  if (data.eventType === 'avi:jira:created:issue') return { facts: carriedFacts(data) };

  const { items = [], total = 0 } = data.changelog ?? {};
  const isTruncated = total > items.length;
  if (isTruncated) return {};
  const fields = changedFields(items);
  if (fields === undefined) return {};

  // If a field has several entries, none of them alone gives its values.
  const isOnlyEntryOfField = ({ field }: Entry): boolean => items.filter((item) => item.field === field).length === 1;
  const changes = items.filter(isOnlyEntryOfField).map(valuesOf);
  return {
    fields,
    facts: Object.assign(carriedFacts(data), ...changes.map(({ facts }) => facts)),
    toggled: Object.assign({}, ...changes.map(({ toggled }) => toggled)),
  };
}

/** The space, type, and status, which an event carries whether or not they changed. */
function carriedFacts({ issue: { key, fields } }: Payload): SubjectFacts {
  const { issueType, issuetype = issueType, status } = fields;
  return {
    ...(key && spaceFacts({ kind: 'work-item', container: key.replace(/-\d+$/, ''), containerId: fields.project?.id })),
    ...(issuetype && fieldFacts('issuetype', [issuetype.name], [issuetype.id])),
    ...(status && fieldFacts('status', [status.name], [status.id])),
  };
}

/**
 * Reads the values of labels and of the translated fields: type, status, priority, and resolution. Jira logs other
 * fields as display text, which conditions can't be tested on.
 */
function valuesOf(logged: Entry): Edit {
  const { field, fieldId, from, to, fromString } = logged;
  const toText = Object.hasOwn(logged, 'toString') ? logged.toString : undefined;
  const changed = fieldId || field;
  if (changed === 'labels' && fromString !== undefined && toText !== undefined) {
    const before = labelsIn(fromString);
    const after = labelsIn(toText);
    const toggled = [...before, ...after].filter((label) => before.includes(label) !== after.includes(label));
    return { facts: fieldFacts(changed, after), toggled: fieldFacts(changed, toggled) };
  }
  if (!isTranslated(changed) || !from || !to || !fromString || !toText) return {};
  return { facts: fieldFacts(changed, [toText], [to]), toggled: fieldFacts(changed, [fromString, toText], [from, to]) };
}

const labelsIn = (logged: string | null): readonly string[] => logged?.match(/\S+/g) ?? [];
