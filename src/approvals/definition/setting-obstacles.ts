import type { DefinitionId } from '../../base/shared/brand';
import { unlessNewer } from '../../base/shared/newer-rows';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { isSettingObstacle, type SettingObstacle } from '../core/turns/start-obstacles';
import type { Definitions } from './definitions';
import type { DirectSettingsStore } from './direct-settings';

/** Whether a definition can be requested today. This reads one row of the store, and calls no product. */

export type SettingObstacleDeps = {
  definitions: Pick<Definitions, 'find'>;
  directSettings: Pick<DirectSettingsStore, 'load'>;
};

export async function loadSettingObstacle(
  { definitions, directSettings }: SettingObstacleDeps,
  id: DefinitionId,
): Promise<SettingObstacle | undefined> {
  if (isDirect({ id })) return (await directSettings.load()).isOn ? undefined : 'direct-off';
  return (await definitions.find(id))?.state === 'active' ? undefined : 'definition-archived';
}

/** The approval as a live surface shows it, because its record follows a changed setting only after a while. */
export async function applyPresentSetting(deps: SettingObstacleDeps, approval: Approval): Promise<Approval> {
  const { definition, startObstacle: recorded } = approval;
  const present = await unlessNewer(loadSettingObstacle(deps, definition.id));
  const startObstacle = present ?? (isSettingObstacle(recorded) ? undefined : recorded);
  return startObstacle === recorded ? approval : { ...approval, startObstacle };
}
