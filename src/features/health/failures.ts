import * as z from 'zod/mini';
import { defineDocument } from '../../base/ledger/define-document';
import { queryPages } from '../../base/ledger/paging';
import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { list, plural } from '../../base/shared/format';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { shortNameOf } from '../../messaging/blocks/elements';
import { detailsOf, isMissed } from '../../messaging/core/failure';
import type { Notification } from '../../messaging/core/model';
import type { Notifier } from '../../messaging/core/notifier';
import { type Alert, alertMail } from '../../messaging/delivery/failures/alerts';
import { causeText } from '../../messaging/delivery/failures/failure-text';
import { loadRefusedWrites } from '../../messaging/delivery/failures/refused-writes';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Subject } from '../../site/subjects/core/model';
import { toWorkItemState } from '../../site/subjects/reading/work-item';

type Deps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  notifications: Pick<NotificationStore, 'parse' | 'loadAll' | 'replace'>;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  jira: Pick<Jira, 'notify' | 'searchWorkItems'>;
  loadSnapshot: Notifier['snapshot'];
};

/** Returns false if neither Slack nor the email service reaches the person. */
export type SendAlert = (to: AccountId, alert: Alert) => Promise<boolean>;

type AffectedRecord = Pick<Notification, 'record' | 'subjectKey'>;

/** An alert, plus the work item that Jira's email is sent through. */
type AlertWithCarrier = { readonly carrier: Subject; readonly alert: Alert };

export type Failures = {
  /** The first page of the rows that failed recently, newest first. */
  loadRecent(): Promise<readonly Notification[]>;
  /** Recent failures, plus older ones that were never summarized because Baton couldn't run or send a summary. */
  loadReportable(): Promise<readonly Notification[]>;
  /** Sends each person one message covering the failures that weren't reported individually. */
  sendBundles(failed: readonly Notification[], send: SendAlert): Promise<void>;
  /** Falls back to Jira's email. Returns whether the alert reached any of the contacts. */
  alertContacts(contacts: readonly AccountId[], alert: Alert, send: SendAlert): Promise<boolean>;
  /** Sends the contacts the failures since the last summary, at most once a day. */
  sendSummary(
    failed: readonly Notification[],
    contacts: () => Promise<readonly AccountId[]>,
    send: SendAlert,
  ): Promise<void>;
};

const RECENT_MS = 7 * DAY_MS;
/** An approval's property reuses one row throughout, so a write can fail long after the row was created. */
const PROPERTY_AGE_MS = 90 * DAY_MS;
const MAX_PAGES = 20;
const MAX_NAMED = 10;
/** Each access check costs REST points, and an unsent message is retried every hour. */
const MAX_CARRIERS = 3;
const MAX_CAUSES = 3;
/** Newer failures are left for the next summary, because the index may not list them all yet. */
const LAG_MS = MINUTE_MS;

const WHY_BUNDLED =
  'Baton sent this email because you requested these approvals, own their definition, or lead the pool.';
const UNRELATED = 'Jira sends email only about a work item. This one may have nothing to do with the failures.';

/** `until` is the end of the period that the last summary covered. */
const lastSummary = defineDocument({
  entity: 'lease',
  key: 'failure-summary',
  schema: z.object({ v: z.literal(1), until: z.number() }),
  initial: { v: 1, until: 0 },
});

/** Finds failures in the stored notifications, so that an outage doesn't make every delivery write to one row. */
export function createFailures({ store, clock, log, notifications, access, jira, loadSnapshot }: Deps): Failures {
  async function loadByStatus(status: 'dead' | 'pending', from: Instant, maxPages: number) {
    const range = { from, to: clock.now() };
    const query = { entity: 'notification', index: 'by-status', partition: [status], range, descending: true } as const;
    const found: Notification[][] = [];
    for await (const page of queryPages(store, query)) {
      if (found.push(page.map(({ key, value }) => notifications.parse(key, value))) >= maxPages) break;
    }
    return found.flat();
  }

  /** Lists rows created or reported since `from`, searching only rows created since `oldest`. */
  const loadFailedSince = async (from: Instant, maxPages: number, oldest = from): Promise<readonly Notification[]> =>
    (
      await Promise.all([
        loadByStatus('dead', Math.min(from, oldest), maxPages),
        loadByStatus('pending', from, maxPages),
      ])
    )
      .flat()
      .filter((row) => isMissed(row) && !row.isDismissed && (row.reported?.at ?? row.createdAt) >= from);

  async function listVisibleNames(reader: AccountId, records: readonly string[]): Promise<readonly string[]> {
    const names = new Set<string>();
    for (const record of records.slice(0, MAX_NAMED)) {
      const subject = (await loadSnapshot(record))?.subject;
      if (subject !== undefined && (await access.fetchAccess(subject, reader)) === 'yes')
        names.add(shortNameOf(subject));
    }
    return [...names];
  }

  /**
   * Finds an affected work item that the reader can open, because Jira only emails people about work items they can
   * open.
   */
  async function findAffectedCarrier(
    reader: AccountId,
    alert: Alert,
    failed: readonly AffectedRecord[],
  ): Promise<AlertWithCarrier | undefined> {
    // Rows about a page have no key.
    const byKey = new Map(failed.flatMap(({ subjectKey, record }) => (subjectKey ? [[subjectKey, record]] : [])));
    let checks = 0;
    for (const record of [...byKey.values()].slice(0, MAX_NAMED)) {
      const subject = (await loadSnapshot(record))?.subject;
      if (subject?.kind !== 'work-item') continue;
      if ((await access.fetchAccess(subject, reader)) === 'yes') return { carrier: subject, alert };
      checks += 1;
      if (checks === MAX_CARRIERS) break;
    }
    return undefined;
  }

  /** Confluence doesn't send email for apps, and the contacts are the last resort, so any work item will do. */
  async function findAnyCarrier(reader: AccountId, alert: Alert): Promise<AlertWithCarrier | undefined> {
    const jql = 'updated >= -365d ORDER BY updated DESC';
    for (const item of (await jira.searchWorkItems({ jql, fields: ['summary'], limit: MAX_CARRIERS })).items) {
      const carrier = toWorkItemState(item, '').subject;
      if ((await access.fetchAccess(carrier, reader)) === 'yes')
        return { carrier, alert: { ...alert, text: `${alert.text}\n${UNRELATED}` } };
    }
    return undefined;
  }

  /** Tries the routes in `send` first, then falls back to Jira. Returns false if none reaches the reader. */
  async function sendWithFallback(
    reader: AccountId,
    alert: Alert,
    send: SendAlert,
    carry: () => Promise<AlertWithCarrier | undefined>,
  ): Promise<boolean> {
    if (await send(reader, alert)) return true;
    try {
      const carried = await carry();
      if (carried !== undefined) await jira.notify(carried.carrier.id, reader, alertMail(carried.alert));
      return carried !== undefined;
    } catch (error) {
      log.warn('alert-not-sent', describeError(error));
      return false;
    }
  }

  async function sendBundle(reader: AccountId, listed: readonly Notification[], send: SendAlert): Promise<void> {
    // The index can lag, so load the rows to check whether the reader is still waiting.
    const loaded = await notifications.loadAll(listed.map(({ key }) => key));
    const held = loaded.filter(({ reported }) => reported?.held?.includes(reader));
    if (held.length === 0) return;
    const records = [...new Set(held.map(({ record }) => record))];
    const names = await listVisibleNames(reader, records);
    const about =
      names.length === 0 ? '' : ` This affects ${list(records.length > names.length ? [...names, 'more'] : names)}.`;
    const text = `More has failed since Baton’s last notice: ${countsOf(held)}.${about} ${causesOf(held)} Contact the people or make the changes yourself, and ask an admin to check Health in Baton’s settings.`;
    const alert = { key: 'failure-bundle', subject: 'Baton: more didn’t go through', text, why: WHY_BUNDLED };
    if (!(await sendWithFallback(reader, alert, send, () => findAffectedCarrier(reader, alert, held)))) return;
    for (const { reported, ...row } of held) {
      await notifications.replace({
        ...row,
        reported: reported && { ...reported, held: reported.held?.filter((each) => each !== reader) },
      });
    }
  }

  return {
    loadRecent: () => loadFailedSince(clock.now() - RECENT_MS, 1),
    async loadReportable() {
      const from = Math.min(clock.now() - RECENT_MS, (await lastSummary.load(store)).data.until);
      return loadFailedSince(from, MAX_PAGES, clock.now() - PROPERTY_AGE_MS);
    },

    async alertContacts(contacts, alert, send) {
      const arrived = await Promise.all(
        contacts.map((to) => sendWithFallback(to, alert, send, () => findAnyCarrier(to, alert))),
      );
      return arrived.includes(true);
    },

    async sendSummary(failed, contacts, send) {
      const refused = await loadRefusedWrites(store);
      if (failed.length + refused.length === 0) return;
      const until = clock.now() - LAG_MS;
      const { version, data } = await lastSummary.load(store);
      const isNew = (at: Instant): boolean => data.until < at && at <= until;
      const news = failed.filter(({ reported }) => reported && isNew(reported.at));
      const writes = refused.filter(({ at }) => isNew(at));
      const affected = [...news, ...writes];
      if (affected.length === 0 || until - data.until < DAY_MS) return;
      const summary = summaryOf(news, writes.length);
      const alertContact = (to: AccountId) =>
        sendWithFallback(
          to,
          summary,
          send,
          async () => (await findAffectedCarrier(to, summary, affected)) ?? findAnyCarrier(to, summary),
        );
      // Stored after sending, because a repeated summary is better than none.
      const arrived = await Promise.all((await contacts()).map(alertContact));
      if (arrived.includes(true)) await lastSummary.save(store, { version, data: { v: 1, until } });
    },

    async sendBundles(failed, send) {
      for (const reader of new Set(failed.flatMap(({ reported }) => reported?.held ?? []))) {
        const theirs = failed.filter(({ reported }) => reported?.held?.includes(reader));
        await sendBundle(reader, theirs, send).catch((error: unknown) =>
          log.warn('alert-not-sent', describeError(error)),
        );
      }
    },
  };
}

/** The contacts' daily summary. It names no subject, because a contact may not be allowed to open it. */
function summaryOf(failed: readonly Notification[], refusedWrites: number): Alert {
  const unaware = failed.some(({ failure }) => failure !== undefined)
    ? ' Baton couldn’t warn every requester or lead either.'
    : '';
  const aboutRows = `${countsOf(failed)}.${unaware} ${causesOf(failed)} To see each one, open History in Baton’s settings and choose FAILED.`;
  const aboutWrites = `Jira refused to change the assignee of ${plural(refusedWrites, '# work item', '# work items')}. The work item’s timeline under History in Baton’s settings shows each refusal. Check the space’s “Assign issues” and “Assignable user” permissions.`;
  const parts = [...(failed.length > 0 ? [aboutRows] : []), ...(refusedWrites > 0 ? [aboutWrites] : [])];
  return {
    key: 'failure-summary',
    subject: 'Baton: daily summary of failures',
    text: `Baton’s daily summary of failures: ${parts.join(' ')}`,
  };
}

function countsOf(failed: readonly Notification[]): string {
  const messages = failed.filter(({ recipient }) => recipient !== undefined);
  // `state-property` rows that have a topic are label writes.
  const properties = failed.filter(({ kind, topic }) => kind === 'state-property' && topic === undefined);
  const counts: readonly (readonly [number, string, string])[] = [
    [messages.length, '# message didn’t arrive', '# messages didn’t arrive'],
    [
      failed.length - messages.length - properties.length,
      '# change to a work item or page wasn’t made',
      '# changes to work items or pages weren’t made',
    ],
    [
      new Set(properties.map(({ record }) => record)).size,
      '# approval or assignment is out of date in searches',
      '# approvals or assignments are out of date in searches',
    ],
  ];
  return list(counts.flatMap(([count, one, other]) => (count === 0 ? [] : [plural(count, one, other)])));
}

const causesOf = (failed: readonly Notification[]): string =>
  `Why: ${[...new Set(failed.map((row) => causeText(detailsOf(row))))].slice(0, MAX_CAUSES).join(' ')}`;
