import { createHash } from 'node:crypto';
import type { WebTriggerKey } from '../ports';

/**
 * Log fields for a refused request. The hash identifies repeats and lets a sender find a request, without exposing its
 * content.
 */
export const describeRefusal = (source: WebTriggerKey, reason: string, content: string) => ({
  source,
  reason,
  hash: createHash('sha256').update(content).digest('hex'),
});
