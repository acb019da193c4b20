import { SANDBOX_MAIL_KEY } from '../../sandbox/mail/api';
import { accepted, type Story } from './story';

/** Makes every Slack message and Jira email sent during `work` fail with a definite refusal. */
export async function whileRefused({ sandbox }: Story, work: () => Promise<unknown>): Promise<void> {
  sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'restricted_action', times: 99 },
    { at: 'jira:POST /rest/api/3/issue/{id}/notify', kind: 'server-error', status: 400, times: 99 },
  ]);
  await work();
  sandbox.faults.clear();
}

/** Sets up an email service, whose key is then revoked there. */
export async function revokeMailKey({ admin, sandbox }: Pick<Story, 'admin' | 'sandbox'>): Promise<void> {
  accepted(await admin('mail/save', { provider: 'postmark', apiKey: SANDBOX_MAIL_KEY, from: 'baton@example.com' }));
  sandbox.mail.setAccountTrouble('key-revoked');
}
