import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { CUSTOMER } from '../../../sandbox/world/service-desk';
import { defaultWorld, person } from '../../../sandbox/world/world';
import { peopleIn, soleMatch, toCandidates } from '../../../static/app/src/settings/history/candidates';
import { fillHistory, HISTORY_SEARCHES, searchHistory } from '../../support/long-history';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1_NAME, SHOP_2, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const SITE = defaultWorld.site.url;
const TONER = 'SHOP-2 Toner for the label printers';

const LENA = person('lena', 'Lena Vogt');
/** Her address is hidden, says nothing about her name, and isn't in Slack. */
const RENEE = { ...person('renee', 'Renée Oduya'), email: 'ap7@lighthouse.example' };

const external = (...emails: readonly string[]) => step([], { name: 'Outside', asks: { type: 'external', emails } });

let story: Story;
beforeAll(async () => {
  story = await openStory({
    world: {
      ...defaultWorld,
      people: [...defaultWorld.people, LENA, RENEE, CUSTOMER],
      workItems: defaultWorld.workItems.map((each) =>
        each.id === SHOP_2.id ? { ...each, summary: 'Toner for the label printers' } : each,
      ),
    },
  });
  const people = [dev.accountId, LENA.accountId, RENEE.accountId];
  await story.define('Buying', [
    step(['ben'], { name: 'Manager' }),
    step([], { name: 'Finance', together: true, asks: { type: 'user', people } }),
  ]);
  await story.define('Contract', [external('pat@supplier.example', 'cleo@lighthouse.example')]);
  await story.start('Buying');
  await story.start('Contract', { place: SHOP_2 });
  story.sandbox.jira.setActive(LENA.accountId, false);
  await story.settle(1);
});
afterAll(() => story.sandbox.close());

/** What the page goes on with, or else offers. */
async function find(text: string): Promise<readonly string[]> {
  const { matches } = accepted(await story.admin('audit/find', { text }));
  const candidates = toCandidates(matches, peopleIn(accepted(await story.admin('people/identify', { text }))));
  return [soleMatch(candidates, text) ?? candidates].flat().map(({ name }) => name);
}

describe('the search of History', () => {
  it.each([
    ['Lena', 'Lena Vogt'],
    ['renee oduya', 'Renée Oduya'],
    ['@Dev Ellis', 'Dev Ellis'],
    ['"Ellis, Dev"', 'Dev Ellis'],
    ['uma', 'Uma Vale'],
    ['dev@lighthouse.example', 'Dev Ellis'],
    ['  DEV@Lighthouse.example ', 'Dev Ellis'],
    ['Ellis, Dev <dev@lighthouse.example>', 'Dev Ellis'],
    ['mailto:dev@lighthouse.example', 'Dev Ellis'],
    ['lena@lighthouse.example', 'Lena Vogt'],
    ['ap7@lighthouse.example', 'Renée Oduya'],
    ['Pat Doe <Pat@supplier.example>', 'pat@supplier.example'],
    ['pat@supp', 'pat@supplier.example'],
    ['shop-1', SHOP_1_NAME],
    ['[SHOP‑1]', SHOP_1_NAME],
    [TONER, TONER],
    [`${SITE}/browse/SHOP-2?focusedCommentId=7`, TONER],
    [`${SITE}/servicedesk/customer/portal/1/SHOP-2`, TONER],
    ['site.example/jira/software/projects/SHOP/boards/1?selectedIssue=SHOP-2', TONER],
    [`${SITE}/wiki/x/UcM`, 'Return policy'],
    ['Toner for the label printers', TONER],
    ['toner for the lab', TONER],
    ['print ton', TONER],
    ['2.4 on thursday', SHOP_1_NAME],
    ['"Toner" (label) \\', TONER],
  ])('takes %s for %s', async (text, name) => {
    expect(await find(text)).toEqual([name]);
  });

  it.each([
    ['cleo@lighthouse.example', ['Cleo Dale', 'cleo@lighthouse.example']],
    ['Dev Ellis <dev@home.example>', ['Dev Ellis', 'dev@home.example']],
  ])('offers both the account and the address for %s', async (text, names) => {
    expect(await find(text)).toEqual(names);
  });

  it.each([
    'x" OR summary ~ "toner',
    'x\\" OR project = SHOP ORDER BY key',
    'x" OR title ~ "return*',
    'toner OR checkout',
    'the',
    '*',
    'x'.repeat(1_000),
  ])('reads query %# as text, and finds nothing', async (text) => {
    expect(await find(text)).toEqual([]);
  });
});

describe('the reason that a person wasn’t asked', () => {
  const notesOn = async (subject: string, id: string) =>
    accepted(await story.admin('notifications/view', { subject, person: id })).notes.join();

  it('is left out for an approver of another step', async () => {
    expect(await notesOn('SHOP-1', dev.accountId)).toBe('');
  });

  it('is that the step is stuck, if Jira hides the members of its group', async () => {
    const own = await openStory();
    const groups = defaultWorld.groups.filter(({ members }) => members.includes(cleo.accountId));
    await own.define('Release', [
      step([], { asks: { type: 'group', groups: groups.map(({ id, name }) => ({ id, name })) } }),
    ]);
    own.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/group/member', kind: 'server-error', status: 403, times: 99 }]);
    await own.start('Release');

    const { notes } = accepted(await own.admin('notifications/view', { subject: 'SHOP-1', person: cleo.accountId }));
    expect(notes).toEqual([expect.stringContaining('The step is stuck')]);
    await own.sandbox.close();
  });

  it('doesn’t deny that the other identity of a person is an approver', async () => {
    expect(await notesOn('SHOP-1', 'mailto:dev@lighthouse.example')).toMatch(/No external approver has this address/);
    expect(await notesOn('SHOP-2', cleo.accountId)).toMatch(/This account wasn’t asked/);
  });
});

describe('the details of a message', () => {
  async function detailOf(id: string) {
    const [row] = accepted(await story.admin('notifications/view', { subject: 'SHOP-1', person: id })).rows;
    return accepted(await story.admin('notifications/get', { key: row?.key }));
  }

  it('name the Slack user and the workspace, by ID while Slack is down', async () => {
    const workspace = 'Lighthouse';
    expect((await detailOf(ben.accountId)).slack).toEqual({ workspace, user: { id: ben.slack, name: 'Ben Castle' } });

    story.sandbox.faults.add([{ at: 'slack:users.info', kind: 'server-error', times: 1 }]);
    expect((await detailOf(ben.accountId)).slack).toEqual({ workspace, user: { id: ben.slack } });
  });

  it('have no address that Jira hides from the admin', async () => {
    expect(JSON.stringify(await detailOf(RENEE.accountId))).not.toContain(RENEE.email);
  });
});

it('finds a work item by its old key, and no title that the admin can’t open', async () => {
  const own = await openStory();
  const matchesOf = async (text: string) => accepted(await own.admin('audit/find', { text })).matches;
  await own.start('Release approval');
  own.sandbox.jira.renameProject('SHOP', 'STORE', ada.accountId);
  await own.settle(1);
  expect(await matchesOf('shop-1')).toMatchObject([{ query: 'STORE-1' }]);
  expect(await matchesOf('thursday')).toMatchObject([{ query: 'STORE-1' }]);

  const readers = [ben.accountId, APP_ACCOUNT.accountId];
  own.sandbox.jira.restrict('STORE-1', { users: readers }, ben.accountId);
  own.sandbox.confluence.restrict(RETURN_POLICY.id, { users: readers }, ben.accountId);
  for (const text of ['thursday', 'STORE-1', `${SITE}/browse/SHOP-1`, 'return policy', RETURN_POLICY.id])
    expect(await matchesOf(text)).toEqual([]);
  await own.sandbox.close();
});

it('searches summaries for a number while Confluence isn’t connected', async () => {
  const own = await openStory();
  own.sandbox.confluence.setConnection('disconnected');

  expect(accepted(await own.admin('audit/find', { text: '2' })).matches).toMatchObject([{ query: 'SHOP-1' }]);
  await own.sandbox.close();
});

/** The benchmark does the same at 100,000 rows. No search reads more than 1,000. */
it('takes as many store calls for a search at 1,200 rows as at 100', async () => {
  async function readsAt(total: number): Promise<readonly number[]> {
    const own = await openStory();
    await own.start('Release approval');
    await fillHistory(own, total);
    const known = own.sandbox.invocations().length;
    for (const text of HISTORY_SEARCHES) await searchHistory(own, text);
    const reads = own.sandbox.invocations().map(({ kvs }) => kvs.reads);
    expect(accepted(await own.admin('notifications/view', { person: ben.accountId })).canResend).toBe(false);
    await own.sandbox.close();
    return reads.slice(known);
  }

  expect(await readsAt(1_200)).toEqual(await readsAt(100));
});
