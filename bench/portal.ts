import { raiseInPortal } from '../test/support/portal';
import { counted, type Section } from './budget';
import { measured } from './usage';

export async function countPortal(): Promise<readonly Section[]> {
  const lines = [
    counted('REST points', await pointsOfView(true)),
    counted('REST points if no definition is shown there', await pointsOfView(false)),
  ];
  return [{ title: 'One view of a request in the portal', lines }];
}

async function pointsOfView(portal: boolean): Promise<number> {
  const { sandbox, status } = await raiseInPortal({ terms: { portal } });
  const { usage } = await measured(sandbox, status);
  await sandbox.close();
  return usage.points;
}
