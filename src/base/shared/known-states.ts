import {
  ConflictError,
  NewerFormatError,
  NotConnectedError,
  OutOfTimeError,
  PermanentError,
  StaleCursorError,
  TransientError,
  UnknownOutcomeError,
} from './errors';

/**
 * Turns an error into the sentence that a person reads. A known state is a cause outside Baton's code, such as an
 * outage, a rate limit, or a missing permission. Any other error gets a general text, so no error's own message is
 * shown.
 */

export const CONNECT_CONFLUENCE =
  'Baton isn’t connected to Confluence. A site admin can connect it at admin.atlassian.com: open this site’s Connected apps, select Baton, then Connections.';

/** Begins the fault of a channel that an admin has yet to confirm. The rest of it says who could read titles there. */
export const MUST_BE_CONFIRMED = 'must be confirmed';

export const STALE_CURSOR = 'This list is out of date. Reload the page.';

export const UPGRADE_NEEDED =
  'A newer version of Baton wrote data that this version can’t read, so nothing was changed. An admin must upgrade Baton.';

/** `isTemporary` is true if the same request may succeed later without anyone's help. */
export type KnownState = { readonly text: string; readonly isTemporary: boolean };

const PRODUCTS: Readonly<Record<string, string>> = { jira: 'Jira', confluence: 'Confluence' };
const FORGE_SERVICES = ['store', 'batch', 'queue'];

const notResponding = (product: string | undefined): string => `${product} isn’t responding.`;

/** Reads the product back out of a text that begins with "Jira isn’t responding.", or the same for Confluence. */
export const productDownIn = (text = ''): 'jira' | 'confluence' | undefined =>
  (['jira', 'confluence'] as const).find((product) => text.startsWith(notResponding(PRODUCTS[product])));

/** Names the state of Jira, Confluence, Slack, Forge or the site that caused an error. Returns undefined for a defect in Baton. */
export function knownStateOf(error: unknown): KnownState | undefined {
  if (error instanceof NotConnectedError) return { text: CONNECT_CONFLUENCE, isTemporary: false };
  if (error instanceof NewerFormatError) return { text: UPGRADE_NEEDED, isTemporary: false };
  if (error instanceof StaleCursorError) return { text: STALE_CURSOR, isTemporary: false };
  if (error instanceof PermanentError) return missingPermissionOf(error.code);
  const text = outageText(error);
  return text === undefined ? undefined : { text, isTemporary: true };
}

/** Recognizes codes such as `jira-401` and `confluence-403`. */
function missingPermissionOf(code: string): KnownState | undefined {
  const [, service = ''] = /^(\w+)-40[13]$/.exec(code) ?? [];
  const product = PRODUCTS[service];
  if (product === undefined) return undefined;
  const text = `${product} refused this because you or Baton lack a permission. Ask an admin to check your access, Baton’s Health page, and whether an update of Baton is waiting for approval.`;
  return { text, isTemporary: false };
}

/**
 * A transient error's message starts with the service that failed, such as `jira`, and ends with its response, such as
 * `429`.
 */
function outageText(error: unknown): string | undefined {
  if (error instanceof ConflictError) return 'Several changes arrived at the same time.';
  if (error instanceof OutOfTimeError) return 'Baton ran out of time.';
  if (!(error instanceof TransientError || error instanceof UnknownOutcomeError)) return undefined;
  const [service = ''] = error.message.split(/[ :]/);
  const isLimited = /rate.?limit|too.many.requests| 429$/i.test(error.message);
  const product = PRODUCTS[service];
  if (product !== undefined) {
    if (error.message.endsWith(' 409')) return `${product} was saving another change at the same time.`;
    return isLimited ? `${product} is getting too many requests right now.` : notResponding(product);
  }
  if (service === 'slack') return 'Slack isn’t answering right now.';
  if (!FORGE_SERVICES.includes(service)) return undefined;
  return isLimited
    ? 'Baton has reached Atlassian’s per-minute limit for this site.'
    : 'Atlassian’s app platform isn’t responding.';
}

/** Explains why a request failed. `retry` is the sentence that tells the reader how to repeat it. */
export function failureText(error: unknown, retry: string, correlation: string): string {
  const { text = 'Something went wrong.', isTemporary = true } = knownStateOf(error) ?? {};
  return isTemporary ? `${text} ${retry} If it keeps happening, give an admin this reference: ${correlation}` : text;
}
