import {
  ConflictError,
  NotConnectedError,
  PermanentError,
  StaleCursorError,
  TransientError,
  UnknownOutcomeError,
} from './errors';

export const CONNECT_CONFLUENCE =
  'Baton isn’t connected to Confluence. A site admin can connect it at admin.atlassian.com: open this site’s Connected apps, select Baton, then Connections.';

export const STALE_CURSOR = 'This list is out of date. Reload the page.';

/** `isTemporary` is true if the same request may succeed later without anyone's help. */
export type KnownState = { readonly text: string; readonly isTemporary: boolean };

const PRODUCTS: Readonly<Record<string, string>> = { jira: 'Jira', confluence: 'Confluence' };

const notResponding = (product: string | undefined): string => `${product} isn’t responding.`;

/** The product that isn't responding, according to the text of a known state or of a failure. */
export const productDownIn = (text = ''): 'jira' | 'confluence' | undefined =>
  (['jira', 'confluence'] as const).find((product) => text.startsWith(notResponding(PRODUCTS[product])));

/** Names the state of Jira, Confluence or Forge that caused an error. Returns undefined for a defect in Baton. */
export function knownStateOf(error: unknown): KnownState | undefined {
  if (error instanceof NotConnectedError) return { text: CONNECT_CONFLUENCE, isTemporary: false };
  if (error instanceof StaleCursorError) return { text: STALE_CURSOR, isTemporary: false };
  if (error instanceof PermanentError) return refusalOf(error.code);
  const text = outageOf(error);
  return text === undefined ? undefined : { text, isTemporary: true };
}

function refusalOf(code: string): KnownState | undefined {
  const product = PRODUCTS[/^(\w+)-40[13]$/.exec(code)?.[1] ?? ''];
  if (product === undefined) return undefined;
  const text = `${product} refused this because you or Baton lack a permission. Ask an admin to check your access, Baton’s Health page, and whether an update of Baton is waiting for approval.`;
  return { text, isTemporary: false };
}

/** A transient error's code starts with the service that failed and ends with its response. */
function outageOf(error: unknown): string | undefined {
  if (error instanceof ConflictError) return 'Several changes arrived at the same time.';
  if (!(error instanceof TransientError || error instanceof UnknownOutcomeError)) return undefined;
  const [service = ''] = error.message.split(/[ :]/);
  const isLimited = /rate.?limit|too.many.requests| 429$/i.test(error.message);
  const product = PRODUCTS[service];
  if (product !== undefined) {
    if (error.message.endsWith(' 409')) return `${product} was saving another change at the same time.`;
    return isLimited ? `${product} is getting too many requests right now.` : notResponding(product);
  }
  if (!['store', 'batch', 'queue'].includes(service)) return undefined;
  return isLimited
    ? 'Baton has reached Atlassian’s per-minute limit for this site.'
    : 'Atlassian’s app platform isn’t responding.';
}

/** Explains why a request failed. `retry` is the sentence that tells the reader how to repeat it. */
export function failureText(error: unknown, retry: string, correlation: string): string {
  const { text = 'Something went wrong.', isTemporary = true } = knownStateOf(error) ?? {};
  return isTemporary ? `${text} ${retry} If it keeps happening, give an admin this reference: ${correlation}` : text;
}
