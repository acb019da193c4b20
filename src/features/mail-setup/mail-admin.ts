import * as z from 'zod/mini';
import type { ChangeLine } from '../../base/runtime/change-log';
import type { Answer } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import { type MailApi, waitReasonOf } from '../../clients/mail/mail-api';
import {
  MAIL_PROVIDERS,
  type MailSettings,
  type MailSettingsStore,
  type NewMailSettings,
  parseMailAddress,
} from '../../clients/mail/mail-settings';
import { explanationOf, quoteRefusal } from '../../messaging/core/explanation';
import { mailRefusalText } from '../../messaging/delivery/failures/mail-refusals';
import { frameMail, paragraph } from '../../messaging/templates/mail-frame';
import type { MailView } from './contract';

type Deps = {
  settings: MailSettingsStore;
  mail: MailApi;
  /** Throws if the service doesn't accept an email with these settings. */
  checkSettings: (settings: NewMailSettings) => Promise<void>;
  /** Returns undefined if the product doesn't share the address. */
  fetchAddress: (accountId: AccountId) => Promise<string | undefined>;
  correlation: string;
};

/** What is left out stays as it is. */
export const saveInput = z.object({
  provider: z.optional(z.enum(MAIL_PROVIDERS)),
  /** If left empty, the stored key is kept. */
  apiKey: z
    .string()
    .check(
      z.trim(),
      z.maxLength(300, 'must be at most 300 characters'),
      z.regex(/^[\x21-\x7e]*$/, 'must be the key as the email service shows it, without spaces'),
    ),
  from: z.optional(
    z.string().check(
      z.trim(),
      z.maxLength(200, 'must be at most 200 characters'),
      z.refine(
        (written) => parseMailAddress(written) !== undefined,
        'must be an address such as approvals@example.com, or Approvals <approvals@example.com>',
      ),
    ),
  ),
});

const TEST_MAIL = frameMail({
  subject: 'Test message from Baton',
  title: 'Email works',
  parts: [paragraph('Baton can send email through the service that you chose.')],
  footer: { text: 'Baton sent this email because you asked for a test.' },
});

/** Backs the email settings page. Callers must first check that the person is an admin. */
export function createMailAdmin({ settings, mail, checkSettings, fetchAddress, correlation }: Deps) {
  async function save(
    input: z.output<typeof saveInput>,
    onSaved?: (lines: readonly ChangeLine[]) => Promise<void>,
  ): Promise<Answer<MailView>> {
    const stored = await settings.load();
    const { provider = stored?.provider, from = stored?.from } = input;
    if (provider === undefined) return { ok: false, error: 'Choose the email service.', field: 'provider' };
    if (from === undefined) return { ok: false, error: 'Enter the sender’s address.', field: 'from' };
    // Reuse the stored key only if the provider is unchanged, so that it is never sent to a different service.
    const apiKey = input.apiKey === '' && stored?.provider === provider ? stored.apiKey : input.apiKey;
    if (apiKey === '') return { ok: false, error: 'Enter the API key of the email service.', field: 'apiKey' };
    const refusal = await checkSettings({ provider, from, apiKey }).then(() => undefined, toRefusedSave);
    if (refusal !== undefined) return refusal;
    const saved = await settings.save({ provider, from, apiKey });
    await onSaved?.(changesBetween(stored, saved));
    return { ok: true, value: toView(saved) };
  }

  async function test(accountId: AccountId): Promise<Answer<{ sentTo: string }>> {
    const to = await fetchAddress(accountId);
    if (to === undefined || to === '') {
      return {
        ok: false,
        error: 'Jira doesn’t share your email address. Ask another admin to send the test.',
      };
    }
    try {
      await mail.send({ ...TEST_MAIL, to, idempotencyKey: `test-${correlation}` });
      return { ok: true, value: { sentTo: to } };
    } catch (error) {
      return { ok: false, error: toProblem(error) };
    }
  }

  return {
    get: async (): Promise<Answer<MailView>> => ({ ok: true, value: toView(await settings.load()) }),
    save,
    test,
  };
}

export type MailAdmin = ReturnType<typeof createMailAdmin>;

function changesBetween(before: MailSettings | undefined, after: MailSettings): readonly ChangeLine[] {
  const lines: readonly ChangeLine[] = [
    { what: 'Email service', before: before?.provider, after: after.provider },
    { what: 'Sender of emails', before: before?.from, after: after.from },
  ];
  if (before?.apiKey === after.apiKey) return lines;
  return [...lines, { what: 'API key of the email service', after: before ? 'replaced' : 'set' }];
}

function toView(settings: MailSettings | undefined): MailView {
  if (settings === undefined) return { configured: false };
  const { provider, from, changedAt } = settings;
  return { configured: true, provider, from, changedAt };
}

/** These refusals end without a change in Baton: the plan is used up, or Postmark has yet to approve the account. */
const areSettingsRight = (error: unknown): boolean =>
  waitReasonOf(error) === 'mail-plan-used' || (error instanceof PermanentError && error.code === 'postmark-412');

function toRefusedSave(error: unknown): Answer<never> | undefined {
  if (areSettingsRight(error)) return undefined;
  if (error instanceof TransientError || error instanceof UnknownOutcomeError) {
    return {
      ok: false,
      error: 'The email service is busy or can’t be reached, so Baton couldn’t test the key. Try again in a minute.',
    };
  }
  const isAboutKey = error instanceof PermanentError && error.code === 'mail-key-refused';
  return { ok: false, error: toProblem(error), field: isAboutKey ? 'apiKey' : undefined };
}

function toProblem(error: unknown): string {
  if (error instanceof TransientError && error.message === 'mail-plan-used') {
    return 'The plan of your email service is used up. Upgrade it there, or wait until it is renewed. Baton tries waiting emails again every four hours.';
  }
  if (error instanceof TransientError) return 'The email service is busy or can’t be reached. Try again in a minute.';
  if (error instanceof UnknownOutcomeError) {
    return 'The email service didn’t answer. The email may still have gone out: check your inbox before you try again.';
  }
  if (!(error instanceof PermanentError)) throw error;
  const quote = quoteRefusal({ reason: error.code, explanation: explanationOf(error) });
  return [refusalText(error.code), quote].join(' ').trim();
}

function refusalText(code: string): string {
  switch (code) {
    case 'no-mail-api':
      return 'No email service is set up yet. Choose one and enter its API key.';
    case 'mail-key-refused':
      return 'The email service doesn’t accept the API key. Check the key and its limits there.';
    default:
      return mailRefusalText(code) ?? `It was refused: ${code}.`;
  }
}
