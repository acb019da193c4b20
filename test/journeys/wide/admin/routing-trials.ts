import { expect } from 'vitest';
import { accepted } from '../../../support/story';
import { ROUTED_SPACES } from '../site';
import type { Trial } from '../trial';
import { GROUPS, JIRA_SPACES, STAFF, staffFrom, times } from '../world';
import { createWork, INCOMPLETE, ruleFor, saveRules, twoHundredRules } from './inputs';

/** Its pool has 180 people. */
const LARGE = ROUTED_SPACES[0].key;
const [NEW, OTHER_NEW] = JIRA_SPACES.slice(100).map(({ key }) => key);
const setupRules = [
  { name: 'Urgent', strategy: 'round-robin', when: { op: 'is', fact: 'priority', values: ['Highest'] } },
  { name: 'All else', strategy: 'round-robin' },
];

export const ROUTING_TRIALS: readonly Trial[] = [
  {
    name: 'saving rules whose pool has 180 people',
    covers: ['routing/get', 'routing/save', 'routing/check'],
    async prepare({ sandbox }) {
      sandbox.jira.deny(LARGE, 'ASSIGNABLE_USER', [STAFF[2_000], STAFF[2_179]]);
    },
    async play(site) {
      const table = { rules: [ruleFor(site.pools[0])] };

      const saved = await saveRules(site, LARGE, table);
      const checked = accepted(await site.admin('routing/check', { space: LARGE, table }));

      expect(saved.space.version).toBe(2);
      expect(saved.warnings).toMatchObject([
        { text: expect.stringMatching(/^Person 3000 can’t/) },
        { text: INCOMPLETE },
      ]);
      expect(checked.warnings).toMatchObject([{ text: expect.stringMatching(/^Person 3000 and Person 3179 can’t/) }]);
    },
  },
  {
    name: 'saving 200 rules that use 60 pools',
    covers: ['routing/save', 'routing/versions', 'routing/counts', 'routing/preview-switch', 'routing/switch'],
    async play(site) {
      const saved = await saveRules(site, NEW, { rules: twoHundredRules(site.pools.toReversed()) });

      expect(saved.table.rules).toHaveLength(200);
      expect(saved.warnings.at(-1)).toMatchObject({ text: INCOMPLETE });
      const space = { space: NEW };
      expect(accepted(await site.admin('routing/versions', space))).toHaveLength(1);
      accepted(await site.admin('routing/counts', space));
      expect(accepted(await site.admin('routing/preview-switch', space)).tested).toBe(2);
      expect(accepted(await site.admin('routing/switch', { ...space, isOn: false })).isOn).toBe(false);
    },
  },
  {
    name: 'testing 200 rules that use 60 pools',
    covers: ['routing/test'],
    prepare: (site) => createWork(site, NEW, 200),
    async play({ admin, pools }) {
      const test = async (rules: readonly object[]) =>
        accepted(await admin('routing/test', { space: NEW, table: { rules } }));

      const result = await test(twoHundredRules(pools));

      expect(result).toMatchObject({ tested: 200, isIncomplete: true });
      expect(result.changes.filter(({ after }) => after !== undefined)).toHaveLength(200);
      // Each test goes on where the last one stopped.
      await test([ruleFor(pools[0])]);
      expect((await test([ruleFor(pools[0])])).isIncomplete).toBeUndefined();
    },
  },
  {
    name: 'routing 500 existing work items to 60 pools',
    covers: ['unrouted/count', 'unrouted/preview', 'unrouted/start', 'unrouted/progress'],
    async prepare(site) {
      await createWork(site, NEW, 500);
      await site.settle(5);
      const hasApproval = { op: 'is', fact: `approval:${site.definitions[0]}`, values: ['approved'] };
      const [first, , ...rules] = twoHundredRules(site.pools);
      await saveRules(site, NEW, { rules: [first, { ...first, name: 'Approved', when: hasApproval }, ...rules] });
      await site.settle(1);
    },
    async play({ admin, sandbox }) {
      const space = { space: NEW };
      expect(accepted(await admin('unrouted/count', space)).spaces).toMatchObject([{ routable: 100, isCut: true }]);

      const { items, isIncomplete } = accepted(await admin('unrouted/preview', space));

      expect(items.filter(({ to }) => to !== undefined)).toHaveLength(500);
      expect(isIncomplete).toBe(true);
      expect(accepted(await admin('unrouted/start', { ...space, ids: items.map(({ id }) => id) }))?.total).toBe(500);
      expect(accepted(await admin('unrouted/progress', space))?.state).toBe('running');
      // Routing them all is no work for a page.
      sandbox.setDurations(undefined);
      accepted(await admin('routing/switch', { ...space, isOn: false }));
    },
  },
  {
    name: 'setting up routing for 200 people',
    covers: ['routing/test-setup', 'routing/set-up'],
    async play({ admin }) {
      const byName = { people: staffFrom(0, 200).map((id) => ({ id })), rules: setupRules };
      const groups = GROUPS.slice(3, 5).map(({ id, name }) => ({ id, name }));
      const onCall = { people: staffFrom(300, 50), unit: 'week', every: 1, day: 1, handOver: '09:00', timeZone: 'UTC' };
      const byGroup = { groups, onCall, rules: setupRules };

      for (const [space, setup] of [
        [NEW, byName],
        [OTHER_NEW, byGroup],
      ] as const) {
        expect(accepted(await admin('routing/test-setup', { space, setup })).people).toHaveLength(200);
        const published = await admin('routing/set-up', { space, setup, requestId: `set-up-${space}` });
        expect(accepted(published).space.version).toBe(1);
      }
    },
  },
  {
    name: 'publishing a setup for 200 people without a test',
    covers: ['routing/set-up'],
    async play({ admin }) {
      const setup = { people: times(200, (nth) => ({ id: STAFF[nth] })), rules: setupRules };

      const published = await admin('routing/set-up', { space: NEW, setup, requestId: 'set-up-at-once' });

      expect(accepted(published).space.version).toBe(1);
    },
  },
];
