import * as z from 'zod/mini';
import { readableEntries } from '../../base/outside-lists';
import { type MailProvider, parseMailAddress } from './mail-settings';

/** Baton's own codes. SendGrid describes these refusals only in words. */
export const CREDITS_USED = 'credits_exceeded';
export const WRONG_REGION = 'wrong_region';

export type OutgoingMail = {
  readonly to: string;
  readonly from: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** Identical for every attempt to send the same email. At most 256 characters. */
  readonly idempotencyKey: string;
};

export type Provider = {
  /** The prefix for this provider's refusal codes. */
  readonly name: string;
  readonly url: string;
  /** The service's own address for tests. It accepts an email as usual, and delivers it to no one. */
  readonly sink: string;
  /** Whether the service ignores a second request with the same key. */
  readonly idempotent: boolean;
  headers(apiKey: string, mail: OutgoingMail): Readonly<Record<string, string>>;
  body(mail: OutgoingMail): unknown;
  /** Whether a 2xx response confirms that the email was accepted. */
  isAccepted(body: unknown): boolean;
  /** The service's own error code, if it is more specific than the HTTP status. */
  errorCodeOf(body: unknown): string | undefined;
  /** The service's own error message. */
  messageOf(body: unknown): string | undefined;
};

/** Prevents out-of-office replies. The first header is from RFC 3834, and the second is Exchange's own. */
const MAIL_HEADERS = { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'OOF, AutoReply' };

const bearer = (apiKey: string) => ({ authorization: `Bearer ${apiKey}` });

const postmarkAnswer = z.object({ ErrorCode: z.int() });
const POSTMARK_NO_CREDITS = 405;
const postmarkMessage = z.object({ Message: z.string() });
/** https://postmarkapp.com/developer/api/email-api */
const postmark: Provider = {
  name: 'postmark',
  url: 'https://api.postmarkapp.com/email',
  sink: 'test@blackhole.postmarkapp.com',
  idempotent: false,
  headers: (apiKey) => ({ 'x-postmark-server-token': apiKey, accept: 'application/json' }),
  // Click tracking is turned off, because it would route the link and its secret token through the service's host.
  body: ({ to, from, subject, text, html }) => ({
    From: from,
    To: to,
    Subject: subject,
    TextBody: text,
    HtmlBody: html,
    Headers: Object.entries(MAIL_HEADERS).map(([Name, Value]) => ({ Name, Value })),
    TrackOpens: false,
    TrackLinks: 'None',
  }),
  isAccepted: (body) => postmarkAnswer.safeParse(body).data?.ErrorCode === 0,
  errorCodeOf: (body) => {
    const code = postmarkAnswer.safeParse(body).data?.ErrorCode;
    if (code === POSTMARK_NO_CREDITS) return CREDITS_USED;
    return code === undefined || code === 0 ? undefined : String(code);
  },
  messageOf: (body) => postmarkMessage.safeParse(body).data?.Message,
};

const sendgridRefusal = z.object({ errors: readableEntries(z.object({ message: z.string() })) });
const sendgridMessage = (body: unknown): string | undefined =>
  sendgridRefusal
    .safeParse(body)
    .data?.errors.map(({ message }) => message)
    .join(' ');
/** https://www.twilio.com/docs/sendgrid/api-reference/mail-send/mail-send */
const sendgrid: Provider = {
  name: 'sendgrid',
  url: 'https://api.sendgrid.com/v3/mail/send',
  sink: 'test@sink.sendgrid.net',
  idempotent: false,
  headers: bearer,
  body: ({ to, from, subject, text, html }) => ({
    personalizations: [{ to: [{ email: to }] }],
    from: parseMailAddress(from) ?? { email: from },
    subject,
    content: [
      { type: 'text/plain', value: text },
      { type: 'text/html', value: html },
    ],
    headers: MAIL_HEADERS,
    tracking_settings: {
      click_tracking: { enable: false, enable_text: false },
      open_tracking: { enable: false },
      subscription_tracking: { enable: false },
    },
    // Otherwise, SendGrid accepts and then drops an email to a person who has left the account's newsletter.
    mail_settings: { bypass_unsubscribe_management: { enable: true } },
  }),
  // SendGrid returns 202 with an empty body.
  isAccepted: () => true,
  // SendGrid returns 401 for an invalid key, a key for the wrong region, and exhausted credits. It returns 403 for an
  // unverified sender and for a sending limit. Only the message differs.
  errorCodeOf: (body) => {
    const message = sendgridMessage(body) ?? '';
    if (/credits exceeded|exceeded your messaging limits/i.test(message)) return CREDITS_USED;
    return /regional attribute/i.test(message) ? WRONG_REGION : undefined;
  },
  messageOf: sendgridMessage,
};

const resendMessage = (body: unknown): string | undefined =>
  z.object({ message: z.string() }).safeParse(body).data?.message;
const resendMail = z.object({ id: z.string() });
const resendRefusal = z.object({ name: z.string().check(z.regex(/^\w{1,60}$/)) });
/**
 * Resend configures click tracking per domain, not per email. https://resend.com/docs/api-reference/emails/send-email
 */
const resend: Provider = {
  name: 'resend',
  url: 'https://api.resend.com/emails',
  sink: 'delivered@resend.dev',
  idempotent: true,
  headers: (apiKey, { idempotencyKey }) => ({ ...bearer(apiKey), 'idempotency-key': idempotencyKey }),
  body: ({ to, from, subject, text, html }) => ({ to: [to], from, subject, text, html, headers: MAIL_HEADERS }),
  isAccepted: (body) => resendMail.safeParse(body).success,
  // `validation_error` is also used for two account problems. Only the message distinguishes them.
  errorCodeOf: (body) => {
    const message = resendMessage(body) ?? '';
    if (/domain is not verified/i.test(message)) return 'unverified_domain';
    return /only send testing emails/i.test(message) ? 'testing_only' : resendRefusal.safeParse(body).data?.name;
  },
  messageOf: resendMessage,
};

export const PROVIDERS: Record<MailProvider, Provider> = {
  postmark,
  sendgrid,
  'sendgrid-eu': { ...sendgrid, url: 'https://api.eu.sendgrid.com/v3/mail/send' },
  resend,
};
