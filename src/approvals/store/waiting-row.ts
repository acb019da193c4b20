import * as z from 'zod/mini';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { SUBJECT_KINDS, type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { reportedChange, subjectTask } from '../../site/subjects/events/product-event';
import type { StoredApproval } from './store';

/**
 * A waiting row holds the work that Baton has deferred for one subject: product events and automatic starts. This file
 * has its stored shape. `events/waiting-rows.ts` writes the rows, and serves them in turns by who caused them, so that
 * one person's bulk change doesn't hold up everyone else.
 */

/**
 * Changes when an event or start is added again. A task removes only the entries that it has read, so the new one stays
 * for the next task.
 */
const serial = z.optional(z.number());

const row = z.object({
  version: z.number(),
  /** The row's position in the index `by-turn`. Only in format 1 and earlier (no longer written), it is missing. */
  turn: z.optional(z.string()),
  data: z.object({
    v: z.literal(1),
    subject: z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() }),
    /** Events that were deferred during a bulk change, or that failed. Oldest first. */
    events: z._default(z.array(z.object({ event: subjectTask.schema, since: z.number(), serial })), []),
    /**
     * Automatic starts whose conditions haven't been checked yet. `told` is kept because only its event says who labeled
     * or moved a page, and when.
     */
    starts: z.array(
      z.object({
        definition: z.pipe(z.string(), z.transform(toDefinitionId)),
        since: z.number(),
        told: z.optional(reportedChange),
        serial,
      }),
    ),
    /** A short hash of the person who caused the work. */
    lane: z.optional(z.string()),
    queuedAt: z.optional(z.number()),
    /** The end of a backoff, until which the row is skipped. */
    restsUntil: z.optional(z.number()),
  }),
});

export type WaitingRow = DeepReadonly<z.output<typeof row>>;
/** All that Baton has yet to do about one subject. */
export type WaitingWork = WaitingRow['data'];

export const WAITING_PREFIX = 'start:';

export const waitingRef = (subject: SubjectKey) =>
  ({ entity: 'subject', key: `${WAITING_PREFIX}${subjectRef(subject)}` }) as const;

export const parseWaiting = (value: unknown): WaitingRow => readOrThrow(row, value, 'waiting row');

/**
 * A start may be deferred unless the subject has a pending or approved approval of the same definition. That one could
 * let a transition pass, although the new approval should have replaced it.
 */
export const mayWait = (definition: DefinitionId, onSubject: readonly StoredApproval[]): boolean =>
  !onSubject.some(
    ({ state }) => state.definition.id === definition && (state.status === 'pending' || state.status === 'approved'),
  );

/** The definitions whose starts wait. `rows` must have been read with `waitingRef`. */
export function waitingToStart(
  subject: SubjectKey,
  rows: ReadonlyMap<string, unknown>,
  onSubject: readonly StoredApproval[],
): readonly DefinitionId[] {
  const value = rows.get(waitingRef(subject).key);
  const starts = value === undefined ? [] : parseWaiting(value).data.starts;
  return starts.map(({ definition }) => definition).filter((definition) => mayWait(definition, onSubject));
}
