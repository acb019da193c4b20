export type MailView =
  /** `neededBy` lists the definitions with steps for people who can only be reached by email. */
  | { configured: false; neededBy?: readonly string[] }
  | { configured: true; provider: MailProvider; from: string; changedAt: number };

export type MailProvider = 'postmark' | 'sendgrid' | 'sendgrid-eu' | 'resend';
