import { expect } from 'vitest';
import { REAL_DURATIONS } from '../../../sandbox/forge/durations';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { accountId } from '../../../sandbox/world/world';
import { PEOPLE, RELEASES, TEAM } from '../../support/story';
import { emailsTo } from './received';
import { authorize, RETAIL, type Site } from './site';
import type { Writes } from './write';

const releases = { teamId: TEAM, channel: RELEASES };
const NEW_SECRET = 'a-new-signing-secret-of-32-chars';
const CONFIGURATION_TOKEN = 'xoxe.xoxp-1-secret';

const countWorkspaces = async ({ ask }: Site): Promise<number> => (await ask('slack/get')).connections.length;

/** The admin regenerates the secret in Slack first. */
const regenerateSecret = ({ sandbox }: Site): unknown => sandbox.slack.configure({ signingSecret: NEW_SECRET });

export const SLACK_WRITES: Writes = {
  'slack/delete': {
    'the default workspace': () => ({ input: { teamId: TEAM } }),
    async 'the only workspace of an approver'(site) {
      const announced = await site.ask('slack/open-requests', { teamId: RETAIL });
      const askedAgain = () => emailsTo(site, PEOPLE.dev.accountId, site.approvals.elsewhere);
      return {
        input: { teamId: RETAIL },
        check: () => expect([announced.count, askedAgain().length]).toEqual([1, 1]),
      };
    },
  },
  'slack/set-default': { 'a workspace that most people aren’t in': () => ({ input: { teamId: RETAIL } }) },
  'slack/rename': { 'the default workspace': () => ({ input: { teamId: TEAM, name: 'Head office' } }) },
  'slack/begin': { 'an authorization that is never finished': () => ({ input: { teamId: TEAM } }) },
  'slack/claim': {
    'a third workspace': async (site) => ({
      input: await authorize(site, 'T0HARBR01', 'U0EVE0001'),
      count: () => countWorkspaces(site),
    }),
  },
  'slack/connect': {
    'a connected workspace again': ({ sandbox }) => ({
      input: { botToken: sandbox.world.workspaces[0]?.app.token, signingSecret: sandbox.signingSecret },
    }),
  },
  'slack/check': { 'a workspace with open requests': () => ({ input: { teamId: TEAM } }) },
  'slack/create-app': {
    async 'after the only workspace was removed'({ ask, sandbox, settle }) {
      await ask('slack/delete', { teamId: TEAM });
      await settle(0.5);
      // The second click waits for the first, so waiting has to take time.
      sandbox.setDurations(REAL_DURATIONS);
      return {
        input: { token: CONFIGURATION_TOKEN },
        count: () => sandbox.slack.counts()['apps.manifest.create'] ?? 0,
        isSuccess: ({ app }) => app.exists && app.unfinished === undefined,
      };
    },
  },
  'slack/update-app': { 'another command': () => ({ input: { token: CONFIGURATION_TOKEN, command: '/okay' } }) },
  'slack/save-names': { 'another name and command': () => ({ input: { name: 'Okay', command: '/okay' } }) },
  'slack/save-app': {
    'a new signing secret'(site) {
      regenerateSecret(site);
      return { input: { clientId: site.sandbox.slack.app().clientId, signingSecret: NEW_SECRET } };
    },
  },
  'slack/replace-signing-secret': {
    'before Slack uses the new one': () => ({ input: { signingSecret: NEW_SECRET } }),
  },
  'slack/end-overlap': {
    async 'after a replacement'(site) {
      regenerateSecret(site);
      await site.ask('slack/replace-signing-secret', { signingSecret: NEW_SECRET });
      return {};
    },
  },
  'slack/save-settings': {
    'no action buttons': () => ({ input: { actionButtons: false }, refusesClicks: true }),
    'no actions without login': () => ({ input: { actWithoutLogin: false }, refusesClicks: true }),
  },
  'slack/set-channel': { 'the channel of an open request': () => ({ input: releases }) },
  'slack/confirm-channel': { 'another channel': () => ({ input: { teamId: TEAM, channel: 'C0SHOPFLR' } }) },
  'slack/shadow-channel': { 'the channel of an open request': () => ({ input: releases }) },
  'slack/stop-channel': { 'the channel of an open request': () => ({ input: releases }) },
  'slack/save-contacts': { 'one admin': () => ({ input: { accounts: [accountId('ada')] } }) },

  'setup/choose': { 'email only': () => ({ input: { isEmailOnly: true } }) },
  'setup/link-me': {
    async 'the installer'(site) {
      await site.ask('slack/claim', await authorize(site, TEAM, PEOPLE.ada.slack));
      return {};
    },
  },
  'mechanism/save': { 'email for everyone': () => ({ input: { usual: 'email', allowed: ['email'] } }) },
  'mail/save': {
    'another sender': () => ({
      input: { provider: 'resend', apiKey: SANDBOX_MAIL_KEY, from: 'Shop <shop@lighthouse.example>' },
    }),
  },
  'mail/test': {
    'a working service': ({ sandbox }) => ({
      check: () => expect(sandbox.mail.all().map(({ to }) => to.address)).toContain('ada@lighthouse.example'),
    }),
  },

  'people/save-settings': {
    'only links by admins count': () => ({ input: { actTrust: 'admin' }, refusesClicks: true }),
  },
  'people/link': {
    'an approver to the Slack user that has his request': () => ({
      input: { accountId: PEOPLE.ben.accountId, slackUser: PEOPLE.ben.slack },
    }),
  },
  'people/import': {
    async 'a link for an approver'({ ask }) {
      const csv = `accountId,slackUserId\n${PEOPLE.ben.accountId},${PEOPLE.ben.slack}\n`;
      const preview = await ask('people/import', { csv, apply: false });
      return {
        input: { csv, apply: true, shown: preview.lines.flatMap(({ newLink }) => newLink?.shown ?? []) },
        count: async () => (await ask('people/export')).rows.length,
        check: ({ lines }) => expect(lines).toEqual(preview.lines.map(({ newLink: _, ...line }) => line)),
      };
    },
  },
  'people/remove': {
    async 'the link of an approver'({ ask }) {
      await ask('people/link', { accountId: PEOPLE.ben.accountId, slackUser: PEOPLE.ben.slack });
      return { input: { accountId: PEOPLE.ben.accountId } };
    },
  },
};
