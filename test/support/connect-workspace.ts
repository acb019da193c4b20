import { accepted, type Story } from './story';

/** Ada saves the Slack app, allows it on Slack's consent page as `user`, and confirms the workspace. */
export async function connectWorkspace({ sandbox, admin }: Story, team: string, user: string): Promise<void> {
  const { clientId, clientSecret, signingSecret } = sandbox.slack.app();
  accepted(await admin('slack/save-app', { clientId, clientSecret, signingSecret }));
  const { url, attempt, token } = accepted(await admin('slack/begin'));
  await sandbox.webTrigger(sandbox.slack.authorize(url, { team, user, allow: true }), { method: 'GET' });
  accepted(await admin('slack/claim', { attempt, token }));
}
