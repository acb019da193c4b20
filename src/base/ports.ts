import type { AccountId, Instant } from './shared/brand';

/** Everything Baton needs from its host: Forge, or the sandbox that stands in for it. */

export type TimeLimit = { readonly startedAt: Instant; readonly endsAt: Instant };

export interface Clock {
  now(): Instant;
  /** When this invocation began, and when Forge ends it. Only `runtime/time-left.ts` reads it. */
  readonly timeLimit: TimeLimit;
}

/**
 * Waits for a random time between `maxMs / 2` and `maxMs`, so that competing writers do not collide again. The wait
 * counts toward the invocation's time limit.
 */
export type Wait = (maxMs: number) => Promise<void>;

export interface Ids {
  /** Returns an id such as `def-4f0b…`, made of letters, digits and `-`. */
  next(prefix: string): string;
}

export const ENTITIES = [
  'approval',
  'notification',
  'audit',
  'definition',
  'subject',
  'delegation',
  'preference',
  // Stores leases, and also the documents listed in `LeaseDocumentName`.
  'lease',
  'request',
  'link',
  'assignment',
  'worker',
  'pool',
  'schedule',
  'metric',
  'routing-table',
  'template',
] as const;
export type EntityName = (typeof ENTITIES)[number];

/**
 * Settings and state that are stored in the entity `lease`, although they aren't leases and never expire. No lease may
 * have one of these names.
 */
type LeaseDocumentName =
  | 'webhooks'
  | 'retention'
  | 'setup'
  | 'site-check'
  | 'jira-language'
  | 'archived-spaces'
  | 'quota'
  | 'share'
  | 'channel-pace'
  | 'delivery-figures'
  | 'history-counts'
  | 'failure-summary'
  | 'license-alert'
  | 'known-admins'
  | 'unknown-values'
  | 'personal-data'
  | 'erased-accounts'
  | 'approval-backfill'
  | 'space-definitions'
  | `replacement:${string}`
  | `address:${string}`
  | `kept-task:${string}`
  | `review:${string}`
  | `refused-assignees:${string}`
  | `outage:${'slack' | 'mail' | 'webhooks' | 'jira' | 'confluence'}`;

/** Where a document is stored (`runtime/define-document.ts`). */
export type DocumentRef =
  | { readonly entity: 'lease'; readonly key: LeaseDocumentName }
  | { readonly entity: Exclude<EntityName, 'lease'>; readonly key: string };

/** The entities that store records. Their `by-owed` index finds those with events in the outbox, or waiting clicks. */
export type RecordEntity = Extract<EntityName, 'approval' | 'assignment' | 'schedule'>;

/**
 * The store deletes rows of these entities automatically, but keeps them for at least this long after their last write.
 */
export const ENTITY_TTL_SECONDS = { request: 7 * 86_400 } as const;

/** Indexed attributes, and `data`, which carries its own version number. */
export type EntityValue = { readonly data: unknown } & Readonly<Record<string, unknown>>;

/** With `ifVersion`, the commit fails unless the stored `version` still has this value. */
export type EntityWrite = {
  readonly entity: EntityName;
  readonly key: string;
  readonly value: EntityValue;
  readonly ifVersion?: number;
};

/** The most writes that the store accepts in one commit. */
export const WRITES_PER_COMMIT = 25;

/** Refers to a plain key if `entity` is missing. */
export type StoreRef = { readonly key: string; readonly entity?: EntityName };

export type EntityQuery = {
  readonly entity: EntityName;
  readonly index: string;
  readonly partition?: readonly string[];
  /** Includes both ends. */
  readonly range?: { readonly from: number; readonly to: number } | { readonly from: string; readonly to: string };
  /** Starts after this key. Works only with the key index, which every entity has. */
  readonly after?: string;
  /** Works only with the key index, and can't be combined with `after`. */
  readonly prefix?: string;
  readonly descending?: boolean;
  /** At most 100. */
  readonly limit: number;
  readonly cursor?: string;
};

export type EntityPage = {
  readonly rows: readonly { readonly key: string; readonly value: unknown }[];
  readonly cursor?: string;
};

/**
 * Mirrors the guarantees of Forge's key-value store: reads by key are always current, queries can lag behind, a time to
 * live is only a minimum, and a commit writes up to 25 keys atomically.
 * https://developer.atlassian.com/platform/forge/runtime-reference/storage-api/
 */
export interface Store {
  getEntity(entity: EntityName, key: string): Promise<unknown>;
  /** Reads plain keys and entities together. Missing keys are left out of the map. */
  getMany(refs: readonly StoreRef[]): Promise<ReadonlyMap<string, unknown>>;
  /** Writes plain keys only. Plain keys serve as a cache, so each has a time to live. */
  setMany(entries: readonly { readonly key: string; readonly value: unknown }[], ttlSeconds: number): Promise<void>;
  /** Plain keys that begin with `prefix`, a page at a time. */
  listPlain(prefix: string, cursor?: string): Promise<EntityPage>;
  /** Succeeds even if a key doesn't exist. */
  deletePlain(keys: readonly string[]): Promise<void>;
  getSecret(key: string): Promise<unknown>;
  setSecret(key: string, value: unknown): Promise<void>;

  createEntity(entity: EntityName, key: string, value: EntityValue): Promise<'created' | 'exists'>;
  /** Succeeds even if the key doesn't exist. */
  deleteEntity(entity: EntityName, key: string): Promise<void>;
  /** Returns false, and deletes nothing, unless the stored `version` still has this value. */
  deleteVersion(entity: EntityName, key: string, version: number): Promise<boolean>;
  /** All or nothing. `conflict` if any `ifVersion` is outdated. */
  commit(writes: readonly EntityWrite[]): Promise<'committed' | 'conflict'>;
  /** Rows in index order. A page can be empty and still have a cursor. */
  query(query: EntityQuery): Promise<EntityPage>;
}

declare const defined: unique symbol;

/** Only a task definition (`runtime/task.ts`) can create this type, so a misspelled task doesn't compile. */
export type CommandTask = { readonly [defined]: true };

/**
 * The very Slack message that was clicked, which may be a stray copy that delivery doesn't know about.
 * `row` is the key of its notification. Never log it, because anyone with the response URL can post.
 */
export type ClickedCopy = { readonly row: string; readonly ts: string; readonly responseUrl: string };

/**
 * The key of the notification to redraw after a click, with the clicked message. For a form, it is only the key. If the
 * click was on an entry of a list, `row` is the entry's notification and `copy.row` is the list's.
 */
export type ClickedRow = string | { readonly row: string; readonly copy: ClickedCopy };

/** The task type of each queue. */
export type QueuedTasks = {
  readonly commands: CommandTask;
  /** For the daily jobs and similar work. Its function has ten minutes, and not 55 seconds. */
  readonly daily: CommandTask;
  readonly relay: { readonly id: string | readonly string[]; readonly clicked?: ClickedRow };
  readonly delivery: {
    readonly record: string;
    readonly planned?: readonly object[];
    readonly rows?: readonly string[];
    readonly clicked?: ClickedRow;
  };
};
export type QueueName = keyof QueuedTasks;

export type DelayedTask<Q extends QueueName = QueueName> = {
  readonly task: QueuedTasks[Q];
  readonly delaySeconds?: number;
};

/** Forge accepts 500 tasks per minute from an installation, whether they are pushed singly or in batches. */
export interface TaskQueue {
  /** Delivered at least once, in any order, after `delaySeconds` (at most 900). */
  push<Q extends QueueName>(queue: Q, task: QueuedTasks[Q], delaySeconds?: number): Promise<void>;
  /** Uses as few calls as possible. If it throws, some of the tasks may have been queued. */
  pushAll<Q extends QueueName>(queue: Q, tasks: readonly DelayedTask<Q>[]): Promise<void>;
}

/** Rejects if no response was received. */
export type HttpFetch = (url: string, init?: RequestInit) => Promise<Response>;

export type ProductRequest = {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** Each segment is encoded separately, so that no value can change the path. */
  readonly path: readonly string[];
  readonly query?: readonly (readonly [string, string])[];
  readonly body?: unknown;
  /** For example, `de-DE`. If omitted, Jira responds in the caller's language. */
  readonly language?: string;
  /** Set if the request must not be repeated. It is then sent only if there is time to wait for its answer. */
  readonly isOnceOnly?: true;
  /** Shortens the wait for the answer, for a read that its caller can do without. */
  readonly timeoutMs?: number;
};

export type ProductResponse = {
  readonly status: number;
  readonly retryAfterSeconds?: number;
  /** The rate limit headers, keyed by lowercase name. */
  readonly limits?: Readonly<Partial<Record<string, string>>>;
  readonly body: unknown;
};

export type Product = 'jira' | 'confluence';

/** A product's REST API, as the app or as the current person. */
export interface ProductApi {
  asApp(request: ProductRequest): Promise<ProductResponse>;
  asUser(request: ProductRequest): Promise<ProductResponse>;
}

export type LogFields = Readonly<Record<string, unknown>>;

/** Writes one structured line per event. Fields carry ids and codes, never tokens, email addresses or message text. */
export interface Log {
  info(event: string, fields?: LogFields): void;
  warn(event: string, fields?: LogFields): void;
  error(event: string, fields?: LogFields): void;
}

/** Keys of the web triggers in the manifest. */
export type WebTriggerKey =
  'slack-interactions' | 'slack-commands' | 'slack-events' | 'slack-oauth' | 'external-approval' | 'approvals-api';

/** Lets a page subscribe to one channel, for `lifeMs` from now. */
export type ChannelToken = { readonly channel: string; readonly token: string; readonly lifeMs: number };

/** Signals have no content, and can be lost or late. */
export interface Realtime {
  /** Call this only after the viewer's access has been checked. */
  allowListening(channel: string): Promise<ChannelToken>;
  signal(channel: string): Promise<void>;
}

export type Ports = {
  /** Identifies the invocation in logs and in the audit log. */
  readonly correlation: string;
  /** False only for a paid installation whose license has ended. */
  isLicensed(): Promise<boolean>;
  /** True for the app on the Marketplace, and false for a company's own copy. */
  hasLicensing(): Promise<boolean>;
  /**
   * Tells Atlassian that Baton stores data about these accounts (at most 90). Returns the accounts that were closed.
   */
  reportAccounts(accounts: readonly AccountId[], readAt: Instant): Promise<readonly AccountId[]>;
  readonly clock: Clock;
  readonly wait: Wait;
  readonly ids: Ids;
  readonly store: Store;
  readonly queue: TaskQueue;
  readonly http: HttpFetch;
  readonly jira: ProductApi;
  /** Returns 404 if the site has no Confluence, and 403 if Baton isn't connected to it. */
  readonly confluence: ProductApi;
  readonly realtime: Realtime;
  readonly log: Log;
  /** The site's cloud ID, and the Forge environment's type, such as `production`, and ID. */
  tenant(): Promise<{ readonly cloudId: string; readonly environment: string; readonly environmentId: string }>;
  /** The public URL of one of the app's web triggers. */
  readonly webTriggerUrl: (key: WebTriggerKey) => Promise<string>;
  /** The path of Baton's page in a product. For links, use `site/subjects/homes.ts`. */
  readonly globalPagePath: (product: Product) => Promise<string>;
  /** The ID of one of the app's modules in this environment. Jira reports it as the type of the module's field. */
  readonly moduleId: (key: string) => Promise<string>;
  /**
   * Counts an event without using the store, and returns how often this process has seen it for this site. The count
   * starts over a minute after its first event.
   */
  readonly countInMinute: (event: string) => Promise<number>;
  /** The person as whom `asUser` calls the products, if there is one. */
  readonly caller?: AccountId;
  /** The caller's account, if the call comes from a module in Confluence. */
  readonly viewerInConfluence?: AccountId;
};

/** The ports without the raw REST APIs, for code that uses the Jira and Confluence clients. */
export type Host = Omit<Ports, 'jira' | 'confluence'>;
