import type { Ports } from '../../base/ports';
import { DAY_MS } from '../../base/shared/durations';
import { plural } from '../../base/shared/format';
import { dayAndTime } from '../../base/time/instant';
import type { TimedAlert } from '../../messaging/delivery/failures/alerts';
import { LASTING_MS } from '../../messaging/delivery/failures/outages';
import { countMissedEvents } from './missed-events';
import { loadReceiver } from './receivers';
import { loadWebhooks, type Webhook } from './store';
import { reasonText } from './words';

type Deps = Pick<Ports, 'store' | 'clock'>;
/** A sentence about one webhook, for a reader in that time zone. */
type Trouble = (timeZone: string | undefined) => string;

const REMEDY = 'In Baton’s settings, open API and webhooks. Events that have failed can be resent from History.';
/** There is at most one alert a day, so an event that fails just after one must still count for the next. */
const REPORT_MISSED_MS = 2 * DAY_MS;

/** Returns one alert for all webhooks that keep failing, or have missed events. A failed test causes no alert. */
export async function buildWebhookAlert(deps: Deps): Promise<TimedAlert | undefined> {
  const loadTrouble = async (webhook: Webhook) =>
    (await loadLastingFailure(deps, webhook)) ?? (await loadRecentlyMissed(deps, webhook)) ?? [];
  const troubles = (await Promise.all((await loadWebhooks(deps.store)).map(loadTrouble))).flat();
  if (troubles.length === 0) return undefined;
  return (timeZone) => ({
    key: 'outage-webhooks',
    subject: 'Baton: Webhook events aren’t arriving',
    text: [...troubles.map((trouble) => trouble(timeZone)), REMEDY].join('\n'),
  });
}

async function loadLastingFailure(
  { store, clock }: Deps,
  { id, name, isPaused }: Webhook,
): Promise<Trouble | undefined> {
  const { failure } = await loadReceiver(store, id);
  if (isPaused || failure === undefined) return undefined;
  const { since, lastAt = since, reason } = failure;
  const isLasting = lastAt - since >= LASTING_MS;
  const isRecent = clock.now() - lastAt < DAY_MS;
  if (!isLasting || !isRecent) return undefined;
  return (timeZone) =>
    `The webhook “${name}” has been failing since ${dayAndTime(since, timeZone)}. ${reasonText(reason)}`;
}

async function loadRecentlyMissed(
  { store, clock }: Deps,
  { id, name, isPaused }: Webhook,
): Promise<Trouble | undefined> {
  const missed = isPaused ? undefined : await countMissedEvents(store, id);
  if (missed === undefined || clock.now() - missed.lastAt >= REPORT_MISSED_MS) return undefined;
  const events = `${missed.isCut ? 'at least ' : ''}${plural(missed.count, '# event', '# events')}`;
  return () => `The webhook “${name}” didn’t get ${events}. ${missed.reason}`;
}
