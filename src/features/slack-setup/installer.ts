import type { Log } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { SlackClient } from '../../clients/slack/client';
import type { InstallationDetails } from '../../messaging/workspaces/model';
import { mismatchOf, normalizeEmail } from '../../site/people/core/identity';

type Deps = { log: Log; jira: Pick<Jira, 'fetchEmails'>; client: (token: string) => Pick<SlackClient, 'fetchUser'> };

/**
 * Returns undefined if the admin approved the installation in Slack themselves, judging by the email address. Otherwise
 * it returns the unverified installer: with a name, or as `{}` if they couldn't be looked up.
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
      const hasSameEmail = email && member.email && normalizeEmail(email) === normalizeEmail(member.email);
      const isAdmin = hasSameEmail && mismatchOf(member, team) === undefined;
      return isAdmin ? undefined : { name: member.fullName ?? member.name };
    } catch (error) {
      // The OAuth code can't be used again, so the installation must continue without the check.
      log.warn('slack-installer-not-checked', describeError(error));
      return {};
    }
  };
