import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import { readOrThrow } from '../../base/shared/parse';

export const MAIL_PROVIDERS = ['postmark', 'sendgrid', 'sendgrid-eu', 'resend'] as const;
export type MailProvider = (typeof MAIL_PROVIDERS)[number];

/** Never send `apiKey` anywhere except to the mail service. */
export type MailSettings = {
  readonly provider: MailProvider;
  readonly apiKey: string;
  /** `address` or `Name <address>`. The service must have verified the sender. */
  readonly from: string;
  readonly changedAt: Instant;
};

export type NewMailSettings = Omit<MailSettings, 'changedAt'>;

const KEY = 'mail';
const stored = z.object({
  v: z.literal(1),
  provider: z.enum(MAIL_PROVIDERS),
  apiKey: z.string(),
  from: z.string(),
  changedAt: z.number(),
});

/** Reads the settings once per invocation. */
export function createMailSettings({ store, clock }: { store: Store; clock: Clock }) {
  async function read(): Promise<MailSettings | undefined> {
    const value = await store.getSecret(KEY);
    if (value === undefined) return undefined;
    const { v: _, ...settings } = readOrThrow(stored, value, 'stored mail settings');
    return settings;
  }

  let known = lazily(read);

  async function save(settings: NewMailSettings): Promise<MailSettings> {
    const made = { ...settings, changedAt: clock.now() };
    await store.setSecret(KEY, { v: 1, ...made });
    known = async () => made;
    return made;
  }

  return { load: (): Promise<MailSettings | undefined> => known(), save };
}

export type MailSettingsStore = ReturnType<typeof createMailSettings>;

export type MailAddress = { readonly email: string; readonly name?: string };

const ADDRESS = /^[^\s@<>,;"]+@[^\s@<>,;"]+\.[^\s@<>,;".]+$/;
const NAMED = /^([^"<>,;\p{Cc}]{1,100}?)\s*<([^<>]+)>$/u;

/** Accepts `address` or `Name <address>`. */
export function parseMailAddress(written: string): MailAddress | undefined {
  const text = written.trim();
  const [, name, bracketed] = NAMED.exec(text) ?? [];
  const email = (bracketed ?? text).trim();
  if (!ADDRESS.test(email)) return undefined;
  return name === undefined ? { email } : { email, name: name.trim() };
}
