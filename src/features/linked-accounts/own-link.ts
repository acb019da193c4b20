import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { unlessTransient } from '../../base/shared/errors';
import { namesMatch } from '../../site/people/core/identity';
import type { Link, SlackMember, SlackPair } from '../../site/people/core/model';
import type { LinkCodes } from '../../site/people/link-codes';
import type { Links } from '../../site/people/links';
import type { Profiles } from '../../site/people/profiles';
import { codeProblem, NOT_LINKED, OWNER_UNKNOWN } from '../../site/people/words';
import { call } from '../call';
import type { CodeOwnerView, LinkView } from './contract';

type Deps = {
  /** There is no default connection unless a workspace works. */
  connections: { loadDefault: () => Promise<object | undefined> };
  people: {
    links: Pick<Links, 'loadByAccounts' | 'unlink'>;
    codes: Pick<LinkCodes, 'peek' | 'redeem'>;
    /** Throws if Slack does not respond. */
    fetchMember: (pair: SlackPair) => Promise<SlackMember | undefined>;
    profiles: Pick<Profiles, 'fetchByIds'>;
    /** Names of workspaces by id. */
    workspaceNames: () => Promise<ReadonlyMap<string, string>>;
  };
};

const enterInput = z.object({
  code: z.string().check(z.maxLength(100, 'must be the eight characters that Slack showed')),
});

/** Creates the calls for the viewer's own link. The account always comes from the platform's context. */
export function createOwnLinkCalls({ people, connections }: Deps) {
  async function buildView(link: Link | undefined): Promise<Answer<LinkView>> {
    const slackConnected = (await connections.loadDefault()) !== undefined;
    if (link === undefined) return answered({ slackConnected });
    const { team, user, trust, since } = link;
    const workspace = (await people.workspaceNames()).get(team);
    // A link in a removed workspace has no effect.
    if (workspace === undefined) return answered({ slackConnected });
    return answered({ slackConnected, link: { user, workspace, trust, since } });
  }

  return {
    'link/get': call({
      access: 'user',
      run: async (_input, { accountId }): Promise<Answer<LinkView>> =>
        buildView((await people.links.loadByAccounts([accountId])).get(accountId)),
    }),

    /**
     * Returns the Slack user who requested a code with `/baton link`. The viewer confirms that user before the link is
     * made, because another person may have requested the code and sent it to them.
     */
    'link/look': call({
      access: 'user',
      input: enterInput,
      async run({ code }, { accountId }): Promise<Answer<CodeOwnerView>> {
        const found = await people.codes.peek(accountId, code);
        if (!found.ok) return refused(codeProblem(found.error), 'code');
        const [member, workspaceNames, profiles] = await Promise.all([
          unlessTransient(people.fetchMember(found.value)),
          people.workspaceNames(),
          people.profiles.fetchByIds([accountId]),
        ]);
        const workspace = workspaceNames.get(found.value.team) ?? found.value.team;
        const owner = member && toOwner(member, { workspace, viewerName: profiles.get(accountId)?.name });
        return owner === undefined ? refused(OWNER_UNKNOWN, 'code') : answered(owner);
      },
    }),

    'link/enter': call({
      access: 'user',
      input: enterInput,
      async run({ code }, { accountId }): Promise<Answer<LinkView>> {
        const redeemed = await people.codes.redeem(accountId, code);
        return redeemed.ok ? buildView(redeemed.value) : refused(codeProblem(redeemed.error), 'code');
      },
    }),

    'link/remove': call({
      access: 'user',
      async run(_input, { accountId }): Promise<Answer<LinkView>> {
        const removed = await people.links.unlink(accountId, accountId);
        return removed.ok ? buildView(undefined) : refused(NOT_LINKED);
      },
    }),
  };
}

function toOwner(
  { fullName, name: handle, picture }: SlackMember,
  { workspace, viewerName }: { workspace: string; viewerName: string | undefined },
): CodeOwnerView | undefined {
  const name = fullName ?? handle;
  if (name === undefined) return undefined;
  return {
    name,
    workspace,
    handle: handle === name ? undefined : handle,
    picture,
    calledHere: viewerName === undefined || namesMatch(viewerName, name) ? undefined : viewerName,
  };
}
