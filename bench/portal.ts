import { raiseInPortal } from '../test/support/portal';
import { atMost, type Section } from './budget';
import { measured } from './usage';

export async function countPortal(): Promise<readonly Section[]> {
  const lines = [
    atMost('REST points', await pointsOfView(true), 2),
    atMost('REST points if no definition is shown there', await pointsOfView(false), 0),
  ];
  return [{ title: 'One view of a request in the portal', lines }];
}

async function pointsOfView(portal: boolean): Promise<number> {
  const { sandbox, status } = await raiseInPortal({ terms: { portal } });
  const { usage } = await measured(sandbox, status);
  await sandbox.close();
  return usage.points;
}
