import * as z from 'zod/mini';
import { type Answer, answered, refusedFor } from '../../base/shared/answer';
import { call } from '../../features/call';
import { checkDirectSettings } from '../definition/check/terms';
import type { DirectSettingsStore } from '../definition/direct-settings';
import type { DirectView } from '../views/editor-contract';

export const directInput = z.object({ isOn: z.boolean(), details: z.array(z.string()), watched: z.array(z.string()) });

/** The settings of the built-in definition. */
export function createDirectCalls({ directSettings }: { directSettings: Pick<DirectSettingsStore, 'load' | 'save'> }) {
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
        await directSettings.save(change, accountId);
        return loadView();
      },
    }),
  };
}

export type DirectCalls = ReturnType<typeof createDirectCalls>;
