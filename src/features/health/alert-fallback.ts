import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Notifier } from '../../messaging/core/notifier';
import {
  type AffectedRecord,
  type Alert,
  alertMail,
  type PrepareAlert,
} from '../../messaging/delivery/failures/alerts';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Subject } from '../../site/subjects/core/model';
import { toWorkItemState } from '../../site/subjects/reading/work-item';

/**
 * If neither Slack nor the email service reaches a person, Jira can still email them an alert. Jira only sends email
 * about a work item that the reader can open, so the alert needs such a work item as its carrier.
 */

export type AlertFallbackDeps = Pick<Ports, 'log'> & {
  access: Pick<SubjectAccess, 'fetchAccess'>;
  jira: Pick<Jira, 'notify' | 'searchWorkItems'>;
  loadSnapshot: Notifier['snapshot'];
};

/** An alert, plus the work item that Jira's email is sent through. */
type AlertWithCarrier = { readonly carrier: Subject; readonly alert: Alert };

const MAX_RECORDS = 10;
/** Each access check costs REST points, and an unsent message is retried every hour. */
const MAX_CARRIERS = 3;
const UNRELATED = 'Jira sends email only about a work item. This one may have nothing to do with this alert.';

export function createAlertFallback({ log, access, jira, loadSnapshot }: AlertFallbackDeps) {
  /** Returns a function that has Jira email the alert, or undefined if no work item can carry it. */
  async function prepareJiraAlert(reader: AccountId, alert: Alert): ReturnType<PrepareAlert> {
    const carried = await findCarrier(reader, alert).catch(logFailure);
    return carried && (() => sendThroughJira(reader, carried));
  }

  async function sendThroughJira(reader: AccountId, { carrier, alert }: AlertWithCarrier): Promise<boolean> {
    try {
      await jira.notify(carrier.id, reader, alertMail(alert));
      return true;
    } catch (error) {
      logFailure(error);
      return false;
    }
  }

  function logFailure(error: unknown): undefined {
    log.warn('alert-not-sent', describeError(error));
  }

  async function findCarrier(reader: AccountId, alert: Alert): Promise<AlertWithCarrier | undefined> {
    const { affected = [], orAny = true } = alert.carriers ?? {};
    const carried = await findAffectedCarrier(reader, alert, affected);
    return carried === undefined && orAny ? findAnyCarrier(reader, alert) : carried;
  }

  /** Finds a carrier among the work items that the failures concern. */
  async function findAffectedCarrier(
    reader: AccountId,
    alert: Alert,
    failed: readonly AffectedRecord[],
  ): Promise<AlertWithCarrier | undefined> {
    // Rows about a page have no key.
    const recordsByKey = new Map(
      failed.flatMap(({ subjectKey, record }) => (subjectKey ? [[subjectKey, record]] : [])),
    );
    let checks = 0;
    for (const record of [...recordsByKey.values()].slice(0, MAX_RECORDS)) {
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

  return { prepareJiraAlert };
}
