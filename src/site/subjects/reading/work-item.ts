import { fieldTypeOf, STATE_FIELD_TYPE } from '../../../base/shared/fields';
import { asRecord } from '../../../base/shared/parse';
import { isAmbiguousNumber } from '../../../base/shared/text/numbers';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import { withUploads } from '../content/attached-files';
import { workItemContent } from '../content/work-item-content';
import type { Closure } from '../core/closure';
import { aliasFact, emptyFact, fieldFacts, unknownFact } from '../core/fact-fields';
import type { PeopleField, SubjectFacts, SubjectState } from '../core/model';
import { isComparedById, isTranslated } from '../core/naming';
import { spaceFacts } from '../core/spaces';
import { mayHaveList } from '../core/values/list-values';
import { type FieldReading, readField } from './field-formats';
import { fieldKindsOf } from './field-kinds';
import { idOf, listValuesOf, peopleOf, personOf, textsOf } from './field-value';
import type { SubjectAdapter } from './subject-adapter';
import { workItemHistory } from './work-item-history';

export function createWorkItemAdapter(jira: Jira): SubjectAdapter {
  return {
    async readAsViewer(id, siteUrl) {
      const item = await jira.fetchWorkItemAsUser(id);
      if (item === undefined) return undefined;
      return toWorkItemState(item, workItemUrl(item.key, siteUrl ?? (await jira.fetchSiteUrl())));
    },

    async read({ id, url, edits = {} }) {
      const stored = await jira.fetchWorkItemAsApp(id);
      if (stored === undefined) return undefined;
      const item = withEdits(stored, edits);
      return toWorkItemState(item, workItemUrl(item.key, url ?? (await jira.fetchSiteUrl())));
    },

    async readWithHistory(id, _reported, options) {
      const item = await jira.fetchWorkItemWithHistory(id, options);
      if (item === undefined) return undefined;
      const state = toWorkItemState(item, workItemUrl(item.key, await jira.fetchSiteUrl()));
      const { reporter } = state.involved;
      return { state, past: workItemHistory(item, state.facts), owners: reporter === undefined ? [] : [reporter] };
    },

    hasComment: ({ id }, marker) => jira.hasComment(id, marker),
    addComment: ({ id }, ...comment) => jira.addComment(id, ...comment),
    putProperty: ({ id }, key, value) => jira.setProperty(id, key, value),
    addLabel: ({ id }, label) => jira.addLabel(id, label),
    removeLabel: ({ id }, label) => jira.removeLabel(id, label),
  };
}

/** The work item as it will be once these field values are saved. */
function withEdits(stored: WorkItem, edits: Readonly<Record<string, unknown>>): WorkItem {
  // Compare translated fields by ID: edits use their author's language, so an unchanged value can arrive under a
  // different name.
  const changed = Object.entries(edits).filter(
    ([field, value]) => !isTranslated(field) || idOf(value) !== idOf(stored.fields[field]),
  );
  const uploads = 'attachment' in edits ? { attachment: withUploads(stored.fields.attachment, edits.attachment) } : {};
  return { ...stored, fields: { ...stored.fields, ...Object.fromEntries(changed), ...uploads } };
}

export const workItemUrl = (key: string, siteUrl: string): string =>
  new URL(`/browse/${encodeURIComponent(key)}`, siteUrl).href;

/** The result has no last editor, because Jira doesn't report who last edited a work item. */
export function toWorkItemState(item: WorkItem, url: string): SubjectState {
  const { id, key, names, schema } = item;
  const fields = withoutStateField(item);
  const readings = Object.entries(fields).flatMap(([field, value]) =>
    value === null ? [] : [{ field, ...readField(value, fieldTypeOf(field, schema?.[field])) }],
  );
  const decodedTexts = readings.flatMap(({ field, shown }) => (shown === undefined ? [] : [[field, shown] as const]));
  const container = key.slice(0, key.lastIndexOf('-'));
  const space = { kind: 'work-item', container, containerId: idOf(fields.project) } as const;
  return {
    subject: { ...space, id, key, title: textsOf(fields.summary)[0] ?? key, url },
    facts: Object.assign(
      emptyQuantitiesIn(item),
      ...readings.map((reading) => factsOf(reading, fields[reading.field])),
      spaceFacts(space),
    ),
    involved: { assignee: personOf(fields.assignee), reporter: personOf(fields.reporter) },
    ...closureOf(fields),
    archive: isArchivedWorkItem(item) ? 'work-item' : undefined,
    peopleFields: peopleFieldsOf(fields),
    content: {
      ...workItemContent({ fields, names }, new Map(decodedTexts)),
      ...fieldKindsOf(item),
      valueIds: valueIdsIn(fields),
    },
  };
}

/** Jira fills this field only while the work item itself is archived, and not for its space. */
export const ARCHIVED_FIELD = 'archiveddate';

export const isArchivedWorkItem = ({ fields }: WorkItem): boolean => Boolean(fields[ARCHIVED_FIELD]);

/** Baton writes this field itself. If it counted as content, an approval would outdate itself. */
const withoutStateField = ({ fields, schema }: WorkItem): WorkItem['fields'] =>
  Object.fromEntries(
    Object.entries(fields).filter(([field]) => fieldTypeOf(field, schema?.[field]) !== STATE_FIELD_TYPE),
  );

const valueIdsIn = (fields: WorkItem['fields']): SubjectState['content']['valueIds'] =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) => {
      const ids = mayHaveList(field) ? listValuesOf(value).map(({ id }) => id) : [];
      return ids.length === 0 ? [] : [[field, ids]];
    }),
  );

const emptyQuantitiesIn = ({ fields, schema }: WorkItem): SubjectFacts =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([field, value]) => value === null && fieldTypeOf(field, schema?.[field])?.isQuantity)
      .map(([field]) => [emptyFact(`field:${field}`), ['true']]),
  );

/** What conditions can test about one field: its texts and ID, and which comparisons would prove nothing. */
function factsOf(
  { field, texts, aliases = [], isUnknown }: FieldReading & { readonly field: string },
  value: unknown,
): SubjectFacts {
  const id = isComparedById(field) ? idOf(value) : undefined;
  const ids = mayHaveList(field) ? listValuesOf(value).map((each) => each.id) : textsOf(id);
  const knownIds = ids.length > 0 ? ids : undefined;
  const facts: Record<string, readonly string[]> = texts.length > 0 ? fieldFacts(field, texts, knownIds) : {};
  const fact = `field:${field}`;
  if (aliases.length > 0) facts[aliasFact(fact)] = aliases;

  const isValueUnknown = isUnknown && id === undefined;
  // An alias can be an ID that looks like a number, and the text "50.000" can be read as two different numbers.
  const isNumberUnknown = typeof value !== 'number' && (aliases.length > 0 || texts.some(isAmbiguousNumber));
  if (isValueUnknown) facts[unknownFact(fact)] = ['value'];
  else if (isNumberUnknown) facts[unknownFact(fact)] = ['number'];
  return facts;
}

export function closureOf({ status, statuscategorychangedate }: WorkItem['fields']): Closure {
  const isClosed = asRecord(asRecord(status).statusCategory).key === 'done';
  const since = Date.parse(String(statuscategorychangedate));
  return { isClosed, closedSince: isClosed && Number.isFinite(since) ? since : undefined };
}

function peopleFieldsOf(fields: WorkItem['fields']): Readonly<Record<string, PeopleField>> {
  return Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) => {
      const people = peopleOf(value);
      return people === undefined ? [] : [[field, people]];
    }),
  );
}
