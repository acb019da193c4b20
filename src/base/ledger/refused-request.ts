import { createHash } from 'node:crypto';
import type { WebTriggerKey } from '../ports';

/** The log fields of a refused request. The hash shows repeats, and lets a sender find a request, without its content. */
export const describeRefusal = (source: WebTriggerKey, reason: string, content: string) => ({
  source,
  reason,
  hash: createHash('sha256').update(content).digest('hex'),
});
