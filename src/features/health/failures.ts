import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { queryPages } from '../../base/runtime/paging';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { shortNameOf } from '../../messaging/blocks/elements';
import { isMissed } from '../../messaging/core/failures/failure';
import type { Notification } from '../../messaging/core/model';
import type { Alert } from '../../messaging/delivery/failures/alerts';
import { resumeAbandonedWrites } from '../../messaging/delivery/failures/recovery';
import { loadRefusedWrites } from '../../messaging/delivery/failures/refused-writes';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { AlertFallbackDeps } from './alert-fallback';
import { failureBundleAlert, failureSummaryAlert } from './failure-words';

/**
 * Reports failed notifications in bulk. Requesters, owners, and leads whose individual notice was held back (a row
 * lists them in `reported.held`) get one hourly bundle. The site's contacts get a daily summary.
 */

type Deps = Omit<AlertFallbackDeps, 'jira'> &
  Pick<Ports, 'store' | 'clock'> & {
    notifications: Pick<NotificationStore, 'parseListed' | 'loadAll' | 'replace'>;
  };

/** Returns whether the alert arrived. */
export type SendAlert = (to: AccountId, alert: Alert) => Promise<boolean>;

type UnsentRows = Readonly<Record<'failed' | 'pending' | 'dead', readonly Notification[]>>;

export type Failures = {
  /** The first page of the recent rows, newest first. */
  loadRecent(): Promise<UnsentRows>;
  /** Recent failures, plus older ones that were never summarized because Baton couldn't run or send a summary. */
  loadReportable(): Promise<UnsentRows>;
  /** Only in format 1 and earlier, a failed write is stored as never due. This schedules another try for those. */
  resumeWrites(dead: readonly Notification[]): Promise<void>;
  /** Sends each person one message covering the failures that weren't reported individually. */
  sendBundles(failed: readonly Notification[], send: SendAlert): Promise<void>;
  /** Sends the contacts the failures since the last summary, at most once a day. */
  sendSummary(failed: readonly Notification[], alertContacts: (alert: Alert) => Promise<boolean>): Promise<void>;
};

const RECENT_MS = 7 * DAY_MS;
/** An approval's property reuses one row throughout, so a write can fail long after the row was created. */
const PROPERTY_AGE_MS = 90 * DAY_MS;
const FIRST_PAGE_ONLY = 1;
const MAX_PAGES = 20;
const MAX_NAMED = 10;
/** Newer failures are left for the next summary, because the index may not list them all yet. */
const LAG_MS = MINUTE_MS;

/** `until` is the end of the period that the last summary covered. */
const lastSummary = defineDocument({
  entity: 'lease',
  key: 'failure-summary',
  schema: z.object({ v: z.literal(1), until: z.number() }),
  initial: { v: 1, until: 0 },
});

/** Finds failures in the stored notifications, so that an outage doesn't make every delivery write to one row. */
export function createFailures(deps: Deps): Failures {
  const { store, clock, log, notifications, access, loadSnapshot } = deps;

  async function loadByStatus(status: 'dead' | 'pending', from: Instant, maxPages: number) {
    const range = { from, to: clock.now() };
    const query = { entity: 'notification', index: 'by-status', partition: [status], range, descending: true } as const;
    const pages: Notification[][] = [];
    for await (const page of queryPages(store, query)) {
      pages.push(notifications.parseListed(page));
      if (pages.length >= maxPages) break;
    }
    return pages.flat();
  }

  /** Lists rows created or reported since `from`, searching only rows created since `oldest`. */
  async function loadUnsentSince(from: Instant, maxPages: number, oldest = from): Promise<UnsentRows> {
    const [dead, pending] = await Promise.all([
      loadByStatus('dead', Math.min(from, oldest), maxPages),
      // A pending email counts as failed while the plan of the email service is used up.
      loadByStatus('pending', from, maxPages),
    ]);
    const failed = [...dead, ...pending].filter(
      (row) => isMissed(row) && !row.isDismissed && (row.reported?.at ?? row.createdAt) >= from,
    );
    return { failed, pending, dead };
  }

  async function listVisibleNames(reader: AccountId, records: readonly string[]): Promise<readonly string[]> {
    const names = new Set<string>();
    for (const record of records.slice(0, MAX_NAMED)) {
      const subject = (await loadSnapshot(record))?.subject;
      if (subject !== undefined && (await access.fetchAccess(subject, reader)) === 'yes')
        names.add(shortNameOf(subject));
    }
    return [...names];
  }

  async function sendBundle(reader: AccountId, listed: readonly Notification[], send: SendAlert): Promise<void> {
    // The index can lag, so load the rows to check whether the reader is still waiting.
    const loaded = await notifications.loadAll(listed.map(({ key }) => key));
    const held = loaded.filter(({ reported }) => reported?.held?.includes(reader));
    if (held.length === 0) return;
    const records = [...new Set(held.map(({ record }) => record))];
    const names = await listVisibleNames(reader, records);
    const alert = failureBundleAlert(held, names, records.length);
    const hasArrived = await send(reader, { ...alert, carriers: { affected: held, orAny: false } });
    if (!hasArrived) return;

    for (const { reported, ...row } of held) {
      await notifications.replace({
        ...row,
        reported: reported && { ...reported, held: reported.held?.filter((person) => person !== reader) },
      });
    }
  }

  return {
    loadRecent: () => loadUnsentSince(clock.now() - RECENT_MS, FIRST_PAGE_ONLY),
    async loadReportable() {
      const from = Math.min(clock.now() - RECENT_MS, (await lastSummary.load(store)).data.until);
      return loadUnsentSince(from, MAX_PAGES, clock.now() - PROPERTY_AGE_MS);
    },

    resumeWrites: (dead) => resumeAbandonedWrites(deps, dead),

    async sendSummary(failed, alertContacts) {
      // The changes of assignee that Jira refused are stored apart from the notifications.
      const refused = await loadRefusedWrites(store);
      if (failed.length + refused.length === 0) return;
      const until = clock.now() - LAG_MS;
      const { version, data } = await lastSummary.load(store);
      const isNew = (at: Instant): boolean => data.until < at && at <= until;
      const newFailures = failed.filter(({ reported }) => reported && isNew(reported.at));
      const newRefusals = refused.filter(({ at }) => isNew(at));
      const affected = [...newFailures, ...newRefusals];
      const isTooSoon = until - data.until < DAY_MS;
      if (affected.length === 0 || isTooSoon) return;

      const summary = failureSummaryAlert(newFailures, newRefusals.length);
      // Stored after sending, because a repeated summary is better than none.
      const hasArrived = await alertContacts({ ...summary, carriers: { affected, orAny: true } });
      if (hasArrived) await lastSummary.save(store, { version, data: { v: 1, until } });
    },

    async sendBundles(failed, send) {
      for (const reader of new Set(failed.flatMap(({ reported }) => reported?.held ?? []))) {
        const heldForReader = failed.filter(({ reported }) => reported?.held?.includes(reader));
        await sendBundle(reader, heldForReader, send).catch((error: unknown) =>
          log.warn('alert-not-sent', describeError(error)),
        );
      }
    },
  };
}
