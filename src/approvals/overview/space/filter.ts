import * as z from 'zod/mini';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { Approval } from '../../core/model';
import { listedValidUntil, type RankedStage, rankOf, rankPrefix, tracksSubject } from '../../core/verdict/listing';
import { definitionId } from '../../views/inputs';
import { hasWords } from '../search/filter';
import type { SpaceCount, SpaceRow } from './contract';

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
const between = (first: RankedStage, last = first): RankRange => ({
  from: rankPrefix(first),
  to: `${rankPrefix(last)}~`,
});

/** `ended` has no count of its own. */
export const RANGES: Record<SpaceCount | 'ended', RankRange> = {
  pages: between('outdated', 'approved'),
  outdated: between('outdated', 'pending-outdated'),
  lapsed: between('lapsed'),
  ended: between('rejected', 'expired'),
  open: between('stuck', 'waiting'),
  approved: between('approved'),
};

export const isInRankRange = ({ from, to }: RankRange, approval: Approval): boolean =>
  rankOf(approval) >= from && rankOf(approval) <= to;

export type RowFilter = {
  readonly range: RankRange;
  /** Whether some rows within the range may have to be skipped. */
  readonly scans: boolean;
  /** Judges by the record alone, which saves checking the viewer's access. */
  mayMatch(approval: Approval): boolean;
  matches(row: SpaceRow): boolean;
};

const DAYS = { '30-days': 30, '90-days': 90 };

export function toRowFilter(
  { show = 'pages', search = '', definitionId, validUntil }: Choices,
  at: Instant,
): RowFilter {
  const latest = validUntil === undefined || validUntil === 'never' ? validUntil : at + DAYS[validUntil] * DAY_MS;
  const hasDate = (date: SpaceRow['validUntil']) =>
    typeof latest === 'number' ? typeof date === 'number' && date > at && date <= latest : !latest || date === latest;
  const range = narrow(RANGES[show], latest);

  return {
    range,
    scans: search.trim() !== '' || definitionId !== undefined || typeof latest === 'number',
    mayMatch: (approval) =>
      isInRankRange(range, approval) &&
      (definitionId === undefined || approval.definition.id === definitionId) &&
      hasDate(listedValidUntil(approval) ?? 'never') &&
      // The page may have been renamed since an approval stopped following it.
      (hasWords(approval.subject.title, search) || !tracksSubject(approval)),
    matches: (row) => hasWords(row.page.title, search) && hasDate(row.validUntil),
  };
}

/** Approved rows come last and are ordered by their date, so a date moves one end of the range. */
function narrow({ from, to }: RankRange, latest: Instant | 'never' | undefined): RankRange {
  if (latest === undefined) return { from, to };
  const edge = rankPrefix('approved', latest);
  return latest === 'never' ? { from: edge, to } : { from, to: to < edge ? to : `${edge}~` };
}
