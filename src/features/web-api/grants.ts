import { type ChangeLogPorts, logChange } from '../../base/runtime/change-log';
import type { Grant } from '../../site/people/former-admins';
import { type ApiTokens, isStopped, labelOf } from './tokens';

const STOPPED = 'stopped: its creator is no longer an admin';

/**
 * Lists the tokens for the check in `former-admins.ts`, which stops or resumes each one depending on whether its
 * creator is still an admin.
 */
export const loadTokenGrants = async (ports: ChangeLogPorts, tokens: ApiTokens): Promise<readonly Grant[]> =>
  (await tokens.list()).map((token) => ({
    owner: token.createdBy,
    isStopped: isStopped(token),
    async setStopped(shouldStop) {
      const change = shouldStop ? { before: 'active', after: STOPPED } : { before: STOPPED, after: 'active' };
      const changed = await tokens.setOrphaned(token.createdBy, shouldStop);
      const lines = changed.map(({ name }) => ({ what: labelOf(name), ...change }));
      await logChange(ports, 'system', lines);
    },
  }));
