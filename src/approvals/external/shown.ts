import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { createAudit } from '../../base/ledger/audit';
import { createCache } from '../../base/ledger/cache';
import type { Log } from '../../base/ports';
import type { PersonId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { type SubjectKey, subjectRef } from '../../site/subjects/core/model';
import type { HistoryEntry, HistoryPage } from '../core/event';
import { readersOf } from '../core/steps/steps';
import { readHistory } from '../store/entries';
import type { StoredApproval } from '../store/store';

type Deps = Parameters<typeof createAudit>[0] &
  Parameters<typeof createCache>[0] & {
    log: Log;
    loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  };

type Showing = { readonly reader: PersonId; readonly subject: SubjectKey; readonly digest: string };

const MS = 365 * DAY_MS;

const keyOf = ({ reader, subject, digest }: Showing): string =>
  `shown:${createHash('sha256')
    .update(`${reader} ${subjectRef(subject)} ${digest}`)
    .digest('hex')}`;

/** Remembers which content an external approver or outsider was shown. They see changes only from that. */
export function createShownContent(deps: Deps) {
  const { clock, log, loadApprovals } = deps;
  const cache = createCache(deps, z.object({}), MS);

  /** Reads the history, because a new round removes decisions from the record. */
  async function hasDecidedIn(stored: StoredApproval, { reader, digest }: Showing): Promise<boolean> {
    const isProof = ({ at, event }: HistoryEntry): boolean =>
      event.type === 'decision.made' && event.by === reader && event.basis === digest && clock.now() < at + MS;
    for (let from: number | undefined = 1; from !== undefined; ) {
      const page: HistoryPage = await readHistory(stored, createAudit(deps).read, from);
      if (page.entries.some(isProof)) return true;
      from = page.next;
    }
    return false;
  }

  return {
    /** Never throws: without the key, the reader only gets fewer changes. */
    remember: (showing: Showing): Promise<void> =>
      cache.put([[keyOf(showing), {}]]).catch((error: unknown) => log.warn('shown-not-stored', describeError(error))),

    async wasShown(showing: Showing): Promise<boolean> {
      const [known] = await cache.get([keyOf(showing)]);
      if (known !== undefined) return true;
      for (const stored of await loadApprovals(showing.subject)) {
        const { steps, terms } = stored.state;
        // An approval that ignores edits doesn't know what its quotes showed.
        const mayProve =
          terms.changes.onChange !== 'ignore' && steps.some((each) => readersOf(each).has(showing.reader));
        if (mayProve && (await hasDecidedIn(stored, showing))) return true;
      }
      return false;
    },
  };
}

export type ShownContent = ReturnType<typeof createShownContent>;
