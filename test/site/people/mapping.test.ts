import { describe, expect, it } from 'vitest';
import { type AccountId, toAccountId, toSlackTeamId } from '../../../src/base/shared/brand';
import { ok } from '../../../src/base/shared/result';
import { csvText } from '../../../src/base/shared/text/csv';
import { saveAddressOwners } from '../../../src/site/people/address-owners';
import type { ShownLink } from '../../../src/site/people/core/mapping';
import type { SlackMember } from '../../../src/site/people/core/model';
import { createMapping } from '../../../src/site/people/mapping';
import { ADA, BEN, CLEO, OLGA } from '../../support/builders';
import { emailOf, member } from './given-directory';
import { givenLinks, pairOf } from './given-links';

const HEAD = 'accountId,email,slackUserId,slackEmail,team\n';
const ACCOUNTS: readonly AccountId[] = [ADA, BEN, CLEO];

type TestWorkspace = { team: string; name: string; members: readonly SlackMember[]; pages?: number };

const slackUser = (id: string, more: Partial<SlackMember> = {}) =>
  member(emailOf(id), { id: pairOf(`U${id.toUpperCase()}`).user, ...more });
const LIGHTHOUSE: TestWorkspace = {
  team: 'T1',
  name: 'Lighthouse',
  members: ['ada', 'ben', 'cleo'].map((id) => slackUser(id)),
};
const HARBOR: TestWorkspace = { team: 'T2', name: 'Harbour', members: [slackUser('dora'), slackUser('ben')] };

type Given = { places?: readonly TestWorkspace[]; emails?: Readonly<Record<string, string>> };

function given({ places = [LIGHTHOUSE], emails = {} }: Given = {}) {
  const world = givenLinks();
  const searched: string[] = [];
  const calls: string[] = [];
  const mapping = createMapping({
    store: world.store,
    jira: {
      // Emails are hidden, so only names match.
      async searchAccounts(text) {
        searched.push(text);
        return ACCOUNTS.filter((id) => text.startsWith(id.slice(0, 2)) && !text.includes('@'));
      },
      fetchEmails: async (ids) => new Map(ids.map((id) => [id, emails[id] ?? emailOf(id)])),
    },
    profiles: {
      fetchByIds: async (ids) =>
        new Map(ids.filter((id) => ACCOUNTS.includes(id)).map((id) => [id, { accountId: id, name: id, active: true }])),
    },
    links: world.links,
    workspaces: async () =>
      places.map(({ team, name, members, pages = 1 }) => ({
        team: toSlackTeamId(team),
        names: [name, `${name} HQ`],
        waitMs: async () => 0,
        async fetchUserByEmail(email) {
          calls.push('lookup');
          return members.find((each) => each.email === email.toLowerCase());
        },
        async fetchUser(user) {
          calls.push('info');
          return members.find(({ id }) => id === user);
        },
        async listUsers(cursor) {
          calls.push('list');
          const page = Number(cursor ?? 1);
          return { items: page === 1 ? members : [], cursor: page < pages ? String(page + 1) : undefined };
        },
      })),
  });
  const told = async (run: ReturnType<typeof mapping.check>) => {
    const judged = await run;
    return judged.ok
      ? judged.value.map(({ verdict }) => (verdict.type === 'refused' ? verdict.because : verdict.type))
      : judged.error;
  };
  return {
    ...world,
    searched,
    calls,
    mapping,
    judge: (lines: string) => told(mapping.check(`${HEAD}${lines}`)),
    async apply(lines: string, shown?: readonly ShownLink[]) {
      const applied = await mapping.apply(`${HEAD}${lines}`, OLGA, shown);
      if (applied.ok && !applied.value.isApplied) return 'unconfirmed';
      return told(Promise.resolve(applied.ok ? ok(applied.value.rows) : applied));
    },
    async ownersIn(lines: string) {
      const checked = await mapping.check(`${HEAD}${lines}`);
      return checked.ok && checked.value.map(({ verdict }) => verdict.type === 'link' && verdict.owner?.name);
    },
    raw: (csv: string) => told(mapping.check(csv)),
  };
}

describe('an imported row', () => {
  it.each([
    ['with ids', 'ada,,UADA,,', 'link'],
    ['with emails', `,${emailOf('ada')},,${emailOf('ada')},`, 'link'],
    ['with an email in uppercase', `,${emailOf('ada').toUpperCase()},,ADA@lighthouse.example,`, 'link'],
    ['with a workspace name', 'ada,,UADA,,lighthouse', 'link'],
    ['with a Slack id in lower case', 'ada,,uada,,T1', 'link'],
    ['with an unknown account', 'zoe,,UADA,,', 'unknown-account'],
    ['with an unknown email', ',zoe@lighthouse.example,UADA,,', 'unknown-email'],
    ['with the name that an administrator gave the workspace', 'ada,,UADA,,LIGHTHOUSE\u00a0 HQ', 'link'],
    ['with invisible characters around an id', '\u200bada\u00a0,,UADA,,', 'link'],
    ['with an email instead of an account id', 'ada@lighthouse.example,,UADA,,', 'not-an-account-id'],
    ['with a name instead of an account id', 'Ada Stone,,UADA,,', 'not-an-account-id'],
    ['with an account id in curly quotes', '“ada”,,UADA,,', 'not-an-account-id'],
    ['with an email instead of a Slack id', 'ada,,ada@lighthouse.example,,', 'not-a-slack-id'],
    ['with a name instead of an email', ',Ada Stone,UADA,,', 'not-an-email'],
    ['with garbled characters', 'ada,,UADA,,Gr\uFFFD\uFFFDe', 'unreadable-text'],
    ['with more cells than column headers', 'ada,,UADA,,T1,more', 'too-many-cells'],
    ['with an unknown Slack user', 'ada,,UZOE,,', 'unknown-slack-user'],
    ['with a workspace that is not connected', 'ada,,UADA,,T9', 'unknown-workspace'],
    ['without an account', ',,UADA,,', 'incomplete'],
    ['without a Slack user', 'ada,,,,T1', 'incomplete'],
  ])('%s gets the expected verdict', async (_how, line, verdict) => {
    expect(await given().judge(line)).toEqual([verdict]);
  });

  it('does not stop the other rows if it cannot be read', async () => {
    expect(await given().judge('ada,,UADA,,\nben@lighthouse.example,,UBEN,,\ncleo,,UCLEO,,')).toEqual([
      'link',
      'not-an-account-id',
      'link',
    ]);
  });

  it('is matched by the Slack name if the account’s email contains no name', async () => {
    const places = [{ ...LIGHTHOUSE, members: [slackUser('ada', { fullName: 'ada stone' })] }];
    const { judge, searched } = given({ places, emails: { ada: 'office7@lighthouse.example' } });

    expect(await judge(',office7@lighthouse.example,UADA,,')).toEqual(['link']);
    const forAccount = ['office7@lighthouse.example', 'office', 'ada stone'];
    const forSlackUsersOwner = ['ada@lighthouse.example', 'ada', 'ada stone'];
    expect(searched).toEqual([...forAccount, ...forSlackUsersOwner]);
  });

  it.each<[string, Partial<SlackMember>, string]>([
    ['a bot', { kind: 'bot' }, 'slack-bot'],
    ['deactivated', { deleted: true }, 'slack-deactivated'],
    ['from another company', { stranger: true }, 'slack-elsewhere'],
    ['a guest in the workspace', { kind: 'guest' }, 'link'],
  ])('gets the expected verdict if its Slack user is %s', async (_who, more, verdict) => {
    const places = [{ ...LIGHTHOUSE, members: [slackUser('ada', more)] }];

    expect(await given({ places }).judge('ada,,UADA,,')).toEqual([verdict]);
  });

  it('is a duplicate if an earlier row names the same account or Slack user', async () => {
    expect(await given().judge('ada,,UADA,,\nada,,UBEN,,\nben,,UADA,,\nben,,UBEN,,')).toEqual([
      'link',
      'duplicate',
      'duplicate',
      'link',
    ]);
  });

  it('is refused if it conflicts with an existing link, and reported as unchanged if it matches one', async () => {
    const { judge, map } = given();
    await map(ADA, pairOf('UADA'), OLGA);

    expect(await judge('ada,,UADA,,\nben,,UBEN,,')).toEqual(['unchanged', 'link']);
    expect(await judge('ada,,UBEN,,')).toEqual(['account-linked']);
    expect(await judge('ben,,UADA,,')).toEqual(['slack-user-taken']);
  });

  it('is looked up in the default workspace first if it names no workspace', async () => {
    const { apply, links } = given({ places: [LIGHTHOUSE, HARBOR] });

    await apply(`ada,,,${emailOf('dora')},\nben,,,${emailOf('ben')},`);

    expect((await links.loadByAccounts([ADA])).get(ADA)?.team).toBe('T2');
    expect((await links.loadByAccounts([BEN])).get(BEN)?.team).toBe('T1');
  });
});

describe('an imported file', () => {
  it('only changes links when it is applied', async () => {
    const { judge, apply, links, audited } = given();
    const lines = 'ada,,UADA,,\nzoe,,UBEN,,';

    const said = await judge(lines);
    expect((await links.list()).links).toEqual([]);
    expect(await apply(lines)).toEqual(said);

    expect((await links.list()).links).toMatchObject([{ account: ADA, user: 'UADA', trust: 'admin', by: OLGA }]);
    expect(audited()).toHaveLength(1);
    expect(await apply(lines)).toEqual(['unchanged', 'unknown-account']);
  });

  it.each([
    ['semicolons', 'accountId;slackUserId\r\nada;UADA\r\n'],
    ['tabs', 'accountId\tslackUserId\nada\tUADA'],
    ['a heading above the table', 'Slack links, October\r\n\r\naccountId,slackUserId\r\nada,UADA\r\n'],
    ['a "sep=" line', 'sep=;\r\naccountId;slackUserId\r\nada;UADA\r\n'],
    [
      'a byte order mark, quotes and alternative headers',
      '\uFEFF"Account ID","Name","Slack user id"\n"ada","Ada, A.","UADA"\n\n',
    ],
  ])('is read with %s', async (_with, csv) => {
    expect(await given().raw(csv)).toEqual(['link']);
  });

  it.each([
    ['semicolons', 'Name;accountId;Manager;slackUserId\nCastle, Ben;ben;cleo;UBEN', 'ben', 'UBEN'],
    ['tabs', 'Name\taccountId\tManager\tslackUserId\nCastle, Ben; jr.\tben\tcleo\tUBEN', 'ben', 'UBEN'],
  ])('keeps its columns if a name contains a separator other than %s', async (_which, csv, account, user) => {
    const { mapping, links } = given();

    await mapping.apply(csv, OLGA);

    expect((await links.list()).links).toMatchObject([{ account, user }]);
  });

  it('is read completely if it has mixed line endings', async () => {
    expect(await given().raw('accountId,slackUserId\r\nada,UADA\r\nben,UBEN\ncleo,UCLEO\r')).toEqual([
      'link',
      'link',
      'link',
    ]);
  });

  it.each([
    [
      'with two columns of the same meaning',
      'Email,Jira email,slackUserId\na@b.c,d@e.f,UADA',
      { type: 'repeated-column', titles: ['Email', 'Jira email'] },
    ],
    ['without the required columns', 'name,colour\nada,red', { type: 'no-columns' }],
    ['with only a header row', 'accountId,slackUserId\r\n,\r\n', { type: 'no-rows' }],
    [
      'in UTF-16 that was read as UTF-8',
      Buffer.from('accountId,slackEmail\r\nada,paweł@lighthouse.example', 'utf16le').toString(),
      { type: 'wrong-encoding' },
    ],
    ['that is empty', '', { type: 'no-columns' }],
    ['with an unclosed quotation mark', 'accountId,slackUserId\n"ada,UADA\n', { type: 'unreadable', line: 2 }],
    ['of more than 500 lines', `accountId,slackUserId\n${'ada,UADA\n'.repeat(501)}`, { type: 'too-long' }],
  ])('%s is refused', async (_what, csv, refusal) => {
    expect(await given().raw(csv)).toEqual(refusal);
  });

  it('is checked with a line number for each row', async () => {
    const judged = await given().mapping.check(`${HEAD}ada,,UADA,,\n\nben,,UBEN,,\n`);

    expect(judged.ok && judged.value.map(({ row }) => row.line)).toEqual([2, 4]);
  });

  it('is checked against the member list if it names many people', async () => {
    const many = Array.from({ length: 21 }, (_, n) => `ada,,U${n},,`).join('\n');
    const { judge, calls } = given();

    await judge(many);

    expect(calls).toEqual(['list']);
  });

  it('is checked with individual lookups if the member list is too long', async () => {
    const many = Array.from({ length: 21 }, (_, n) => `ada,,U${n},,`).join('\n');
    const { judge, calls } = given({ places: [{ ...LIGHTHOUSE, pages: 25 }] });

    await judge(many);

    expect(calls.filter((each) => each === 'list')).toHaveLength(20);
    expect(calls.filter((each) => each === 'info')).toHaveLength(21);
  });

  it('may contain up to a hundred account emails', async () => {
    const many = Array.from({ length: 101 }, (_, n) => `,p${n}@lighthouse.example,UADA,,`).join('\n');

    const verdicts = await given().judge(many);

    expect(verdicts).toEqual([...Array.from({ length: 100 }, () => 'unknown-email'), 'too-many-addresses']);
  });

  it('can be exported and imported again, without names, emails or formulas', async () => {
    const { apply, map, mapping, raw, links } = given();
    await apply('ada,,UADA,,\nben,,UBEN,,');
    await map(toAccountId('=cmd'), pairOf('UEVIL'), OLGA);

    const csv = csvText(await mapping.exportAll());

    expect(csv).toContain('ada,UADA,T1,admin,2026-03-02T09:00:00.000Z\r\n');
    expect(csv).toContain("'=cmd,UEVIL");
    expect(csv).not.toContain('@');
    await links.unlink(toAccountId('=cmd'), OLGA);
    expect(await raw(csvText(await mapping.exportAll()))).toEqual(['unchanged', 'unchanged']);
  });
});

it('exports every link of a site with more than 5,000', async () => {
  const { map, mapping } = given();
  for (let n = 0; n < 5_001; n += 1) await map(toAccountId(`person-${n}`), pairOf(`U${n}`), OLGA);

  const csv = csvText(await mapping.exportAll());

  expect(new Set(csv.match(/^person-\d+/gm)).size).toBe(5_001);
});

describe('a Slack user who is someone else’s', () => {
  const LINES = 'ada,,UBEN,,\ncleo,,UCLEO,,';
  const TO_BEN = { pair: 'ada T1:UBEN', owner: BEN };
  const TO_CLEO = { pair: 'cleo T1:UCLEO' };

  it('is recognized by a search in Jira', async () => {
    expect(await given().ownersIn(LINES)).toEqual(['ben', undefined]);
  });

  it('is recognized by an address that Baton remembers, which Jira’s search no longer finds', async () => {
    const { store, ownersIn, searched } = given({ emails: { ben: 'gone@lighthouse.example' } });
    await saveAddressOwners(store, new Map([[BEN, emailOf('ben')]]));

    expect(await ownersIn('ada,,UBEN,,')).toEqual(['ben']);
    expect(searched).toEqual([]);
  });

  it.each<[string, ShownLink[] | undefined]>([
    ['without a preview', undefined],
    ['if the preview had no warning', [{ pair: TO_BEN.pair }, TO_CLEO]],
    ['if the preview named another owner', [{ ...TO_BEN, owner: CLEO }, TO_CLEO]],
    ['if the preview had another Slack user', [{ ...TO_BEN, pair: 'ada T1:UADA' }, TO_CLEO]],
    ['if the preview lacked another of the links', [TO_BEN]],
  ])('keeps the whole file from being applied %s', async (_when, shown) => {
    const { apply, links } = given();

    expect(await apply(LINES, shown)).toBe('unconfirmed');
    expect((await links.list()).links).toEqual([]);
  });

  it('is linked once that is confirmed, and a repeat reports the same result', async () => {
    const { apply, audited } = given();

    expect(await apply(LINES, [TO_BEN, TO_CLEO])).toEqual(['link', 'link']);
    expect(await apply(LINES, [TO_BEN, TO_CLEO])).toEqual(['link', 'link']);
    expect(audited()).toHaveLength(2);
  });
});
