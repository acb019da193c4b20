import { z } from 'zod';
import { parseJson } from '../json';
import {
  bearerOf,
  type Email,
  isUnverified,
  type MailRequest,
  type MailResponse,
  parseAddress,
  type ServiceDeps,
} from './email';

const recipient = z.looseObject({
  email: z.string().refine((text) => parseAddress(text) !== undefined, 'Does not contain a valid address.'),
  name: z.string().optional(),
});
const part = z.looseObject({ type: z.string().min(1), value: z.string().min(1) });
const setting = z.looseObject({ enable: z.boolean().optional() }).optional();
const message = z.looseObject({
  personalizations: z
    .array(z.looseObject({ to: z.array(recipient).min(1), subject: z.string().min(1).optional() }))
    .min(1)
    .max(1_000),
  from: recipient,
  subject: z.string().min(1).optional(),
  content: z.array(part).min(1),
  headers: z.record(z.string(), z.string()).optional(),
  mail_settings: z.looseObject({ bypass_unsubscribe_management: setting }).optional(),
  tracking_settings: z.looseObject({ subscription_tracking: setting }).optional(),
});

const SUBJECT_REQUIRED =
  'The subject is required. You can get around this requirement if you use a template with a subject defined or if every personalization has a subject defined.';
const WRONG_REGION = 'User is not authorized based on their regional attribute';
const UNVERIFIED = 'The from address does not match a verified Sender Identity.';
const CONTENT_ORDER = 'If present, text/plain and text/html may only be provided once, and text/plain comes first.';

/** The account also sends a newsletter, so its Subscription Tracking is on, and this domain's people have left it. */
const hasUnsubscribed = ({ address }: Email['from']): boolean => address.endsWith('@unsubscribed.example');
const UNSUBSCRIBE_LINK = 'Unsubscribe: https://u1.ct.sendgrid.example/wf/unsubscribe';

/** https://www.twilio.com/docs/sendgrid/api-reference/mail-send/mail-send; it returns the message ID in a header. */
export function createSendGrid({ deliver, key, trouble }: ServiceDeps, region: 'global' | 'eu') {
  // The key of an EU subuser ends in `-eu`, and works only at the EU host.
  return ({ headers, text }: MailRequest): MailResponse => {
    const isRegional = bearerOf(headers) === `${key}-eu`;
    if (isRegional && region !== 'eu') return refuse(401, { message: WRONG_REGION });
    if ((!isRegional && bearerOf(headers) !== key) || trouble() === 'key-revoked') {
      return refuse(401, { message: 'The provided authorization grant is invalid, expired, or revoked' });
    }
    if (trouble() === 'ip-not-allowed')
      return refuse(401, { message: "The requestor's IP Address is not whitelisted" });
    if (trouble() === 'plan-used') return refuse(403, { message: 'You have exceeded your messaging limits' });
    return send(text);
  };

  function send(text: string): MailResponse {
    const given = parseJson(text);
    if (given === undefined) return refuse(400, { message: 'Bad Request' });
    const parsed = message.safeParse(given);
    if (!parsed.success) {
      return refuse(
        400,
        ...parsed.error.issues.map((issue) => ({ message: issue.message, field: issue.path.join('.') })),
      );
    }
    const { content, from, personalizations, subject = '' } = parsed.data;
    if (personalizations.some((each) => (each.subject ?? subject) === '')) {
      return refuse(400, { message: SUBJECT_REQUIRED, field: 'subject' });
    }
    const types = content.map(({ type }) => type);
    if (types.lastIndexOf('text/plain') > 0) return refuse(400, { message: CONTENT_ORDER, field: 'content' });

    if (isUnverified(toAddress(from))) return refuse(403, { message: UNVERIFIED, field: 'from' });

    const { mail_settings: settings, tracking_settings: tracking } = parsed.data;
    const withFooter = (value?: string) =>
      value === undefined || tracking?.subscription_tracking?.enable === false
        ? value
        : `${value}\n${UNSUBSCRIBE_LINK}`;
    // SendGrid drops the email without a word: https://www.twilio.com/docs/sendgrid/glossary/drops
    const isDelivered = (to: Email['from']) => settings?.bypass_unsubscribe_management?.enable || !hasUnsubscribed(to);
    const body = {
      text: withFooter(partOf(content, 'text/plain')),
      html: withFooter(partOf(content, 'text/html')),
      headers: parsed.data.headers,
    };
    const messageIds = personalizations.map(({ to, subject: personalSubject }) =>
      deliver({
        to: to.map(toAddress).filter(isDelivered),
        from: toAddress(from),
        subject: personalSubject ?? subject,
        ...body,
      }),
    );
    return { status: 202, headers: { 'X-Message-Id': messageIds[0] ?? '' } };
  }
}

function toAddress({ email, name }: z.infer<typeof recipient>): Email['from'] {
  return name === undefined ? { address: email } : { address: email, name };
}

const partOf = (content: readonly z.infer<typeof part>[], type: string) =>
  content.find((each) => each.type === type)?.value;

type FieldError = { message: string; field?: string };

const refuse = (status: number, ...errors: FieldError[]): MailResponse => ({
  status,
  body: {
    errors: errors.map(({ message, field = null }: { message: string; field?: string | null }) => ({
      message,
      field,
      help: null,
    })),
  },
});
