import type { Log } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { SlackClient } from '../../clients/slack/client';
import type { InstallationDetails } from '../../messaging/workspaces/model';
import { mismatchOf, normalizeEmail } from '../../site/people/core/identity';

type Deps = { log: Log; jira: Pick<Jira, 'fetchEmails'>; client: (token: string) => Pick<SlackClient, 'fetchUser'> };

/**
 * Returns what is known about the Slack user who approved the installation, or undefined if they have the admin's email
 * address.
 */
export type CheckInstaller = (
  installed: InstallationDetails,
  admin: AccountId,
) => Promise<{ name?: string } | undefined>;

/** Checks who approved an installation, because Slack's consent link works for anyone who has it. */
export const createInstallerCheck =
  ({ log, jira, client }: Deps): CheckInstaller =>
  async ({ botToken, team, authorizedBy }, admin) => {
    if (authorizedBy === undefined) return {};
    try {
      const [member, emails] = await Promise.all([client(botToken).fetchUser(authorizedBy), jira.fetchEmails([admin])]);
      if (member === undefined) return {};
      const email = emails?.get(admin);
      const isSame = email && member.email && normalizeEmail(email) === normalizeEmail(member.email);
      return isSame && mismatchOf(member, team) === undefined ? undefined : { name: member.fullName ?? member.name };
    } catch (error) {
      // The OAuth code can't be used again, so the installation must continue without the check.
      log.warn('slack-installer-not-checked', describeError(error));
      return {};
    }
  };
