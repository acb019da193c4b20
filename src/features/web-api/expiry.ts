import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS, SKIP_CACHE } from '../../base/shared/durations';
import { dayAndTime } from '../../base/time/instant';
import type { Alert } from '../../messaging/delivery/failures/alerts';
import { resolveReaderZone } from '../../messaging/delivery/reader-zone';
import type { Services } from '../module';
import { type ApiToken, type ApiTokens, isStopped, labelOf } from './tokens';

/** Health names a token from the same day on. */
const MAX_NOTICE_MS = 14 * DAY_MS;
/** The job runs daily, so it could miss a shorter time. */
const MIN_NOTICE_MS = 2 * DAY_MS;

const WHY_CREATOR = 'Baton sent this email because you created this token.';

/** Warns once of each token that expires soon. A warning that reaches no one is tried again at the next run. */
export async function warnOfExpiringTokens(services: Services, tokens: ApiTokens): Promise<void> {
  const now = services.clock.now();
  for (const token of await tokens.list()) {
    // Stored after sending, because a repeated warning is better than none.
    if (isWarningDue(token, now) && (await sendWarning(services, token))) await tokens.markWarned(token.id);
  }
}

/** A short-lived token is announced halfway through its life, and not right after it was created. */
export function isWarningDue(token: ApiToken, now: Instant): boolean {
  const { createdAt, expiresAt, warnedAt } = token;
  if (warnedAt !== undefined || now >= expiresAt) return false;
  const halfLifeMs = (expiresAt - createdAt) / 2;
  return expiresAt - now <= Math.min(MAX_NOTICE_MS, Math.max(MIN_NOTICE_MS, halfLifeMs));
}

/** Tells the creator, or else the contacts. Returns whether the warning reached anyone. */
async function sendWarning(services: Services, token: ApiToken): Promise<boolean> {
  const { profiles, workspaceMaintenance } = services;
  const { createdBy } = token;

  async function warn(reader: AccountId): Promise<boolean> {
    const alert = expiryAlert(token, reader, await resolveReaderZone(services, reader, 'find'));
    return workspaceMaintenance.sendAlert(reader, alert);
  }

  const isCreatorActive = (await profiles.fetchActiveStatus([createdBy], SKIP_CACHE)).get(createdBy) === true;
  if (isCreatorActive && !isStopped(token) && (await warn(createdBy))) return true;

  const contacts = (await workspaceMaintenance.fetchAlertReaders()).filter((contact) => contact !== createdBy);
  const hasArrived = (await Promise.all(contacts.map(warn))).includes(true);
  if (!hasArrived) services.log.warn('alert-not-sent', { error: 'no-way' });
  return hasArrived;
}

function expiryAlert({ id, name, expiresAt, createdBy }: ApiToken, reader: AccountId, timeZone?: string): Alert {
  const expiry = `The ${labelOf(name)} expires on ${dayAndTime(expiresAt, timeZone)}`;
  return {
    key: `expiry-${id}`,
    subject: `Baton: ${expiry}`,
    text: `${expiry}. Create a new token for the scripts that use it: open Baton’s settings in Jira, and go to API and webhooks.`,
    why: reader === createdBy ? WHY_CREATOR : undefined,
  };
}
