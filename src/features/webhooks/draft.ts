import * as z from 'zod/mini';
import {
  checkCount,
  checkEach,
  checkText,
  checkUnique,
  type DefinitionFaults,
  faultIf,
} from '../../base/shared/faults';
import { normalizeUnicode } from '../../base/shared/names';
import type { WebhookDraft } from './contract';

export const MAX_NAME_CHARS = 60;
const MAX_URL_CHARS = 1_000;
/** Matches a public DNS name, but not a wildcard or an IP address. */
const HOST = /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z][a-z0-9-]+$/;

export const webhookIdInput = z.object({
  id: z.string().check(z.regex(/^hook-[a-z0-9-]{1,40}$/, 'must name a webhook')),
});
const trimmed = z.string().check(z.trim());
export const draftInput = z.extend(webhookIdInput, {
  name: trimmed.check(z.overwrite<string>(normalizeUnicode)),
  url: trimmed,
  events: z.array(z.string()).check(z.maxLength(100)),
});

export const checkDraft = ({ name, url, events }: WebhookDraft, eventTypes: readonly string[]): DefinitionFaults => [
  ...checkText('name', name, MAX_NAME_CHARS),
  ...[...checkText('url', url, MAX_URL_CHARS), ...checkUrl(url)].slice(0, 1),
  ...checkCount('events', events, { min: 1, max: eventTypes.length, one: 'event', many: 'events' }),
  ...checkUnique('events', events),
  ...checkEach('events', events, (field, type) =>
    faultIf(!eventTypes.includes(type), field, 'must be an event of Baton'),
  ),
];

function checkUrl(text: string): DefinitionFaults {
  if (!/^https:\/\/\S+$/i.test(text) || !URL.canParse(text))
    return [{ field: 'url', problem: 'must be an address that starts with https://' }];
  const { hostname, port, username, password } = new URL(text);
  return [
    ...faultIf(!HOST.test(hostname), 'url', 'must have a host name such as hooks.example.com'),
    ...faultIf(port !== '', 'url', 'must not have a port'),
    ...faultIf(username + password !== '', 'url', 'must not have a user name or password'),
  ];
}
