import assert from 'node:assert/strict';
import { DAY_MS } from '../../../../src/base/shared/durations';
import { accepted, PEOPLE, type Place, step, TEAM } from '../../../support/story';
import type { WideSite } from '../site';
import type { Trial } from '../trial';
import { GROUPS, itemAt, JIRA_SPACES, PAGES, pageAt, STAFF, staffFrom, times, WIKI_SPACES, WORK_ITEMS } from '../world';
import { assertAllAsked, countIn, findRequest, messagesTo, request, slackUserOf, stateOn, stepAsking } from './checks';

const HUNDRED = GROUPS[5].members;
const FREE_PLACES = [
  ['a work item', itemAt(400)],
  ['a page', pageAt(250)],
] as const;
const BY_LABEL = { startWhen: { op: 'is', fact: 'label', values: ['legal'] } };
const ADA = PEOPLE.ada.accountId;

/** Ten edits a second stay within the products' rate limits. */
const EDIT_MS = 100;

async function label(site: WideSite, { kind, id }: Place, name: string): Promise<void> {
  site.sandbox.clock.advance(EDIT_MS);
  await (kind === 'page' ? site.labelPage(id, ADA, name) : site.labelItem(id, ADA, { add: name }));
}

async function edit(site: WideSite, { kind, id }: Place, by = ADA): Promise<void> {
  site.sandbox.clock.advance(EDIT_MS);
  await (kind === 'page'
    ? site.editPage(id, by, { text: 'How we work now.' })
    : site.editItem(id, by, { summary: 'Something else' }));
}

async function askHundred(site: WideSite, place: Place, more: object = {}, terms: object = {}): Promise<string> {
  const id = await request(site, await site.define('Everyone', [stepAsking(HUNDRED, more)], { terms }), place);
  await site.settle(4);
  return id;
}

async function approveInSlack(site: WideSite, person: string): Promise<void> {
  const { channel = '', ts = '' } = findRequest(site, person) ?? {};
  site.sandbox.clock.advance(2_000);
  await site.sandbox.slack.click({ team: TEAM, channel, ts, user: slackUserOf(person), actionId: 'approve' });
}

function crowdTrials(where: string, place: Place): readonly Trial[] {
  return [
    {
      name: `100 approvers of ${where} whose clicks are checked together`,
      covers: [],
      async prepare(site) {
        await askHundred(site, place);
        for (const person of HUNDRED.slice(0, 10)) await approveInSlack(site, person).then(site.sandbox.drain);
        // A record has room for about 90 clicks.
        for (const person of HUNDRED.slice(10)) await approveInSlack(site, person);
      },
      async play(site) {
        await site.settle(20);
        assert.equal(await stateOn(site, place), 'approved');
      },
    },
    {
      name: `the weekly check of 100 approvers of ${where}`,
      covers: ['check-approver-access'],
      async prepare(site) {
        await askHundred(site, place);
        site.sandbox.jira.hideProject(WORK_ITEMS[400].projectId, HUNDRED);
        site.sandbox.confluence.restrictSpace(PAGES[250].spaceId, { users: [ADA] });
        site.sandbox.clock.advance(6 * DAY_MS + 60_000);
      },
      async play(site) {
        await site.settle(10);
        assert.match(JSON.stringify(site.messages('ada')), /Not all approvers could open/);
      },
    },
    {
      name: `the silence of 100 approvers of ${where}`,
      covers: ['upkeep'],
      async play(site) {
        await askHundred(site, place, { deadline: { dueInMinutes: 30, onExpiry: 'approve' } });
        assertAllAsked(site, HUNDRED);
        await site.settle(45);
        assert.equal(await stateOn(site, place), 'approved');
      },
    },
    {
      name: `29 steps on ${where} that each ask a group, side by side`,
      covers: [],
      async prepare(site) {
        for (const { id, members } of GROUPS) site.sandbox.jira.setMembers(id, members.slice(0, 3));
      },
      async play(site) {
        const steps = GROUPS.map(({ id, name }, nth) =>
          step([], { name, asks: { type: 'group', groups: [{ id, name }] }, together: nth > 0 }),
        );
        await request(site, await site.define('All departments', steps), place);
        await site.settle(4);
        assertAllAsked(
          site,
          GROUPS.flatMap(({ members }) => members.slice(0, 3)),
        );
      },
    },
    {
      name: `30 definitions that start on ${where} at once, and its edit`,
      covers: ['subject-changed'],
      async prepare(site) {
        for (const nth of times(30, (each) => each)) {
          await site.define(`Legal ${nth}`, [stepAsking(staffFrom(600 + nth * 2, 2))], BY_LABEL);
          await site.sandbox.travel(1_000);
        }
      },
      async play(site) {
        await label(site, place, 'legal');
        await site.settle(4);
        assert.equal(countIn(site, 'approval', 'open'), 330);
        await edit(site, place);
        await site.settle(4);
      },
    },
  ];
}

/** The tasks and events of approvals. */
export const APPROVAL_TASK_TRIALS: readonly Trial[] = [
  ...FREE_PLACES.flatMap(([where, place]) => crowdTrials(where, place)),
  {
    name: 'an approved page that 100 people have edited',
    covers: ['avi:confluence:updated:page'],
    async prepare(site) {
      const terms = { changes: { onChange: 'ask-again', renew: true } };
      await request(
        site,
        await site.define('Policy', [step(['ben'], { exclude: ['last-editor'] })], { terms }),
        pageAt(250),
      );
      await site.decide('ben', 'approve', { place: pageAt(250) });
      await site.settle(6);
      for (const person of HUNDRED) site.sandbox.confluence.writeInDraft(PAGES[250].id, person);
    },
    async play(site) {
      await site.editPage(PAGES[250].id, STAFF[0], { text: 'How we work now.' });
      await site.settle(6);
      assert.match(JSON.stringify(messagesTo(site, HUNDRED[99])), /Handbook 251/);
    },
  },
  {
    name: 'a bulk change that starts 100 approvals, and uses up the site’s share',
    covers: ['event-backlog', 'waiting-starts', 'urgent-starts'],
    env: { BATON_SITE_POINTS: '100' },
    async prepare(site) {
      await site.define('Legal', [stepAsking(staffFrom(600, 2))], BY_LABEL);
      for (const place of [...times(40, (nth) => pageAt(200 + nth)), ...times(60, (nth) => itemAt(300 + nth))])
        await label(site, place, 'legal');
      await site.sandbox.drain();
    },
    async play(site) {
      await site.settle(60);
      // The first 50 of an hour never wait.
      assert.ok(countIn(site, 'approval', 'open') > 350);
    },
  },
  {
    name: 'the hourly jobs after 150 edits whose events were lost',
    covers: [
      'job missed-events',
      'job missed-page-events',
      'search-events',
      'job portal-section',
      'job approval-backfill',
      'job lost-tasks',
      'job delivery-figures',
      'job history-counts',
      'job outage-alerts',
      'job repair-messages',
      'job replacements',
    ],
    async prepare(site) {
      await site.hours(1);
      await site.settle(15);
      site.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 150 }]);
      for (const { place, isRestricted } of site.approvals.slice(40, 140))
        await edit(site, place, isRestricted ? STAFF[0] : ADA);
      for (const nth of times(50, (each) => each)) await label(site, itemAt(300 + nth), 'review');
      site.sandbox.faults.clear();
    },
    async play(site) {
      await site.sandbox.runSchedule('hourly');
      await site.settle(25);
      assert.equal(site.stored('approval').length, 350);
    },
  },
  {
    name: 'a delegate for someone with 300 requests',
    covers: ['approvers', 'message-list'],
    async play(site) {
      const from = site.sandbox.clock.now();
      accepted(
        await site.own('delegations/save', 'ben', {
          from,
          until: from + DAY_MS,
          definitions: 'all',
          to: [PEOPLE.cleo.accountId],
        }),
      );
      await site.settle(10);
      assert.ok((await site.inbox('cleo')).length > 0);
    },
  },
  {
    name: 'the archiving of a definition with 300 open approvals',
    covers: ['definition-archived'],
    async play(site) {
      const { version } = accepted(await site.admin('definitions/get', { id: site.definitions[0] }));
      accepted(await site.admin('definitions/archive', { id: site.definitions[0], version, archived: true }));
      await site.settle(5);
    },
  },
  {
    name: 'the archiving, restoring, and deletion of a space with 100 open approvals',
    covers: ['sync-archived-space', 'cancel-in-project'],
    async prepare(site) {
      for (const nth of times(99, (each) => each)) {
        const id = await site.createItem(ADA, { project: { key: JIRA_SPACES[0].key }, summary: `Order ${nth}` });
        await request(site, site.definitions[0], { kind: 'work-item', id });
        await site.sandbox.travel(2_000);
      }
    },
    async play(site) {
      for (const isArchived of [true, false]) {
        site.sandbox.jira.archiveProject(JIRA_SPACES[0].key, isArchived);
        await site.settle(5);
        const paused = site.stored('approval').filter(({ value }) => Object(value.data).approval.subjectArchive);
        assert.equal(paused.length >= 100, isArchived);
        assert.equal(paused.length === 0, !isArchived);
      }
      site.sandbox.jira.deleteProject(JIRA_SPACES[0].key, ADA);
      await site.settle(10);
      assert.equal(countIn(site, 'approval', 'open'), 299);
    },
  },
  {
    name: 'a day’s 50 existing pages',
    covers: ['existing-pages'],
    async play(site) {
      const { id: spaceId, key } = WIKI_SPACES[0];
      const ids = times(50, (nth) =>
        site.sandbox.confluence.create({ spaceId, title: `Rule ${nth}`, text: 'Text.', by: STAFF[nth] }),
      );
      accepted(
        await site.inSpace(
          'space-approvals',
          'existing/start',
          'cleo',
          { definitionId: site.definitions[0], ids, perDay: 50 },
          key,
        ),
      );
      await site.settle(10);
      assert.equal(countIn(site, 'approval', 'open'), 350);
    },
  },
  {
    name: 'the workflow rule, the status, the byline, and automation',
    covers: [],
    async play(site) {
      const { sandbox } = site;
      const { key } = WORK_ITEMS[0];
      await sandbox.issueStatus(key, ADA);
      await sandbox.byline(PAGES[0].id, ADA);
      await site.define('Everyone', [stepAsking(HUNDRED)]);
      const inputs = { definition: 'Everyone', pageId: PAGES[250].id };
      await sandbox.automate({ action: 'start-approval', inputs, accountId: ADA });
      await site.settle(4);
      assertAllAsked(site, HUNDRED);
    },
  },
];
