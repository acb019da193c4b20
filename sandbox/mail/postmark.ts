import { z } from 'zod';
import { parseJson } from '../json';
import {
  type Email,
  isUnverified,
  type MailRequest,
  type MailResponse,
  parseAddress,
  parseAddresses,
  type ServiceDeps,
} from './email';

const message = z.looseObject({
  From: z.string().optional(),
  To: z.string().optional(),
  Subject: z.string().optional(),
  TextBody: z.string().optional(),
  HtmlBody: z.string().optional(),
  Headers: z.array(z.object({ Name: z.string(), Value: z.string() })).optional(),
});
const MAX_RECIPIENTS = 50;

/** https://postmarkapp.com/developer/api/email-api; error codes: …/api/overview */
export function createPostmark({ deliver, clock, key, trouble }: ServiceDeps) {
  function send(text: string): MailResponse {
    const given = parseJson(text);
    if (given === undefined) return refuse(422, 402, 'The JSON input is not syntactically correct.');
    const parsed = message.safeParse(given);
    if (!parsed.success) return refuse(422, 403, 'The JSON input is of a form that cannot be read.');
    const { To = '', Subject = '', TextBody, HtmlBody } = parsed.data;
    const people = addressesOf(parsed.data);
    if (typeof people === 'string') return refuse(422, 300, people);
    if (!TextBody && !HtmlBody) return refuse(422, 300, 'Provide either email TextBody or HtmlBody or both.');

    const blocked = blockOf(people);
    if (blocked !== undefined) return blocked;

    const headers =
      parsed.data.Headers && Object.fromEntries(parsed.data.Headers.map(({ Name, Value }) => [Name, Value]));
    const id = deliver({ ...people, subject: Subject, text: TextBody, html: HtmlBody, headers });
    const SubmittedAt = new Date(clock.now()).toISOString();
    return { status: 200, body: { To, SubmittedAt, MessageID: id, ErrorCode: 0, Message: 'OK' } };
  }

  return ({ headers, text }: MailRequest): MailResponse => {
    const isKnown = headers.get('x-postmark-server-token') === key && trouble() !== 'key-revoked';
    if (!isKnown) return refuse(401, 10, 'Bad or missing Server API token.');
    if (trouble() === 'plan-used') return refuse(422, 405, 'Not allowed to send: you have run out of credits.');
    const isJson = /^application\/json\b/i.test(headers.get('content-type') ?? '');
    return isJson ? send(text) : refuse(422, 409, 'The Content-Type header must be application/json.');
  };
}

/** Postmark refuses an unverified sender, and an address that has bounced. Here, that is every `bounced@` address. */
function blockOf({ from, to }: Pick<Email, 'from' | 'to'>): MailResponse | undefined {
  if (isUnverified(from)) return refuse(422, 400, `The 'From' address (${from.address}) is not a Sender Signature.`);
  const bounced = to.find(({ address }) => address.startsWith('bounced@'));
  return bounced && refuse(422, 406, `Found inactive addresses: ${bounced.address}.`);
}

/** Returns an error message if an address is invalid. */
function addressesOf({ From = '', To = '' }: z.infer<typeof message>): Pick<Email, 'from' | 'to'> | string {
  const from = parseAddress(From);
  const to = parseAddresses(To.split(','));
  if (from === undefined) return `Invalid 'From' address: '${From}'.`;
  if (to === undefined) return `Invalid 'To' address: '${To}'.`;
  return to.length > MAX_RECIPIENTS ? `At most ${MAX_RECIPIENTS} recipients are allowed.` : { from, to };
}

const refuse = (status: number, ErrorCode: number, Message: string): MailResponse => {
  return { status, body: { ErrorCode, Message } };
};
