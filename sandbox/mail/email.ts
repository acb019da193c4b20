import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';
import type { AccountTrouble } from './mailbox';

export type Address = { address: string; name?: string };
export type Email = {
  to: readonly Address[];
  from: Address;
  subject: string;
  text?: string;
  html?: string;
  headers?: Readonly<Record<string, string>>;
};

export type MailRequest = { headers: Headers; text: string };
export type MailResponse = { status: number; body?: unknown; headers?: Record<string, string> };

export type ServiceDeps = {
  /** Delivers the email and returns its message ID. */
  deliver(email: Email): string;
  clock: SandboxClock;
  documents: Documents;
  key: string;
  trouble(): AccountTrouble | undefined;
};

/** Each service has a domain for tests, whose email it accepts and discards. */
export const isSink = (address: string): boolean =>
  /@(blackhole\.postmarkapp\.com|sink\.sendgrid\.net|resend\.dev)$/.test(address);

/** No service has verified this domain for sending. */
export const isUnverified = ({ address }: Address): boolean => address.endsWith('@unverified.example');

const ADDRESS = /^[^\s@<>,;]+@[^\s@<>,;]+\.[^\s@<>,;.]+$/;
const WITH_NAME = /^\s*"?([^"<>]*?)"?\s*<([^<>]+)>\s*$/;

/** Parses `ada@shop.example` or `Ada Brook <ada@shop.example>`. */
export function parseAddress(text: string): Address | undefined {
  const [, name = '', bracketed] = WITH_NAME.exec(text) ?? [];
  const address = (bracketed ?? text).trim();
  if (!ADDRESS.test(address)) return undefined;
  return name === '' ? { address } : { address, name };
}

/** Returns undefined if any address is invalid. */
export function parseAddresses(text: readonly string[]): Address[] | undefined {
  const parsed = text.map(parseAddress);
  const found = parsed.filter((address) => address !== undefined);
  return found.length === text.length ? found : undefined;
}

/** Returns the token from an `Authorization: Bearer …` header. */
export function bearerOf(headers: Headers): string | undefined {
  return /^Bearer\s+(\S+)\s*$/i.exec(headers.get('authorization') ?? '')?.[1];
}
