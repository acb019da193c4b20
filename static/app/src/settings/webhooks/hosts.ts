import { permissions } from '@forge/bridge';
import type { Answer, WebhookDraft } from '../../../../../src/app/contract';
import { ask, queries } from '../../api';
import { AppError } from '../../retries';
import { webhooksTexts as texts } from '../../texts/webhooks';
import { explainGrantFailure } from './grant-failure';

/** Forge stores allowed hosts in groups. Each webhook has one group, keyed by the webhook's ID. */
type EgressGroup = Parameters<typeof permissions.egress.set>[0]['egresses'][number];

// The cast is needed because the bridge doesn't export the enum.
const BACKEND = 'FETCH_BACKEND_SIDE' as EgressGroup['configured'][number]['type'][number];

export const EGRESS_QUERY = {
  queryKey: ['egress'],
  queryFn: async (): Promise<readonly EgressGroup[]> => (await permissions.egress.get({})).results,
};

export const isAllowed = (groups: readonly EgressGroup[], url: string): boolean =>
  groups.some(({ configured }) => configured.some(({ domain }) => domain === new URL(url).origin));

/** Opens Jira's prompt for the admin to allow the webhook's host, unless it is already allowed for this webhook. */
export async function allowHost(webhook: WebhookDraft): Promise<Answer<null>> {
  try {
    await grant(webhook);
    return { ok: true, value: null };
  } catch (error) {
    if (error instanceof AppError) throw error;
    return { ok: false, error: explainGrantFailure(error, new URL(webhook.url).host), field: 'url' };
  }
}

async function grant({ id, name, url }: WebhookDraft): Promise<void> {
  const own = (await EGRESS_QUERY.queryFn()).filter(({ key }) => key === id);
  if (isAllowed(own, url)) return;
  await releaseUnusedHosts();
  const group: EgressGroup = {
    key: id,
    description: texts.grant(name),
    configured: [{ domain: new URL(url).origin, type: [BACKEND] }],
  };
  try {
    await permissions.egress.set({ egresses: [group] });
  } finally {
    await queries.invalidateQueries(EGRESS_QUERY);
  }
}

/** Also releases hosts that were allowed for a webhook that was never saved. */
export async function releaseUnusedHosts(): Promise<void> {
  const groups = await EGRESS_QUERY.queryFn();
  const listed = await ask('webhooks/list');
  if (!listed.ok) return;
  const unused = groups.filter(({ key }) => !listed.value.webhooks.some(({ id }) => id === key));
  for (const { key } of unused) await permissions.egress.deleteGroup({ key });
}
