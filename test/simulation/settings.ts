import { createHash } from 'node:crypto';
import { z } from 'zod';
import { DAY_MS } from '../../src/base/shared/durations';
import { ADMIN, accountOf, CHANNELS, PROJECTS, SPACES, TEAM, VAULT } from './cast';
import { toForm } from './definition-form';
import type { Plan } from './plan';
import { DIRECT } from './requests';
import type { Stage } from './stage';

export const answer = z.union([
  z.object({ ok: z.literal(true), value: z.unknown() }),
  z.object({ ok: z.literal(false), error: z.string(), effects: z.optional(z.array(z.string())) }),
]);
export type CallResult = z.infer<typeof answer>;

/** Calls the app as an administrator on the settings page. */
export async function askSettings({ sandbox }: Stage, functionKey: string, payload: unknown = {}): Promise<CallResult> {
  return answer.parse(await sandbox.invoke({ module: 'settings', functionKey, accountId: ADMIN, payload }));
}

export async function accepted(stage: Stage, functionKey: string, payload: unknown = {}): Promise<unknown> {
  const told = await askSettings(stage, functionKey, payload);
  if (!told.ok) throw new Error(`${functionKey}: ${told.error} ${JSON.stringify(payload)}`);
  return told.value;
}

/**
 * Saves a setting at a single instant, so that the promises know when it took effect. The work that follows is subject
 * to faults.
 */
export async function isSaved(
  { stage }: { stage: Stage },
  words: string,
  save: () => Promise<CallResult>,
): Promise<boolean> {
  const told = await stage.scheduler.aside(save);
  stage.story.tell(told.ok ? words : `${words}, which is refused: ${told.error}`);
  return told.ok;
}

const saved = z.object({ id: z.string() });
const made = z.object({ url: z.string(), secret: z.string() });

export type ApiAccess = z.infer<typeof made>;

const offered = z.object({ groups: z.array(z.object({ events: z.record(z.string(), z.string()) })) });

export type Subscription = { readonly secret: string; readonly events: readonly string[] };

/** Adds a webhook for all events. */
export async function subscribe(stage: Stage): Promise<Subscription> {
  const { groups } = offered.parse(await accepted(stage, 'webhooks/list'));
  const draft = { id: 'hook-1', name: 'Deploys', url: 'https://deploys.example' };
  const events = groups.flatMap((group) => Object.keys(group.events));
  stage.sandbox.egress.allow(draft.id, draft.url);
  return {
    events,
    ...made.pick({ secret: true }).parse(await accepted(stage, 'webhooks/create', { ...draft, events })),
  };
}

/** Returns the definition's ID. */
export async function saveDefinition(stage: Stage, plan: Plan): Promise<string> {
  const payload = { definition: toForm(plan) };
  if (plan.owner === undefined) return saved.parse(await accepted(stage, 'definitions/save', payload)).id;
  const { kind, space: key } = plan.place;
  const space = { id: [...PROJECTS, ...SPACES].find((each) => each.key === key)?.id, key };
  const told = await stage.sandbox.invoke({
    module: kind === 'page' ? 'space-definitions' : 'space-routing',
    functionKey: 'space-definitions/save',
    accountId: accountOf(plan.owner),
    payload,
    context: { extension: kind === 'page' ? { space } : { project: space } },
  });
  const result = answer.parse(told);
  if (!result.ok) throw new Error(`space-definitions/save: ${result.error} ${JSON.stringify(payload)}`);
  return saved.parse(result.value).id;
}

/** Saves the definitions, connects the Slack app and stores an API token. */
export async function prepareSite(
  stage: Stage,
): Promise<{ readonly definitionIds: Map<string, string>; readonly api: ApiAccess }> {
  stage.sandbox.confluence.restrictSpace(VAULT.id, { users: VAULT.handles.map(accountOf) });
  // Confirm the channels, because each has a member from another company.
  for (const { id } of CHANNELS) await accepted(stage, 'slack/confirm-channel', { teamId: TEAM, channel: id });
  const definitionIds = new Map<string, string>();
  for (const plan of stage.plans)
    definitionIds.set(plan.name, plan.direct ? DIRECT.id : await saveDefinition(stage, plan));
  const { clientId, clientSecret, signingSecret } = stage.sandbox.slack.app();
  await accepted(stage, 'slack/save-app', { clientId, clientSecret, signingSecret });
  await storeToken(stage);
  const { url } = made.pick({ url: true }).parse(await accepted(stage, 'api/get'));
  return { definitionIds, api: { url, secret: API_TOKEN } };
}

export const API_TOKEN = 'baton_of-the-simulated-days';

/** Stores the token directly, so that a planted defect can know its secret. */
async function storeToken({ sandbox: { kvs, world }, now }: Stage): Promise<void> {
  const sha256 = createHash('sha256').update(API_TOKEN).digest('base64url');
  const terms = { scopes: ['approvals:read', 'approvals:write'], createdAt: now(), expiresAt: now() + 365 * DAY_MS };
  const value = { v: 2, tokens: [{ id: 'tok-scripts', name: 'Release script', sha256, createdBy: ADMIN, ...terms }] };
  await kvs.handle(world.site.installationId, '/api/v1/secret/set', { key: 'api', value });
}
