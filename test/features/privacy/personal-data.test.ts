import { describe, expect, it } from 'vitest';
import { ENTITIES } from '../../../src/base/ports';
import { DAY_MS } from '../../../src/base/shared/durations';
import { PermanentError } from '../../../src/base/shared/errors';
import { withCodes } from '../../../src/features/privacy/core/accounts';
import { createPersonalData } from '../../../src/features/privacy/personal-data';
import { toClickId } from '../../../src/messaging/bridge/requests/click-id';
import { accountsIn } from '../../../src/site/people/core/erasure';
import { fakeClock, fakeIds, fakeLog, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore, indexedAttributesOf, type StoreInterceptor } from '../../support/memory-store';

const accountOf = (nth: number): string => nth.toString(16).padStart(24, 'a');
const [CLOSED, ACTIVE] = [accountOf(1), accountOf(2)];
const CODE = 'former:user-1';

function given(interceptor: StoreInterceptor = async (_call, effect) => effect()) {
  const [clock, queue] = [fakeClock(), fakeQueue()];
  const store = createMemoryStore({ clock });
  const reports: (readonly string[])[] = [];
  const atlassian = { refuses: (_account: string) => false, status: 400 };
  const privacy = createPersonalData({
    store: store.through(interceptor),
    clock,
    queue,
    ids: fakeIds(),
    log: fakeLog(),
    secrets: [{ key: 'slack', exclusively: (work) => work() }],
    addressErased: async () => {},
    async reportAccounts(accounts) {
      clock.advance(200);
      if (accounts.some(atlassian.refuses)) throw new PermanentError(`report-accounts-${atlassian.status}`);
      reports.push(accounts);
      return accounts.filter((each) => each === CLOSED);
    },
  });

  /** Delivers each task twice, and returns the duration of the slowest task. */
  async function runDay(): Promise<number> {
    let longestMs = 0;
    await privacy.startOrResume();
    for (let next = queue.tasks.shift(); next !== undefined; next = queue.tasks.shift()) {
      const startedAt = clock.now();
      await privacy.runStep(Number(next.task.version));
      longestMs = Math.max(longestMs, clock.now() - startedAt);
      await privacy.runStep(Number(next.task.version));
    }
    return longestMs;
  }

  const put = (key: string, data: unknown) => store.createEntity('subject', key, { version: 1, data });
  const everything = () => JSON.stringify(ENTITIES.map((entity) => [...store.all(entity)]));
  return { clock, store, reports, atlassian, privacy, runDay, put, everything };
}

describe('the personal data report', () => {
  it('recognizes every account ID format, and ignores hashes, keys, and codes', () => {
    const uuid = 'f58131cb-b67d-43c7-b30d-6b58d40bd077';
    const accounts = [CLOSED, `557058:${uuid}`, `qm:${uuid}:${uuid}`];
    const others = [uuid, 'a'.repeat(64), `apr-1:${ACTIVE}`, `former:user-${uuid}`, 'unknown'];

    expect(accountsIn([...accounts, ...others])).toEqual(accounts);
  });

  it('reports each of 1,000 accounts once, at most 90 at a time', async () => {
    const { put, runDay, reports } = given();
    const accounts = Array.from({ length: 1_000 }, (_, nth) => accountOf(nth + 0x1000));
    for (const [nth, account] of accounts.entries()) await put(`row-${nth}`, [account, accounts[0]]);

    await runDay();

    expect(reports.flat().toSorted()).toEqual(accounts);
    expect(Math.max(...reports.map(({ length }) => length))).toBe(90);
  });

  const many = [CLOSED, ACTIVE, ...Array.from({ length: 398 }, (_, nth) => accountOf(nth + 0x1000))];

  it('reports and erases the other accounts if Atlassian refuses one ID', async () => {
    const { put, runDay, atlassian, privacy, everything } = given();
    await put('row', many);
    atlassian.refuses = (account) => account === ACTIVE;

    await runDay();

    expect(await privacy.view()).toMatchObject({ last: { reported: 399, refused: 1, closed: 1 }, isOverdue: false });
    expect(everything()).not.toContain(CLOSED);
  });

  it('finishes in time if Atlassian refuses every ID', async () => {
    const { put, runDay, atlassian, privacy } = given();
    await put('row', many);
    atlassian.refuses = () => true;

    expect(await runDay()).toBeLessThan(25_000);
    expect(await privacy.view()).toMatchObject({ last: { reported: 0, refused: 400 } });
  });

  it('takes the start of a finished cycle for its end if the row has no other time', async () => {
    const { store, privacy } = given();
    store.seed('lease', 'personal-data', { version: 3, data: { v: 1, startedAt: 1_000, phase: 'done', codes: {} } });

    const before = await privacy.view();
    await privacy.startOrResume();

    expect([before.last, (await privacy.view()).last]).toEqual([{ finishedAt: 1_000 }, { finishedAt: 1_000 }]);
  });

  it('keeps the last finished report while the next is refused, and tries again daily', async () => {
    const { put, runDay, atlassian, privacy, clock } = given();
    await put('row', [ACTIVE]);
    expect(await privacy.view()).toEqual({ isOverdue: false });
    await runDay();
    const { last } = await privacy.view();

    Object.assign(atlassian, { refuses: () => true, status: 403 });
    clock.advance(7 * DAY_MS);
    await runDay();
    clock.advance(3 * DAY_MS);
    expect(await privacy.view()).toEqual({ last, isOverdue: true });

    atlassian.refuses = () => false;
    await runDay();
    expect(await privacy.view()).toMatchObject({ last: { finishedAt: clock.now() }, isOverdue: false });
  });
});

describe('erasure', () => {
  it.each(ENTITIES)('replaces the account ID everywhere in rows of the entity "%s"', async (entity) => {
    const { store, runDay, everything } = given();
    const dataOf = (id: string) => ({ members: [id, ACTIVE], turns: { [id]: 3 }, note: `Ask ${id} first` });
    await store.createEntity(entity, 'shared', { ...indexedAttributesOf(entity), data: dataOf(CLOSED) });
    await store.createEntity(entity, CLOSED, { ...indexedAttributesOf(entity), data: {} });

    await runDay();

    expect(await store.getEntity(entity, 'shared')).toEqual({ ...indexedAttributesOf(entity), data: dataOf(CODE) });
    expect(everything()).not.toContain(CLOSED);
  });

  it('takes the Slack users out of an earlier version’s click IDs, even if no account was closed this week', async () => {
    const { store, put, runDay } = given();
    await put('row', { commands: ['slack:T1:U1:D1:7', 'slack:T1:former:D2:8', 'slack:T1:V1', 'api:1'] });

    await runDay();

    const commands = [toClickId('T1', 'U1', 'D1:7'), toClickId('T1', 'former', 'D2:8'), 'slack:T1:V1', 'api:1'];
    expect(await store.getEntity('subject', 'row')).toMatchObject({ version: 1, data: { commands } });
  });

  it('removes the account and its Slack user from a secret, and keeps the token', async () => {
    const { store, runDay } = given();
    await store.setSecret('slack', [{ botToken: 'xoxb-1', installedBy: CLOSED, authorizedBy: 'U1' }]);

    await runDay();

    expect(await store.getSecret('slack')).toEqual([{ botToken: 'xoxb-1', installedBy: CODE }]);
  });

  it.each([
    [{ from: CLOSED, to: ACTIVE }, false],
    [{ from: CLOSED, by: ACTIVE }, true],
    [{ from: ACTIVE, to: CLOSED }, true],
  ])('keeps the reason for the hand-over %j only if another person wrote it', async (people, isKept) => {
    const { put, runDay, everything } = given();
    await put('row', { ...people, reason: 'On sick leave' });

    await runDay();

    expect(everything().includes('On sick leave')).toBe(isKept);
  });

  it('keeps each step under 30 seconds if the store is slow', async () => {
    const site = given(async (_call, effect) => {
      site.clock.advance(400);
      return effect();
    });
    for (let nth = 0; nth < 250; nth += 1) await site.put(`row-${nth}`, CLOSED);

    expect(await site.runDay()).toBeLessThan(30_000);
    expect(site.everything()).not.toContain(CLOSED);
  });

  it.each(['before', 'after'])('keeps a concurrent change that is written just %s the erasure', async (when) => {
    let isWritten = false;
    const change = {
      entity: 'subject',
      key: 'row',
      value: { version: 2, data: [CLOSED, 'new'] },
      ifVersion: 1,
    } as const;
    const site = given(async ({ operation, keys }, effect) => {
      if (isWritten || operation !== 'commit' || keys[0] !== 'row') return effect();
      isWritten = true;
      if (when === 'before') await site.store.commit([change]);
      const result = effect();
      if (when === 'after') await site.store.commit([change]);
      return result;
    });
    await site.put('row', [CLOSED]);

    await site.runDay();

    expect(await site.store.getEntity('subject', 'row')).toEqual({ version: 2, turn: 'unset', data: [CODE, 'new'] });
  });

  it('replaces the account with a single code even if the function crashes at any store call', async () => {
    for (let fatal = 1, hasDied = true; hasDied; fatal += 1) {
      let calls = 0;
      const site = given(async (_call, effect) => {
        const result = effect();
        calls += 1;
        if (calls === fatal) throw new Error('died');
        return result;
      });
      await site.put('row', CLOSED);
      await site.store.createEntity('audit', `account:${CLOSED}#1`, {
        ...indexedAttributesOf('audit'),
        actor: CLOSED,
        data: {},
      });

      await site.runDay().catch(site.runDay);

      hasDied = calls >= fatal;
      expect(site.everything()).not.toContain(CLOSED);
      expect(new Set(site.everything().match(/former:user-\d+/g)).size).toBe(1);
      expect(site.store.all('audit').size).toBe(1);
    }
  });
});

it.each(['comment', 'reason'])('erases the %s and the Slack user of a pending or refused click', (member) => {
  const clickBy = (by: string) => ({
    id: 'slack:T1:U1:7',
    by,
    command: { [member]: 'My surgery' },
    answerTo: { team: 'T1', user: 'U1' },
  });
  const recordWith = (click: { by: string }) => ({
    submitted: [click, clickBy(ACTIVE)],
    owed: [{ event: { type: 'command.refused', by: click.by, command: 'decide', submission: click } }],
  });
  const erased = { id: 'slack:T1:former:7', by: CODE, command: { [member]: '[Erased with the account]' } };

  expect(withCodes(recordWith(clickBy(CLOSED)), { [CLOSED]: CODE })).toEqual(recordWith(erased));
});
