import * as z from 'zod/mini';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { hasWords } from '../../../base/shared/names';
import type { Approval } from '../../core/model';
import { listedValidUntil, type RankedStage, rankOf, rankPrefix, tracksSubject } from '../../core/verdict/listing';
import { definitionId } from '../../views/inputs';
import type { SpaceCount, SpaceRow } from './contract';

/**
 * The filters of a space's Approvals page. Its index is sorted by rank, a text of the form
 * `stage:validUntil:position`, with problems first and approved rows last (see `rankOf`). A filter becomes a range of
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
  const range = narrow(RANGES[show], lapseLimit);

  return {
    range,
    maySkipRows: search.trim() !== '' || definitionId !== undefined || typeof lapseLimit === 'number',
    mayMatch: (approval) =>
      isInRankRange(range, approval) &&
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

/** Approved rows come last and are ordered by their date, so a date moves one end of the range. */
function narrow({ from, to }: RankRange, lapseLimit: LapseLimit): RankRange {
  if (lapseLimit === undefined) return { from, to };
  const limitRank = rankPrefix('approved', lapseLimit);
  if (lapseLimit === 'never') return { from: limitRank, to };
  return { from, to: to < limitRank ? to : `${limitRank}~` };
}
