/** `signal` aborts the request, including its response body. */
export type HttpCall = {
  readonly http: (url: string, init?: RequestInit) => Promise<Response>;
  readonly url: string;
  readonly init: RequestInit | undefined;
  readonly signal: AbortSignal;
};

/** `text` is undefined if the body is larger than `maxBytes`. */
export type HttpAnswer = { readonly response: Response; readonly text: string | undefined };

const LONGEST_RETRY_SECONDS = 3_600;

/** Reads the whole response. Refuses redirects, because they could lead to a host that is not allowed. */
export async function readAnswer({ http, url, init, signal }: HttpCall, maxBytes: number): Promise<HttpAnswer> {
  const response = await withDeadline(signal, http(url, { ...init, redirect: 'error', signal }));
  return { response, text: await withDeadline(signal, readBody(response, maxBytes)) };
}

/** Rejects when the signal aborts, because some network implementations do not abort reading the response body. */
export function withDeadline<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const end = () => reject(signal.reason);
    if (signal.aborted) end();
    signal.addEventListener('abort', end, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
  });
}

async function readBody(response: Response, maxBytes: number): Promise<string | undefined> {
  if (response.body === null) return '';
  const decoder = new TextDecoder();
  let text = '';
  let bytes = 0;
  for await (const chunk of response.body) {
    bytes += chunk.byteLength;
    if (bytes > maxBytes) return undefined;
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}

/** Reads `Retry-After` in seconds, capped at an hour. Ignores dates. */
export function retryAfterMs({ headers }: Response): number | undefined {
  const header = headers.get('retry-after');
  if (header === null || !/^\d+$/.test(header)) return undefined;
  return Math.min(Number(header), LONGEST_RETRY_SECONDS) * 1_000;
}

/** Returns undefined if the text is not valid JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const NEVER_SENT = new Set([
  'ECONNREFUSED',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
  'UND_ERR_CONNECT_TIMEOUT',
  'CERT_HAS_EXPIRED',
  'ERR_TLS_CERT_ALTNAME_INVALID',
]);

/** Whether the connection was never established, in which case the request cannot have had an effect. */
export const neverSent = (error: unknown): boolean => errorCodes(error).some((code) => NEVER_SENT.has(code));

/** Network errors can quote headers that contain secrets, so only names and codes are kept. */
export const redactError = (error: unknown): Error =>
  new Error([error instanceof Error ? error.name : typeof error, ...errorCodes(error)].join(' '));

/** Codes of the error and its causes. */
function errorCodes(error: unknown): readonly string[] {
  if (!(error instanceof Error)) return [];
  const codes = 'code' in error && typeof error.code === 'string' ? [error.code] : [];
  return [...codes, ...errorCodes(error.cause)];
}
