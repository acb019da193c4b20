import assert from 'node:assert/strict';
import { accepted, PEOPLE } from '../../../support/story';
import { ROUTED_SPACES, type WideSite } from '../site';
import type { Trial } from '../trial';
import { GROUPS, JIRA_SPACES, STAFF, times } from '../world';
import { countIn } from './checks';

async function createWork(
  site: WideSite,
  count: number,
  spaceOf: (nth: number) => string,
  more: object = {},
): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const nth of times(count, (each) => each)) {
    const fields = { project: { key: spaceOf(nth) }, issuetype: { name: 'Bug' }, summary: `Report ${nth}`, ...more };
    // Ten a second stay within Jira's rate limit.
    site.sandbox.clock.advance(100);
    ids.push((await site.sandbox.jira.create(fields, STAFF[nth])).id);
  }
  return ids;
}

const BACKLOG = JIRA_SPACES[200].key;
const inTurns = (nth: number): string => ROUTED_SPACES[nth % ROUTED_SPACES.length].key;

/** The tasks and jobs of routing. */
export const ROUTING_TASK_TRIALS: readonly Trial[] = [
  {
    name: '180 new work items in 60 spaces',
    covers: ['route'],
    async play(site) {
      await createWork(site, 180, inTurns);
      await site.settle(10);
      assert.equal(countIn(site, 'assignment', 'offered'), 240);
    },
  },
  {
    name: '500 existing work items for a pool of 180',
    covers: ['route-batch', 'search-space', 'review-routing'],
    async prepare(site) {
      // The space already has two unassigned work items.
      await createWork(site, 498, () => BACKLOG);
      await createWork(site, 120, () => BACKLOG, { assignee: { accountId: STAFF[2_000] } });
      await site.settle(1);
    },
    async play(site) {
      const space = BACKLOG;
      const ids = site.sandbox.jira
        .workItems()
        .flatMap(({ id, key, assignee }) => (key.startsWith(`${space}-`) && !assignee ? id : []));
      const [pool] = site.pools;
      accepted(
        await site.admin('routing/save', {
          space,
          version: 0,
          table: { rules: [{ name: 'All', pool, strategy: 'least-loaded' }] },
        }),
      );
      accepted(await site.own('unrouted/start', 'ben', { space, pool, ids }));
      await site.settle(25);
      assert.equal(site.stored('assignment').length, 680);
    },
  },
  {
    name: 'the hourly jobs after 120 new work items whose events were lost',
    covers: ['job find-missed-work', 'search-space', 'search-moved', 'job routing-metrics', 'job team-summaries'],
    async prepare(site) {
      site.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 120 }]);
      await createWork(site, 120, inTurns);
    },
    async play(site) {
      await site.sandbox.runSchedule('hourly');
      await site.settle(60);
      assert.equal(countIn(site, 'assignment', 'offered'), 180);
    },
  },
  {
    name: 'the absence of the lead of 60 pools',
    covers: ['review-routing', 'review-assignments'],
    async play(site) {
      const from = site.sandbox.clock.now();
      accepted(
        await site.admin('person/save-absence', {
          accountId: PEOPLE.ben.accountId,
          from,
          until: from + 86_400_000,
          definitions: 'all',
          to: [PEOPLE.cleo.accountId],
        }),
      );
      await site.settle(10);
    },
  },
  {
    name: 'the daily jobs',
    covers: [
      'job reconcile-routing',
      'reconcile',
      'refresh-routing',
      'refresh-schedules',
      'review-lane',
      'job retention',
      'job site-check',
      'job check-slack',
      'job move-webhook-urls',
      'job token-expiry',
      'job personal-data',
      'personal-data',
      'job missed-copies',
    ],
    async prepare(site) {
      const pool = {
        name: 'Departments',
        lead: PEOPLE.ben.accountId,
        people: [],
        groups: GROUPS.slice(0, 2).map(({ id, name }) => ({ id, name })),
      };
      accepted(await site.admin('pools/save', { pool }));
      // Two people hold work in each space.
      for (const nth of times(120, (each) => each))
        await createWork(site, 1, () => inTurns(nth), { assignee: { accountId: STAFF[nth] } });
      await site.settle(5);
    },
    async play(site) {
      await site.sandbox.runSchedule('daily');
      await site.settle(45);
      assert.ok(site.sandbox.personalDataReports().length > 0);
    },
  },
];
