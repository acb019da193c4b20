import * as z from 'zod/mini';
import { type KeptTaskPorts, queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { type Answer, answered, refusedFor } from '../../base/shared/answer';
import { call } from '../../features/call';
import { DIRECT } from '../core/direct';
import { checkDirectSettings } from '../definition/check/terms';
import type { DirectSettingsStore } from '../definition/direct-settings';
import { archivedTask } from '../store/tasks';
import type { DirectView } from '../views/editor-contract';

export const directInput = z.object({ isOn: z.boolean(), details: z.array(z.string()), watched: z.array(z.string()) });

type Deps = KeptTaskPorts & { directSettings: Pick<DirectSettingsStore, 'load' | 'save'> };

/** The settings of the built-in definition. */
export function createDirectCalls(deps: Deps) {
  const { directSettings } = deps;

  async function loadView(): Promise<Answer<DirectView>> {
    const { isOn, details, watched } = await directSettings.load();
    return answered({ isOn, details, watched });
  }

  return {
    'direct/get': call({ access: 'admin', run: loadView }),

    /** Omitted settings stay as they are. Open requests keep the settings that they started with. */
    'direct/save': call({
      access: 'admin',
      input: z.partial(directInput),
      async run(change, { accountId }): Promise<Answer<DirectView>> {
        const faults = checkDirectSettings(change);
        if (faults.length > 0) return refusedFor(faults);
        const { isOn: wasOn } = await directSettings.load();
        await directSettings.save(change, accountId);
        // This task updates the offers of Request again: see `archived-definition.ts`.
        if (change.isOn !== undefined && change.isOn !== wasOn)
          await queueKeptTask(
            deps,
            archivedTask.of({ type: 'definition-archived', definition: DIRECT, stage: 0, changedAt: deps.clock.now() }),
          );
        return loadView();
      },
    }),
  };
}

export type DirectCalls = ReturnType<typeof createDirectCalls>;
