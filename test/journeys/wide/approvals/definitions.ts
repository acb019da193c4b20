import { expect } from 'vitest';
import type { DefinitionActivity, DefinitionView, DraftCheck, DryRunView } from '../../../../src/app/contract';
import type { ExistingPreview } from '../../../../src/approvals/existing/contract';
import { inConfluenceSpace, inJiraSpace } from '../../../support/space-admins';
import { accepted, step } from '../../../support/story';
import type { Trial } from '../trial';
import { itemAt, pageAt, STAFF, staffFrom, times, WIKI_SPACES } from '../world';
import { asking, askingGroups, fiftySteps, LARGEST_DEFINITION, WIDEST_SCOPE } from './drafts';

const peopleIn = ({ steps }: DryRunView): number => steps.flatMap(({ people }) => people).length;

export const DEFINITION_TRIALS: readonly Trial[] = [
  {
    name: 'the list of definitions, which name 3,000 people',
    covers: ['definitions/list', 'definitions/activity', 'definitions/names', 'definitions/for-workflow'],
    withinSeconds: 10,
    async prepare(site) {
      for (const nth of times(29, (each) => each))
        await site.define(`Board ${100 + nth}`, [asking(staffFrom(nth * 100, 100))]);
    },
    async play({ admin, definitions }) {
      const { length } = accepted(await admin('definitions/list'));
      expect(length).toBeGreaterThanOrEqual(179);
      const { open } = accepted(await admin('definitions/activity'));
      expect(open[definitions[0]]).toBeGreaterThan(180);
      expect(accepted(await admin('definitions/names'))).toHaveLength(length);
      expect(accepted(await admin('definitions/for-workflow', {}, 'ben')).definitions).toHaveLength(length - 30);
    },
  },
  {
    name: 'editing the largest definition',
    covers: [
      ...['check', 'save', 'get', 'export', 'dry-run', 'archive', 'versions'].map((name) => `definitions/${name}`),
      'choices/fields',
      'choices/spaces',
    ],
    async play({ admin }) {
      const definition = LARGEST_DEFINITION;
      expect(accepted(await admin('choices/fields', { projects: WIDEST_SCOPE.projects }))).not.toEqual([]);
      expect(accepted(await admin('choices/spaces', { query: 'Wiki' }))).toHaveLength(50);
      expect(accepted(await admin('definitions/check', { definition })).faults).toHaveLength(46);
      const { faults, warnings } = accepted(await admin('definitions/check', { definition, isImport: true }));
      expect(faults).toEqual([]);
      expect(warnings?.filter(({ text }) => text.includes('has no value'))).toHaveLength(46);
      for (const subject of [itemAt(0), pageAt(0)])
        expect(peopleIn(accepted(await admin('definitions/dry-run', { definition, subject })))).toBeGreaterThan(95);
      const { id } = accepted(await admin('definitions/save', { definition, isImport: true }));
      expect(JSON.stringify(accepted(await admin('definitions/get', { id })))).toContain('"WIKI100":"41099"');
      accepted(await admin('definitions/export', { id }));
      accepted(await admin('definitions/archive', { id, archived: true }));
      accepted(await admin('definitions/archive', { id, archived: false }));
      expect(accepted(await admin('definitions/versions', { id })).rows).toHaveLength(3);
    },
  },
  {
    name: 'testing 50 steps that each ask a large group',
    covers: ['definitions/dry-run'],
    async play({ admin }) {
      const steps = times(50, (nth) => askingGroups(nth % 29, nth < 29 ? 1 : 20, { name: `Step ${nth + 1}` }));
      const definition = { name: 'Everyone', steps };
      const view = accepted(await admin('definitions/dry-run', { definition, subject: pageAt(0) }));
      expect(view.steps[0]?.people).toHaveLength(100);
      expect(view.steps.filter(({ people, problem }) => people.length === 0 && problem === undefined)).toEqual([]);
    },
  },
  {
    name: 'the definitions of a space, in both products',
    covers: ['list', 'activity', 'check', 'dry-run', 'save', 'get', 'export', 'archive', 'versions'].map(
      (name) => `space-definitions/${name}`,
    ),
    async play(site) {
      const settings = [
        { call: inJiraSpace(site, 'TEAM1'), subject: itemAt(0), steps: fiftySteps() },
        { call: inConfluenceSpace(site, 'WIKI1'), subject: pageAt(0), steps: fiftySteps() },
      ];
      for (const { call, subject, steps } of settings) {
        const definition = { name: `Largest for ${subject.kind}`, steps };
        expect(accepted(await call<readonly unknown[]>('list')).length).toBeGreaterThan(1);
        expect(accepted(await call<DefinitionActivity>('activity')).open[site.definitions[0]]).toBeGreaterThan(0);
        expect(accepted(await call<DraftCheck>('check', { definition })).faults).toEqual([]);
        expect(peopleIn(accepted(await call<DryRunView>('dry-run', { definition, subject })))).toBe(100);
        const { id } = accepted(await call<DefinitionView>('save', { definition }));
        accepted(await call('get', { id }));
        accepted(await call('export', { id }));
        accepted(await call('archive', { id, archived: true }));
        accepted(await call('versions', { id }));
      }
    },
  },
  {
    name: 'putting the existing pages of a large space under review',
    covers: ['existing/preview', 'existing/start', 'space/other-pages'],
    async prepare(site) {
      for (const nth of times(250, (each) => each))
        site.sandbox.confluence.create({
          spaceId: WIKI_SPACES[0].id,
          title: `Guide ${nth}`,
          text: 'Text.',
          by: STAFF[nth],
        });
      await site.define('Owners', [step([], { asks: { type: 'page-owner' } })]);
      await site.define('Long', fiftySteps({ exclude: ['last-editor'] }));
      await site.settle(5);
    },
    async play({ admin, inSpace }) {
      const call = <T>(name: string, input: object) => inSpace<T>('space-approvals', name, 'cleo', input, 'WIKI1');
      const definitions = accepted(await admin('definitions/list'));
      const [owners, long] = ['Owners', 'Long'].map((wanted) => definitions.find(({ name }) => name === wanted)?.id);
      accepted(await call('space/other-pages', {}));
      for (const definitionId of [owners, long]) {
        const { pages, forecasts } = accepted(await call<ExistingPreview>('existing/preview', { definitionId }));
        expect(pages).toHaveLength(250);
        expect(forecasts.filter(({ approvers }) => approvers.length > 0).flatMap(({ ids }) => ids)).toHaveLength(250);
      }
      const ids = times(2_000, (nth) => `${200_000 + nth}`);
      accepted(await call('existing/start', { definitionId: owners, ids, perDay: 1 }));
    },
  },
];
