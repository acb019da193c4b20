import type { TimeLimit } from '../ports';
import type { Instant } from '../shared/brand';

/**
 * A lease on a row. The deadline is part of the value, because an expired key can stay readable for two days.
 * https://developer.atlassian.com/platform/forge/runtime-reference/storage-api-basic/
 */
export type Claim<Operation extends string> = { readonly doing: Operation; readonly until: Instant };

/** Longer than an invocation needs for three ten-second attempts plus its writes. */
export const CLAIM_MS = 60_000;

export const takeClaim = <D extends string>(doing: D, at: Instant): Claim<D> => ({ doing, until: at + CLAIM_MS });

export const timeLimitOf = ({ until }: Claim<string>): TimeLimit => ({ startedAt: until - CLAIM_MS, endsAt: until });

export const isHeld = (claim: Claim<string> | undefined, at: Instant) => claim !== undefined && at < claim.until;
