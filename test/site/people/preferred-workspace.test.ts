import { describe, expect, it } from 'vitest';
import { type AccountId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import type { Link } from '../../../src/site/people/core/model';
import { ADA, BEN, CLEO } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { givenDirectory, type Setting, userOf } from './given-directory';
import { givenLinks, pairOf } from './given-links';

const T1 = toSlackTeamId('T1');
const T2 = toSlackTeamId('T2');
const T9 = toSlackTeamId('T9');
const TWO = ['T1', 'T2'];
const linkOf = (account: AccountId, team: string): Link => ({
  account,
  team: toSlackTeamId(team),
  user: toSlackUserId('ULINKED'),
  trust: 'verified',
  since: START,
  by: account,
});
const only = (id: AccountId, team: string) => new Map([[id, team]]);

/** Each call to `reach` is a separate invocation. */
function given(setting: Setting = {}) {
  const world = givenDirectory({ teams: TWO, ...setting });
  const reach = async (id: AccountId, prefer?: typeof T1) =>
    (await world.directory().find([id], prefer)).get(id)?.slack;
  return { ...world, reach };
}

const found = (team: string, user = String(userOf(ADA))) => ({ type: 'user', team, user });

describe('a lookup with a preferred workspace', () => {
  it('uses that workspace for a person who is in several', async () => {
    const { reach } = given();

    expect(await reach(ADA, T2)).toEqual(found('T2'));
    expect(await reach(ADA, T1)).toEqual(found('T1'));
    expect(await reach(ADA)).toEqual(found('T1'));
  });

  it('falls back to another workspace for a person who is not in the preferred one', async () => {
    expect(await given({ onlyIn: only(ADA, 'T1') }).reach(ADA, T2)).toEqual(found('T1'));
  });

  it('ignores a preference for a workspace that is not connected', async () => {
    const { reach, asked } = given();
    await reach(ADA);

    expect(await reach(ADA, T9)).toEqual(found('T1'));
    expect(asked.slack).toHaveLength(1);
  });

  it('gives the same results in bulk as individually', async () => {
    const { directory, store } = given({ onlyIn: only(BEN, 'T1'), notInSlack: [CLEO] });
    const people = directory();

    const values = await store.getMany(people.refs([ADA, BEN, CLEO], T2));
    const batch = await people.complete([ADA, BEN, CLEO], values, T2);

    expect([...batch.values()].map(({ slack }) => ('team' in slack ? slack.team : slack.type))).toEqual([
      'T2',
      'T1',
      'none',
    ]);
  });
});

describe('a link', () => {
  it('applies without a lookup if it is in the preferred workspace', async () => {
    const { reach, asked } = given({ links: [linkOf(ADA, 'T2')] });

    expect(await reach(ADA, T2)).toEqual(found('T2', 'ULINKED'));
    expect(asked).toMatchObject({ emails: [], slack: [] });
  });

  it('to another workspace is overridden by an email match in the preferred one', async () => {
    expect(await given({ links: [linkOf(ADA, 'T1')] }).reach(ADA, T2)).toEqual(found('T2'));
    expect(await given({ links: [linkOf(ADA, 'T2')] }).reach(ADA, T1)).toEqual(found('T1'));
  });

  it('to another workspace applies if there is no preference', async () => {
    const { reach } = given({ links: [linkOf(ADA, 'T2')] });
    await reach(ADA, T1);

    expect(await reach(ADA)).toEqual(found('T2', 'ULINKED'));
  });

  it.each<[string, Setting]>([
    ['no one in the preferred workspace has the email', { onlyIn: only(ADA, 'T1') }],
    ['the user in the preferred workspace is a guest', { membersIn: { T2: { kind: 'guest' } } }],
    ['Jira returns no email', { withoutEmail: [ADA] }],
  ])('to another workspace applies if %s, and the result is cached', async (_why, setting) => {
    const { reach, asked } = given({ ...setting, links: [linkOf(ADA, 'T1')] });

    expect(await reach(ADA, T2)).toEqual(found('T1', 'ULINKED'));
    const lookUps = asked.emails.length;
    expect(await reach(ADA, T2)).toEqual(found('T1', 'ULINKED'));

    expect(asked.emails).toHaveLength(lookUps);
    expect(asked.slack.length).toBeLessThanOrEqual(1);
  });

  it.each<[string, Error]>([
    ['is rate limiting', new TransientError('ratelimited', { retryAfterMs: 30_000 })],
    ['does not answer', new TransientError('http-503')],
    ['returns a permanent error', new PermanentError('missing_scope')],
  ])('to another workspace applies only while Slack %s', async (_how, error) => {
    const links = [linkOf(ADA, 'T1')];
    const { reach, change, clock } = given({ links, slack: [ADA, error] });

    expect(await reach(ADA, T2)).toEqual(found('T1', 'ULINKED'));
    clock.advance(60_000);
    change({ teams: TWO, links });

    expect(await reach(ADA, T2)).toEqual(found('T2'));
  });
});

describe('a cached result', () => {
  it('is stored separately for each preferred workspace', async () => {
    const { reach, asked } = given();

    const inTurn = [await reach(ADA, T2), await reach(ADA), await reach(ADA, T2), await reach(ADA)];

    expect(inTurn).toMatchObject([{ team: 'T2' }, { team: 'T1' }, { team: 'T2' }, { team: 'T1' }]);
    expect(asked.slack).toHaveLength(2);
    expect([await reach(BEN), await reach(BEN, T2), await reach(BEN, T1)]).toMatchObject([
      { team: 'T1' },
      { team: 'T2' },
      { team: 'T1' },
    ]);
  });

  it('is shared between lookups with no preference and lookups that prefer the default workspace', async () => {
    const { reach, asked } = given();
    await reach(ADA);
    await reach(BEN, T1);

    expect([await reach(ADA, T1), await reach(BEN)]).toMatchObject([{ team: 'T1' }, { team: 'T1' }]);
    expect(asked.slack).toHaveLength(2);
  });

  it.each([
    [T1, T1],
    [T1, T2],
    [T2, T2],
    [undefined, T1],
  ])('of a miss that preferred %s applies with a preference for %s', async (first, second) => {
    const { reach, asked } = given({ onlyIn: only(ADA, 'T9') });
    await reach(ADA, first);

    expect(await reach(ADA, second)).toEqual({ type: 'none', reason: 'no-slack-user' });
    expect(asked.slack).toHaveLength(TWO.length);
  });

  it('needs one key per person, and a second one only with a preference', () => {
    const directory = given().directory();

    expect(directory.refs([ADA])).toEqual([{ key: `person:${ADA}` }]);
    expect(directory.refs([ADA], T2)).toEqual([{ key: `person:${ADA}` }, { key: `person:${ADA}#T2` }]);
  });

  it('expires after an hour if the person was not found', async () => {
    const { reach, asked, clock } = given({ notInSlack: [ADA] });
    await reach(ADA, T2);

    clock.advance(3_600_000 - 1);
    await reach(ADA, T2);
    const within = asked.slack.length;
    clock.advance(1);
    await reach(ADA, T2);

    expect([within, asked.slack.length]).toEqual([2, 4]);
  });

  it('is cleared when the person links their account', async () => {
    const { cache, store, verify } = givenLinks();
    const person = { accountId: ADA, slack: { type: 'user', ...pairOf('UADA') } } as const;
    await cache.remember([person], TWO, T1);

    await verify(ADA, pairOf('UNEW'));

    expect(cache.read([ADA], await store.getMany(cache.refs([ADA], T1)), TWO, T1).size).toBe(0);
  });
});

it('clears an email match when the Slack user is linked to another account', async () => {
  const { cache, store, verify } = givenLinks();
  const person = { accountId: BEN, slack: { type: 'user', ...pairOf('UADA') } } as const;
  await cache.remember([person], TWO);
  await cache.remember([person], TWO, T1);

  await verify(ADA, pairOf('UADA'));

  const values = await store.getMany(cache.refs([BEN], T1));
  expect([cache.read([BEN], values, TWO).size, cache.read([BEN], values, TWO, T1).size]).toEqual([0, 0]);
});

it('caches a person’s email matches in two workspaces', async () => {
  const { cache, trust } = givenLinks();
  const inTeam = (team: string) =>
    ({ accountId: ADA, slack: { type: 'user', ...pairOf(`UADA${team}`, team) } }) as const;
  await cache.remember([inTeam('T2')], TWO, T2);
  await cache.remember([inTeam('T1')], TWO);

  expect(await trust.resolveLink(T2, toSlackUserId('UADAT2'))).toEqual({ account: ADA, trust: 'email-match' });
  expect(await trust.resolveLink(T1, toSlackUserId('UADAT1'))).toEqual({ account: ADA, trust: 'email-match' });
});
