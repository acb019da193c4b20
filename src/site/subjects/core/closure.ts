import type { Instant } from '../../../base/shared/brand';
import type { SubjectState } from './model';

export type Closure = Pick<SubjectState, 'isClosed' | 'closedSince'>;

/** The time at which work on a subject started, and whether the subject has been closed ever since. */
export type Start = { readonly startedAt: Instant; readonly startedClosed?: true };

/**
 * Whether the subject was closed after work started. Only in format 1 and earlier, an approval that started closed
 * lacks `startedClosed`, so this also checks the product's closing date. Without a date, it counts as closed later.
 */
export const isClosedAfter = ({ startedAt, startedClosed }: Start, { isClosed, closedSince }: Closure): boolean =>
  isClosed && !startedClosed && (closedSince === undefined || closedSince >= startedAt);

/** The reason recorded when Baton skips an action because the subject was closed after the start. */
export const CLOSED_SINCE = 'subject-closed';
