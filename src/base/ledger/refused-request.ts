import { createHash } from 'node:crypto';

/** The web triggers of manifest.yml that check who is calling. */
export type RequestSource =
  | 'slack-interactions'
  | 'slack-commands'
  | 'slack-events'
  | 'slack-oauth'
  | 'external-approval'
  | 'approvals-api';

/** The log fields of a refused request. The hash shows repeats, and lets a sender find a request, without its content. */
export const describeRefusal = (source: RequestSource, reason: string, content: string) => ({
  source,
  reason,
  hash: createHash('sha256').update(content).digest('hex'),
});
