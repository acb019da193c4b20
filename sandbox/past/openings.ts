import { z } from 'zod';
import { textToAdf } from '../atlassian/adf-text';
import { accountId } from '../world/world';
import { OPENINGS } from './company';
import type { Moment, Stage } from './stage';

const ADA = accountId('ada');

const listed = z.array(z.object({ id: z.string(), name: z.string() }));
const stored = z.object({ id: z.string(), version: z.number(), form: z.looseObject({}) });

const onlyIn = (space: string) => ({ type: 'chosen', projects: [space] });

/**
 * Prepares the main chapters, so that a visitor can take each dialog's defaults. The request dialog preselects the
 * definition that a work item last used, or else the only one that names its space.
 */
export function planOpenings({ asAdmin, jira }: Stage): Moment {
  async function loadDefinition(name: string): Promise<z.output<typeof stored>> {
    const found = listed.parse(await asAdmin('definitions/list', {})).find((each) => each.name === name);
    return stored.parse(await asAdmin('definitions/get', { id: found?.id }));
  }

  async function act(): Promise<void> {
    const { vote, away } = OPENINGS;
    const { form, ...release } = await loadDefinition(away.definition);
    await asAdmin('definitions/save', { ...release, definition: { ...form, scope: onlyIn(away.space) } });
    const { form: releaseDate } = await loadDefinition('Release date');
    await asAdmin('definitions/save', {
      definition: { ...releaseDate, name: vote.definition, scope: onlyIn(vote.space) },
    });

    const description = textToAdf('Tested on staging, and ready to go.');
    for (const { space, summary } of Object.values(OPENINGS)) {
      const fields = { project: { key: space }, issuetype: { name: 'Task' }, summary, description };
      // Without an assignee, SHOP's rules would offer it to someone.
      await jira.create({ ...fields, assignee: { accountId: ADA } }, ADA);
    }
  }
  return { ago: 1, act };
}
