import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { condition, valueIds } from '../../site/subjects/conditions/condition-schema';
import { PROGRESSES, STRATEGIES } from '../core/codes';

export const poolRule = z.strictObject({
  name: z.string().check(z.overwrite<string>(normalizeUnicode)),
  /** Omitted in the last rule, which is the catch-all. */
  when: z.optional(condition),
  notYet: z.optional(z.undefined()),
  /** The id of a pool. */
  pool: z.string(),
  strategy: z.enum(STRATEGIES),
  /** An `off` rule is skipped, `shadow` only records the choice, and `suggest` asks the lead to confirm the choice. */
  mode: z._default(z.enum(['off', 'shadow', 'suggest', 'automatic']), 'automatic'),
  skills: z._default(z.array(z.string()), []),
  /** A fact, such as `field:customfield_10050`, whose values are required as skills too. */
  skillsFrom: z.optional(z.string()),
  /** The IDs of the values of `skillsFrom` that members have as skills. See `core/choose/skills.ts`. */
  skillIds: valueIds,
  prefer: z._default(z.array(z.enum(['parent', 'component', 'reporter'])), []),
  excludesReporter: z._default(z.boolean(), false),
  needsAcceptance: z._default(z.boolean(), true),
  /** Measured in the person's working hours, or around the clock for on-call work. */
  acceptMinutes: z._default(z.number(), 30),
  /** This pool is asked before the lead if no member accepts. */
  fallbackPool: z.optional(z.string()),
  /** Whether the rule replaces an assignee who was chosen in Jira. */
  takesBack: z._default(z.boolean(), false),
  /** Whether an internal comment says why the person was chosen. */
  comments: z._default(z.boolean(), false),
  /** How long the rule waits before it chooses someone, so that automation can finish setting fields. */
  waitSeconds: z.optional(z.number()),
  /** Accepted work that hasn't started is handed over without asking when it is for another pool, or on call. */
  handsOver: z.optional(z.literal(true)),
  /** The person on call isn't asked while they are at capacity. */
  keepsCapacity: z.optional(z.literal(true)),
  /** The holder's time to start the work, counted like `acceptMinutes`. */
  startMinutes: z.optional(z.number()),
});

/** Holds the work item back until another rule matches. Pool rule options have no effect here. */
const notYetRule = z.extend(poolRule, {
  notYet: z.literal(true),
  pool: z.optional(z.undefined('must be left out, because the rule says “not yet”')),
  strategy: z._default(z.enum(STRATEGIES), 'least-loaded'),
});

type AnyRule = Omit<z.output<typeof poolRule>, 'notYet' | 'pool'> & { notYet?: true; pool?: string };

export const rule: z.ZodMiniType<AnyRule> = z.discriminatedUnion('notYet', [poolRule, notYetRule], {
  error: ({ code }) => (code === 'invalid_union' ? 'must be true, or left out' : undefined),
});

/**
 * The settings that are needed for every event in a space. They are stored apart from the rules, which can be large.
 */
export const routedSpace = z.object({
  /** Jira's project id. */
  id: z.string(),
  key: z.string(),
  siteUrl: z.string(),
  isOn: z.boolean(),
  /** In shadow mode, all rules of the space only record their choice. */
  isShadow: z.optional(z.boolean()),
  /** When routing was last turned on. Older work items count as load, but are routed only on request. */
  since: z.number(),
  tableVersion: z.number(),
  savedBy: z.pipe(z.string(), z.transform(toAccountId)),
  /** Only in format 1 and earlier (no longer written), it is missing until the rules are next published. */
  savedAt: z.optional(z.number()),
  /** Identifies the setup that published these rules, so that its repetition is recognized. */
  setupId: z.optional(z.string()),
  /** Overrides the status category, by status id. */
  statusMap: z.record(z.string(), z.enum(PROGRESSES)),
  /** Ids of the statuses in the Done category. */
  doneStatuses: z.array(z.string()),
  /** The names of the priorities, the most urgent first. */
  priorities: z.array(z.string()),
  /**
   * Their IDs, in the same order.
   * Only in format 1 and earlier (no longer written), they are missing until the next daily refresh.
   */
  priorityIds: z.optional(z.array(z.string())),
  /** The id of the "Flagged" field, which differs between sites. */
  flagField: z.optional(z.string()),
  /** The ids of the SLA fields. Only a service space has them. */
  slaFields: z.optional(z.array(z.string())),
  /** Set if a rule tests an approval. */
  testsApprovals: z.optional(z.boolean()),
  /**
   * The fields that the rules test.
   * Only in format 1 and earlier (no longer written), they are missing until the next daily refresh.
   */
  testedFields: z.optional(z.array(z.string())),
  /** For each field in a rule's condition, the version since which it has always been in one. Publishing sets it. */
  testedSince: z.optional(z.record(z.string(), z.number())),
});

/** The editable form of a table. */
export const tableDraft = z.strictObject({
  rules: z.array(rule),
  statusMap: z._default(routedSpace.shape.statusMap, {}),
});

export type TableDraft = DeepReadonly<z.output<typeof tableDraft>>;
export type RoutingRule = DeepReadonly<z.output<typeof rule>>;
export type PoolRule = RoutingRule & { readonly pool: string };
export type RoutedSpace = DeepReadonly<z.output<typeof routedSpace>>;
export type PriorityOrder = Pick<RoutedSpace, 'priorities' | 'priorityIds'>;

/** The ids of the pools that rules name. */
export const poolsOf = (rules: readonly RoutingRule[]): readonly string[] => [
  ...new Set(rules.flatMap(({ pool, fallbackPool }) => (pool === undefined ? [] : [pool, fallbackPool ?? pool]))),
];

/** `field` is `space` or a path such as `rules[2].pool`. `text` consists of whole sentences and includes the remedy. */
export type RoutingWarning = {
  field: string;
  text: string;
  /** The index of the earlier rule that matches first. */
  hiddenBy?: number;
};
