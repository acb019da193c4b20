import type { AccountId } from '../../base/shared/brand';
import { slackUserKey } from '../../site/people/core/identity';
import type { Link, SlackPair } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import type { Links } from '../../site/people/links';
import type { SlackNames } from '../../site/people/slack-names';
import type { ReasonTexts } from '../history/view';
import type { PersonView } from './contract';

export type SlackViewDeps = {
  people: {
    links: Pick<Links, 'loadByAccounts' | 'loadByUsers'>;
    directory: Pick<Directory, 'find'>;
    /** Returns the names that admins gave to the workspaces, by ID. */
    workspaceNames: () => Promise<ReadonlyMap<string, string>>;
    /** Known Slack names by `slackUserKey`. */
    slackNames: SlackNames;
  };
  words: ReasonTexts;
};

/** Looks up the accounts in one batch. The returned function gives each account's Slack user, or why it is unknown. */
export type SlackViews = (ids: readonly AccountId[]) => Promise<(id: AccountId) => PersonView>;

export const createSlackViews =
  ({ people: { links, directory, workspaceNames, slackNames }, words }: SlackViewDeps): SlackViews =>
  async (ids) => {
    const [storedLinks, directoryEntries, workspaces] = await Promise.all([
      links.loadByAccounts(ids),
      directory.find(ids),
      workspaceNames(),
    ]);
    const linkedTeams = [...storedLinks.values()].map(({ team }) => team);
    const matchedTeams = [...directoryEntries.values()].flatMap(({ slack }) =>
      slack.type === 'user' ? [slack.team] : [],
    );
    const [names, linksByUser] = await Promise.all([
      slackNames(new Set([...linkedTeams, ...matchedTeams])),
      links.loadByUsers([...storedLinks.values()]),
    ]);
    const slackOf = (pair: SlackPair) => ({
      user: names.get(slackUserKey(pair)) ?? pair.user,
      workspace: workspaces.get(pair.team) ?? pair.team,
    });
    const isLinkedTwice = (link: Link): true | undefined => {
      const { account } = linksByUser.get(slackUserKey(link)) ?? link;
      return account !== link.account || undefined;
    };

    return (accountId) => {
      const slack = directoryEntries.get(accountId)?.slack;
      // A stored link takes precedence over a match by email address. In a removed workspace, it has no effect.
      const link = storedLinks.get(accountId);
      if (link !== undefined && workspaces.has(link.team)) {
        const { trust, since, by } = link;
        const isDeactivated = slack?.type === 'none' && slack.reason === 'slack-deactivated';
        const reason = isDeactivated ? words.reason(slack.reason) : undefined;
        return {
          accountId,
          state: 'linked',
          slack: slackOf(link),
          trust,
          since,
          by,
          reason,
          isLinkedTwice: isLinkedTwice(link),
        };
      }
      switch (slack?.type) {
        case 'user':
          return { accountId, state: 'matched', slack: slackOf(slack), trust: 'email-match' };
        case 'none':
          return { accountId, state: 'unreachable', reason: words.reason(slack.reason) };
        case 'unresolved':
        case undefined:
          return { accountId, state: 'not-known', reason: words.reason('person-not-resolved') };
      }
    };
  };
