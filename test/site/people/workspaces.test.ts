import { describe, expect, it } from 'vitest';
import { type AccountId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { PermanentError, TransientError } from '../../../src/base/shared/errors';
import type { Link, SlackMember } from '../../../src/site/people/core/model';
import { ADA, BEN, CLEO, crowd, RITA } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { givenDirectory, type Setting, userOf } from './given-directory';

const TWO = ['T1', 'T2'];
const T2 = toSlackTeamId('T2');
const limited = (seconds = 30) => new TransientError('ratelimited', { retryAfterMs: seconds * 1_000 });
const linkOf = (account: AccountId, team = 'T1'): Link => ({
  account,
  team: toSlackTeamId(team),
  user: toSlackUserId('ULINKED'),
  trust: 'verified',
  since: START,
  by: account,
});

async function reachOf(id: AccountId, setting: Setting) {
  return (await givenDirectory(setting).people(id)).get(id)?.slack;
}

describe('a lookup in several workspaces', () => {
  it('prefers the default workspace', async () => {
    expect(await reachOf(ADA, { teams: TWO })).toMatchObject({ type: 'user', team: 'T1' });
  });

  it('continues with the next workspace for people it has not found', async () => {
    expect(await reachOf(ADA, { teams: TWO, onlyIn: new Map([[ADA, 'T2']]) })).toEqual({
      type: 'user',
      team: T2,
      user: userOf(ADA),
    });
  });

  it('only looks for the missing people in the next workspace', async () => {
    const { people, asked } = givenDirectory({ teams: TWO, onlyIn: new Map([[BEN, 'T2']]) });

    await people(ADA, BEN);

    expect(asked.slack).toHaveLength(3);
  });

  it('waits for a rate-limited default workspace instead of using the next one', async () => {
    expect(await reachOf(ADA, { teams: TWO, slack: [ADA, limited()] })).toMatchObject({ type: 'unresolved' });
  });

  it('continues after an error, but does not cache the person as missing', async () => {
    const { people, written } = givenDirectory({
      teams: TWO,
      slack: [ADA, new PermanentError('missing_scope')],
      notInSlack: [ADA],
    });

    expect((await people(ADA)).get(ADA)?.slack).toEqual({ type: 'none', reason: 'missing_scope' });
    expect(written.filter(({ key }) => key === `person:${ADA}`)).toEqual([]);
  });

  it('looks for missing people again after a workspace is connected', async () => {
    const { people, change } = givenDirectory({ onlyIn: new Map([[ADA, 'T2']]) });
    await people(ADA);

    change({ teams: TWO, onlyIn: new Map([[ADA, 'T2']]) });

    expect((await people(ADA)).get(ADA)?.slack).toMatchObject({ type: 'user', team: 'T2' });
  });
});

describe('a cached match', () => {
  it.each<[string, Setting, readonly string[]]>([
    ['another workspace becomes the default', { teams: TWO }, ['T2', 'T1']],
    ['the default workspace is connected, or connected again', { teams: ['T1'] }, ['T2', 'T1']],
  ])('is dropped when %s', async (_when, before, teams) => {
    const { people, change } = givenDirectory(before);
    await people(ADA);

    change({ teams });

    expect((await people(ADA)).get(ADA)?.slack).toMatchObject({ team: 'T2' });
  });

  it('is dropped if the default workspace had refused the lookup', async () => {
    const settings: Setting[] = [{ teams: TWO, slack: [ADA, new PermanentError('token_revoked')] }, { teams: TWO }];
    const meanwhile = (): void => given.change({ teams: TWO, ...settings.shift(), meanwhile });
    const given = givenDirectory({ teams: TWO, meanwhile });

    expect((await given.people(ADA)).get(ADA)?.slack).toMatchObject({ team: 'T2' });
    expect((await given.people(ADA)).get(ADA)?.slack).toMatchObject({ team: 'T1' });
  });

  it('is kept, like a miss, if the new order can’t change it', async () => {
    const { people, change, asked } = givenDirectory({ teams: TWO, onlyIn: new Map([[ADA, 'T2']]), notInSlack: [BEN] });
    await people(ADA, BEN);
    await people(ADA, BEN);

    change({ teams: ['T2', 'T1'] });
    await people(ADA, BEN);

    expect(asked.slack).toHaveLength(4);
  });

  it.each([
    ['T1', 'UCACHED'],
    ['T2', userOf(ADA)],
  ])('in %s that doesn’t say what was searched counts only in the default workspace', async (team, user) => {
    const { people, store } = givenDirectory({ teams: TWO });
    const value = { v: 2, accountId: ADA, pair: { team, user: 'UCACHED' }, expiresAt: START + 60_000 };
    await store.setMany([{ key: `person:${ADA}`, value }], 60);

    expect((await people(ADA)).get(ADA)?.slack).toEqual({ type: 'user', team: 'T1', user });
  });
});

it.each([
  ['the first', { T1: { kind: 'guest' } } as const],
  ['the second', { T2: { kind: 'guest' } } as const],
])('reports the most specific reason for a failed match when it comes from %s workspace', async (_which, membersIn) => {
  const only = new Map([[ADA, Object.keys(membersIn)[0] ?? '']]);

  expect(await reachOf(ADA, { teams: TWO, onlyIn: only, membersIn })).toEqual({ type: 'none', reason: 'slack-guest' });
});

describe('a Slack user with a matching email', () => {
  it.each<[string, Partial<SlackMember>, string]>([
    ['is deactivated', { deleted: true }, 'slack-deactivated'],
    ['is a bot', { kind: 'bot' }, 'slack-bot'],
    ['is a guest', { kind: 'guest' }, 'slack-guest'],
    ['is a single-channel guest', { kind: 'single-channel-guest' }, 'slack-guest'],
    ['belongs to another company', { team: T2 }, 'slack-elsewhere'],
    ['is an external user from a shared channel', { stranger: true }, 'slack-elsewhere'],
    ['has not confirmed their email', { emailConfirmed: false }, 'slack-email-unconfirmed'],
  ])('is rejected if the user %s, and the result is cached', async (_who, more, reason) => {
    const members = new Map([[ADA, more]]);
    const among = [ADA, ...crowd(50)];
    const { people, asked } = givenDirectory({ members });

    expect((await people(ADA)).get(ADA)?.slack).toEqual({ type: 'none', reason });
    await people(ADA);
    const listed = await givenDirectory({ members, listed: among }).people(...among);

    expect(asked.slack).toHaveLength(1);
    expect(listed.get(ADA)?.slack).toEqual({ type: 'none', reason });
  });

  it('may belong to another workspace of the same organization', async () => {
    const enterprise = { teams: [toSlackTeamId('T1'), T2] };

    expect(await reachOf(ADA, { members: new Map([[ADA, { team: T2, enterprise }]]) })).toMatchObject({
      type: 'user',
      team: 'T1',
    });
  });

  it('is not matched if the addresses differ by a plus tag or a dot', async () => {
    const among = [ADA, BEN, ...crowd(50)];
    const emails = new Map([
      [ADA, 'ada+jira@lighthouse.example'],
      [BEN, 'b.en@lighthouse.example'],
    ]);

    const found = await givenDirectory({ emails, listed: among }).people(...among);

    expect([ADA, BEN].map((id) => found.get(id)?.slack.type)).toEqual(['none', 'none']);
  });

  it('is matched regardless of case', async () => {
    const among = [ADA, ...crowd(50)];
    const emails = new Map([[ADA, 'ADA@Lighthouse.EXAMPLE']]);

    expect((await givenDirectory({ emails, listed: among }).people(...among)).get(ADA)?.slack.type).toBe('user');
  });
});

it.each([
  ['first', [BEN, ADA]],
  ['last', [ADA, BEN]],
])('prefers the active member if a deactivated one with the same email is listed %s', async (_where, two) => {
  const members = new Map([[BEN, { email: 'ada@lighthouse.example', deleted: true }]]);
  const among = [...two, ...crowd(50)];

  const found = await givenDirectory({ members, listed: among }).people(...among);

  expect(found.get(ADA)?.slack).toMatchObject({ type: 'user', user: userOf(ADA) });
});

describe('a link', () => {
  it('takes precedence over email without a lookup', async () => {
    const { people, asked } = givenDirectory({ links: [linkOf(ADA)] });

    expect((await people(ADA)).get(ADA)?.slack).toEqual({ type: 'user', team: 'T1', user: 'ULINKED' });
    expect(asked).toMatchObject({ emails: [], slack: [] });
  });

  it('takes precedence even if it is created during an email lookup', async () => {
    const given = givenDirectory({ meanwhile: () => given.change({ links: [linkOf(ADA)] }) });

    expect((await given.people(ADA)).get(ADA)?.slack).toMatchObject({ user: 'ULINKED' });
    expect((await given.people(ADA)).get(ADA)?.slack).toMatchObject({ user: 'ULINKED' });
  });

  it('is ignored if its workspace is disconnected', async () => {
    expect(await reachOf(ADA, { links: [linkOf(ADA, 'T9')] })).toMatchObject({ team: 'T1', user: userOf(ADA) });
  });
});

describe('a Slack user who is linked to another account', () => {
  const taken = { type: 'none', reason: 'slack-user-taken' };
  const benIsAda = { ...linkOf(BEN), user: userOf(ADA) };

  it.each([
    ['individual lookups', [ADA, ...crowd(40)]],
    ['the member list', [ADA, ...crowd(60)]],
  ])('is not matched by email through %s, and all links are checked in one read', async (_how, among) => {
    const { people, asked } = givenDirectory({ links: [benIsAda], listed: among });

    const found = await people(...among);

    expect(found.get(ADA)?.slack).toEqual(taken);
    expect([...found.values()].filter(({ slack }) => slack.type === 'user')).toHaveLength(among.length - 1);
    expect(asked.links).toEqual([among.length]);
  });

  it('does not prevent a match in the next workspace', async () => {
    expect(await reachOf(ADA, { teams: TWO, links: [benIsAda] })).toEqual({
      type: 'user',
      team: T2,
      user: userOf(ADA),
    });
  });

  it('is matched again after the link is removed', async () => {
    const { people, change } = givenDirectory({ links: [benIsAda] });
    expect((await people(ADA)).get(ADA)?.slack).toEqual(taken);

    change({});

    expect((await people(ADA)).get(ADA)?.slack).toMatchObject({ type: 'user', user: userOf(ADA) });
  });
});

describe('a large group', () => {
  it('is found in the member list with one call if it has more than fifty people', async () => {
    const { people, asked } = givenDirectory({ listed: crowd(51) });

    const found = await people(...crowd(51));

    expect([...found.values()].every(({ slack }) => slack.type === 'user')).toBe(true);
    expect(asked).toMatchObject({ slack: [], lists: 1, emails: [51] });
  });

  it('is looked up individually if the member list is too long, and the list is not read again that day', async () => {
    const { people, asked, clock } = givenDirectory({ pages: 21 });

    expect((await people(...crowd(51))).size).toBe(51);
    expect(asked).toMatchObject({ lists: 20 });
    expect(asked.slack).toHaveLength(51);
    clock.advance(3_600_000);
    await people(...crowd(120).slice(60));

    expect(asked.lists).toBe(20);
  });

  it('is postponed for the delay that Slack requests if the list is rate limited', async () => {
    const found = await givenDirectory({ list: limited() }).people(...crowd(51));

    expect([...found.values()].map(({ slack }) => slack)).toEqual(
      crowd(51).map(() => ({ type: 'unresolved', retryAfterMs: 30_000 })),
    );
  });

  it('is formed from everyone awaiting a lookup when Slack rate limits individual lookups', async () => {
    const waiting = crowd(200);
    const { people, asked } = givenDirectory({ lookups: { left: 4, error: limited() }, waiting, listed: waiting });

    const first = await people(...crowd(10));
    await people(...waiting);

    expect([...first.values()].map(({ slack }) => slack.type)).toEqual(crowd(10).map(() => 'user'));
    expect(asked).toMatchObject({ lists: 1 });
    expect(asked.slack).toHaveLength(10);
    expect(asked.emails.reduce((sum, each) => sum + each, 0)).toBe(200);
  });

  it('is not formed, and the member list is not read, if only a few people are waiting', async () => {
    const { people, asked } = givenDirectory({ lookups: { left: 4, error: limited() }, waiting: crowd(40) });

    const found = await people(...crowd(10));

    expect([...found.values()].filter(({ slack }) => slack.type === 'unresolved')).toHaveLength(6);
    expect(asked.lists).toBe(0);
  });
});

describe('while Slack is rate limiting', () => {
  it('no invocation calls Slack or Jira', async () => {
    const { people, asked, clock } = givenDirectory({ slack: [ADA, limited(30)] });
    await people(ADA);
    clock.advance(10_000);

    const found = await people(ADA, BEN, CLEO);

    expect(found.get(CLEO)?.slack).toEqual({ type: 'unresolved', retryAfterMs: 20_000 });
    expect(asked).toMatchObject({ emails: [1], slack: ['ada@lighthouse.example'] });
    clock.advance(20_000);
    expect((await people(BEN)).get(BEN)?.slack.type).toBe('user');
  });

  it('cached and linked people are still returned', async () => {
    const { people, change } = givenDirectory({ slack: [ADA, limited()] });
    await people(BEN);
    await people(ADA);
    change({ links: [linkOf(RITA)] });

    const found = await people(BEN, RITA);

    expect([...found.values()].map(({ slack }) => slack.type)).toEqual(['user', 'user']);
  });
});

it('fetches each email from Jira only once per invocation', async () => {
  const { directory, asked, change } = givenDirectory({ slack: [ADA, new TransientError('http-503')] });
  const one = directory();
  await one.find([ADA]);

  change({});

  expect((await one.find([ADA])).get(ADA)?.slack.type).toBe('user');
  expect(asked.emails).toEqual([1]);
});
