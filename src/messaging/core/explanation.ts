import { PermanentError } from '../../base/shared/errors';
import type { Notification } from './model';

const MAX_CHARS = 300;
/** Limits how much of a huge response is processed. */
const READ_CHARS = 2_000;
const ADDRESS = /[^\s@<>'"(),;:]+@[^\s@<>'"(),;:]+\.\p{L}{2,}/gu;

/** The service's own message as one short line. Email addresses are removed, because erasure couldn't find them. */
export function explanationOf(error: unknown): string | undefined {
  if (!(error instanceof PermanentError) || error.explanation === undefined) return undefined;
  const line = error.explanation
    .slice(0, READ_CHARS)
    .replace(/[\p{Cf}\p{Cs}]/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(ADDRESS, '[address]');
  const characters = [...line.trim()];
  return (
    (characters.length > MAX_CHARS ? [...characters.slice(0, MAX_CHARS - 1), '…'] : characters).join('') || undefined
  );
}

/** Slack's codes are single words. Every other reason for a failure has a hyphen. */
export const isSlackCode = (reason: string): boolean => /^\w+$/.test(reason);

/** Quotes the service that refused a notification. Show it only to people who can open the subject. */
export function quoteRefusal({
  reason,
  explanation,
}: { reason: string } & Pick<Notification, 'explanation'>): string | undefined {
  if (explanation === undefined) return undefined;
  if (isSlackCode(reason)) return `Slack said: “${explanation}”`;
  if (reason.startsWith('jira-')) return `Jira said: “${explanation}”`;
  return `${reason.startsWith('confluence-') ? 'Confluence' : 'The service'} said: “${explanation}”`;
}
