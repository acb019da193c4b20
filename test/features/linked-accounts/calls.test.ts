import { describe, expect, it } from 'vitest';
import { type AccountId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { InvalidInputError, TransientError } from '../../../src/base/shared/errors';
import { err, ok, type Result } from '../../../src/base/shared/result';
import { createPeopleCalls } from '../../../src/features/linked-accounts/calls';
import { createSlackViews } from '../../../src/features/linked-accounts/slack-views';
import type { CheckedMappingRow, FileRefusal } from '../../../src/site/people/core/mapping';
import type { Link, Person, Trust } from '../../../src/site/people/core/model';
import { ADA, BEN, CLEO, OLGA, RITA } from '../../support/builders';
import { START } from '../../support/fake-ports';

const CALLER = { accountId: OLGA, siteUrl: 'https://lighthouse.example' };
const T1 = toSlackTeamId('T1');
const linkOf = (account: AccountId): Link => ({
  account,
  team: T1,
  user: toSlackUserId('UADA'),
  trust: 'admin',
  since: START,
  by: OLGA,
});
const personOf = (accountId: AccountId, slack: Person['slack']): Person => ({ accountId, slack });

type Options = {
  links?: readonly Link[];
  people?: readonly Person[];
  judged?: Result<readonly CheckedMappingRow[], FileRefusal> | Error;
};

function given({ links = [], people = [], judged = ok([]) }: Options = {}) {
  const did: unknown[] = [];
  let linked = new Map(links.map((each) => [each.account, each]));
  const run = (what: string) => async (csv: string, by?: AccountId) => {
    did.push([what, csv, by]);
    if (judged instanceof Error) throw judged;
    return judged;
  };
  const deps: Parameters<typeof createPeopleCalls>[0] = {
    words: { reason: (code) => `because of ${code}` },
    people: {
      links: {
        loadByUsers: async () => new Map(),
        loadByAccounts: async () => linked,
        async unlink(account, by) {
          const link = linked.get(account);
          did.push(['unlink', account, by]);
          linked = new Map();
          return link === undefined ? err('not-linked') : ok(link);
        },
      },
      directory: {
        find: async (ids) =>
          new Map(people.filter(({ accountId }) => ids.includes(accountId)).map((each) => [each.accountId, each])),
      },
      workspaceNames: async () => new Map([['T1', 'Lighthouse']]),
      slackNames: async (teams) => new Map(teams.has(T1) ? [['T1:UADA', 'Ada']] : []),
      actTrust: {
        loadActTrust: async () => 'admin' as const,
        async setActTrust(trust: Trust, by: AccountId) {
          did.push(['trust', trust, by]);
        },
      },
      mapping: {
        check: run('judge'),
        async apply(csv, by) {
          const applied = await run('apply')(csv, by);
          return applied.ok ? ok({ rows: applied.value, isApplied: true }) : applied;
        },
        exportAll: async () => [['accountId']],
      },
    },
  };
  return { calls: createPeopleCalls(deps), fetchSlackViews: createSlackViews(deps), did };
}

describe('the Slack user of a person', () => {
  it('shows how each person is matched in Slack, or why not', async () => {
    const { fetchSlackViews } = given({
      links: [linkOf(ADA)],
      people: [
        personOf(BEN, { type: 'user', team: T1, user: toSlackUserId('UBEN') }),
        personOf(CLEO, { type: 'none', reason: 'slack-guest' }),
      ],
    });
    const accounts = [ADA, BEN, CLEO, RITA];

    expect(accounts.map(await fetchSlackViews(accounts))).toEqual([
      {
        accountId: ADA,
        state: 'linked',
        slack: { user: 'Ada', workspace: 'Lighthouse' },
        trust: 'admin',
        since: START,
        by: OLGA,
      },
      { accountId: BEN, state: 'matched', slack: { user: 'UBEN', workspace: 'Lighthouse' }, trust: 'email-match' },
      { accountId: CLEO, state: 'unreachable', reason: 'because of slack-guest' },
      { accountId: RITA, state: 'not-known', reason: 'because of person-not-resolved' },
    ]);
  });
});

describe('importing a file', () => {
  const row = { line: 2, accountId: 'ada', slackEmail: 'ada@lighthouse.example' };

  it('only checks the file unless asked to apply it', async () => {
    const { calls, did } = given();

    await calls['people/import'](CALLER, { csv: 'x', apply: false });
    await calls['people/import'](CALLER, { csv: 'x', apply: true });

    expect(did).toEqual([
      ['judge', 'x', undefined],
      ['apply', 'x', OLGA],
    ]);
  });

  it('returns the outcome of each line', async () => {
    const member = { fullName: 'Ben C.', email: undefined };
    const people = { account: ADA, accountName: 'Ada Stone', pair: linkOf(ADA), member };
    const shown = { pair: `${ADA} T1:UADA`, owner: BEN };
    const { calls } = given({
      judged: ok([
        { row, verdict: { type: 'link', ...people, owner: { id: BEN, name: 'Ben Castle' } } },
        { row, verdict: { type: 'unchanged', ...people } },
        { row, verdict: { type: 'refused', because: 'duplicate' } },
      ]),
    });
    const line = { line: 2, account: 'ada', slack: 'ada@lighthouse.example' };

    expect(await calls['people/import'](CALLER, { csv: 'x', apply: false })).toEqual({
      ok: true,
      value: {
        isApplied: false,
        lines: [
          {
            ...line,
            outcome: 'linked',
            newLink: { account: 'Ada Stone', slackUser: 'Ben C.', owner: 'Ben Castle', shown },
          },
          { ...line, outcome: 'unchanged' },
          { ...line, outcome: 'refused', problem: expect.stringContaining('earlier line') },
        ],
      },
    });
  });

  it.each<[string, Result<never, FileRefusal> | Error, string]>([
    ['that cannot be read', err({ type: 'unreadable', line: 7 }), 'line 7'],
    ['that lacks the required columns', err({ type: 'no-columns' }), 'columns'],
    ['that is too long', err({ type: 'too-long' }), '500 lines'],
    ['while Slack is rate limiting', new TransientError('ratelimited', { retryAfterMs: 30_000 }), '30 seconds'],
  ])('gives a reason when it refuses a file %s', async (_what, judged, words) => {
    const answer = await given({ judged }).calls['people/import'](CALLER, { csv: 'x', apply: true });

    expect(answer).toEqual({ ok: false, error: expect.stringContaining(words), field: 'csv' });
  });
});

describe('other calls', () => {
  it('removes a link, and refuses to remove it a second time', async () => {
    const { calls, did } = given({ links: [linkOf(ADA)] });

    expect(await calls['people/remove'](CALLER, { accountId: ADA })).toMatchObject({
      ok: true,
      value: { accountId: ADA },
    });
    expect(await calls['people/remove'](CALLER, { accountId: ADA })).toMatchObject({ ok: false, field: 'accountId' });
    expect(did[0]).toEqual(['unlink', ADA, OLGA]);
  });

  it('reads and saves the required trust level', async () => {
    const { calls, did } = given();

    expect(await calls['people/settings'](CALLER, undefined)).toEqual({ ok: true, value: { actTrust: 'admin' } });
    expect(await calls['people/save-settings'](CALLER, { actTrust: 'verified' })).toMatchObject({ ok: true });
    expect(did).toEqual([['trust', 'verified', OLGA]]);
  });

  it.each([
    ['people/save-settings', { actTrust: 'everybody' }],
    ['people/import', { csv: 'x' }],
    ['people/remove', { accountId: '' }],
  ] as const)('refuses invalid input for %s', async (call, payload) => {
    await expect(given().calls[call](CALLER, payload)).rejects.toBeInstanceOf(InvalidInputError);
  });

  it('returns the export as a file', async () => {
    expect(await given().calls['people/export'](CALLER, undefined)).toEqual({
      ok: true,
      value: { fileName: 'slack-links.csv', rows: [['accountId']] },
    });
  });
});
