import { describe, expect, it } from 'vitest';
import type { AccountId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import { createProfiles, type Profile } from '../../../src/site/people/profiles';
import { ADA, BEN, CLEO, crowd, DAY_MS } from '../../support/builders';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

type Setting = {
  gone?: readonly AccountId[];
  unknown?: readonly AccountId[];
  fails?: (ids: readonly AccountId[]) => boolean;
};

/** Each call to `fetchProfiles` represents one invocation. All invocations share Jira and the store. */
function given(setting: Setting = {}) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const asked: (readonly AccountId[])[] = [];
  const jira = {
    async fetchProfiles(ids: readonly AccountId[]): Promise<Profile[]> {
      asked.push(ids);
      if (setting.fails?.(ids)) throw new TransientError('jira-503');
      return ids
        .filter((id) => !setting.unknown?.includes(id))
        .map((id) => ({ accountId: id, name: `Name of ${id}`, active: !setting.gone?.includes(id) }));
    },
  };
  return { clock, store, asked, setting, profiles: () => createProfiles({ store, clock, jira }) };
}

const of = (id: AccountId, active = true): Profile => ({ accountId: id, name: `Name of ${id}`, active });

describe('an account profile', () => {
  it('contains the name and whether the account is active', async () => {
    const { profiles } = given({ gone: [BEN] });

    expect([...(await profiles().fetchByIds([ADA, BEN])).values()]).toEqual([of(ADA), of(BEN, false)]);
    expect([...(await profiles().fetchActiveStatus([ADA, BEN]))]).toEqual([
      [ADA, true],
      [BEN, false],
    ]);
  });

  it('is cached for a day', async () => {
    const { profiles, clock, asked } = given();
    await profiles().fetchByIds([ADA]);

    clock.advance(DAY_MS - 1);
    await profiles().fetchByIds([ADA]);
    expect(asked).toHaveLength(1);
    clock.advance(1);
    await profiles().fetchByIds([ADA]);
    expect(asked).toHaveLength(2);
  });

  it('is requested once, and only if it is not cached', async () => {
    const { profiles, asked } = given();
    await profiles().fetchByIds([ADA]);

    await profiles().fetchByIds([BEN, ADA, BEN]);

    expect(asked).toEqual([[ADA], [BEN]]);
  });

  it('is requested in batches of fifty', async () => {
    const { profiles, asked } = given();

    const found = await profiles().fetchByIds(crowd(120));

    expect(found.size).toBe(120);
    expect(asked.map((ids) => ids.length)).toEqual([50, 50, 20]);
  });

  it('is omitted for an unknown account, and that result is not cached', async () => {
    const { profiles, asked, setting } = given({ unknown: [CLEO] });
    expect([...(await profiles().fetchByIds([ADA, CLEO])).keys()]).toEqual([ADA]);

    setting.unknown = [];

    expect([...(await profiles().fetchByIds([ADA, CLEO])).keys()].sort()).toEqual([ADA, CLEO]);
    expect(asked).toEqual([[ADA, CLEO], [CLEO]]);
  });

  it('needs no request for an empty list', async () => {
    const { profiles, asked } = given();

    expect((await profiles().fetchActiveStatus([])).size).toBe(0);
    expect(asked).toEqual([]);
  });

  it.each([
    ['every batch', () => true],
    ['one batch', (ids: readonly AccountId[]) => ids.length < 50],
  ])('is neither returned nor cached if Jira fails for %s', async (_how, fails) => {
    const { profiles, store } = given({ fails });

    await expect(profiles().fetchActiveStatus(crowd(60))).rejects.toBeInstanceOf(TransientError);

    expect((await store.getMany(crowd(60).map((id) => ({ key: `profile:${id}` })))).size).toBe(0);
  });

  it('is returned from the cache while Jira is down', async () => {
    const { profiles, setting } = given();
    await profiles().fetchByIds([ADA]);
    setting.fails = () => true;

    expect((await profiles().fetchActiveStatus([ADA])).get(ADA)).toBe(true);
  });

  it.each([
    ['another version', { v: 2, accountId: ADA, name: 'Eve', active: false, expiresAt: START + DAY_MS }],
    ['no expiry time', { v: 1, accountId: ADA, name: 'Eve', active: false }],
    ['a string', 'Eve'],
  ])('is requested again if the store contains %s', async (_what, value) => {
    const { profiles, store } = given();
    await store.setMany([{ key: `profile:${ADA}`, value }], 60);

    expect((await profiles().fetchByIds([ADA])).get(ADA)).toEqual(of(ADA));
  });
});
