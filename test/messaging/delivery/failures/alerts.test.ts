import { expect, it } from 'vitest';
import { toSlackUserId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { createAlerts } from '../../../../src/messaging/delivery/failures/alerts';
import type { Service } from '../../../../src/messaging/delivery/failures/outages';
import { ADA } from '../../../support/builders';
import { fakeClock, fakeLog } from '../../../support/fake-ports';
import { connection } from '../../workspaces/given-connections';

const ALERT = { key: 'outage', subject: 'Something is down', text: 'Check it.' };

type Route = Service | 'jira';
type Given = { readonly failing?: readonly Route[]; readonly down?: readonly Service[] };

async function sendAlert({ failing = [], down }: Given) {
  const tried: Route[] = [];
  async function call(service: Service): Promise<void> {
    tried.push(service);
    if (failing.includes(service)) throw new TransientError('unreachable');
  }
  const workspace = connection();
  const slack = { type: 'user', team: workspace.team, user: toSlackUserId('U0ADA0001') } as const;
  const prepare = createAlerts({
    clock: fakeClock(),
    log: fakeLog(),
    directory: { find: async () => new Map([[ADA, { accountId: ADA, slack }]]) },
    connections: { findByTeam: async () => workspace },
    clientOf: () => ({ post: () => call('slack') }),
    outages: { watch: (send) => send(), watchRefusals: (_sent, send) => send() },
    jira: { fetchEmails: async () => new Map([[ADA, 'ada@lighthouse.example']]) },
    mail: { isConfigured: async () => true, send: () => call('mail') },
    prepareJiraAlert: async () => async () => {
      tried.push('jira');
      return !failing.includes('jira');
    },
  });
  const hasArrived = await (await prepare(ADA, ALERT, down))?.();
  return { tried, hasArrived };
}

it.each<[string, Given, readonly Route[], boolean]>([
  ['sends only an email if that works', {}, ['mail'], true],
  ['falls back to Slack if the email fails', { failing: ['mail'] }, ['mail', 'slack'], true],
  ['falls back to Jira if both fail', { failing: ['mail', 'slack'] }, ['mail', 'slack', 'jira'], true],
  ['reports that nothing arrived', { failing: ['mail', 'slack', 'jira'] }, ['mail', 'slack', 'jira'], false],
  ['skips an email service that is down', { down: ['mail'] }, ['slack'], true],
  ['goes straight to Jira if both are down', { down: ['mail', 'slack'] }, ['jira'], true],
])('%s', async (_what, given, tried, hasArrived) => {
  expect(await sendAlert(given)).toEqual({ tried, hasArrived });
});
