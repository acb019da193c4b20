import { describe, expect, it } from 'vitest';
import type { AccountId } from '../../../src/base/shared/brand';
import { err, ok } from '../../../src/base/shared/result';
import type { People, Person } from '../../../src/site/people/core/model';
import { ADA, BEN, OLGA } from '../../support/builders';
import { givenLinks, pairOf, T1 } from './given-links';

const UADA = pairOf('UADA');
const UBEN = pairOf('UBEN');
const matched = (account = ADA, pair = UADA) => ({ accountId: account, slack: { type: 'user', ...pair } }) as const;
const toPeople = (...people: readonly Person[]): People => new Map(people.map((each) => [each.accountId, each]));
const DAY_MS = 24 * 3_600_000;

describe('the required trust level', () => {
  it('accepts email matches until an administrator raises it', async () => {
    const { trust } = givenLinks();

    expect(await trust.loadActTrust()).toBe('email-match');
    expect((await trust.checkTrust(ADA, T1, UADA.user)).mayAct).toEqual(['verified', 'admin', 'email-match']);
  });

  it.each([
    ['verified', ['verified']],
    ['admin', ['verified', 'admin']],
    ['email-match', ['verified', 'admin', 'email-match']],
  ] as const)('"%s" accepts %j', async (least, may) => {
    const { trust } = givenLinks();

    await trust.setActTrust(least, OLGA);

    expect((await trust.checkTrust(ADA, T1, UADA.user)).mayAct).toEqual(may);
  });

  it('is audited only when it changes', async () => {
    const { trust, audited } = givenLinks();

    await trust.setActTrust('admin', OLGA);
    await trust.setActTrust('admin', OLGA);
    await trust.setActTrust('email-match', OLGA);

    expect(audited()).toEqual([
      { type: 'act-trust.changed', before: 'email-match', after: 'admin' },
      { type: 'act-trust.changed', before: 'admin', after: 'email-match' },
    ]);
  });
});

describe('the trust between an account and the Slack user who received its message', () => {
  it('is an email match if neither has a link', async () => {
    expect((await givenLinks().trust.checkTrust(ADA, T1, UADA.user)).trust).toBe('email-match');
  });

  it('is the trust level of their link', async () => {
    const { trust, verify, map } = givenLinks();
    await verify(ADA, UADA);
    await map(BEN, UBEN, OLGA);

    expect((await trust.checkTrust(ADA, T1, UADA.user)).trust).toBe('verified');
    expect((await trust.checkTrust(BEN, T1, UBEN.user)).trust).toBe('admin');
  });

  it.each([
    ['the Slack user is linked to another account', BEN, UADA],
    ['the account is linked to another Slack user', ADA, UBEN],
  ])('is undefined if %s', async (_why, account, pair) => {
    const { trust, verify } = givenLinks();
    await verify(account, pair);

    expect((await trust.checkTrust(ADA, T1, UADA.user)).trust).toBeUndefined();
  });

  describe('after the Slack user’s link was removed', () => {
    async function trustAfterUnlink(inJira?: string, inSlack?: string) {
      const given = givenLinks();
      await given.map(ADA, UBEN, OLGA);
      await given.links.unlink(ADA, OLGA);
      if (inJira !== undefined) given.addresses.ofAccount.set(ADA, inJira);
      if (inSlack !== undefined) given.addresses.ofUser.set(UBEN.user, inSlack);
      return given.trust.checkTrust(ADA, T1, UBEN.user);
    }

    it.each([
      ['undefined for different emails', 'ada@lighthouse.example', 'ben@lighthouse.example', undefined],
      ['undefined without emails', undefined, undefined, undefined],
      [
        'an email match if both now have the same email',
        'ada@lighthouse.example',
        'Ada@lighthouse.example',
        'email-match',
      ],
    ])('is %s', async (_claim, inJira, inSlack, trust) => {
      expect((await trustAfterUnlink(inJira, inSlack)).trust).toBe(trust);
    });
  });

  it('ignores a link in another workspace', async () => {
    const { trust, verify } = givenLinks();
    await verify(ADA, pairOf('UADA', 'T2'));

    expect((await trust.checkTrust(ADA, T1, UADA.user)).trust).toBe('email-match');
  });
});

describe('the account behind a Slack user', () => {
  it('comes from a link rather than an email match', async () => {
    const { trust, cache, verify } = givenLinks();
    await verify(BEN, UADA);
    await cache.remember([matched()], ['T1']);

    expect(await trust.resolveLink(T1, UADA.user)).toEqual({ account: BEN, trust: 'verified' });
  });

  it('comes from a cached email match for up to a week', async () => {
    const { trust, cache, clock } = givenLinks();
    await cache.remember([matched()], ['T1']);

    clock.advance(7 * DAY_MS - 1);
    expect(await trust.resolveLink(T1, UADA.user)).toEqual({ account: ADA, trust: 'email-match' });
    clock.advance(1);
    expect(await trust.resolveLink(T1, UADA.user)).toBeUndefined();
  });

  it('is looked up again after a week', async () => {
    const { trust, cache, clock, present } = givenLinks();
    await cache.remember([matched()], ['T1']);
    clock.advance(8 * DAY_MS);

    present.set(ADA, UADA);
    const again = [await trust.resolveLink(T1, UADA.user), await trust.resolveAccount(T1, UADA.user)];
    present.set(ADA, pairOf('UNEW'));
    const elsewhere = await trust.resolveLink(T1, UADA.user);

    expect(again).toEqual([{ account: ADA, trust: 'email-match' }, ok(ADA)]);
    expect(elsewhere).toBeUndefined();
  });

  it('is undefined if the cached match was cleared', async () => {
    const { trust, cache, clock, present } = givenLinks();
    await cache.remember([matched()], ['T1']);
    present.set(ADA, UADA);
    await cache.forget([ADA], [UADA], [T1]);
    clock.advance(8 * DAY_MS);

    expect(await trust.resolveLink(T1, UADA.user)).toBeUndefined();
    expect(await trust.resolveLink(T1, pairOf('USTRANGER').user)).toBeUndefined();
  });

  it('is undefined after the account was matched or linked to another Slack user', async () => {
    const { trust, cache, verify } = givenLinks();
    await cache.remember([matched(), matched(BEN, UBEN)], ['T1']);
    await cache.remember([matched(ADA, pairOf('UNEW'))], ['T1']);
    await verify(BEN, pairOf('UOTHER'));

    expect(await trust.resolveLink(T1, UADA.user)).toBeUndefined();
    expect(await trust.resolveLink(T1, UBEN.user)).toBeUndefined();
    expect(await trust.resolveLink(T1, pairOf('USTRANGER').user)).toBeUndefined();
  });
});

describe('a Slack user without a cached email match', () => {
  const unresolved = { accountId: ADA, slack: { type: 'unresolved', retryAfterMs: 9_000 } } as const;

  it.each<[string, readonly AccountId[], People, unknown]>([
    ['matched to a candidate account if Slack confirms the match', [BEN, ADA], toPeople(matched()), ok(ADA)],
    [
      'reported as not linked if all candidates are other people',
      [ADA],
      toPeople(matched(ADA, UBEN)),
      err('not-linked'),
    ],
    ['reported as not linked if there are no candidates', [], toPeople(matched()), err('not-linked')],
    ['left unresolved while Slack is rate limiting', [ADA], toPeople(unresolved), err('still-looking')],
    ['left unresolved if the lookup fails', [ADA], toPeople(), err('still-looking')],
    ['found even if other lookups fail', [ADA, BEN], toPeople(unresolved, matched(BEN)), ok(BEN)],
    [
      'not looked up if there are more than ten candidates',
      Array(11).fill(ADA),
      toPeople(matched()),
      err('not-linked'),
    ],
  ])('is %s', async (_claim, among, people, expected) => {
    const { trust } = givenLinks({ find: async (ids) => new Map([...people].filter(([id]) => ids.includes(id))) });

    expect(await trust.resolveAccount(T1, UADA.user, among)).toEqual(expected);
  });

  it('is matched by email only if that account resolves to the same Slack user', async () => {
    const { trust, addresses, present } = givenLinks();
    addresses.ofUser.set(UADA.user, 'ada@lighthouse.example').set(UBEN.user, 'ben@lighthouse.example');
    addresses.ofAccount.set(ADA, 'ada@lighthouse.example').set(BEN, 'ben@lighthouse.example');
    present.set(ADA, UADA).set(BEN, pairOf('UNEW'));

    expect(await trust.resolveLink(T1, UADA.user)).toEqual({ account: ADA, trust: 'email-match' });
    expect(await trust.resolveAccount(T1, UBEN.user)).toEqual(err('not-linked'));
  });

  it('is looked up at most once an hour', async () => {
    const { trust, addresses, searched, clock } = givenLinks();
    addresses.ofUser.set(UADA.user, 'ada@lighthouse.example');
    const ask = () => trust.resolveAccount(T1, UADA.user);

    await ask();
    const once = searched.length;
    clock.advance(3_600_000 - 1);
    await ask();
    expect(searched).toHaveLength(once);
    clock.advance(1);
    await ask();
    expect(searched).toHaveLength(2 * once);
  });
});
