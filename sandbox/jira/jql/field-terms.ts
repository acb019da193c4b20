import type { JiraReader } from '../access';
import { refuse } from '../errors';
import { CUSTOM_FIELDS, ISSUE_TYPES, PRIORITIES, RESOLUTIONS } from '../fields/catalog';
import type { Choice } from '../fields/kinds';
import { LEVEL } from '../fields/system-fields';
import { idsIn, valuesOf } from '../fields/values';
import type { WorkItemRecord } from '../records';
import { REQUEST_TYPE } from '../service-desk/catalog';
import type { JiraSite } from '../site';
import { keysOf } from '../store';
import { CATEGORIES, resolutionOf, statusesOf, statusNamed } from '../workflow';
import { EQUALITY, fold, parseMoment, RANGE, type Term, WORDS } from './term';
import { valueTerm } from './value-term';

const SYNONYMS: Readonly<Record<string, string>> = { issue: 'key', issuekey: 'key', type: 'issuetype' };

const LISTED_AS: Readonly<Record<string, string>> = { fixVersions: 'fixversion', versions: 'affectedversion' };

const jqlNameOf = (id: string): string => LISTED_AS[id] ?? id.replace(/customfield_(\d+)/, 'cf[$1]');

const choices = (list: readonly Choice[]) => list.flatMap(({ id, name }) => [id, name]);

/** The site's fields by lowercase JQL name. */
export function createFieldTerms({ store, people, groups, access, clock, fields }: JiraSite) {
  const named = (
    field: string,
    values: (item: WorkItemRecord) => readonly string[],
    known: (reader: JiraReader) => string[],
  ): Term => ({
    operators: EQUALITY,
    type: 'string',
    values: (item) => values(item).map(fold),
    parse(text, reader) {
      if (known(reader).some((each) => fold(each) === fold(text))) return fold(text);
      throw refuse(400, `The value '${text}' does not exist for the field '${field}'.`);
    },
  });

  const person = (field: string, read: (item: WorkItemRecord) => readonly (string | undefined)[]): Term => ({
    ...named(
      field,
      (item) => read(item).filter((id) => id !== undefined),
      () => people.all().map((each) => each.accountId),
    ),
    type: 'user',
  });

  const moment = (read: (item: WorkItemRecord) => number): Term => ({
    operators: RANGE,
    type: 'date',
    values: (item) => [read(item)],
    parse: (text) => parseMoment(text, clock.now()),
    rank: read,
  });

  const workItem = (field: string): Term => ({
    ...named(
      field,
      (item) => [item.key, item.id],
      () => [],
    ),
    parse(text, reader) {
      const item = store.find(text);
      if (item !== undefined && access.canSee(reader, item)) return fold(item.id);
      throw refuse(400, `An issue with key '${text}' does not exist for field '${field}'.`);
    },
    rank: (item) => Number(item.id),
  });

  const choice = (field: string, read: (item: WorkItemRecord) => string, list: readonly Choice[]) =>
    named(
      field,
      (item) => choices(list.filter(({ name }) => name === read(item))),
      () => choices(list),
    );

  /** A field whose values admins manage. `read` returns what a work item stores. */
  const fromList = (
    name: string,
    field: string,
    read: (item: WorkItemRecord) => unknown = (item) => item.custom[field],
  ) =>
    named(
      name,
      (item) => choices(valuesOf(store, field).filter(({ id }) => idsIn(read(item)).includes(id))),
      () => choices(valuesOf(store, field)),
    );

  const projectOf = (item: WorkItemRecord) => {
    const project = store.findProject(item.projectId);
    return project === undefined ? [] : [project.id, ...keysOf(project), project.name];
  };
  const categories = Object.entries(CATEGORIES).map(([key, { name }]) => ({ id: key, name }));

  const system: Readonly<Record<string, Term>> = {
    project: named('project', projectOf, (reader) =>
      store
        .projects()
        .flatMap((each) => (access.canBrowse(reader, each.id) ? [each.id, ...keysOf(each), each.name] : [])),
    ),
    key: workItem('key'),
    id: workItem('id'),
    status: named(
      'status',
      (item) => choices([statusNamed(item.status)]),
      () => choices(statusesOf(store.projects())),
    ),
    level: named(
      'level',
      ({ security }) => (security === undefined ? [] : choices([LEVEL])),
      () => choices([LEVEL]),
    ),
    statuscategory: choice('statusCategory', (item) => CATEGORIES[statusNamed(item.status).category].name, categories),
    issuetype: choice('issuetype', (item) => item.type, ISSUE_TYPES),
    priority: {
      ...choice('priority', (item) => item.priority, PRIORITIES),
      rank: (item) => -PRIORITIES.findIndex(({ name }) => name === item.priority),
    },
    labels: {
      ...named(
        'labels',
        (item) => item.labels,
        () => [],
      ),
      parse: fold,
    },
    component: fromList('component', 'components', (item) => item.components),
    resolution: named(
      'resolution',
      (item) => choices(RESOLUTIONS.filter(({ id }) => id === resolutionOf(item))),
      () => choices(RESOLUTIONS),
    ),
    assignee: person('assignee', (item) => [item.assignee]),
    reporter: person('reporter', (item) => [item.reporter]),
    creator: person('creator', (item) => [item.creator]),
    created: moment((item) => item.created),
    updated: moment((item) => item.updated),
    summary: { operators: WORDS, type: 'text', values: (item) => [item.summary], parse: fold },
  };

  /** Knows a request type only by its ID, so that the app can't rely on how Jira spells its name in a search. */
  const requestType = named(
    'Request Type',
    (item) => idsIn(item.custom[REQUEST_TYPE]),
    () => valuesOf(store, REQUEST_TYPE).map(({ id }) => id),
  );

  function ofApp(name: string): Term | undefined {
    const field = fields.ofApp.find((each) => jqlNameOf(each.id) === name || fold(each.name) === name);
    return (
      field &&
      valueTerm({ type: 'string', name: field.name, read: (item) => [item.custom[field.id] ?? []].flat(), clock })
    );
  }

  function custom(name: string): Term | undefined {
    const listed = store.listedFields()?.find(({ id }) => jqlNameOf(id) === name);
    if (listed !== undefined) {
      if (store.valuesOf(listed.id) !== undefined) return fromList(listed.name, listed.id);
      const values = (item: WorkItemRecord) => [item.custom[listed.id] ?? []].flat().map(String);
      return { operators: ['is', 'is not'], type: 'string', values, parse: fold };
    }
    if (name === jqlNameOf(REQUEST_TYPE)) return requestType;
    const field = CUSTOM_FIELDS.find((each) => `cf[${each.number}]` === name || fold(each.name) === name);
    if (field === undefined) return undefined;
    const raw = (item: WorkItemRecord) => [item.custom[`customfield_${field.number}`] ?? []].flat();
    switch (field.kind) {
      case 'text':
        return undefined;
      case 'number':
        return valueTerm({ type: 'number', name: field.name, read: raw, clock });
      case 'user':
      case 'users':
        return person(field.name, (item) => raw(item).map(String));
      case 'group': {
        const groupNames = (id: string) => [id, groups.find(id)?.name ?? id];
        const all = () => groups.all().flatMap(({ id }) => groupNames(id));
        return named(field.name, (item) => raw(item).flatMap((id) => groupNames(String(id))), all);
      }
      case 'checkboxes':
      case 'select':
        return fromList(field.name, `customfield_${field.number}`);
    }
  }

  return (name: string): Term | undefined => {
    const key = SYNONYMS[name] ?? name;
    return (Object.hasOwn(system, key) ? system[key] : undefined) ?? ofApp(name) ?? custom(name);
  };
}
