import type { Audit, AuditEntry } from '../../ledger/audit';
import type { Instant } from '../../shared/brand';

/** The offers of one pool, and how long each accepted one took. */
export type Tally = { offers: number; readonly acceptedAfterMs: number[] };

const PAGE = 100;
const MOST_PAGES = 50;

/** The offers made in a period, by pool. Undefined if the audit log holds too much to count. */
export async function tallyOffers(
  audit: Pick<Audit, 'latest'>,
  from: Instant,
  until: Instant,
): Promise<ReadonlyMap<string, Tally> | undefined> {
  const entries: AuditEntry[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < MOST_PAGES; pages += 1) {
    const page = await audit.latest('assignment', PAGE, cursor);
    entries.push(...page.entries.filter(({ at }) => at >= from));
    cursor = page.cursor;
    if (cursor === undefined || page.entries.some(({ at }) => at < from)) return tallied(entries, until);
  }
  return undefined;
}

function tallied(entries: readonly AuditEntry[], until: Instant): ReadonlyMap<string, Tally> {
  const tallies = new Map<string, Tally>();
  const lastOffers = new Map<string, { readonly tally: Tally; readonly at: Instant }>();
  for (const { record, at, event } of entries.toSorted((a, b) => a.sequence - b.sequence)) {
    const offer = lastOffers.get(record);
    if (event.type === 'assignment.accepted') offer?.tally.acceptedAfterMs.push(at - offer.at);
    if (event.type !== 'assignment.resolved') continue;
    lastOffers.delete(record);
    if (event.outcome !== 'offered' || at >= until) continue;
    const pool = String(event.pool);
    const tally = tallies.get(pool) ?? { offers: 0, acceptedAfterMs: [] };
    tally.offers += 1;
    tallies.set(pool, tally);
    lastOffers.set(record, { tally, at });
  }
  return tallies;
}

export function tallyText({ offers, acceptedAfterMs: times }: Tally): string {
  const counts = `${times.length} of ${offers} ${offers === 1 ? 'offer' : 'offers'}`;
  const median = times.toSorted((a, b) => a - b)[(times.length - 1) >> 1];
  if (median === undefined) return counts;
  const minutes = Math.max(1, Math.ceil(median / 60_000));
  const time = minutes > 120 ? `${Math.ceil(minutes / 60)} hours` : `${minutes} minute${minutes === 1 ? '' : 's'}`;
  return `${counts}, ${times.length > 1 ? 'half of them ' : ''}within ${time}`;
}
