import { SWEEP_SOURCES } from '../app/sweep';
import { createSweep } from '../base/runtime/sweep';
import { createForgePorts } from './ports';

export async function runSweep(): Promise<{ statusCode: number }> {
  await createSweep(createForgePorts())(SWEEP_SOURCES);
  return { statusCode: 204 };
}
