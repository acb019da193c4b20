import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';
import { toAccountId, toDefinitionId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import { RUN_STATE } from '../definition/definition-codec';

/**
 * A run starts one definition's approvals on the existing pages that an admin of a Confluence space has chosen. It
 * handles a portion of `perDay` pages each weekday, until none are left or it is stopped.
 */

const stopCause = z.enum([
  'definition-archived',
  'out-of-scope',
  'needs-requester',
  'space-archived',
  'space-hidden',
  'not-licensed',
  'admin-deactivated',
]);
export type StopCause = z.output<typeof stopCause>;

const skipReason = z.enum(['unavailable', 'archived', 'condition', 'has-approval', 'no-step', 'refused', 'failed']);
export type PageSkipCause = z.output<typeof skipReason>;

const schema = z.object({
  v: z.literal([1, 2, 3]),
  definitionId: z.pipe(z.string(), z.transform(toDefinitionId)),
  by: z.pipe(z.string(), z.transform(toAccountId)),
  startedAt: z.number(),
  /** The click that began the run, by which a repeat is recognized even after the run has ended. */
  requestId: z.optional(z.string()),
  perDay: z.number(),
  timeZone: z.string(),
  /** The IDs of the pages whose turn hasn't come yet. */
  left: z.array(z.string()),
  started: z.number(),
  skipped: z.number(),
  /** Only in format 1 and earlier of runs, skipped pages weren't listed. */
  skippedPages: z.optional(z.array(z.object({ id: z.string(), reason: skipReason }))),
  /** When the next portion is due. After the end, it stays set until the admin's notification is stored. */
  nextAt: z.optional(z.number()),
  isStopped: z.boolean(),
  /** Set together with `isStopped`, unless an admin stopped the run. */
  stopCause: z.optional(stopCause),
});

export type ExistingRun = DeepReadonly<z.output<typeof schema>>;
/** A space that has had no run reads as `{ v: 1 }`. */
type StoredRun = ExistingRun | { readonly v: 1 };

/** A space's latest run. Runs share the entity of definitions, whose index lists them under `RUN_STATE`. */
export const runDocumentOf = (spaceId: string) =>
  defineDocument<StoredRun>({
    entity: 'definition',
    key: `existing-${spaceId}`,
    schema: z.union([schema, z.strictObject({ v: z.literal(1) })]),
    initial: { v: 1 },
    attributes: { state: RUN_STATE, name: spaceId },
  });

/** The hour and space of the hourly job's latest portion. It doesn't exist before the site's first run. */
export const lastTurn = defineDocument({
  entity: 'subject',
  key: 'existing:last-turn',
  schema: z.object({ v: z.literal(1), hour: z.number(), spaceId: z.string() }),
  initial: { v: 1, hour: 0, spaceId: '' },
});

export const runIn = (stored: StoredRun): ExistingRun | undefined => ('left' in stored ? stored : undefined);

export const isUnderWay = ({ left, isStopped }: ExistingRun): boolean => left.length > 0 && !isStopped;

export const totalOf = ({ started, skipped, left }: ExistingRun): number => started + skipped + left.length;

export const isStartedBy = (run: ExistingRun | undefined, requestId: string | undefined): boolean =>
  requestId !== undefined && run?.requestId === requestId;

/** Whether `run` is what `wanted` has become, as when it is started from two tabs. */
export function isSameRun(
  run: ExistingRun,
  wanted: Pick<ExistingRun, 'by' | 'definitionId' | 'perDay' | 'left'>,
): boolean {
  const pages = new Set(wanted.left);
  const hasSameTerms = run.by === wanted.by && run.definitionId === wanted.definitionId && run.perDay === wanted.perDay;
  return hasSameTerms && totalOf(run) === pages.size && run.left.every((id) => pages.has(id));
}
