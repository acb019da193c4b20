import { entryOf } from '../../../base/shared/parse';

const SETTINGS = 'in Baton’s settings, under Slack and email';
const unverified = (service: string): string =>
  `${service} hasn’t verified the sender address. Verify it there, or enter another sender ${SETTINGS}.`;

/** Postmark's codes: https://postmarkapp.com/developer/api/overview#error-codes */
const REFUSALS: Readonly<Record<string, string>> = {
  'postmark-300': 'Postmark doesn’t accept the sender’s or the recipient’s address. Check both.',
  'postmark-400': unverified('Postmark'),
  'postmark-401': unverified('Postmark'),
  'postmark-406':
    'Postmark blocks this address, because an earlier email bounced or was reported as spam. Check the address, then reactivate it in Postmark, under Suppressions.',
  'postmark-412':
    'Postmark hasn’t approved your account yet, so it sends only to your own domain. Request approval in Postmark.',
  'postmark-413': 'Postmark doesn’t allow your account to send. Contact Postmark’s support.',
  'sendgrid-403':
    'SendGrid doesn’t allow this sender or key. Verify the sender address in SendGrid, under Sender Authentication, and give the key the Mail Send permission.',
  'sendgrid-wrong_region': `The key belongs to SendGrid’s other region. Switch between SendGrid and SendGrid (EU) ${SETTINGS}.`,
  'resend-unverified_domain': `Resend hasn’t verified the sender’s domain. Verify it there, under Domains, or enter another sender ${SETTINGS}.`,
  'resend-testing_only': `Resend sends only to your own address until you verify a domain there. Then enter a sender of that domain ${SETTINGS}.`,
  'resend-validation_error':
    'Resend doesn’t accept a part of the email. Check the sender’s and the recipient’s address.',
  'resend-invalid_from_address': `Resend doesn’t accept the sender address. Correct it ${SETTINGS}.`,
};

/** Explains an email service's refusal to an admin. Undefined if the code isn't from an email service. */
export function mailRefusalText(code: string): string | undefined {
  if (!/^(postmark|sendgrid|resend)-/.test(code)) return undefined;
  return entryOf(REFUSALS, code) ?? `The email service refused the email (${code}).`;
}
