import type { SettingObstacleDeps } from '../../src/approvals/definition/setting-obstacles';
import { definition } from './builders';

/** A site on which every definition is active, and direct requests are on. */
export const ALL_REQUESTABLE: SettingObstacleDeps = {
  definitions: { find: async (id) => ({ definition: definition({ id }), state: 'active' }) },
  directSettings: { load: async () => ({ isOn: true, details: [], watched: [], version: 1 }) },
};
