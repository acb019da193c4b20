import type { Instant } from '../../../base/shared/brand';
import type { SubjectState } from './model';

export type Closure = Pick<SubjectState, 'isClosed' | 'closedSince'>;

/** The time at which work on a subject started, and whether the subject has been closed ever since. */
export type Start = { readonly startedAt: Instant; readonly startedClosed?: true };

/**
 * Whether the subject was closed after work started. Whether it was closed at the start may be unrecorded, so
 * this also checks the product's closing date. If there is no date, it assumes that the subject was closed later.
 */
export const isClosedAfter = ({ startedAt, startedClosed }: Start, { isClosed, closedSince }: Closure): boolean =>
  isClosed && !startedClosed && (closedSince === undefined || closedSince >= startedAt);

/** The reason recorded when Baton skips an action because the subject was closed after the start. */
export const CLOSED_SINCE = 'subject-closed';
