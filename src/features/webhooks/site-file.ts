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

/** Leaves room for the longest number that can be added to a name. A site has at most ten webhooks. */
const MAX_STEM_CHARS = MAX_NAME_CHARS - ' 10'.length;

const exported = z.strictObject({ url: z.string().check(z.trim()), events: z.array(z.string()) });

/**
 * Exports and imports webhooks. A URL's path can be a secret, so only its origin is exported. An imported webhook
 * arrives paused, and if it `lacksPath`, an admin must save the full URL before resuming it.
 */
export function webhookSection({ store, ids }: Pick<Ports, 'store' | 'ids'>, calls: WebhookCalls): Section {
  const loadDrafts = async (): Promise<readonly WebhookDraft[]> =>
    withUniqueNames(await loadWithFullUrls({ store, ids }));
  return {
    kind: 'webhook',
    items: async () =>
      (await loadDrafts()).map(({ name, url, events }) => ({ name, value: { url: new URL(url).origin, events } })),

    async plan({ name, value }, { caller }) {
      const { url, events } = parseOrThrow(exported, value, 'webhook');
      const existing = (await loadDrafts()).find((webhook) => isSameName(webhook.name, name));
      // An existing webhook with the same name and origin keeps its full URL.
      const keepsUrl = existing !== undefined && new URL(existing.url).origin === url;
      const wanted = {
        id: existing?.id ?? ids.next('hook'),
        name: existing?.name ?? name,
        url: keepsUrl ? existing.url : url,
        events,
      };
      const checked = await calls['webhooks/check'](caller, wanted);
      if (!checked.ok) return checked;

      const lacksPath = wanted.url === new URL(url).origin;
      async function save(): Promise<Answer<unknown>> {
        if (existing === undefined) return calls['webhooks/create'](caller, { ...wanted, lacksPath, isPaused: true });
        const paused = await calls['webhooks/pause'](caller, { id: wanted.id, isPaused: true });
        return paused.ok ? calls['webhooks/update'](caller, { ...wanted, lacksPath }) : paused;
      }
      const steps = keepsUrl && !lacksPath ? 'resume it' : 'enter its full URL, replace its secret, and resume it';
      const note = `Arrives paused. To send to ${new URL(url).host}, ${steps} under API and webhooks.`;
      return answered({ present: existing, wanted, notes: [note], turnsOn: [], save });
    },
  };
}

/** Makes the names unique, because webhooks can share a name but the items in a site file can't. */
function withUniqueNames(webhooks: readonly WebhookDraft[]): readonly WebhookDraft[] {
  const named: WebhookDraft[] = [];
  const isTaken = (name: string): boolean => named.some((webhook) => isSameName(webhook.name, name));
  for (const { id, name: originalName, url, events } of webhooks.toSorted((first, second) =>
    first.id.localeCompare(second.id),
  )) {
    let name = originalName;
    for (let count = 2; isTaken(name); count += 1) name = `${originalName.slice(0, MAX_STEM_CHARS)} ${count}`;
    named.push({ id, name, url, events });
  }
  return named;
}
