import { z } from 'zod';
import { SANDBOX_MAIL_KEY } from '../mail/api';
import type { Credentials } from '../slack/app-settings';
import { setUpRouting } from './checkout';
import { DEFINITIONS } from './definitions';
import type { SetupTime } from './rotation';
import { setUpServiceDesk } from './service-desk';
import type { World } from './world';

type Invoke = (call: { module: string; functionKey: string; accountId: string; payload: unknown }) => Promise<unknown>;

type Deps = {
  invoke: Invoke;
  time: SetupTime;
  credentials: Credentials;
  /** Called instead of failing when another Slack emulator rejects the sandbox's token. */
  slackRefused?: (reason: string) => void;
};

const answer = z.union([
  z.object({ ok: z.literal(true), value: z.unknown() }),
  z.object({ ok: z.literal(false), error: z.string() }),
]);

/** Returns what a call of the app has answered, and throws if it was refused. */
export function valueOfAnswer(functionKey: string, given: unknown): unknown {
  const reply = answer.parse(given);
  if (!reply.ok) throw new Error(`${functionKey} was refused: ${reply.error}`);
  return reply.value;
}

/** Sets up the app as an administrator would, through the same calls as the settings page. */
export async function setUpApp(world: World, { invoke, time, credentials, slackRefused }: Deps): Promise<void> {
  const admin = world.people.find((person) => person.admin);
  if (admin === undefined) return;
  const { accountId } = admin;

  const call = async (functionKey: string, payload: unknown): Promise<unknown> =>
    valueOfAnswer(functionKey, await invoke({ module: 'settings', functionKey, accountId, payload }));

  const { clientId, clientSecret, signingSecret } = credentials;
  // The whole company has been through Get started. The smaller worlds have only a pasted token.
  if (world.serviceDesk) await call('slack/save-app', { clientId, clientSecret, signingSecret });
  const botToken = world.workspaces[0]?.app.token;
  const connect = () => call('slack/connect', { botToken, signingSecret });
  if (botToken !== undefined && slackRefused === undefined) await connect();
  else if (botToken !== undefined) await connect().catch((error: unknown) => slackRefused?.(String(error)));
  await call('mail/save', {
    provider: 'resend',
    apiKey: SANDBOX_MAIL_KEY,
    from: 'Baton <approvals@lighthouse.example>',
  });

  const accountOf = (first: string) => world.people.find(({ name }) => name.startsWith(`${first} `))?.accountId;
  for (const { name, people, build } of DEFINITIONS) {
    if (people.some((first) => accountOf(first) === undefined)) continue;
    await call('definitions/save', { definition: { name, ...build((first) => accountOf(first) ?? first, world) } });
  }
  if (world.routing) await setUpRouting(call, time);
  if (world.serviceDesk) await setUpServiceDesk(call, time);
}
