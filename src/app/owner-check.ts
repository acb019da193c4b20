import type { Services } from '../features/module';
import { createOwnerCheck, type OwnerCheck } from '../site/people/former-admins';

/** Connects the check for former admins to the grants of all modules. */
export function createModuleOwnerCheck(services: Services): OwnerCheck {
  const grantLoaders = services.modules.flatMap(({ grants }) => (grants ? [() => grants(services)] : []));
  return createOwnerCheck(services, grantLoaders);
}
