import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { dayAndTime } from '../../base/time/instant';
import { detailsOf, isMissedRequest } from '../../messaging/core/failures/failure';
import type { Notification } from '../../messaging/core/model';
import { startsWithEmail } from '../../messaging/core/next-action';
import { isSlackFailure } from '../../messaging/core/replay';
import { hasWaitedInVain } from '../../messaging/core/waiting';
import type { Alert, PrepareAlert, TimedAlert } from '../../messaging/delivery/failures/alerts';
import {
  isStale,
  LASTING_MS,
  needsAdmin,
  type Outage,
  type Outages,
  SERVICES,
  type Service,
} from '../../messaging/delivery/failures/outages';
import type { OutageView, ServiceView } from './contract';
import type { Failures, SendAlert } from './failures';
import type { LicenseAlert } from './license-alert';
import type { SlackRefusals } from './refusals';
import { PRODUCTS, waitingMessagesIn } from './waiting-messages';

type MonitoredService = {
  outages: Outages;
  isSetUp: () => Promise<boolean>;
  /** Tests the service without sending a message. Omitted if the service doesn't support that. */
  probe?: () => Promise<unknown>;
};

type Deps = Pick<Ports, 'clock' | 'log'> & {
  services: Record<Service, MonitoredService>;
  webhooks: { outages: Pick<Outages, 'alertDaily'>; alert: () => Promise<TimedAlert | undefined> };
  /** Returns a function that sends the alert, or undefined if no working service reaches the person. */
  prepareAlert: PrepareAlert;
  failures: Failures;
  refusals: SlackRefusals;
  licenseAlert: LicenseAlert;
  /** The people who are alerted to the site's problems. */
  contacts: () => Promise<readonly AccountId[]>;
  zoneOf: (reader: AccountId) => Promise<string | undefined>;
};

/** Returns whether the alert reached any of them. */
export type AlertContacts = (alert: Alert | TimedAlert) => Promise<boolean>;

export type ServiceChecks = {
  check(): Promise<readonly ServiceView[]>;
  /**
   * Alerts the contacts to lasting outages, a missing license, refusals, failing webhooks and failed notifications, and
   * sends the bundles.
   */
  alert(alertToProducts: (alertContacts: AlertContacts) => Promise<void>): Promise<void>;
};

/** Longer than the pause between two delivery attempts, because a probe may succeed while messages still fail. */
const PROBE_AFTER_MS = 2 * 60_000;
const MIN_OUTAGE_MS = 60_000;

type OutageText = Omit<OutageView, 'since'>;

const UNREACHABLE: Record<Service, OutageText> = {
  slack: {
    title: 'Slack hasn’t been reachable',
    remedy: 'People get email instead. Baton keeps trying, and there is nothing you need to do.',
  },
  mail: {
    title: 'Your email service hasn’t been reachable',
    remedy:
      'Check its status page. Once it is back, send a test email from Baton’s settings and check the failed messages.',
  },
};

/** With these reasons, a single failure counts as an outage. */
const REFUSED: Readonly<Record<string, OutageText>> = {
  'mail-key-refused': {
    title: 'Your email service has refused the API key',
    remedy:
      'Send a test email from Baton’s settings to read why. Correct that or enter a new key, and check the failed messages.',
  },
  'slack-stalled': {
    title: 'Slack hasn’t accepted messages',
    remedy: 'Slack keeps asking Baton to wait, so people get email instead. There is nothing you need to do.',
  },
  'mail-plan-used': {
    title: 'The plan of your email service has been used up',
    remedy: 'Upgrade the plan, or wait until it renews. Baton tries waiting emails again every four hours.',
  },
};

/** Checks whether Slack and the email service work. */
export function createServiceChecks({
  clock,
  log,
  services,
  webhooks,
  prepareAlert,
  failures,
  refusals,
  licenseAlert,
  contacts,
  zoneOf,
}: Deps): ServiceChecks {
  /** Returns the current outage. If no call has failed lately, it first probes whether the outage has ended. */
  async function recheckOutage({ outages, probe }: MonitoredService): Promise<Outage | undefined> {
    const stored = await outages.loadCurrent();
    if (stored === undefined || probe === undefined || clock.now() - stored.lastAt < PROBE_AFTER_MS) return stored;
    await outages.watch(probe).catch((error: unknown) => log.warn('probe-failed', describeError(error)));
    return outages.loadCurrent();
  }

  async function checkService(service: Service, failed: readonly Notification[]): Promise<ServiceView> {
    if (!(await services[service].isSetUp())) return { service, state: 'not-set-up' };
    const outage = await recheckOutage(services[service]);
    if (outage === undefined || isStale(outage, clock.now())) {
      const unreached = countUnreached(service, failed);
      return unreached === 0 ? { service, state: 'working' } : { service, state: 'unsure', unreached };
    }
    const text = describeOutage(service, outage);
    if (text === undefined) return { service, state: 'unsure' };
    return { service, state: 'down', outage: { ...text, since: outage.since } };
  }

  async function addRefusals(view: ServiceView): Promise<ServiceView> {
    if (view.service !== 'slack') return view;
    const slackRefusals = await refusals.list();
    if (slackRefusals.length === 0) return view;
    return { ...view, state: view.state === 'down' ? 'down' : 'unsure', refusals: slackRefusals };
  }

  /** Time that has passed since the last failure doesn't count, because the service may have worked. */
  async function hasLasted({ outages }: MonitoredService): Promise<boolean> {
    const outage = await outages.loadCurrent();
    if (outage === undefined) return false;
    const knownUntil = needsAdmin(outage) ? clock.now() : outage.lastAt;
    return knownUntil - outage.since >= LASTING_MS;
  }

  function createSenders(down: readonly Service[]) {
    const send: SendAlert = async (to, alert) => {
      const sendPrepared = await prepareAlert(to, alert, down);
      return sendPrepared === undefined ? false : sendPrepared();
    };
    async function alertContacts(alert: Alert | TimedAlert): Promise<boolean> {
      const sendTo = async (to: AccountId) => send(to, typeof alert === 'function' ? alert(await zoneOf(to)) : alert);
      return (await Promise.all((await contacts()).map(sendTo))).includes(true);
    }
    return { send, alertContacts };
  }

  const checkServices = (failed: readonly Notification[]): Promise<readonly ServiceView[]> =>
    Promise.all(SERVICES.map(async (service) => addRefusals(await checkService(service, failed))));

  return {
    async check() {
      const { failed, pending } = await failures.loadRecent();
      const views = await checkServices(failed);
      const waiting = waitingMessagesIn(pending);
      const waitsFor = PRODUCTS.filter((each) => waiting.some(({ product }) => product === each));
      return waitsFor.length === 0 ? views : views.map((view) => ({ ...view, waitsFor }));
    },
    async alert(alertToProducts) {
      const { failed, dead } = await failures.loadReportable();
      const views = await checkServices(failed);
      const { send, alertContacts } = createSenders(servicesDown(views));
      for (const { service, outage } of views) {
        if (outage !== undefined && (await hasLasted(services[service])))
          await services[service].outages.alertDaily(() => alertContacts(toAlert(service, outage)));
      }
      await alertToProducts(alertContacts);
      const webhookAlert = await webhooks.alert();
      if (webhookAlert !== undefined) await webhooks.outages.alertDaily(() => alertContacts(webhookAlert));
      await licenseAlert(alertContacts);
      await refusals.alert(alertContacts);
      await failures.sendBundles(failed, send);
      await failures.sendSummary(failed, alertContacts);
      await failures.resumeWrites(dead);
    },
  };
}

/** Returns undefined if the failures don't count as an outage yet. */
function describeOutage(service: Service, { since, lastAt, reason }: Outage): OutageText | undefined {
  const refusalText = REFUSED[reason];
  if (refusalText !== undefined) return refusalText;
  return lastAt - since >= MIN_OUTAGE_MS ? UNREACHABLE[service] : undefined;
}

const servicesDown = (views: readonly ServiceView[]): readonly Service[] =>
  views.flatMap(({ service, state }) => (state === 'down' ? [service] : []));

/** Counts the people whose open request failed on every route. */
function countUnreached(service: Service, failed: readonly Notification[]): number {
  const missed = failed.filter((row) => isMissedRequest(row) && countsAgainst(service, row));
  return new Set(missed.map(({ recipient }) => recipient)).size;
}

/** What Jira, Confluence, or the store has caused says nothing about Slack or the email service. */
function countsAgainst(service: Service, row: Notification): boolean {
  const { reason, fallback = reason } = detailsOf(row);
  if (hasWaitedInVain(reason)) return false;
  if (row.isUnconfirmedByJira) return service === 'slack' && [fallback, reason].some(isSlackFailure);
  return service === 'mail' || !startsWithEmail(row);
}

const toAlert =
  (service: Service, { title, since, remedy }: OutageView): TimedAlert =>
  (timeZone) => ({
    key: `outage-${service}`,
    subject: `Baton: ${title}`,
    text: `${title} since ${dayAndTime(since, timeZone)}. ${remedy}`,
  });
