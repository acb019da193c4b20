import { webhooksTexts } from '../../texts/webhooks';

const texts = webhooksTexts.notGranted;
const MAX_DETAIL_CHARS = 200;

/**
 * Explains why the bridge didn't allow a host. It rejects both when the admin declines and when its request fails.
 * Atlassian documents the statuses but not the error's shape, so an unknown error is quoted.
 * https://developer.atlassian.com/platform/forge/apis-reference/customer-managed-egress-and-remotes-api/
 */
export function explainGrantFailure(error: unknown, host: string): string {
  const { message, status, statusCode } = Object(error);
  const detail = String(message ?? (typeof error === 'string' ? error : '')).replaceAll(host, 'the host');
  const code = Number(status ?? statusCode ?? /\b[45]\d\d\b/.exec(detail)?.[0]);
  if (code === 400) return texts.invalid(host);
  if (code === 422) return texts.unusable(host);
  if (code === 401 || code === 403 || code === 429) return texts.forbidden(host);
  if (code >= 500) return texts.down(host);
  const wasDeclined = Number.isNaN(code) && /^$|reject|declin|cancel/i.test(detail);
  return wasDeclined ? texts.declined(host) : texts.unknown(host, detail.slice(0, MAX_DETAIL_CHARS) || String(code));
}
