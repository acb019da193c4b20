import { z } from 'zod';
import { parseJson } from '../json';
import {
  bearerOf,
  type Email,
  isSink,
  isUnverified,
  type MailRequest,
  type MailResponse,
  parseAddress,
  parseAddresses,
  type ServiceDeps,
} from './email';

const message = z.looseObject({
  from: z.string(),
  to: z.union([z.string(), z.array(z.string()).min(1).max(50)]),
  subject: z.string(),
  text: z.string().optional(),
  html: z.string().optional(),
  headers: z.record(z.string(), z.string()).optional(),
});
const REQUIRED = ['from', 'to', 'subject'];
const DAY_MS = 86_400_000;
const PER_SECOND = 2;

/** https://resend.com/docs/api-reference/emails/send-email, …/errors and …/rate-limit */
export function createResend({ deliver, clock, documents, key, trouble }: ServiceDeps) {
  const answers = documents.collection<{ at: number; text: string; answer: MailResponse }>('mail:idempotency-key');
  const windows = documents.collection<{ at: number; count: number }>('mail:second');

  /** Allows two requests per second. Failed requests count too. */
  function isOverLimit(): boolean {
    const at = Math.floor(clock.now() / 1000);
    const window = windows.get('resend');
    const count = window?.at === at ? window.count + 1 : 1;
    windows.put('resend', { at, count });
    return count > PER_SECOND;
  }

  function send(text: string): MailResponse {
    const given = z.looseObject({}).safeParse(parseJson(text));
    if (!given.success) return refuse(400, 'validation_error', 'The request body is not valid JSON.');
    const missing = REQUIRED.filter((field) => given.data[field] === undefined);
    if (missing.length > 0) return refuse(422, 'missing_required_field', `Missing \`${missing.join('`, `')}\` field.`);
    const email = parseEmail(given.data);
    if ('invalidField' in email) return refuse(422, 'validation_error', invalidAddress(email.invalidField));
    if (!email.text && !email.html) return refuse(422, 'missing_required_field', 'Missing `html` or `text` field.');
    if (isUnverified(email.from))
      return refuse(403, 'validation_error', 'The unverified.example domain is not verified.');
    return { status: 200, body: { id: deliver(email) } };
  }

  /** A repeated request gets the same response, and no second email is sent. */
  function sendOnce(idempotencyKey: string, text: string): MailResponse {
    const known = answers.get(idempotencyKey);
    if (known !== undefined && clock.now() - known.at < DAY_MS) {
      if (known.text === text) return known.answer;
      return refuse(409, 'invalid_idempotent_request', 'Same idempotency key used with a different request payload.');
    }
    const answer = send(text);
    if (answer.status === 200) answers.put(idempotencyKey, { at: clock.now(), text, answer });
    return answer;
  }

  function refusalOfAccount(headers: Headers): MailResponse | undefined {
    const given = bearerOf(headers);
    if (given === undefined) return refuse(401, 'missing_api_key', 'Missing API key in the authorization header.');
    if (given !== key || trouble() === 'key-revoked') return refuse(403, 'invalid_api_key', 'API key is invalid.');
    if (trouble() === 'plan-used') return refuse(429, 'daily_quota_exceeded', 'You have reached your daily quota.');
    return undefined;
  }

  return ({ headers, text }: MailRequest): MailResponse => {
    const refusal = refusalOfAccount(headers);
    if (refusal !== undefined) return refusal;
    // A sandbox is set up in no time, so the test of its key must not use up the first second of a story.
    if (!isToSink(text) && isOverLimit()) {
      const limitHeaders = { 'ratelimit-limit': `${PER_SECOND}`, 'ratelimit-remaining': '0', 'ratelimit-reset': '1' };
      const answer = refuse(
        429,
        'rate_limit_exceeded',
        'Too many requests. Please limit the number of requests per second.',
      );
      return { ...answer, headers: { ...limitHeaders, 'retry-after': '1' } };
    }
    const idempotencyKey = headers.get('idempotency-key');
    if (idempotencyKey === null) return send(text);
    if (idempotencyKey.length < 1 || idempotencyKey.length > 256) {
      return refuse(400, 'invalid_idempotency_key', 'The key must be between 1-256 chars.');
    }
    return sendOnce(idempotencyKey, text);
  };
}

function isToSink(text: string): boolean {
  const email = parseEmail(parseJson(text));
  return 'to' in email && email.to.every(({ address }) => isSink(address));
}

/** Returns the name of the invalid field, if any. */
function parseEmail(given: unknown): Email | { invalidField: string } {
  const parsed = message.safeParse(given);
  if (!parsed.success) return { invalidField: parsed.error.issues[0]?.path.join('.') ?? 'to' };
  const { subject, text, html, headers } = parsed.data;
  const from = parseAddress(parsed.data.from);
  const to = parseAddresses([parsed.data.to].flat());
  if (from === undefined || to === undefined) return { invalidField: from === undefined ? 'from' : 'to' };
  return { to, from, subject, text, html, headers };
}

const invalidAddress = (field: string): string =>
  `Invalid \`${field}\` field. The email address needs to follow the \`email@example.com\` or \`Name <email@example.com>\` format.`;

const refuse = (statusCode: number, name: string, message: string): MailResponse => {
  return { status: statusCode, body: { statusCode, name, message: message } };
};
