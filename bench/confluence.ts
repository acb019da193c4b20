import { createSandbox } from '../sandbox/sandbox';
import { RETURN_POLICY as place, storyOf } from '../test/support/story';
import { counted, type Line, type Section } from './budget';
import { measured } from './usage';

const ASKS = { type: 'space-permission', permission: 'administer-space' };

async function costsAt(rows: number, hasRoles = false): Promise<readonly Line[]> {
  const story = storyOf(await createSandbox({ log: () => {} }));
  const { sandbox } = story;
  const pointsOf = async (act: () => Promise<unknown>): Promise<number> => (await measured(sandbox, act)).usage.points;
  sandbox.confluence.setPermissionRows('POL', rows);
  sandbox.confluence.setRoles(hasRoles);
  await story.define('Admins', [{ name: 'Admins', asks: ASKS, quorum: { type: 'any' } }]);
  const first = await pointsOf(() => story.start('Admins', { place, by: 'cleo' }));
  const next = await pointsOf(() => story.start('Admins', { place, by: 'cleo' }));
  await sandbox.close();
  const space = `${rows} permissions${hasRoles ? ', as roles' : ''}`;
  return [counted(`${space}: first start in an hour`, first), counted(`${space}: each further start`, next)];
}

export async function countPermissionLists(): Promise<readonly Section[]> {
  const lines = [await costsAt(480), await costsAt(480, true), await costsAt(10_000), await costsAt(10_000, true)];
  return [{ title: 'REST points of a step that asks the admins of a Confluence space', lines: lines.flat() }];
}
