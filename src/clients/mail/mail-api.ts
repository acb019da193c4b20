import type { HttpFetch } from '../../base/ports';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import {
  type HttpCall,
  neverSent,
  parseJson,
  readAnswer,
  redactError,
  retryAfterMs,
} from '../../base/shared/http-answer';
import { type MailSettings, type MailSettingsStore, parseMailAddress } from './mail-settings';
import { CREDITS_USED, type OutgoingMail, PROVIDERS, type Provider, WRONG_REGION } from './providers';
import { oneLine } from './text';

export type Mail = {
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** Replaces the name of the configured sender. Jira ignores it. */
  readonly senderName?: string;
};

export type MailToSend = Omit<OutgoingMail, 'from'> & Pick<Mail, 'senderName'>;

export type MailApi = {
  isConfigured(): Promise<boolean>;
  send(mail: MailToSend): Promise<void>;
};

type Deps = {
  readonly http: HttpFetch;
  readonly settings: Pick<MailSettingsStore, 'load'>;
  /** Lets tests run without waiting. */
  readonly deadline?: (ms: number) => AbortSignal;
};

/** The time limit for a call, including reading the response body. */
const TIMEOUT_MS = 10_000;
const DEFAULT_WAIT_MS = 30_000;
/** An exhausted quota resets after a day or a month, or when the customer buys more. */
const PLAN_WAIT_MS = 4 * 3_600_000;

/** Error codes for a rejected API key. The status isn't enough, because some services return 403 for an unknown key. */
const KEY_REFUSED = new Set(['invalid_api_key', 'missing_api_key', 'restricted_api_key']);
const PLAN_USED = new Set([CREDITS_USED, 'daily_quota_exceeded', 'monthly_quota_exceeded']);

/** Sends email through a service that an administrator chose, because Forge cannot email people without an account. */
export function createMailApi({ http, settings, deadline = (ms) => AbortSignal.timeout(ms) }: Deps): MailApi {
  async function send(mail: MailToSend): Promise<void> {
    const mailSettings = await settings.load();
    if (mailSettings === undefined) throw new PermanentError('no-mail-api');

    const provider = providerOf(mailSettings);
    const signal = deadline(TIMEOUT_MS);
    const init = toRequest(provider, mailSettings, mail);
    const answer = await callMailService({ http, url: provider.url, init, signal }).catch((error: unknown) => {
      throw error instanceof UnknownOutcomeError
        ? toUnknownOutcome(provider, error.message, { cause: error.cause })
        : error;
    });
    throwIfFailed(answer, provider, mailSettings.apiKey);
  }

  return { isConfigured: async () => (await settings.load()) !== undefined, send };
}

function toRequest(provider: Provider, { apiKey, from }: MailSettings, mail: MailToSend): RequestInit {
  const outgoing = { ...mail, from: senderOf(from, mail.senderName) };
  return {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...provider.headers(apiKey, outgoing) },
    body: JSON.stringify(provider.body(outgoing)),
  };
}

const MAX_SENDER_CHARS = 64;

/** Names are user input, so this strips all characters with special meaning in an address header. */
function senderOf(configured: string, name = ''): string {
  const safeName = oneLine(name.replace(/["<>()[\],;:@\\]|=\?|\p{Bidi_Control}/gu, ' '));
  const address = parseMailAddress(configured)?.email;
  if (safeName === '' || safeName.length > MAX_SENDER_CHARS || address === undefined) return configured;
  return `${safeName} <${address}>`;
}

function throwIfFailed(answer: MailAnswer, provider: Provider, apiKey: string): void {
  const { status, body, retryAfterMs } = answer;
  if (status >= 200 && status < 300 && provider.isAccepted(body)) return;

  const errorCode = provider.errorCodeOf(body);
  const limitFault = limitError(answer, errorCode);
  if (limitFault !== undefined) throw limitFault;
  const explanation = provider.messageOf(body)?.replaceAll(apiKey, '[key]');
  // Only the service's words tell a wrong key from a right one that is limited, such as to some IP addresses.
  if (isKeyRefused(status, errorCode)) throw new PermanentError('mail-key-refused', { explanation });
  const duplicateFault = duplicateError(errorCode);
  if (duplicateFault !== undefined) throw duplicateFault;
  if (isOutcomeUnknown(status, errorCode)) {
    throw toUnknownOutcome(provider, `mail-${status}`, retryAfterMs === undefined ? {} : { retryAfterMs });
  }
  throw new PermanentError(`${provider.name}-${errorCode ?? status}`, { explanation });
}

const isKeyRefused = (status: number, errorCode: string | undefined): boolean =>
  (status === 401 && errorCode !== WRONG_REGION) || KEY_REFUSED.has(errorCode ?? '');

function limitError({ status, retryAfterMs }: MailAnswer, errorCode: string | undefined): Error | undefined {
  if (PLAN_USED.has(errorCode ?? '')) return new TransientError('mail-plan-used', { retryAfterMs: PLAN_WAIT_MS });
  if (status !== 429) return undefined;
  return new TransientError('mail-rate-limited', { retryAfterMs: retryAfterMs ?? DEFAULT_WAIT_MS });
}

/** Returns the code of the quota or rate limit that made the mail service refuse an email, if any. */
export const waitReasonOf = (error: unknown): string | undefined =>
  ['mail-plan-used', 'mail-rate-limited'].find((code) => error instanceof TransientError && error.message === code);

/** The email may have been sent. Only a prompt retry with the same service is safe. */
export class UnansweredMailError extends TransientError {}

/** Whether the email service may have sent the email without confirming it, whether or not a retry is safe. */
export const isMailUnanswered = (error: unknown): boolean =>
  error instanceof UnansweredMailError || (error instanceof UnknownOutcomeError && error.message.startsWith('mail-'));

export const MAIL_NOT_REACHED = 'mail-not-reached';

export const isMailServiceDown = (error: unknown): boolean =>
  isMailUnanswered(error) || (error instanceof TransientError && error.message === MAIL_NOT_REACHED);

/** Returns an error if the code means that the service has already received a request with this idempotency key. */
function duplicateError(errorCode: string | undefined): Error | undefined {
  if (errorCode === 'concurrent_idempotent_requests') return new UnansweredMailError(errorCode);
  return errorCode === 'invalid_idempotent_request' ? new UnknownOutcomeError(errorCode) : undefined;
}

/** A timeout, a server error, or a 2xx response that neither confirms the email nor names an error. */
const isOutcomeUnknown = (status: number, errorCode: string | undefined) =>
  status === 408 || status >= 500 || (status < 300 && errorCode === undefined);

/** The email may have been sent, so it is only retried if the service detects duplicates. */
const toUnknownOutcome = (
  { idempotent }: Provider,
  code: string,
  options: ErrorOptions & { retryAfterMs?: number },
): Error => (idempotent ? new UnansweredMailError(code, options) : new UnknownOutcomeError(code, options));

export type MailAnswer = {
  readonly status: number;
  readonly retryAfterMs?: number;
  /** Undefined if the body is not JSON or is too long. */
  readonly body: unknown;
};

const MAX_ANSWER_BYTES = 256 * 1_024;

/** Throws if no complete response was received in time. */
export async function callMailService(call: HttpCall): Promise<MailAnswer> {
  try {
    const { response, text = '' } = await readAnswer(call, MAX_ANSWER_BYTES);
    const wait = retryAfterMs(response);
    return { status: response.status, body: parseJson(text), retryAfterMs: wait };
  } catch (error) {
    const cause = redactError(error);
    throw neverSent(error)
      ? new TransientError(MAIL_NOT_REACHED, { cause })
      : new UnknownOutcomeError('mail-unanswered', { cause });
  }
}

export const providerOf = ({ provider }: Pick<MailSettings, 'provider'>): Provider => PROVIDERS[provider];
