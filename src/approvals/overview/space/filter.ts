import * as z from 'zod/mini';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { hasWords } from '../../../base/shared/names';
import type { Approval } from '../../core/model';
import { listedValidUntil, type RankGroup, rankOf, rankPrefix, tracksSubject } from '../../core/verdict/listing';
import { definitionId } from '../../views/inputs';
import type { SpaceCount, SpaceRow } from './contract';

/**
 * The filters of a space's Approvals page. Its index is sorted by rank, a text of the form
 * `stage:validUntil:position`, with problems first and approved rows last (see `rankOf`). A filter becomes ranges of
 * ranks. What a range can't express, such as a search text, is tested on each row.
 */

const MAX_SEARCH_CHARS = 255;

export const searchText = z.optional(
  z.string().check(z.maxLength(MAX_SEARCH_CHARS, `must be at most ${MAX_SEARCH_CHARS} characters`)),
);

export const filterShape = {
  show: z.optional(z.enum(['pages', 'approved', 'open', 'outdated', 'lapsed'])),
  search: searchText,
  definitionId: z.optional(definitionId),
  validUntil: z.optional(z.enum(['30-days', '90-days', 'never'])),
};

type Choices = z.output<z.ZodMiniObject<typeof filterShape>>;

export type RankRange = { readonly from: string; readonly to: string };

/** `~` sorts after every character of a rank. */
const between = (first: RankGroup, last = first): RankRange => ({
  from: rankPrefix(first),
  to: `${rankPrefix(last)}~`,
});

/**
 * The ranges of each count, in the order of the index. Open overlaps with the others, because it has every open request.
 * `ended` and `toRequest` have no count on the page.
 */
export const RANGES: Record<SpaceCount | 'ended' | 'toRequest', readonly RankRange[]> = {
  pages: [between('outdated', 'approved')],
  outdated: [between('outdated', 'pending-outdated')],
  lapsed: [between('lapsed-renewing', 'lapsed')],
  ended: [between('rejected', 'expired')],
  open: [between('pending-outdated', 'lapsed-renewing'), between('stuck', 'approved-renewing')],
  approved: [between('approved-renewing', 'approved')],
  toRequest: [between('outdated'), between('lapsed')],
};

export const isInRanges = (ranges: readonly RankRange[], approval: Approval): boolean =>
  ranges.some(({ from, to }) => rankOf(approval) >= from && rankOf(approval) <= to);

export type RowFilter = {
  readonly ranges: readonly RankRange[];
  /** Whether some rows within the ranges may have to be skipped. */
  readonly maySkipRows: boolean;
  /** Judges by the record alone, which saves checking the viewer's access. */
  mayMatch(approval: Approval): boolean;
  matches(row: SpaceRow): boolean;
};

const DAYS = { '30-days': 30, '90-days': 90 };

/** Asks for approvals that lapse by this time, or that never lapse. Undefined accepts any. */
type LapseLimit = Instant | 'never' | undefined;

export function toRowFilter(
  { show = 'pages', search = '', definitionId, validUntil }: Choices,
  at: Instant,
): RowFilter {
  const lapseLimit = validUntil === undefined || validUntil === 'never' ? validUntil : at + DAYS[validUntil] * DAY_MS;
  const ranges = narrow(RANGES[show], rangesWithin(lapseLimit));

  return {
    ranges,
    maySkipRows: search.trim() !== '' || definitionId !== undefined || typeof lapseLimit === 'number',
    mayMatch: (approval) =>
      isInRanges(ranges, approval) &&
      (definitionId === undefined || approval.definition.id === definitionId) &&
      lapsesWithin(lapseLimit, listedValidUntil(approval) ?? 'never', at) &&
      // Only pending and approved approvals keep their stored title current, so only they can be ruled out by it.
      (hasWords(approval.subject.title, search) || !tracksSubject(approval)),
    matches: (row) => hasWords(row.page.title, search) && lapsesWithin(lapseLimit, row.validUntil, at),
  };
}

function lapsesWithin(limit: LapseLimit, validUntil: SpaceRow['validUntil'], now: Instant): boolean {
  if (limit === undefined) return true;
  if (limit === 'never') return validUntil === 'never';
  return typeof validUntil === 'number' && validUntil > now && validUntil <= limit;
}

/** Approved rows come last, with the renewing ones first, and both are ordered by their date. */
function rangesWithin(lapseLimit: LapseLimit): readonly RankRange[] {
  if (lapseLimit === undefined) return RANGES.pages;
  if (lapseLimit !== 'never') return [{ from: rankPrefix('outdated'), to: `${rankPrefix('approved', lapseLimit)}~` }];
  const prefixes = [rankPrefix('approved-renewing', 'never'), rankPrefix('approved', 'never')];
  return prefixes.map((prefix) => ({ from: prefix, to: `${prefix}~` }));
}

/** The parts of `ranges` that lie within `limits`. */
export const narrow = (ranges: readonly RankRange[], limits: readonly RankRange[]): readonly RankRange[] =>
  ranges.flatMap((range) => limits.flatMap((limit) => overlapOf(range, limit) ?? []));

function overlapOf(one: RankRange, other: RankRange): RankRange | undefined {
  const { from } = one.from > other.from ? one : other;
  const { to } = one.to < other.to ? one : other;
  return from <= to ? { from, to } : undefined;
}
