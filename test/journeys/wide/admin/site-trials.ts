import { expect } from 'vitest';
import { REAL_DURATIONS } from '../../../../sandbox/forge/durations';
import { createSandbox } from '../../../../sandbox/sandbox';
import type { SiteItem } from '../../../../src/features/site-file/contract';
import { accepted, PEOPLE, type Story, step, storyOf, TEAM } from '../../../support/story';
import { DEPARTMENT, ROUTED_SPACES } from '../site';
import { isWaitedFor, MAX_SHARE, shareOf, type Trial } from '../trial';
import { JIRA_SPACES, STAFF, WIDE_WORLD, WIKI_SPACES } from '../world';
import { INCOMPLETE, ruleFor, saveRules, twoHundredRules } from './inputs';

/** Calls that take no time at all would exceed Jira's rate limit. */
const QUICK = { product: 50, outside: 0, forge: 0 };
const UNROUTED_SPACES = JIRA_SPACES.slice(0, -ROUTED_SPACES.length);

const exportItems = async ({ admin }: Story): Promise<readonly SiteItem[]> =>
  JSON.parse(accepted(await admin('site/export')).json).items;

/** Like the page, this previews one item after the other, and then imports them. Returns the outcomes of the import. */
async function importItems({ admin }: Story, items: readonly SiteItem[]): Promise<readonly string[]> {
  const earlier: Pick<SiteItem, 'kind' | 'name'>[] = [];
  for (const item of items) {
    const { outcome } = accepted(await admin('site/preview', { item, earlier }));
    if (outcome !== 'same') earlier.push({ kind: item.kind, name: item.name });
  }
  const outcomes: string[] = [];
  for (const item of items) {
    const { outcome, notes, missing } = accepted(await admin('site/import', { item }));
    outcomes.push(outcome === 'blocked' ? JSON.stringify([item.name, notes, missing]) : outcome);
  }
  return outcomes;
}

/** Each item has its own calls, so the largest of each kind stand for the others. */
const isSample = ({ kind, name }: SiteItem): boolean =>
  !['definition', 'pool', 'routing'].includes(kind) ||
  ['Wide', 'Purchase 100', 'Policy 100', 'Team review 100', 'Pool 100', 'Pool 101', 'TEAM241'].includes(name);

export const SITE_TRIALS: readonly Trial[] = [
  {
    name: 'moving the setup to another site',
    covers: ['site/export', 'site/preview', 'site/import'],
    async prepare(site) {
      const keysOf = (spaces: readonly { key: string }[]) => spaces.slice(0, 100).map(({ key }) => key);
      const scope = { type: 'chosen', projects: keysOf(JIRA_SPACES), spaces: keysOf(WIKI_SPACES) };
      site.sandbox.setDurations(QUICK);
      await site.define('Wide', [step(['ben'])], { scope });
      await saveRules(site, ROUTED_SPACES[0].key, { rules: twoHundredRules(site.pools.slice(0, 2)) });
    },
    async play(site) {
      const items = await exportItems(site);
      const countOf = (wanted: string): number => items.filter(({ kind }) => kind === wanted).length;
      expect(countOf('definition')).toBeGreaterThan(site.definitions.length);
      expect(['pool', 'routing'].map(countOf)).toEqual([60, 60]);
      const sample = items.filter(isSample);

      expect(new Set(await importItems(site, sample))).toEqual(new Set(['same']));

      const fresh = await createSandbox({ world: WIDE_WORLD, log: () => {} });
      try {
        // The stand-in parses its spaces when they are first read, which would count as the time of Baton's call.
        expect(fresh.confluence.spaces().length).toBeGreaterThanOrEqual(WIKI_SPACES.length);
        fresh.setDurations(REAL_DURATIONS);
        const outcomes = await importItems(storyOf(fresh), sample);
        expect(outcomes.filter((outcome) => outcome !== 'same')).toEqual(Array(7).fill('new'));
        const tooLong = fresh.invocations().filter((run) => isWaitedFor(run) && shareOf(run) > MAX_SHARE);
        expect(tooLong.map(({ about, ms }) => `${about}: ${ms} ms`)).toEqual([]);
      } finally {
        await fresh.close();
      }
    },
  },
  {
    name: 'a site whose 300 spaces are all routed, most of them to one pool',
    covers: ['site/export', 'pools/switch', 'switches/list', 'switches/preview', 'routing/spaces', 'unrouted/count'],
    async prepare(site) {
      const { statuses } = accepted(await site.admin('routing/get', { space: UNROUTED_SPACES[0].key }));
      const rule = ruleFor(site.pools[1]);
      const byOption = { ...rule, name: 'By option', when: { op: 'is', fact: DEPARTMENT, values: ['Engineering'] } };
      const table = { rules: [byOption, rule], statusMap: { [statuses[0].id]: 'waiting' } };
      for (const { key: space } of UNROUTED_SPACES) {
        accepted(await site.admin('routing/save', { space, version: 0, table, isShadow: true }));
        site.sandbox.clock.advance(1_000);
      }
      await site.settle(1);
    },
    async play(site) {
      const { admin } = site;
      const id = site.pools[1];
      const tables = (await exportItems(site)).filter(({ kind }) => kind === 'routing');
      expect(tables).toHaveLength(300);
      const statusMaps = tables.map(({ value }) => JSON.stringify(value.statusMap));
      expect(statusMaps.filter((map) => map === '{"To do":"waiting"}')).toHaveLength(240);

      expect(accepted(await admin('routing/spaces'))).toHaveLength(300);
      expect(accepted(await admin('switches/list'))).toHaveLength(360);
      expect(accepted(await admin('switches/preview', { kind: 'pool', id })).spaces).toHaveLength(5);
      expect(accepted(await admin('unrouted/count', { pool: id })).spaces).toHaveLength(1);
      accepted(await admin('person/places', { accountId: STAFF[1_010] }));
      const handover = { person: STAFF[1_010], to: PEOPLE.cleo.accountId, places: [{ kind: 'pool', id }] };
      expect(accepted(await admin('replacement/check', handover))).toMatchObject([{ joins: true }]);
      const { draft, version } = accepted(await admin('pools/get', { id }));
      const { warnings } = accepted(await admin('pools/save', { id, version, pool: { ...draft, capacity: 5 } }));
      expect(warnings).toMatchObject([{ text: INCOMPLETE }]);
      for (const position of ['off', 'on']) accepted(await admin('pools/switch', { id, position }));
    },
  },
  {
    name: 'the checks of the site, and the settings that list definitions and pools',
    covers: ['site-check/run', 'slack/check', 'slack/channels-in-use', 'mail/get', 'reconciliation/start'],
    async play({ admin }) {
      accepted(await admin('site-check/run'));
      accepted(await admin('slack/check', { teamId: TEAM }));
      accepted(await admin('slack/channels-in-use'));
      accepted(await admin('mail/get'));
      expect(accepted(await admin('reconciliation/start')).check?.state).toBe('running');
    },
  },
];
