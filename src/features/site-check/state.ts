import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';

const fault = z.enum([
  'users-hidden',
  'groups-hidden',
  'roles-hidden',
  'addresses-refused',
  'address-missing',
  'names-differ',
  'field-unlisted',
  'checks-refused',
  'checks-wrong',
  'folders-hidden',
  'edits-missing',
  'jira-events-missing',
  'confluence-events-missing',
  'index-slow',
  'tasks-lost',
  'tasks-slow',
  'daily-check-missing',
  'calls-refused',
  'router-slow',
  'slack-slow',
  'blocks-refused',
  'form-changed',
  'authorization-dropped',
  'body-changed',
]);

/** Why a check has no result. */
const gap = z.enum([
  'not-run',
  'needs-admin',
  'no-answer',
  'error',
  'no-space',
  'no-work-item',
  'no-confluence',
  'no-page',
  'no-transition',
  'no-jira-event',
  'no-confluence-event',
  'task-waiting',
  'no-routing',
  'no-slack',
  'no-click',
  'no-slack-answer',
  'no-slack-event',
  'no-test-link',
  'no-test-call',
  'no-earlier-version',
  'no-confluence-access',
  'cut-short',
  'blocked',
  'not-used',
  'refused-lately',
]);

/** After a `fallback`, Baton gets its answer in another way. `status` is the HTTP status of a refusal. */
const callOutcome = z.union([
  z.object({
    type: z.enum(['answered', 'fallback', 'refused', 'unreadable']),
    at: z.number(),
    status: z.optional(z.number()),
  }),
  z.object({ type: z.literal('untried'), gap }),
]);

const result = z.discriminatedUnion('status', [
  z.object({
    status: z.literal('works'),
    at: z.number(),
    ms: z.optional(z.number()),
    isBelowFolder: z.optional(z.boolean()),
  }),
  z.object({
    status: z.literal('failed'),
    at: z.number(),
    fault,
    ms: z.optional(z.number()),
    /** Names the example that Slack refused, and quotes Slack. The report leaves it out. */
    detail: z.optional(z.string()),
  }),
  z.object({ status: z.literal('not-checked'), gap }),
]);

/** The checks whose results are stored. The others are worked out from observations whenever they are read. */
const tested = z.enum(['people', 'names', 'state-field', 'page-access', 'index', 'slack-messages', 'links', 'api']);
const product = z.enum(['jira', 'confluence']);

const schema = z.object({
  v: z.literal(1),
  /** The first run. Earlier changes may predate the installation, so no event is expected for them. */
  since: z.optional(z.number()),
  checkedAt: z.optional(z.number()),
  results: z.partialRecord(tested, result),
  /** How each read went, by its `CallKey`. Missing until an admin has run the check. */
  calls: z.optional(z.record(z.string(), callOutcome)),
  /** The start of a run that had no time or REST points for all reads. The run that finishes them clears it. */
  cutShortAt: z.optional(z.number()),
  /** For each product, the earliest change that a run couldn't match to an event. */
  unreportedAt: z.partialRecord(product, z.number()),
  hasConfluence: z.optional(z.boolean()),
  /** When a run first found Confluence newly connected. No event is expected for earlier edits. */
  connectedAt: z.optional(z.number()),
  /** When the oldest outstanding test task was queued. */
  taskQueuedAt: z.optional(z.number()),
  /** Set while Slack validates the examples. */
  validatingSince: z.optional(z.number()),
  /** The probes that the last run couldn't finish, with the error's class and HTTP status. */
  errors: z.array(z.object({ probe: z.string(), error: z.string(), status: z.optional(z.number()) })),
});

export type SiteFault = z.output<typeof fault>;
export type CallOutcome = z.output<typeof callOutcome>;
export type Gap = z.output<typeof gap>;
export type CheckResult = z.output<typeof result>;
export type StoredCheckId = z.output<typeof tested>;
export type CheckedProduct = z.output<typeof product>;
export type StoredSiteCheck = z.output<typeof schema>;

/** Holds no content or account, so that nothing personal can reach the report. */
export const checkState = defineDocument({
  entity: 'lease',
  key: 'site-check',
  schema,
  initial: { v: 1, results: {}, unreportedAt: {}, errors: [] },
});
