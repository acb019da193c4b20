import { describe, expect, it } from 'vitest';
import { type AccountId, toSlackTeamId } from '../../../src/base/shared/brand';
import { ok } from '../../../src/base/shared/result';
import { REASONS } from '../../../src/features/history/reasons';
import { createSlackViews } from '../../../src/features/linked-accounts/slack-views';
import { checkRows } from '../../../src/site/people/core/mapping';
import type { SlackPair } from '../../../src/site/people/core/model';
import { createEmailMatcher } from '../../../src/site/people/trust';
import { ADA, BEN, CLEO } from '../../support/builders';
import { emailOf, givenDirectory, member, userOf } from './given-directory';
import { givenLinks, pairOf } from './given-links';

const WORKSPACES = Object.entries({ T1: 'E1', T2: 'E1', T3: 'E2', T4: undefined, T5: undefined }).map(
  ([team, enterprise]) => ({ team: toSlackTeamId(team), enterprise }),
);
const IN_HEAD = pairOf('U1', 'T1');
const IN_SHOPS = pairOf('U1', 'T2');

function given(workspaces = WORKSPACES) {
  const site = givenLinks({ workspaces });
  return {
    ...site,
    resolve: ({ team, user }: SlackPair) => site.trust.resolveLink(team, user),
    check: (account: AccountId, { team, user }: SlackPair) => site.trust.checkTrust(account, team, user),
    match: (accountId: AccountId, pair: SlackPair) =>
      site.cache.remember([{ accountId, slack: { type: 'user', ...pair } }], [pair.team]),
  };
}

describe.each(['verified', 'admin', 'email-match'] as const)('a person whose trust is %s', (trust) => {
  async function givenKnownAs(pair: SlackPair) {
    const site = given();
    await (trust === 'email-match'
      ? site.match(BEN, pair)
      : site.links.link({ account: BEN, ...pair, trust, by: ADA }));
    return site;
  }

  it('has exactly that trust in another workspace of the organization', async () => {
    const { resolve, check } = await givenKnownAs(IN_HEAD);

    expect(await resolve(IN_SHOPS)).toEqual({ account: BEN, trust });
    expect(await check(BEN, IN_SHOPS)).toMatchObject({ trust });
  });

  it.each([
    ['in another organization', 'T1', 'T3'],
    ['in a workspace without an organization', 'T1', 'T4'],
    ['if neither workspace has an organization', 'T4', 'T5'],
    ['in a workspace that isn’t connected', 'T1', 'T9'],
  ])('isn’t the user with the same ID %s', async (_where, own, other) => {
    const { resolve } = await givenKnownAs(pairOf('U1', own));

    expect(await resolve(pairOf('U1', other))).toBeUndefined();
  });
});

describe('a link in one workspace of an organization', () => {
  it('rules out other accounts and other Slack users in all of them', async () => {
    const { map, check } = given();
    await map(BEN, IN_HEAD, ADA);

    expect((await check(CLEO, IN_SHOPS)).trust).toBeUndefined();
    expect((await check(BEN, pairOf('U2', 'T2'))).trust).toBeUndefined();
    expect((await check(BEN, pairOf('U2', 'T3'))).trust).toBe('email-match');
  });

  it('keeps another account’s messages from its Slack user', async () => {
    const { map, match, links, cache, store } = given();
    await match(CLEO, IN_SHOPS);

    await map(BEN, IN_HEAD, ADA);

    expect(cache.read([CLEO], await store.getMany(cache.refs([CLEO])), ['T2']).size).toBe(0);
    expect((await links.loadByUsers([IN_SHOPS])).get('T2:U1')?.account).toBe(BEN);
  });

  it.each([
    ['U1', 'T1'],
    [userOf(BEN), 'T2'],
  ])('to %s reaches that user in %s when T2 is preferred', async (user, team) => {
    const links = [{ account: BEN, ...pairOf(user), trust: 'admin', by: ADA, since: 0 } as const];
    const { directory } = givenDirectory({ teams: ['T1', 'T2'], enterprise: 'E1', links });

    expect((await directory().find([BEN], IN_SHOPS.team)).get(BEN)?.slack).toMatchObject({ team, user });
  });

  it('is removed in all of them', async () => {
    const { map, links, resolve, check } = given();
    await map(BEN, IN_HEAD, ADA);

    await links.unlink(BEN, ADA);

    expect(await resolve(IN_SHOPS)).toBeUndefined();
    expect((await check(BEN, IN_SHOPS)).trust).toBeUndefined();
  });

  it('can be repeated or verified in another, but only for its own account', async () => {
    const { map, verify, resolve } = given();
    await map(BEN, IN_HEAD, ADA);

    expect(await verify(CLEO, IN_SHOPS)).toMatchObject({ error: 'slack-user-taken' });
    expect(await map(BEN, IN_SHOPS, ADA)).toMatchObject({ value: { changed: false } });
    await verify(BEN, IN_SHOPS);
    expect(await resolve(IN_HEAD)).toEqual({ account: BEN, trust: 'verified' });
  });

  it('makes a file’s later line for that user a duplicate', () => {
    const lineOf = (account: AccountId, { team, user }: SlackPair) => ({
      row: { line: 2, accountId: account, slackUserId: user },
      account: ok(account),
      slack: ok({ team, member: member(emailOf(BEN), { id: user }) }),
    });
    const noLinks = { ofAccount: () => undefined, ofUser: () => undefined };

    const verdicts = checkRows([lineOf(BEN, IN_HEAD), lineOf(CLEO, IN_SHOPS)], noLinks, WORKSPACES);

    expect([...verdicts.values()]).toMatchObject([{ type: 'link' }, { because: 'duplicate' }]);
  });

  it('counts for no one while a second link names another account, and shows admins why', async () => {
    const workspaces: typeof WORKSPACES = [];
    const { map, verify, links, resolve, check } = given(workspaces);
    await map(BEN, IN_HEAD, ADA);
    await verify(CLEO, IN_SHOPS);
    workspaces.push(...WORKSPACES);

    for (const pair of [IN_HEAD, IN_SHOPS]) {
      expect(await resolve(pair)).toBeUndefined();
      for (const account of [BEN, CLEO]) {
        expect(await check(account, pair)).toMatchObject({ trust: undefined, isLinkedTwice: true });
        expect(await verify(account, pair)).toMatchObject({ error: 'slack-user-taken' });
      }
    }
    const none = async () => new Map();
    const workspaceNames = async () => new Map(workspaces.map(({ team }) => [team, team]));
    const people = { links, directory: { find: none }, workspaceNames, slackNames: none };
    const viewOf = await createSlackViews({ people, words: REASONS })([BEN, CLEO]);
    for (const account of [BEN, CLEO]) expect(viewOf(account).isLinkedTwice).toBe(true);

    await links.unlink(CLEO, ADA);
    expect(await resolve(IN_SHOPS)).toEqual({ account: BEN, trust: 'admin' });
  });
});

describe('a match by email in an organization', () => {
  it('ends when the account matches another of its users', async () => {
    const { match, resolve } = given();
    await match(BEN, IN_SHOPS);

    await match(BEN, pairOf('U2', 'T1'));

    expect(await resolve(IN_SHOPS)).toBeUndefined();
  });

  it.each([
    ['T2', true],
    ['T3', false],
  ])('finds a member of only T1 through %s: %s', async (team, isFound) => {
    const pair = pairOf('U1', team);
    const { present, trust } = given();
    present.set(BEN, IN_HEAD);
    const fetchUser = async () => member(emailOf(BEN), { team: IN_HEAD.team });
    const { matches } = createEmailMatcher({
      jira: { fetchEmails: async () => new Map([[BEN, emailOf(BEN)]]), searchAccounts: async () => [] },
      workspaces: async () => WORKSPACES.map((workspace) => ({ ...workspace, fetchUser })),
    });

    expect(await matches(BEN, pair)).toBe(isFound);
    expect((await trust.resolveAccount(pair.team, pair.user, [BEN])).ok).toBe(isFound);
  });
});
