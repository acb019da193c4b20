import { describe, expect, it } from 'vitest';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../../src/base/shared/errors';
import { document } from '../../../../src/clients/atlassian/adf';
import type { Jira } from '../../../../src/clients/atlassian/jira/jira';
import { BEN } from '../../../support/builders';
import { jiraAnswering, jiraOverTwin } from '../../../support/jira-twin';

const MAIL = { subject: 'Approval requested', text: 'Please decide.', html: '<p>Please decide.</p>' };

/** Calls that can be repeated safely. */
const REPEATABLE: readonly [name: string, ask: (jira: Jira) => Promise<unknown>][] = [
  ['addComment', (jira) => jira.addComment('10001', document(), 'marker-1')],
  ['hasComment', (jira) => jira.hasComment('10001', 'marker-1')],
  ['setProperty', (jira) => jira.setProperty('10001', 'baton-approval', {})],
  ['profiles', (jira) => jira.fetchProfiles([BEN])],
  ['siteUrl', (jira) => jira.fetchSiteUrl()],
  ['transitions', (jira) => jira.fetchTransitions('10001')],
  ['transition', (jira) => jira.transition('10001', '21')],
  ['fetchEditableFields', (jira) => jira.fetchEditableFields('10001')],
  ['setField', (jira) => jira.setField('10001', 'summary', 'New')],
  ['addLabel', (jira) => jira.addLabel('10001', 'approved')],
  ['fields', (jira) => jira.fetchFields()],
  ['findGroups', (jira) => jira.findGroups('')],
];

describe('a failed request', () => {
  it.each(REPEATABLE)(
    'in %s() throws a transient error for 409, 429 and 5xx, and a permanent one otherwise',
    async (_name, ask) => {
      const errorOf = (status: number) =>
        ask(jiraAnswering({ status, body: {} }).jira).catch((error: unknown) => error);

      const passing = await Promise.all([409, 429, 500, 502, 503].map(errorOf));
      const lasting = await Promise.all([400, 401, 403, 404, 413].map(errorOf));

      expect(passing.every((error) => error instanceof TransientError)).toBe(true);
      expect(lasting.every((error) => error instanceof PermanentError)).toBe(true);
      expect(lasting).toMatchObject([400, 401, 403, 404, 413].map((status) => ({ code: `jira-${status}` })));
    },
  );

  it.each([
    [400, 'The calling app is not approved to use this API.'],
    [403, ''],
    [503, 'This API is not currently enabled.'],
  ])('in emails() returns undefined if Jira denies access to the email API with status %s', async (status, message) => {
    const { jira } = jiraAnswering({ status, body: { errorMessages: [message] } });

    expect(await jira.fetchEmails([BEN])).toBeUndefined();
  });

  it.each([429, 500, 503])('in emails() throws a transient error for status %s', async (status) => {
    await expect(jiraAnswering({ status, body: '' }).jira.fetchEmails([BEN])).rejects.toThrow(TransientError);
  });

  it.each([
    [429, TransientError],
    [500, UnknownOutcomeError],
    [503, UnknownOutcomeError],
    [403, PermanentError],
  ])('in notify() has an unknown outcome only for a server error (status %s)', async (status, kind) => {
    const { jira } = jiraAnswering({ status, retryAfterSeconds: 7, body: {} });

    await expect(jira.notify('10001', BEN, MAIL)).rejects.toThrow(kind);
  });

  it.each(['fetchWorkItemAsApp', 'fetchGroupMembers'] as const)(
    'in %s() returns nothing for a missing resource',
    async (name) => {
      const { jira } = jiraAnswering({ status: 404, body: {} });
      const asked = {
        fetchWorkItemAsApp: () => jira.fetchWorkItemAsApp('1'),
        fetchGroupMembers: () => jira.fetchGroupMembers('g', 10),
      };

      expect(await asked[name]()).toEqual({ fetchWorkItemAsApp: undefined, fetchGroupMembers: [] }[name]);
    },
  );

  it.each([
    ['the time that Jira requests', 7, 7_000],
    ['half a minute by default', undefined, 30_000],
  ])('is retried after %s', async (_what, retryAfterSeconds, retryAfterMs) => {
    const asked = retryAfterSeconds === undefined ? {} : { retryAfterSeconds };
    const { jira } = jiraAnswering({ status: 429, body: {}, ...asked });

    await expect(jira.fetchProfiles([BEN])).rejects.toMatchObject({ retryAfterMs });
  });
});

it('reads 404 from a search for spaces as an empty list', async () => {
  const { jira, twin } = jiraOverTwin();
  twin.setSiteStrictness({ refusesEmptyProjectSearch: true });

  const found = await Promise.all([
    jira.fetchProjectsById(['99999']),
    jira.fetchProjectsByKey(['NONE']),
    jira.findProjects('none'),
    jira.listProjects('asApp', { limit: 5, text: 'none' }),
  ]);

  expect(found).toEqual([[], [], [], []]);
});
