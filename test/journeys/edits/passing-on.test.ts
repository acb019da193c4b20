import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { accountId, person } from '../../../sandbox/world/world';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { NEVER } from '../../../src/base/time/instant';
import type { Name } from '../../support/company';
import { fillStore } from '../../support/fill-store';
import { askQuestion, EVERYONE, goAway, type Options, openPolicy, PAGE, type Policy, RENEWING } from './policy';
import { TURN_ROWS, type TurnRow } from './turn-rows';

const DEFINITIONS: Record<string, Options> = {
  vote: { step: { vote: { options: [{ name: 'Yes' }, { name: 'No' }], moderator: accountId('ana') }, allow: {} } },
  renews: RENEWING,
  marks: { terms: { changes: { onChange: 'mark' } } },
  external: { step: { asks: { type: 'external', emails: ['pat@partner.example'] } } },
  waits: { step: { deadline: { dueInMinutes: 60, onExpiry: 'wait' } } },
  expires: { step: { deadline: { dueInMinutes: 60 } } },
  ends: { terms: { validity: { days: 9, renewDaysBefore: 8 } } },
  lapses: { terms: { validity: { days: 1 } } },
};

/** Eva can always open the page. */
async function openSite({ definition = '' }: Partial<TurnRow> = {}) {
  const policy = await openPolicy({ ...DEFINITIONS[definition], people: [person('gus', 'Gus Guest')] });
  const { sandbox } = policy;
  policy.sandbox.jira.setAdmin(accountId('lea'), true);
  await policy.asAdmin('slack/save-contacts', { accounts: [accountId('lea')] });
  sandbox.confluence.setLicense(accountId('gus'), 'guest');
  await policy.start();
  let users = [APP_ACCOUNT.accountId, ...[...EVERYONE, 'ana', 'gus'].map(accountId)];
  function shutOut(accounts: readonly string[], page: string = PAGE.id): void {
    users = users.filter((id) => !accounts.includes(id));
    sandbox.confluence.restrict(page, { users }, accountId('eva'));
  }
  function setActive(people: readonly string[], isActive: boolean): void {
    for (const who of people) sandbox.jira.setActive(accountId(who), isActive);
  }
  const passedTo = (who: Name) => policy.messages(who).filter(({ words }) => words.includes('This was meant for'));
  return { ...policy, shutOut, setActive, passedTo };
}
type Site = Awaited<ReturnType<typeof openSite>>;

const DEEDS: Record<string, (site: Site) => unknown> = {
  approve: (site) => site.decide('ben'),
  reject: (site) => site.decide('ben', 'reject'),
  vote: (site) => site.decide('ben', 'vote', { options: [0] }),
  'request changes': (site) => site.decide('ben', 'request-changes'),
  restart: (site) => site.act('rita', 'restart'),
  edit: (site) => site.edit('dev', 950),
  'edit as a guest': (site) => site.edit('gus' as Name, 950),
  'request another': (site) => site.start('eva'),
  renew: (site) => site.renew(),
  ask: askQuestion,
  'go away': goAway,
  wait(site) {
    // Into working hours, for which a scheduled notice waits.
    site.sandbox.clock.advance(3 * HOUR_MS);
    return site.days(2);
  },
  'ignore reminders'(site) {
    site.sandbox.clock.advance(3 * HOUR_MS);
    return site.days(9);
  },
  'edit unnoticed': ({ sandbox }) => sandbox.confluence.edit(PAGE.id, 'Anything goes.', accountId('dev')),
  'get the event': (site) => site.sandbox.drain(),
  hide: (site) => site.shutOut([APP_ACCOUNT.accountId]),
  visit: (site) => site.newest('eva'),
  'archive the definition': (site) => site.asAdmin('definitions/archive', { id: site.definitionId, archived: true }),
  'lose the approver'(site) {
    site.setActive(['ben'], false);
    return site.days(2);
  },
};

async function play(site: Site, deeds: readonly string[]): Promise<void> {
  for (const deed of deeds) await DEEDS[deed](site);
}

async function openAt(row: TurnRow): Promise<Site> {
  const site = await openSite(row);
  await play(site, row.deeds);
  await site.wait(2);
  return site;
}

const CASES = ['is deactivated', 'can’t open the page'].flatMap((fate) =>
  ['before', 'after'].map((when) => ({ fate, when })),
);
const REASONS = { ada: 'you own the definition', lea: 'you’re one of Baton’s contacts' };

describe.each(Object.entries<TurnRow>(TURN_ROWS))('the turn %s', (task, row) => {
  const { people, deeds, label } = row;

  async function expectTold(site: Site, who: Name): Promise<void> {
    if (row.isSilent) expect(await site.tasks(who)).toEqual(['follow-up']);
    else expect(site.labels(who)).toContain(label);
  }

  async function openAbandoned(fate: string, when: string): Promise<Site> {
    const site = await openSite(row);
    const played = when === 'before' ? -1 : deeds.length;
    await play(site, deeds.slice(0, played));
    if (when === 'after') {
      await site.wait(2);
      for (const who of people) await expectTold(site, who as Name);
    }

    if (fate === 'is deactivated') site.setActive(people, false);
    else site.shutOut(people.map(accountId));
    await play(site, deeds.slice(played));
    await (when === 'before' ? site.wait(2) : site.days(2));
    return site;
  }

  it.each(CASES)('whose person $fate $when they are told', async ({ fate, when }) => {
    const site = await openAbandoned(fate, when);

    // Baton can't find out who may open a page that is hidden from it.
    const isAccessUnknown = deeds.includes('hide') && fate !== 'is deactivated';
    const passesTo = isAccessUnknown ? 'no one' : row.passesTo;
    const { steps } = await site.newest('eva');
    // A warning's advice names the admin to ask, who gets no place in a step by that.
    const seats = JSON.stringify(steps, (name, value) => (name === 'advice' ? undefined : value));
    const turns = (await site.approvals('eva'))[deeds.includes('request another') ? 1 : 0]?.turns;
    for (const who of ['ada', 'lea'] as const) {
      expect(seats).not.toContain(accountId(who));
      if (who !== passesTo) {
        expect(site.passedTo(who)).toEqual([]);
        continue;
      }
      const words = expect.stringMatching(new RegExp(`who ${fate}.*because ${REASONS[who]}`));
      expect(site.passedTo(who)).toMatchObject([{ label, words }]);
      expect(site.passedTo(who)[0]?.words).not.toMatch(/You can answer|select Submit again|can do this too/);
      expect(turns).toContainEqual(expect.objectContaining({ task, who: expect.arrayContaining([accountId(who)]) }));
      expect(await site.tasks(who)).toEqual(['follow-up']);
      expect((await site.newest(who)).may.decide).toBeFalsy();
    }
  });
});

it('keeps a turn while one of its people can act', async () => {
  const site = await openAt(TURN_ROWS.revise);
  site.setActive(['cleo'], false);
  await site.days(3);

  expect(site.passedTo('ada')).toEqual([]);
});

it('passes on a request for changes only once all its editors are gone', async () => {
  const site = await openSite({ definition: 'renews' });
  await site.decide('ben');
  await site.edit('eva', 900);
  await play(site, ['edit', 'renew', 'request changes']);
  site.setActive(['dev'], false);
  await site.days(2);
  expect(site.passedTo('ada')).toEqual([]);

  site.setActive(['eva'], false);
  await site.days(2);
  expect(site.passedTo('ada')).toMatchObject([{ words: expect.not.stringContaining('can do this too') }]);
});

it('goes on to the contacts when the owner loses access too, and hides the page from them', async () => {
  const site = await openAt(TURN_ROWS['replace-outdated']);
  site.setActive(['rita'], false);
  await site.days(2);
  site.shutOut([accountId('ada'), accountId('lea')]);
  await site.days(6);

  expect([await site.tasks('ada'), site.passedTo('lea').length]).toEqual([[], 1]);
  expect(site.last('lea')?.words).not.toMatch(/Travel|950/);
});

it('tells a person who is back of the turn that they missed, and releases the stand-in', async () => {
  const site = await openSite();
  await site.decide('ben');
  site.setActive(['rita'], false);
  await play(site, ['edit as a guest']);
  site.setActive(['rita'], true);
  await site.days(3);

  expect([site.last('rita')?.label, site.labels('ada'), await site.tasks('ada')]).toEqual([
    'Approval outdated',
    ['No action needed'],
    [],
  ]);
});

it('lets Replace everywhere hand over the turn of a closed approval, whose requester stays', async () => {
  const site = await openAt(TURN_ROWS.revise);
  site.setActive(['cleo', 'dev'], false);
  await site.days(2);
  const { id } = await site.newest();
  const find = async () => JSON.stringify(await site.asAdmin('replacement/find', { person: accountId('dev') }));
  expect(await find()).toMatch(new RegExp(`${id}.*"waits":"stuck"`));

  const handover = { person: accountId('dev'), to: accountId('eva'), places: [{ kind: 'approval', id }] };
  await site.asAdmin('replacement/start', { ...handover, reason: 'Has left', requestId: 'replace-1' });
  await site.wait(3);

  expect(site.last('eva')?.words).toMatch(/Not approved.*an admin chose you to take over/s);
  expect([await site.tasks('eva'), await site.tasks('ada')]).toEqual([['follow-up'], []]);
  const advice = 'Select Request approval under Approvals.';
  expect(site.last('eva')?.words).toContain(advice);
  expect(await site.list('eva')).toMatchObject([{ task: { advice: [advice] } }]);
  expect(await find()).not.toContain(id);
  expect(await site.newest()).toMatchObject({ state: 'rejected', requester: accountId('dev') });
  await site.start('eva');
  expect(await site.tasks('eva')).toEqual([]);
});

describe('turns of several kinds that pass on together', () => {
  /** Rita has three outdated approvals, and three with a request for changes. */
  async function openWithTurns() {
    const site = await openSite();
    const { sandbox, inPanel, definitionId } = site;
    const pages = Array.from({ length: 6 }, () => sandbox.confluence.duplicate(PAGE.id));
    for (const [index, id] of pages.entries()) {
      const place = { kind: 'page', id } as const;
      const { id: approvalId } = await inPanel<{ id: string }>(place, 'rita', 'approvals/start', { definitionId });
      const decision = index < 3 ? 'approve' : 'request-changes';
      await inPanel(place, 'ben', 'approvals/decide', { approvalId, decision, comment: 'Well.' });
      if (index < 3) await site.editPage(id, accountId('gus'), { text: 'Anything goes.' });
      sandbox.clock.advance(HOUR_MS);
    }
    // The reminders end.
    await site.days(9);
    return { site, pages };
  }
  const ONE_LIST = [expect.stringContaining('6 approvals need someone to take over')];

  it('form one list, which names no page that its reader can’t open', async () => {
    const { site, pages } = await openWithTurns();
    site.setActive(['rita', 'ada'], false);
    for (const id of pages) site.shutOut([accountId('lea')], id);
    await site.days(3);

    expect(site.labels('lea')).toEqual(ONE_LIST);
    expect(site.last('lea')?.words).not.toContain('Travel');
  });

  it('form one list after an upgrade', async () => {
    const { site } = await openWithTurns();
    site.setActive(['rita'], false);
    await forgetChecks(site);
    await site.wait(100);

    expect(site.labels('ada')).toEqual(ONE_LIST);
  });
});

/** Leaves the store as a version without these checks would have. */
async function forgetChecks({ sandbox }: Policy): Promise<void> {
  const rows = sandbox.kvs.dump(sandbox.world.site.installationId).flatMap(({ key, value: stored }) => {
    const value = JSON.parse(
      JSON.stringify(stored, (name, member) => (['requesterCheck', 'turn-checks'].includes(name) ? undefined : member)),
    );
    if (key === 'approval-backfill') return [{ entityName: 'lease', key, value }];
    return value.data?.approval?.steps ? [{ entityName: 'approval', key, value: { ...value, dueAt: NEVER } }] : [];
  });
  await fillStore(sandbox, rows);
}
