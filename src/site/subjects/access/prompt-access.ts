import { TransientError } from '../../../base/shared/errors';
import type { SubjectAccess } from './access';

type AccessChecker = Pick<SubjectAccess, 'fetchAccess'>;

/**
 * Wraps the access check for interactive use. Once a product fails to respond, further checks for that product return
 * `unknown` immediately, so that the person isn't kept waiting.
 */
export function withFailFast(access: AccessChecker): AccessChecker {
  const down = new Set<string>();
  return {
    async fetchAccess(subject, account) {
      try {
        return down.has(subject.kind) ? 'unknown' : await access.fetchAccess(subject, account);
      } catch (error) {
        if (!(error instanceof TransientError)) throw error;
        down.add(subject.kind);
        return 'unknown';
      }
    },
  };
}
