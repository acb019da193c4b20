const REASONS: Readonly<Record<string, string>> = {
  'webhook-not-allowed': 'The host is not allowed by an admin. Allow it under API and webhooks.',
  'webhook-no-answer': 'The receiver couldn’t be reached, or didn’t answer within 10 seconds.',
  'webhook-no-secret': 'The webhook has no secret. Replace its secret under API and webhooks.',
  'webhook-no-url': 'The webhook’s URL is missing. Edit it under API and webhooks, and save the full URL.',
  'webhook-access-unknown': 'Jira or Confluence didn’t say what the webhook’s owner may see.',
  'webhook-access-refused':
    'Baton couldn’t check whether the admin who last saved the webhook can open the work item or page. It may be restricted or deleted.',
  'webhook-withheld': 'The admin who last saved the webhook couldn’t open the work item or page.',
  'webhook-owner-gone': 'The admin who last saved the webhook was deactivated. Edit and save it to take it over.',
  'webhook-owner-not-admin':
    'The person who last saved the webhook is no longer an admin, so its events wait. Edit and save it to take it over.',
  'webhook-gave-up': 'The event waited for three days. Resend it once the webhook works again.',
  'webhook-deleted': 'The webhook was deleted before this was sent.',
};

export const reasonText = (code: string): string => webhookReason(code) ?? code;

/** Returns undefined for a code that is not about webhooks. */
export function webhookReason(code: string): string | undefined {
  const [, status] = /^webhook-(\d+)$/.exec(code) ?? [];
  if (status === undefined) return REASONS[code];
  if (status.startsWith('3'))
    return `The receiver answered with a redirect (${status}). Enter the URL that it leads to.`;
  const hint = ['400', '401', '403'].includes(status) ? ' Check that it has the current secret.' : '';
  return `The receiver answered with status ${status}.${hint}`;
}
