import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Log } from '../../base/ports';
import { createAudit } from '../../base/runtime/audit';
import { createCache } from '../../base/runtime/cache';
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

const REMEMBER_MS = 365 * DAY_MS;

const keyOf = ({ reader, subject, digest }: Showing): string =>
  `shown:${createHash('sha256')
    .update(`${reader} ${subjectRef(subject)} ${digest}`)
    .digest('hex')}`;

/**
 * Remembers which content was shown to an approver who can't open the subject. A list of changes reveals the earlier
 * text, so they get one only if they were shown that text.
 */
export function createShownContent(deps: Deps) {
  const { clock, log, loadApprovals } = deps;
  const cache = createCache(deps, z.object({}), REMEMBER_MS);

  /** Reads the history, because a new round removes decisions from the record. */
  async function hasDecidedOnContent(stored: StoredApproval, { reader, digest }: Showing): Promise<boolean> {
    const isDecisionOnContent = ({ at, event }: HistoryEntry): boolean =>
      event.type === 'decision.made' && event.by === reader && event.basis === digest && clock.now() < at + REMEMBER_MS;
    for (let from: number | undefined = 1; from !== undefined;) {
      const page: HistoryPage = await readHistory(stored, createAudit(deps).read, from);
      if (page.entries.some(isDecisionOnContent)) return true;
      from = page.next;
    }
    return false;
  }

  return {
    /** Never throws: if the write fails, the reader is only shown fewer changes later. */
    remember: (showing: Showing): Promise<void> =>
      cache.put([[keyOf(showing), {}]]).catch((error: unknown) => log.warn('shown-not-stored', describeError(error))),

    /** True if the showing was remembered, or if the reader has decided on that content. */
    async wasShown(showing: Showing): Promise<boolean> {
      const [cached] = await cache.get([keyOf(showing)]);
      if (cached !== undefined) return true;
      for (const stored of await loadApprovals(showing.subject)) {
        const { steps, terms } = stored.state;
        // An approval that ignores edits doesn't know which content its approvers saw.
        const canProveShowing =
          terms.changes.onChange !== 'ignore' && steps.some((step) => readersOf(step).has(showing.reader));
        if (canProveShowing && (await hasDecidedOnContent(stored, showing))) return true;
      }
      return false;
    },
  };
}

export type ShownContent = ReturnType<typeof createShownContent>;
