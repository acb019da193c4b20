import * as z from 'zod/mini';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { SUBJECT_KINDS, type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import { reportedChange } from '../../site/subjects/events/product-event';
import type { StoredApproval } from './store';

const row = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    subject: z.object({ kind: z.enum(SUBJECT_KINDS), id: z.string() }),
    /** `told` is kept because only its event says who labeled or moved a page, and when. */
    starts: z.array(
      z.object({
        definition: z.pipe(z.string(), z.transform(toDefinitionId)),
        since: z.number(),
        told: z.optional(reportedChange),
      }),
    ),
  }),
});

/** The automatic starts of one subject that wait for the site's share. Their conditions haven't been checked yet. */
export type WaitingStartRow = DeepReadonly<z.output<typeof row>>;

export const WAITING_PREFIX = 'start:';

export const waitingRef = (subject: SubjectKey) =>
  ({ entity: 'subject', key: `${WAITING_PREFIX}${subjectRef(subject)}` }) as const;

export const parseWaiting = (value: unknown): WaitingStartRow | undefined =>
  value === undefined ? undefined : readOrThrow(row, value, 'waiting start');

/** A start waits only if nothing in its line holds or can come to hold, so that waiting never leaves a gate open. */
export const mayWait = (definition: DefinitionId, onSubject: readonly StoredApproval[]): boolean =>
  !onSubject.some(
    ({ state }) => state.definition.id === definition && (state.status === 'pending' || state.status === 'approved'),
  );
