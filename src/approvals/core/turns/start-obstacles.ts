import { isStuckUntilRestart } from '../editors/vouching';
import type { Approval, StartObstacle } from '../model';
import { needsNewApproval } from '../verdict/follow-up';

/**
 * A start obstacle is why a request in place of an approval would be refused. Two of them are an admin's setting, which
 * the store knows, and whose change Baton hears of. Only a read of the subject finds the others.
 */

export type SettingObstacle = Extract<StartObstacle, 'definition-archived' | 'direct-off'>;

export const isSettingObstacle = (obstacle: StartObstacle | undefined): obstacle is SettingObstacle =>
  obstacle === 'definition-archived' || obstacle === 'direct-off';

/** Whether the approval's messages and list items ask for a new request, or say what prevents one. */
export const asksForRequest = (approval: Approval): boolean =>
  needsNewApproval(approval) || isStuckUntilRestart(approval);
