import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createLinks, createRelinkScheduler } from '../../../src/site/people/links';
import { ADA, BEN, CLEO, OLGA } from '../../support/builders';
import { fakeLog, START } from '../../support/fake-ports';
import { givenLinks, pairOf } from './given-links';

const UADA = pairOf('UADA');
const UBEN = pairOf('UBEN');

describe('a link', () => {
  it('can be looked up by account and by Slack user', async () => {
    const { links, map } = givenLinks();

    await map(ADA, UADA, OLGA);

    const link = { account: ADA, ...UADA, trust: 'admin', since: START, by: OLGA };
    expect((await links.loadByAccounts([ADA, BEN])).get(ADA)).toEqual(link);
    expect(await links.loadByUser(UADA)).toEqual(link);
    expect((await links.loadByUsers([UADA, UBEN])).get('T1:UADA')).toEqual(link);
    expect((await links.list()).links).toEqual([link]);
  });

  it('is refused if the Slack user is linked to another account', async () => {
    const { verify, map, links } = givenLinks();
    await map(ADA, UADA, OLGA);

    expect(await verify(BEN, UADA)).toEqual({ ok: false, error: 'slack-user-taken' });
    expect(await map(BEN, UADA, OLGA)).toEqual({ ok: false, error: 'slack-user-taken' });
    expect(await links.loadByUser(UADA)).toMatchObject({ account: ADA });
  });

  it('is specific to a workspace, even for the same user id', async () => {
    const { map, links } = givenLinks();
    await map(ADA, UADA, OLGA);

    expect((await map(BEN, pairOf('UADA', 'T2'), OLGA)).ok).toBe(true);
    expect(await links.loadByUser(UADA)).toMatchObject({ account: ADA });
  });

  it('can be changed to another Slack user by its owner, but not by an administrator', async () => {
    const { verify, map, links } = givenLinks();
    await verify(ADA, UADA);

    expect(await map(ADA, UBEN, OLGA)).toEqual({ ok: false, error: 'account-linked' });
    expect((await verify(ADA, UBEN)).ok).toBe(true);

    expect(await links.loadByUser(UADA)).toBeUndefined();
    expect((await map(CLEO, UADA, OLGA)).ok).toBe(true);
  });

  it('keeps the higher trust level when it is created again', async () => {
    const { verify, map, links } = givenLinks();
    await map(ADA, UADA, OLGA);

    expect(await verify(ADA, UADA)).toMatchObject({ value: { changed: true } });
    expect(await map(ADA, UADA, OLGA)).toMatchObject({ value: { changed: false } });
    expect(await links.loadByUser(UADA)).toMatchObject({ trust: 'verified', by: ADA });
  });

  it('leaves no personal data after it is removed', async () => {
    const { verify, links, store } = givenLinks();
    await verify(ADA, UADA);

    expect(await links.unlink(ADA, OLGA)).toMatchObject({ ok: true, value: { user: 'UADA' } });

    expect((await links.loadByAccounts([ADA])).size).toBe(0);
    expect(await links.loadByUser(UADA)).toBeUndefined();
    expect((await links.list()).links).toEqual([]);
    expect([...store.all('link').values()].map((value) => (value as { data: unknown }).data)).toEqual([
      { v: 1 },
      { v: 1 },
    ]);
    expect(await links.unlink(ADA, OLGA)).toEqual({ ok: false, error: 'not-linked' });
  });

  it('gets one audit entry per change, with the previous state', async () => {
    const { verify, map, links, audited } = givenLinks();
    await map(ADA, UADA, OLGA);
    await map(ADA, UADA, OLGA);
    await verify(ADA, UBEN);
    await links.unlink(ADA, OLGA);

    const [mapped, verified] = [
      { team: 'T1', user: 'UADA', trust: 'admin' },
      { team: 'T1', user: 'UBEN', trust: 'verified' },
    ];
    expect(audited()).toEqual([
      { account: ADA, type: 'person.linked', after: mapped },
      { account: ADA, type: 'person.linked', before: mapped, after: verified },
      { account: ADA, type: 'person.unlinked', before: verified },
    ]);
  });

  it('queues the task that moves open requests before the link is written', async () => {
    const { links, queue, store, clock } = givenLinks();
    const dying = createLinks({
      store: { ...store, commit: () => Promise.reject(new Error('dead')) },
      clock,
      correlation: 'c-1',
      forget: async () => {},
      knownWorkspaces: async () => [],
      scheduleRelink: createRelinkScheduler({ store, clock, queue, log: fakeLog() }),
    });

    await expect(dying.link({ account: ADA, ...UADA, trust: 'admin', by: OLGA })).rejects.toThrow('dead');

    expect((await links.loadByAccounts([ADA])).size).toBe(0);
    expect(queue.tasks).toEqual([
      { queue: 'commands', task: { type: 'relinked', relinked: [ADA], keptAs: expect.any(String) }, delaySeconds: 30 },
    ]);
  });

  it('clears cached email matches', async () => {
    const { cache, verify, store } = givenLinks();
    const person = { accountId: ADA, slack: { type: 'user', ...UBEN } } as const;
    await cache.remember([person], ['T1']);

    await verify(ADA, UADA);

    expect(cache.read([ADA], await store.getMany(cache.refs([ADA])), ['T1']).size).toBe(0);
  });
});

it('keeps links one-to-one under concurrent changes', async () => {
  const account = fc.constantFrom(ADA, BEN, CLEO);
  const pair = fc.constantFrom(UADA, UBEN, pairOf('UADA', 'T2'));
  const act = fc.oneof(
    fc.record({ type: fc.constant('link' as const), account, pair, trust: fc.constantFrom('verified', 'admin') }),
    fc.record({ type: fc.constant('unlink' as const), account, pair, trust: fc.constant('admin' as const) }),
  );
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 8 }), async (acts) => {
      const { links, verify } = givenLinks();
      // Creates all rows first, because only the version check protects an existing row.
      await verify(ADA, UADA);
      await verify(BEN, UBEN);
      await verify(CLEO, pairOf('UADA', 'T2'));
      for (const each of [ADA, BEN, CLEO]) await links.unlink(each, OLGA);

      await Promise.allSettled(
        acts.map(({ type, account: whose, pair: which, trust }) =>
          type === 'link'
            ? links.link({ account: whose, ...which, trust: trust === 'admin' ? 'admin' : 'verified', by: OLGA })
            : links.unlink(whose, OLGA),
        ),
      );

      const { links: all } = await links.list();
      const fromUsers = await Promise.all([UADA, UBEN, pairOf('UADA', 'T2')].map(links.loadByUser));
      const linkedUsers = fromUsers.flatMap((each) => each ?? []);
      expect(new Set(all.map((each) => each.account)).size).toBe(all.length);
      expect(linkedUsers.map((each) => each.account).sort()).toEqual(all.map((each) => each.account).sort());
      for (const each of all) expect(await links.loadByUser(each)).toEqual(each);
    }),
    { numRuns: 300 },
  );
});
