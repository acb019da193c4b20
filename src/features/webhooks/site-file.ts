import * as z from 'zod/mini';
import type { Ports } from '../../base/ports';
import { type Answer, answered } from '../../base/shared/answer';
import { isSameName } from '../../base/shared/names';
import { parseOrThrow } from '../../base/shared/parse';
import type { Section } from '../site-file/section';
import type { WebhookCalls } from './calls';
import type { WebhookDraft } from './contract';
import { MAX_NAME_CHARS } from './draft';
import { loadWithFullUrls } from './urls';

const exported = z.strictObject({ url: z.string().check(z.trim()), events: z.array(z.string()) });

/** A URL's path can be a secret, so only the origin of each webhook URL is exported. */
export function webhookSection({ store, ids }: Pick<Ports, 'store' | 'ids'>, calls: WebhookCalls): Section {
  const read = async (): Promise<readonly WebhookDraft[]> => withUniqueNames(await loadWithFullUrls({ store, ids }));
  return {
    kind: 'webhook',
    items: async () =>
      (await read()).map(({ name, url, events }) => ({ name, value: { url: new URL(url).origin, events } })),

    async plan({ name, value }, { caller }) {
      const { url, events } = parseOrThrow(exported, value, 'webhook');
      const present = (await read()).find((each) => isSameName(each.name, name));
      const keepsUrl = present !== undefined && new URL(present.url).origin === url;
      const wanted = {
        id: present?.id ?? ids.next('hook'),
        name: present?.name ?? name,
        url: keepsUrl ? present.url : url,
        events,
      };
      const checked = await calls['webhooks/check'](caller, wanted);
      if (!checked.ok) return checked;

      const lacksPath = wanted.url === new URL(url).origin;
      async function save(): Promise<Answer<unknown>> {
        if (present === undefined) return calls['webhooks/create'](caller, { ...wanted, lacksPath, isPaused: true });
        const paused = await calls['webhooks/pause'](caller, { id: wanted.id, isPaused: true });
        return paused.ok ? calls['webhooks/update'](caller, { ...wanted, lacksPath }) : paused;
      }
      const steps = keepsUrl && !lacksPath ? 'resume it' : 'enter its full URL, replace its secret, and resume it';
      const note = `Arrives paused. To send to ${new URL(url).host}, ${steps} under API and webhooks.`;
      return answered({ present, wanted, notes: [note], save });
    },
  };
}

/** Makes the names unique, because webhooks can share a name but the items in a site file can't. */
function withUniqueNames(webhooks: readonly WebhookDraft[]): readonly WebhookDraft[] {
  const named: WebhookDraft[] = [];
  const isTaken = (name: string): boolean => named.some((each) => isSameName(each.name, name));
  for (const { id, name: given, url, events } of webhooks.toSorted((one, other) => one.id.localeCompare(other.id))) {
    let name = given;
    for (let count = 2; isTaken(name); count += 1) name = `${given.slice(0, MAX_NAME_CHARS - ' 10'.length)} ${count}`;
    named.push({ id, name, url, events });
  }
  return named;
}
