import { expect, it } from 'vitest';
import { type HealthFacts, toVerdict } from '../../static/app/src/settings/health/verdict';
import { healthTexts } from '../../static/app/src/texts/health';

const jira = { product: 'jira', state: 'working', delayed: [] } as const;
const slack = { service: 'slack', state: 'working' } as const;
const GOOD: HealthFacts = {
  services: [slack],
  products: [jira],
  checks: [],
  hasWorkspaces: true,
  isPaused: false,
  lacksLicense: false,
};
const PARTLY = 'Baton is only partly working';
const outage = { title: 'Slack hasn’t been reachable', since: 0, remedy: '' };

it.each<[string, Partial<HealthFacts>, string, string]>([
  ['a good day', {}, 'Baton is working', 'Slack, Jira'],
  [
    'a site without Slack',
    { services: [{ ...slack, state: 'not-set-up' }], hasWorkspaces: false },
    'Baton is working',
    'Slack: not connected, Jira',
  ],
  ['a revoked workspace', { services: [{ ...slack, state: 'not-set-up' }] }, PARTLY, 'Slack: disconnected, Jira'],
  [
    'a failed check',
    { checks: [{ id: 'jira-events', title: '', status: 'failed', effect: '', remedy: '' }] },
    PARTLY,
    'Slack, Jira: check failed',
  ],
  [
    'delayed work',
    { products: [{ ...jira, delayed: [{ kind: 'routing', count: 1, since: 0, isCut: false }] }] },
    PARTLY,
    'Slack, Jira: delayed',
  ],
  ['a pause', { isPaused: true, failure: 'Try again after 11:00.' }, 'Baton is paused', 'Slack, Jira: paused'],
  ['a missing license', { lacksLicense: true }, 'Baton has no active license', 'Slack, Jira'],
  [
    'a missing license during an outage',
    { lacksLicense: true, services: [{ ...slack, state: 'down', outage }] },
    'Baton has no active license',
    'Slack: not working, Jira',
  ],
  ['a failed read', { failure: 'Try again.' }, 'Baton couldn’t check everything', 'Slack, Jira'],
  [
    'two outages',
    { services: [{ ...slack, state: 'down', outage }], products: [{ ...jira, state: 'down' }] },
    'Jira isn’t responding',
    'Slack: not working, Jira: no answer',
  ],
])('sums up %s', (_, facts, ...expected) => {
  const { title, badges } = toVerdict({ ...GOOD, ...facts });

  expect([title, badges.map(({ label }) => label).join(', ')]).toEqual(expected);
});

it('leaves out the number of delivered messages if counting stopped before the first one', () => {
  expect(healthTexts.verdict.delivered(0, true)).toBe('');
});
