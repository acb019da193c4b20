import { type ChangeLogPorts, logChange } from '../../base/ledger/change-log';
import type { Grant } from '../../site/people/former-admins';
import { type ApiTokens, isStopped, labelOf } from './tokens';

const STOPPED = 'stopped: its creator is no longer an admin';

/** A token with `seesAll` is never stopped. It is still listed, so that Health can name its creator. */
export const loadTokenGrants = async (ports: ChangeLogPorts, tokens: ApiTokens): Promise<readonly Grant[]> =>
  (await tokens.list()).map((token) => ({
    owner: token.createdBy,
    isStopped: isStopped(token),
    async setStopped(stops) {
      if (token.seesAll) return;
      const change = stops ? { before: 'active', after: STOPPED } : { before: STOPPED, after: 'active' };
      const changed = await tokens.setOrphaned(token.createdBy, stops);
      const lines = changed.map(({ name }) => ({ what: labelOf(name), ...change }));
      await logChange(ports, 'system', lines);
    },
  }));
