import { fieldTypeOf, type LogFormat } from '../../../base/shared/fields';
import { asRecord } from '../../../base/shared/parse';
import type { ChangedField, WorkItem, WorkItemHistory } from '../../../clients/atlassian/jira/work-items';
import { fieldsOf, isCustomField } from '../core/changelog';
import { fieldFacts, unknownFact } from '../core/fact-fields';
import type { PastState, SubjectFacts } from '../core/model';
import { isComparedById } from '../core/naming';
import { isAmbiguousNumber, personOf, textsOf } from './field-value';

type Fields = Pick<WorkItem, 'fields' | 'names' | 'schema'> & { readonly history: WorkItemHistory };

/**
 * Reconstructs earlier states by undoing the changes one by one, starting from the current state. Includes the work
 * item's creation if the history is complete.
 */
export function workItemHistory(item: Fields, facts: SubjectFacts): readonly PastState[] {
  const { history } = item;
  const past: PastState[] = [];
  let present = facts;
  for (const { items, ...change } of history.changes) {
    for (const entry of items.toReversed()) present = { ...present, ...undoEntry(entry, present, item) };
    past.push({ ...change, facts: present });
  }
  const creator = personOf(item.fields.creator);
  const at = Date.parse(String(item.fields.created));
  return history.isComplete && Number.isFinite(at) ? [...past, { id: 'created', at, by: creator }] : past;
}

function undoEntry(entry: ChangedField, after: SubjectFacts, item: Fields): SubjectFacts {
  const { field, logged, from, fromText } = entry;
  if (field === 'Key' && logged.fieldtype !== 'custom')
    return { project: [fromText.slice(0, fromText.lastIndexOf('-'))] };
  const changes = fieldsChangedBy(entry, item).map((id) => undoField(id, entry, after, item));
  return Object.assign(field === 'project' ? { 'id:project': textsOf(from) } : {}, ...changes);
}

function fieldsChangedBy(
  { field, logged }: ChangedField,
  { fields, names = {}, schema = {} }: Fields,
): readonly string[] {
  const known = fieldsOf(logged);
  // Jira keeps Epic Link and Parent Link equal to the parent, but may log only the parent.
  const mirrors = (id: string) => id !== 'parent' && fieldTypeOf(id, schema[id])?.logged === 'key';
  if (known.includes('parent')) return [...known, ...Object.keys(schema).filter(mirrors)];
  if (known.length > 0) return known;
  if (logged.fieldtype !== 'custom' && Object.hasOwn(fields, field)) return [field];
  // Some entries have only the name of their custom field.
  const named = Object.keys(names).filter((id) => isCustomField(id) && names[id] === logged.field);
  return named.length === 1 ? named : [];
}

function undoField(
  field: string,
  entry: ChangedField,
  after: SubjectFacts,
  { fields, schema, history }: Fields,
): SubjectFacts {
  const type = fieldTypeOf(field, schema?.[field]);
  // The entry of a status doesn't say what the values were that Jira derives from it.
  if (type?.logged === false && !isCustomField(field)) return {};
  const fact = `field:${field}`;
  const formats = type?.logged ? [type.logged] : likelyFormats(fields[field]);
  const texts = formats
    .flatMap((format) => BEFORE[format](entry, after[fact] ?? [], history))
    .filter((text) => text !== '');
  const ids = isComparedById(field) ? textsOf(entry.from) : undefined;
  const isText = type?.logged !== 'number' && typeof fields[field] !== 'number';
  const unread = texts.length === 0 ? [] : (after[unknownFact(fact)] ?? []).filter((each) => each === 'value');
  const unknown = [...unread, ...(isText && texts.some(isAmbiguousNumber) ? ['number'] : [])];
  const isMarked = unknown.length > 0 || unknownFact(fact) in after;
  return { ...fieldFacts(field, [...new Set(texts)], ids), ...(isMarked && { [unknownFact(fact)]: unknown }) };
}

/** For a field without a known type, goes by its present value. */
function likelyFormats(value: unknown): readonly LogFormat[] {
  if (!Array.isArray(value)) return ['cascade', 'names-and-ids'];
  if (value.every((each) => typeof each === 'string')) return ['words'];
  return 'objectId' in asRecord(value[0]) ? ['each-id'] : ['names-and-ids'];
}

/** Returns the value before a change. `after` is the value after it. */
type Undo = (entry: ChangedField, after: readonly string[], history: WorkItemHistory) => readonly string[];

const BEFORE: Readonly<Record<LogFormat, Undo>> = {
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
  'each-name': ({ fromText, toText }, after) => [fromText, ...after.filter((_, n) => n !== after.indexOf(toText))],
  'each-id': ({ from, to }, after, history) => [
    ...listIn(from),
    ...listIn(to).reduce((left, id) => withoutAdded(left, id, history), after),
  ],
};

/** A linked work item may be hidden from Baton, or have a new key. In that case, it is one that no entry has added. */
function withoutAdded(values: readonly string[], id: string, { changes }: WorkItemHistory): readonly string[] {
  if (values.includes(id)) return values.toSpliced(values.indexOf(id), 1);
  const added = new Set(changes.flatMap(({ items }) => items.map(({ to }) => to)));
  const renamed = values.findLastIndex((each) => !added.has(each));
  return values.filter((_, n) => n !== renamed);
}

/** Rich text is logged as wiki markup, whose emphasis can split the words that a condition looks for. */
const WIKI_MARKUP = /\{color[^}]{0,20}\}|\{\{|\}\}|[*_+\\]/g;
const CASCADE = /^Parent values: (.*?)\(\d+\)(?:Level 1 values: (.*)\(\d+\))?$/;

const withoutBrackets = (text: string): string => text.replace(/^\[(.*)\]$/s, '$1');

const listIn = (text: string): readonly string[] => withoutBrackets(text).split(/,\s*/).filter(Boolean);

/** Commas separate the names, but a name can contain one too. The number of IDs tells which reading is right. */
function namesIn({ from, fromText }: ChangedField): readonly string[] {
  const readings = [[fromText], fromText.split(/,(?! )/), fromText.split(', '), fromText.split(/,\s*/)];
  return readings.find(({ length }) => length === listIn(from).length) ?? readings.flat();
}
