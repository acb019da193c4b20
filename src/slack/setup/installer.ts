import type { Jira } from '../../atlassian/jira';
import { mismatchOf, normalizeEmail } from '../../people/core/identity';
import type { Log } from '../../ports';
import type { AccountId } from '../../shared/brand';
import { describeError } from '../../shared/errors';
import type { Installed } from '../connections/model';
import type { SlackClient } from '../web-api/client';

type Deps = { log: Log; jira: Pick<Jira, 'emails'>; client: (token: string) => Pick<SlackClient, 'userById'> };

/** Returns the Slack user who allowed Baton, as far as known, unless they have the admin's email address. */
export type CheckInstaller = (installed: Installed, admin: AccountId) => Promise<{ name?: string } | undefined>;

/** Slack's consent link works for anyone who has it. */
export const createInstallerCheck =
  ({ log, jira, client }: Deps): CheckInstaller =>
  async ({ botToken, team, authorizedBy }, admin) => {
    if (authorizedBy === undefined) return {};
    try {
      const [member, emails] = await Promise.all([client(botToken).userById(authorizedBy), jira.emails([admin])]);
      if (member === undefined) return {};
      const email = emails?.get(admin);
      const isSame = email && member.email && normalizeEmail(email) === normalizeEmail(member.email);
      return isSame && mismatchOf(member, team) === undefined ? undefined : { name: member.fullName ?? member.name };
    } catch (error) {
      // Slack's code is used up, so the installation has to go on.
      log.warn('slack-installer-not-checked', describeError(error));
      return {};
    }
  };
