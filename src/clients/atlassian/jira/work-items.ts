import * as z from 'zod/mini';
import { outsideList } from '../../../base/outside-lists';
import { type AccountId, type Instant, toAccountId } from '../../../base/shared/brand';
import { unlessTransient } from '../../../base/shared/errors';
import { readOrThrow } from '../../../base/shared/parse';
import { getJira, type ProductCalls } from '../calls';
import { fieldSchema } from './pickers';

const values = z.record(z.string(), z.unknown());
export const workItem = z.object({
  id: z.string(),
  key: z.string(),
  fields: values,
  properties: z.optional(values),
  names: z.optional(z.record(z.string(), z.catch(z.string(), ''))),
  schema: z.optional(z.record(z.string(), z.catch(z.optional(fieldSchema), undefined))),
});
const server = z.object({ baseUrl: z.string(), serverTitle: z.optional(z.string()) });

/** Comments and worklogs can be long and are never part of what is approved. */
const DEFAULT_FIELDS = ['*all', '-comment', '-worklog'];

const author = z.object({
  accountId: z.pipe(z.string(), z.transform(toAccountId)),
  accountType: z.optional(z.unknown()),
});

export const changelog = z.object({
  total: z.number(),
  histories: outsideList(
    z.object({
      id: z.string(),
      created: z.string(),
      author: z.catch(z.optional(author), undefined),
      // An odd item names no field, which counts as a change of any.
      items: z.array(z.catch(values, {})),
    }),
  ),
});

/** Fields are left unparsed, because their format depends on their type. */
export type WorkItem = z.infer<typeof workItem>;

/** Latest changes, newest first. `isComplete` is false if there are older ones. */
export type WorkItemHistory = {
  readonly isComplete: boolean;
  /** Some changes couldn't be read, so `changes` can't show that a field is unchanged. */
  readonly hasGaps?: true;
  readonly changes: readonly {
    readonly id: string;
    readonly at: Instant;
    readonly by?: AccountId;
    /** Set for a change by Baton, an automation rule, or another app. */
    readonly isByApp?: true;
    readonly items: readonly ChangedField[];
  }[];
};

/** `from` and `to` hold ids; the text fields hold display names. */
export type ChangedField = {
  /** The field's ID, or its name if the entry has no ID. */
  readonly field: string;
  readonly logged: Readonly<Record<'field' | 'fieldId' | 'fieldtype', string>>;
  readonly from: string;
  readonly to: string;
  readonly fromText: string;
  readonly toText: string;
};

/** Jira includes only the last 100 changes. `readsEarlier` adds older ones, at one request for each 100. */
export type HistoryOptions = { readonly readsEarlier?: boolean };

const MAX_CHANGES = 1_000;
const changePage = z.object({ values: changelog.shape.histories });

export function jiraWorkItems(calls: ProductCalls) {
  /** One page of a work item's changes, oldest first. */
  async function fetchChanges(id: string, paging: { startAt: number; maxResults: number }) {
    const body = await calls.asApp(getJira(['issue', id, 'changelog'], paging));
    return readOrThrow(changePage, body, 'jira changelog').values;
  }

  /** The changes before those that came with the work item, newest first. */
  async function fetchEarlierChanges(id: string, { total, histories: latest }: z.infer<typeof changelog>) {
    const first = Math.max(0, total - MAX_CHANGES);
    const wanted = total - latest.size - first;
    const earlier: typeof latest.entries = [];
    while (earlier.length < wanted) {
      const query = { startAt: first + earlier.length, maxResults: wanted - earlier.length };
      const page = await fetchChanges(id, query);
      // With a gap in the history, its earlier states would be wrong.
      if (page.size === 0 || !page.isWhole) return [];
      earlier.push(...page.entries);
    }
    return earlier.toReversed();
  }

  return {
    fetchChanges,

    /** Reads as the current person; undefined if they can't see the work item. */
    fetchWorkItemAsUser: async (id: string): Promise<WorkItem | undefined> =>
      parseWorkItem(await calls.asUserIfVisible(requestOf(id, DEFAULT_FIELDS))),

    /** Lists the keys of its properties, which costs half as much as reading the work item. */
    isWorkItemReadable: async (id: string): Promise<boolean> =>
      (await calls.asAppIfFound(getJira(['issue', id, 'properties']))) !== undefined,

    /** Returns undefined if the work item does not exist. */
    fetchWorkItemAsApp: async (id: string, fields: readonly string[] = DEFAULT_FIELDS): Promise<WorkItem | undefined> =>
      parseWorkItem(await calls.asAppIfFound(requestOf(id, fields))),

    /** Returns undefined if the work item does not exist. */
    async fetchWorkItemWithHistory(
      id: string,
      { readsEarlier }: HistoryOptions = {},
    ): Promise<(WorkItem & { readonly history: WorkItemHistory }) | undefined> {
      const body = await calls.asAppIfFound(requestOf(id, DEFAULT_FIELDS, 'names,schema,changelog'));
      if (body === undefined) return undefined;
      const found = readOrThrow(z.extend(workItem, { changelog }), body, 'jira work item with its history');
      const { total, histories: latest } = found.changelog;
      const earlier = readsEarlier ? await fetchEarlierChanges(id, found.changelog) : [];
      const histories = { ...latest, entries: [...latest.entries, ...earlier], size: latest.size + earlier.length };
      return {
        id: found.id,
        key: found.key,
        fields: found.fields,
        names: found.names,
        schema: found.schema,
        history: toHistory({ total, histories }),
      };
    },

    /** Returns undefined while Jira is busy, because a missing title should not fail the caller. */
    async fetchSiteTitle(): Promise<string | undefined> {
      const answer = await unlessTransient(calls.asApp(getJira(['serverInfo'])));
      return answer === undefined ? undefined : readOrThrow(server, answer, 'jira server').serverTitle;
    },

    async fetchSiteUrl(): Promise<string> {
      const body = await calls.asApp(getJira(['serverInfo']));
      return readOrThrow(server, body, 'jira server').baseUrl;
    },
  };
}

export const toHistory = ({ total, histories }: z.infer<typeof changelog>): WorkItemHistory => ({
  isComplete: histories.size >= total,
  hasGaps: !histories.isWhole || undefined,
  changes: histories.entries
    .map(({ id, created, author: by, items }) => ({
      id,
      at: Date.parse(created),
      by: by?.accountId,
      isByApp: by?.accountType === 'app' || undefined,
      items: items.map(toChangedField),
    }))
    .sort((a, b) => b.at - a.at),
});

function toChangedField(item: Readonly<Record<string, unknown>>): ChangedField {
  // Read own properties only, because every object inherits a `toString`.
  const text = (name: string) => (Object.hasOwn(item, name) && typeof item[name] === 'string' ? item[name] : '');
  return {
    field: text('fieldId') || text('field'),
    logged: { field: text('field'), fieldId: text('fieldId'), fieldtype: text('fieldtype') },
    from: text('from'),
    to: text('to'),
    fromText: text('fromString'),
    toText: text('toString'),
  };
}

const requestOf = (id: string, fields: readonly string[], expand = 'names,schema') => ({
  method: 'GET' as const,
  path: ['rest', 'api', '3', 'issue', id],
  query: [
    ['fields', fields.join(',')],
    ['expand', expand],
  ] as const,
});

const parseWorkItem = (body: unknown): WorkItem | undefined =>
  body === undefined ? undefined : readOrThrow(workItem, body, 'jira work item');
