import { expect, it } from 'vitest';
import type { ProductResponse } from '../../../src/base/ports';
import { quotaSignalOf } from '../../../src/clients/atlassian/quota-headers';

const at = (time: string) => Date.parse(`2026-10-12T${time}Z`);
const NOW = at('10:10:00.400');
const QUOTA = { 'ratelimit-reason': 'jira-quota-global-based' };
const POLICY = '"burst";q=100;w=1, "global-app-quota";q=65000;w=3600';

type Limits = ProductResponse['limits'];
const signalOf = (status: number, limits: Limits, retryAfterSeconds?: number, now = NOW) =>
  quotaSignalOf({ status, limits, retryAfterSeconds, body: {} }, now);

it.each<[string, Limits, number | undefined, string]>([
  ['a wait that was rounded up', QUOTA, 3_001, '11:00'],
  ['Confluence’s short name for the shared quota', { 'ratelimit-reason': 'conf-global-based' }, 600, '10:20'],
  ['Confluence’s short name for a tenant quota', { 'ratelimit-reason': 'conf-tenant-based' }, 600, '10:20'],
  ['a tenant quota in Confluence', { 'ratelimit-reason': 'confluence-quota-tenant-based' }, 600, '10:20'],
  ['only a reset time', { ...QUOTA, 'x-ratelimit-reset': '2026-10-12T10:30Z' }, undefined, '10:30'],
  ['a reset after the wait', { ...QUOTA, 'x-ratelimit-reset': '2026-10-12T11:00:00Z' }, 5, '11:00'],
  [
    'no reason, but no points left',
    { ratelimit: '"burst";r=9;t=1, "global-app-quota";r=0;t=1200' },
    undefined,
    '10:30',
  ],
  ['no time', QUOTA, undefined, '11:00'],
  ['a wait of zero', QUOTA, 0, '10:11'],
  ['a negative wait and an unreadable reset', { ...QUOTA, 'x-ratelimit-reset': 'soon' }, -5, '11:00'],
  ['a wait of a day and a past reset', { ...QUOTA, 'x-ratelimit-reset': '2026-10-12T10:00Z' }, 86_400, '11:00'],
])('pauses after a refusal with %s', (_what, limits, retryAfterSeconds, until) => {
  expect(signalOf(429, limits, retryAfterSeconds)).toEqual({ level: 'empty', until: at(until) });
});

it('pauses only briefly if a refusal at the start of an hour gives no retry time', () => {
  expect(signalOf(429, QUOTA, undefined, at('11:00:01'))).toEqual({ level: 'empty', until: at('11:01') });
});

it.each<[string, Limits]>([
  ['NearLimit', { 'x-ratelimit-nearlimit': 'true' }],
  ['RateLimit', { ratelimit: '"global-app-quota";r=11000;t=3000', 'ratelimit-policy': POLICY }],
  ['Beta-RateLimit', { 'beta-ratelimit': '"global-app-quota";r=0;t=3000' }],
])('recognizes a low quota by %s', (_header, limits) => {
  expect(signalOf(200, limits)).toEqual({ level: 'low', until: at('11:00') });
});

it.each<[string, number, Limits]>([
  ['a burst refusal', 429, { 'ratelimit-reason': 'jira-burst-based', 'x-ratelimit-nearlimit': 'true' }],
  ['a refused write to one work item', 429, { 'ratelimit-reason': 'jira-per-issue-on-write' }],
  ['a refusal without headers', 429, undefined],
  ['a quota without remaining points stated', 200, { ratelimit: '"global-app-quota";t=3000' }],
  ['a half-used quota', 200, { ratelimit: '"global-app-quota";r=30000;t=3000', 'ratelimit-policy': POLICY }],
  ['an empty burst bucket', 200, { ratelimit: '"jira-burst-based";r=0;t=1' }],
])('ignores %s', (_what, status, limits) => {
  expect(signalOf(status, limits, 30)).toBeUndefined();
});
