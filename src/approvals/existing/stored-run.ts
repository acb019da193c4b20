import * as z from 'zod/mini';
import { defineDocument } from '../../base/ledger/define-document';
import { toAccountId, toDefinitionId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import { RUN_STATE } from '../definition/definition-codec';
import type { ExistingProgress } from './contract';

/**
 * A run starts one definition's approvals on the existing pages that an admin of a Confluence space has chosen. It
 * handles a portion of `perDay` pages each weekday, until none are left or it is stopped.
 */

const schema = z.object({
  v: z.literal(1),
  definitionId: z.pipe(z.string(), z.transform(toDefinitionId)),
  by: z.pipe(z.string(), z.transform(toAccountId)),
  startedAt: z.number(),
  perDay: z.number(),
  timeZone: z.string(),
  /** The IDs of the pages whose turn hasn't come yet. */
  left: z.array(z.string()),
  started: z.number(),
  skipped: z.number(),
  /** When the next portion is due. After the end, it stays set until the admin's notification is stored. */
  nextAt: z.optional(z.number()),
  isStopped: z.boolean(),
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

export function runProgressOf(run: ExistingRun): ExistingProgress {
  const { definitionId, left, started, skipped, nextAt, isStopped } = run;
  const counts = { definitionId, total: started + skipped + left.length, started, skipped };
  if (isUnderWay(run)) return { ...counts, state: 'running', nextAt };
  return { ...counts, state: isStopped ? 'stopped' : 'done' };
}
