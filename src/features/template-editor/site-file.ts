import { answered } from '../../base/shared/answer';
import { type Section, unwrapAnswer } from '../site-file/section';
import type { TemplateCalls } from './calls';

/** Exports and imports all edited templates as one item of the site file. */
export const templateSection = (calls: TemplateCalls): Section => ({
  kind: 'templates',
  async items(caller) {
    const changed = unwrapAnswer(await calls['templates/list'](caller, {}))
      .flatMap((template) => (template.confluence ? [template, template.confluence] : [template]))
      .filter(({ custom }) => custom !== undefined);
    const value = Object.fromEntries(changed.map(({ id, custom }) => [id, custom]));
    return changed.length === 0 ? [] : [{ name: 'Message templates', value }];
  },
  async plan({ value: templates }, { caller }) {
    const json = JSON.stringify({ baton: 'templates', format: 1, templates });
    const changes = await calls['templates/import'](caller, { json, isDryRun: true });
    if (!changes.ok) return changes;
    return answered({
      // The dry run lists the templates that would change, so these two are equal only if nothing would.
      present: [],
      wanted: changes.value,
      notes: changes.value,
      turnsOn: [],
      save: () => calls['templates/import'](caller, { json }),
    });
  },
});
