import { expect, it } from 'vitest';
import type { Answer, DefinitionView, GateChoices } from '../../../src/app/contract';
import { inJiraSpace, worldWithTeamManagedSpace } from '../../support/space-admins';
import { accepted, openStory, PEOPLE, type PersonName, step } from '../../support/story';

async function givenDefinitions() {
  const story = await openStory({ world: worldWithTeamManagedSpace });
  async function defineIn(key: string, name: string): Promise<DefinitionView> {
    const definition = { name, description: `For ${key}`, steps: [step(['ada'])] };
    return accepted(await inJiraSpace(story, key)<DefinitionView>('save', { definition }, 'ada'));
  }
  const open = (by: PersonName, chosen?: string) =>
    story.sandbox.invoke({
      module: 'approval-gate.edit',
      functionKey: 'definitions/for-workflow',
      payload: { chosen },
      accountId: PEOPLE[by].accountId,
    }) as Promise<Answer<GateChoices>>;
  return { story, open, own: await defineIn('SHOP', 'Own'), other: await defineIn('WARE', 'Other') };
}

it('offers a space’s admin the definitions of the site and of their space', async () => {
  const { open } = await givenDefinitions();

  const names = accepted(await open('ben')).definitions.map(({ name }) => name);

  expect(names).toEqual(expect.arrayContaining(['Release approval', 'Own']));
  expect(names).not.toContain('Other');
});

it('shows more than the name of another space’s definition only to a Jira admin', async () => {
  const { open, other } = await givenDefinitions();

  expect(accepted(await open('ben', other.id)).chosen).toEqual({
    id: other.id,
    name: 'Other',
    description: '',
    archived: false,
  });
  expect(accepted(await open('ada', other.id)).chosen).toMatchObject({
    description: 'For WARE',
    space: { key: 'WARE' },
  });
});

it('tells an archived definition from one that doesn’t exist', async () => {
  const { story, open, own } = await givenDefinitions();
  accepted(await story.admin('definitions/archive', { id: own.id, version: own.version, archived: true }));

  expect(accepted(await open('ben', own.id)).chosen).toMatchObject({ name: 'Own', archived: true });
  expect(accepted(await open('ben', 'def-none')).chosen).toBeUndefined();
});

it('refuses a person who administers no space', async () => {
  const { open } = await givenDefinitions();

  expect(await open('cleo')).toEqual({
    ok: false,
    error: 'Only a Jira admin or a space’s admin can set up this rule.',
  });
});
