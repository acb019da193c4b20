import { fieldTypeOf, type LogFormat } from '../../../base/shared/fields';
import { asRecord } from '../../../base/shared/parse';
import { isAmbiguousNumber } from '../../../base/shared/text/numbers';
import type { ChangedField, WorkItem, WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import { fieldsOf, isCustomField } from '../core/changelog';
import { fieldFacts, unknownFact } from '../core/fact-fields';
import type { PastState, SubjectFacts } from '../core/model';
import { isComparedById } from '../core/naming';
import { mayHaveList } from '../core/values/list-values';
import { personOf, textsOf } from './field-value';

/**
 * Works out a work item's facts, the values that conditions test, as they were before each change in its changelog.
 * That tells Baton which change made a condition true. Jira logs each type of field in its own way: a type's `logged`
 * names the format, and `VALUE_BEFORE` reads it.
 */

type ItemWithHistory = Pick<WorkItem, 'fields' | 'names' | 'schema'> & { readonly history: WorkItemHistory };

/**
 * Reconstructs earlier states by undoing the changes one by one, starting from the current state. Includes the work
 * item's creation if the history is complete.
 */
export function workItemHistory(item: ItemWithHistory, facts: SubjectFacts): readonly PastState[] {
  const { history } = item;
  const past: PastState[] = [];
  let earlierFacts = facts;
  for (const { items, isByApp: _, ...change } of history.changes) {
    for (const entry of items.toReversed()) earlierFacts = { ...earlierFacts, ...undoEntry(entry, earlierFacts, item) };
    past.push({ ...change, facts: earlierFacts });
  }
  const creator = personOf(item.fields.creator);
  const at = Date.parse(String(item.fields.created));
  return history.isComplete && Number.isFinite(at) ? [...past, { id: 'created', at, by: creator }] : past;
}

function undoEntry(entry: ChangedField, after: SubjectFacts, item: ItemWithHistory): SubjectFacts {
  const { field, logged, from, fromText } = entry;
  // The old key of a moved work item, such as SHOP-12, names its old project.
  const isKeyChange = field === 'Key' && logged.fieldtype !== 'custom';
  if (isKeyChange) return { project: [fromText.slice(0, fromText.lastIndexOf('-'))] };
  const changes = fieldsChangedBy(entry, item).map((id) => undoField(id, entry, after, item));
  const projectIdFact = field === 'project' ? { 'id:project': textsOf(from) } : {};
  return Object.assign(projectIdFact, ...changes);
}

function fieldsChangedBy(
  { field, logged }: ChangedField,
  { fields, names = {}, schema = {} }: ItemWithHistory,
): readonly string[] {
  const loggedIds = fieldsOf(logged);
  // Jira keeps Epic Link and Parent Link equal to the parent, but may log only the parent.
  const mirrorsParent = (id: string) => id !== 'parent' && fieldTypeOf(id, schema[id])?.logged === 'key';
  if (loggedIds.includes('parent')) return [...loggedIds, ...Object.keys(schema).filter(mirrorsParent)];
  if (loggedIds.length > 0) return loggedIds;
  if (logged.fieldtype !== 'custom' && Object.hasOwn(fields, field)) return [field];
  // Some entries have only the name of their custom field.
  const idsWithName = Object.keys(names).filter((id) => isCustomField(id) && names[id] === logged.field);
  return idsWithName.length === 1 ? idsWithName : [];
}

function undoField(
  field: string,
  entry: ChangedField,
  after: SubjectFacts,
  { fields, schema, history }: ItemWithHistory,
): SubjectFacts {
  const type = fieldTypeOf(field, schema?.[field]);
  // Jira derives some system fields from others, such as the status, and doesn't log their old values.
  const isUnloggedSystemField = type?.logged === false && !isCustomField(field);
  if (isUnloggedSystemField) return {};
  const fact = `field:${field}`;
  const formats = type?.logged ? [type.logged] : likelyFormats(fields[field]);
  const idsAfter = after[`id:${fact}`] ?? [];
  const undone = withPresentName(entry, idsAfter, after[fact] ?? []);
  const texts = formats
    .flatMap((format) => VALUE_BEFORE[format](undone, after[fact] ?? [], history))
    .filter((text) => text !== '');
  const ids = idsBefore(field, entry, formats, idsAfter);
  const before = fieldFacts(field, [...new Set(texts)], ids);

  const isText = type?.logged !== 'number' && typeof fields[field] !== 'number';
  const doubtFact = unknownFact(fact);
  const doubts = doubtsBefore(texts, after[doubtFact] ?? [], isText);
  // The result is merged into `after`, so it takes an empty list to clear a doubt there.
  return doubts.length > 0 || doubtFact in after ? { ...before, [doubtFact]: doubts } : before;
}

/** The log has the name that an added value had at the time. Undoing the entry must remove it under its present one. */
function withPresentName(entry: ChangedField, ids: readonly string[], names: readonly string[]): ChangedField {
  const presentName = ids.length === names.length ? names[ids.indexOf(entry.to)] : undefined;
  return presentName === undefined ? entry : { ...entry, toText: presentName };
}

/** Undefined for a field whose values have no IDs. */
function idsBefore(
  field: string,
  { from, fromText, to }: ChangedField,
  formats: readonly LogFormat[],
  after: readonly string[],
): readonly string[] | undefined {
  if (isComparedById(field)) return textsOf(from);
  if (!mayHaveList(field)) return undefined;
  if (formats.includes('each-name')) return [...textsOf(from), ...after.filter((id) => id !== to)];
  const cascadeIds = formats.includes('cascade') ? CASCADE_IDS.exec(fromText)?.slice(1).filter(Boolean) : undefined;
  return cascadeIds ?? listIn(from);
}

/**
 * Why a comparison with the earlier value may prove nothing. `value`: Baton doesn't fully understand the later value,
 * so it assumes the same of this one. `number`: a text such as "50.000" can be read as two different numbers.
 */
function doubtsBefore(texts: readonly string[], doubtsAfter: readonly string[], isText: boolean): readonly string[] {
  if (texts.length === 0) return [];
  const inherited = doubtsAfter.filter((doubt) => doubt === 'value');
  return isText && texts.some(isAmbiguousNumber) ? [...inherited, 'number'] : inherited;
}

/** Guesses how a field without a known type is logged, from its current value. */
function likelyFormats(value: unknown): readonly LogFormat[] {
  if (!Array.isArray(value)) return ['cascade', 'names-and-ids'];
  if (value.every((item) => typeof item === 'string')) return ['words'];
  return 'objectId' in asRecord(value[0]) ? ['each-id'] : ['names-and-ids'];
}

/** Returns the value before a change. `after` is the value after it. */
type Undo = (entry: ChangedField, after: readonly string[], history: WorkItemHistory) => readonly string[];

const VALUE_BEFORE: Readonly<Record<LogFormat, Undo>> = {
  text: ({ fromText }) => [fromText],
  markup: ({ fromText }) => [fromText, fromText.replace(WIKI_MARKUP, '')],
  number: ({ from, fromText }) => [(fromText || from).replace(/\.0+$/, '')],
  // Parent Link adds the summary to the key.
  key: ({ fromText }) => fromText.split(' ', 1),
  ids: ({ from, fromText }) => listIn(from || fromText),
  words: ({ fromText }) => fromText.split(/\s+/),
  names: namesIn,
  'names-and-ids': (entry) => [
    ...namesIn({ ...entry, fromText: withoutBrackets(entry.fromText) }),
    // The number of an option must not be mistaken for a name.
    ...listIn(entry.from).filter((id) => !/^\d+$/.test(id)),
  ],
  cascade: ({ fromText }) => CASCADE.exec(fromText)?.slice(1).filter(Boolean) ?? [fromText],
  // For these two, each added or removed value has an entry of its own.
  'each-name': ({ fromText, toText }, after) => [
    fromText,
    ...after.filter((_, index) => index !== after.indexOf(toText)),
  ],
  'each-id': ({ from, to }, after, history) => [
    ...listIn(from),
    ...listIn(to).reduce((remaining, id) => withoutAdded(remaining, id, history), after),
  ],
};

/**
 * Removes the value that an entry added. A linked work item may be hidden from Baton, or have a new key by now. If
 * `id` isn't there, this assumes a new key, and removes the last value that no entry has added, if there is one.
 */
function withoutAdded(values: readonly string[], id: string, { changes }: WorkItemHistory): readonly string[] {
  if (values.includes(id)) return values.toSpliced(values.indexOf(id), 1);
  const added = new Set(changes.flatMap(({ items }) => items.map(({ to }) => to)));
  const renamedIndex = values.findLastIndex((value) => !added.has(value));
  return values.filter((_, index) => index !== renamedIndex);
}

/** Rich text is logged as wiki markup, whose emphasis can split the words that a condition looks for. */
const WIKI_MARKUP = /\{color[^}]{0,20}\}|\{\{|\}\}|[*_+\\]/g;
const CASCADE = /^Parent values: (.*?)\(\d+\)(?:Level 1 values: (.*)\(\d+\))?$/;
const CASCADE_IDS = /^Parent values: .*?\((\d+)\)(?:Level 1 values: .*\((\d+)\))?$/;

const withoutBrackets = (text: string): string => text.replace(/^\[(.*)\]$/s, '$1');

const listIn = (text: string): readonly string[] => withoutBrackets(text).split(/,\s*/).filter(Boolean);

/** Commas separate the names, but a name can contain one too. The number of IDs tells which reading is right. */
function namesIn({ from, fromText }: ChangedField): readonly string[] {
  const readings = [[fromText], fromText.split(/,(?! )/), fromText.split(', '), fromText.split(/,\s*/)];
  return readings.find(({ length }) => length === listIn(from).length) ?? readings.flat();
}
