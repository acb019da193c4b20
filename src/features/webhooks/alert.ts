import type { Ports } from '../../base/ports';
import { DAY_MS } from '../../base/shared/durations';
import { dayAndTime } from '../../base/time/instant';
import type { TimedAlert } from '../../messaging/delivery/failures/alerts';
import { LASTING_MS } from '../../messaging/delivery/failures/outages';
import { loadReceiver } from './receivers';
import { loadWebhooks, type Webhook } from './store';
import { webhookReason } from './words';

const REMEDY = 'In Baton’s settings, open API and webhooks. Events that have failed can be resent from History.';

type Trouble = { readonly name: string; readonly since: number; readonly reason: string };

const troubleText = ({ name, since, reason }: Trouble, timeZone: string | undefined): string =>
  `The webhook “${name}” has been failing since ${dayAndTime(since, timeZone)}. ${webhookReason(reason) ?? reason}`;

/** Returns one alert for all webhooks that keep failing. A single refused event or test doesn't cause an alert. */
export async function buildWebhookAlert({
  store,
  clock,
}: Pick<Ports, 'store' | 'clock'>): Promise<TimedAlert | undefined> {
  async function loadTrouble({ id, name, isPaused }: Webhook): Promise<readonly Trouble[]> {
    const { failure } = await loadReceiver(store, id);
    if (isPaused || failure === undefined) return [];
    const { since, lastAt = since, reason } = failure;
    const isLasting = lastAt - since >= LASTING_MS;
    if (!isLasting) return [];
    const isRecent = clock.now() - lastAt < DAY_MS;
    return isRecent ? [{ name, since, reason }] : [];
  }

  const troubles = (await Promise.all((await loadWebhooks(store)).map(loadTrouble))).flat();
  if (troubles.length === 0) return undefined;
  return (timeZone) => ({
    key: 'outage-webhooks',
    subject: 'Baton: Webhook events aren’t arriving',
    text: [...troubles.map((trouble) => troubleText(trouble, timeZone)), REMEDY].join('\n'),
  });
}
