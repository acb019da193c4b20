import { describe, expect, it } from 'vitest';
import type { AttentionEntry, ConnectionView, NotificationView } from '../../src/app/contract';
import { type Findings, toItems } from '../../static/app/src/settings/health/attention-items';

const NOW = Date.UTC(2026, 2, 2);
const DAY_MS = 24 * 3_600_000;

const stuck: AttentionEntry = {
  approvalId: 'apr-1',
  definitionName: 'Release',
  subject: { key: 'OPS-1', title: 'Open the new bridge', url: 'https://lighthouse.example/browse/OPS-1' },
  step: 'Review',
  problem: 'This step has nobody to ask. An admin can add an approver.',
  since: NOW - DAY_MS,
};
const connection: ConnectionView = {
  teamId: 'T1',
  teamName: 'Lighthouse',
  name: 'Lighthouse',
  isDefault: true,
  installedAt: NOW,
  state: 'healthy',
};
const dead = (recipient: string | undefined, createdAt = NOW - DAY_MS): NotificationView => ({
  key: `row-${recipient}-${createdAt}`,
  createdAt,
  kind: 'request',
  surface: 'email',
  status: 'dead',
  attempts: 3,
  subject: 'OPS-1',
  approvalId: 'apr-1',
  recipient,
});
const HEALTHY: Findings = {
  stuck: [],
  slack: { connections: [connection], warnings: [] },
  mail: { configured: true, provider: 'resend', from: 'baton@lighthouse.example', changedAt: NOW - 89 * DAY_MS },
  api: { tokens: [] },
  dead: [],
};
const nameOf = (id: string) => id.toUpperCase();
const itemsOf = (findings: Findings) => toItems({ ...HEALTHY, ...findings }, NOW, nameOf);
const tokenFor = (days: number, isOrphaned = false): Findings => ({
  api: {
    tokens: [
      { id: '1', name: 'CI', scopes: [], createdAt: NOW, createdBy: 'ada', isOrphaned, expiresAt: NOW + days * DAY_MS },
    ],
  },
});
const warning = { about: 'Lighthouse', text: 'The Slack app was removed.', remedy: 'Authorize again.' };

describe('the attention list', () => {
  it('is empty when everything works or nothing was loaded', () => {
    expect(itemsOf({})).toEqual([]);
    expect(toItems({}, NOW, nameOf)).toEqual([]);
  });

  it.each([
    ['slack', 1],
    ['both', 1],
    ['email', 0],
  ] as const)('misses a workspace on a site that uses %s in %i rows', (usual, rows) => {
    expect(itemsOf({ slack: { connections: [], warnings: [] }, mechanism: { usual } })).toHaveLength(rows);
  });

  it('reports a former admin’s token until the token expires', () => {
    expect(itemsOf(tokenFor(100, true))).toMatchObject([{ title: expect.stringContaining('no longer an admin') }]);
    expect(itemsOf(tokenFor(-100, true))).toEqual([]);
  });

  it('lists undelivered messages and stuck approvals in red, before connections, mail, and secrets', () => {
    const items = itemsOf({
      stuck: [stuck],
      slack: { connections: [connection], warnings: [warning] },
      mail: { configured: false, neededBy: ['Supplier contract'] },
      ...tokenFor(14),
      dead: [dead('ben')],
    });

    expect(items.map(({ tone, title, link }) => [tone, title, Object.values(link ?? {})[0]])).toEqual([
      ['bad', '1 message didn’t arrive', 'history/messages/status=dead'],
      ['bad', 'OPS-1 Open the new bridge', stuck.subject.url],
      ['warning', 'Lighthouse', 'slack'],
      ['warning', 'Email service', 'slack'],
      ['warning', expect.stringContaining('The API token “CI” expires'), 'automation'],
    ]);
    expect(new Set(items.map(({ id }) => id)).size).toBe(items.length);
  });

  it.each<[string, Findings, string | undefined]>([
    ['reports a missing workspace', { slack: { connections: [], warnings: [] } }, 'No Slack workspace is connected.'],
    [
      'ignores a missing email service that no definition needs',
      { mail: { configured: false, neededBy: [] } },
      undefined,
    ],
    [
      'reports a missing email service that four definitions need',
      { mail: { configured: false, neededBy: ['A', 'B', 'C', 'D'] } },
      'are asked in “A”, “B”, “C” and 1 more. Only those who can’t decide in Slack need an email service.',
    ],
    [
      'reports an email service key that is 90 days old',
      { mail: { configured: true, provider: 'resend', from: 'x', changedAt: NOW - 90 * DAY_MS } },
      'Its key is older than 90 days.',
    ],
    ['reports an undelivered message', { dead: [dead('ben')] }, 'BEN missed a message about OPS-1'],
    [
      'names the people who missed messages',
      { dead: [dead('ben'), dead('ben', NOW - 1), dead('cleo')] },
      'BEN and CLEO missed messages',
    ],
    ['ignores an undelivered message from a week ago', { dead: [dead('ben', NOW - 7 * DAY_MS)] }, undefined],
    ['ignores a failed copy of a Slack message', { dead: [{ ...dead('ben'), isCopy: true }] }, undefined],
    ['ignores a message that is no longer needed', { dead: [{ ...dead('ben'), isOutdated: true }] }, undefined],
    ['ignores an undelivered message without a recipient', { dead: [dead(undefined)] }, undefined],
    [
      'announces the first deletion under the retention policy',
      { retention: { days: 30, startsAt: NOW + DAY_MS, hasBacklog: true } },
      'closed for 30 days',
    ],
    [
      'does not announce the first deletion on a site without old data',
      { retention: { days: 30, startsAt: NOW + DAY_MS } },
      undefined,
    ],
    ['reports a token that expires in 14 days', tokenFor(14), 'Create a new token'],
    ['ignores a token that expires in 15 days', tokenFor(15), undefined],
    [
      'reports names that match nothing in Jira',
      { names: [{ kind: 'routing', id: '1', name: 'SHOP', unmatched: [{ field: 'issuetype', name: 'Incident' }] }] },
      'Baton can’t find the type “Incident” in Jira.',
    ],
    [
      'reports routing rules that wait for an archived approval',
      { names: [{ kind: 'routing', id: '1', name: 'SHOP', unmatched: [], lostApprovals: [{ name: 'Purchase' }] }] },
      'The definition “Purchase” is archived',
    ],
    ['reports a stuck step', { stuck: [stuck] }, stuck.problem],
  ])('%s', (_what, findings, text) => {
    expect(itemsOf(findings).map((each) => each.text)).toEqual(
      text === undefined ? [] : [expect.stringContaining(text)],
    );
  });
});

it('shows one row for each cause of failed changes, whatever their age, unless they are dismissed', () => {
  const old = dead(undefined, NOW - 20 * DAY_MS);
  const rows: NotificationView[] = [
    { ...old, kind: 'effect', reason: 'Not allowed.' },
    { ...old, kind: 'state-property', reason: 'Not allowed.' },
    { ...old, kind: 'outcome-comment', reason: 'Refused.' },
    { ...old, kind: 'effect', reason: 'Gone.', isDismissed: true },
    { ...old, kind: 'webhook', reason: 'No answer.' },
  ];

  expect(toItems({ dead: rows }, NOW, nameOf)).toMatchObject([
    { title: '2 changes to work items or pages weren’t made', text: 'Not allowed.' },
    { title: '1 change to a work item or page wasn’t made', text: 'Refused.' },
  ]);
});

it('lists each label or property that wrongly shows a subject as approved, even if the failure is dismissed', () => {
  const row: NotificationView = { ...dead(undefined), kind: 'state-property', reason: 'Not allowed.' };
  const rows = [
    { ...row, wrongMark: 'the label “ok”' },
    { ...row, key: 'other', wrongMark: 'the value for searches', isDismissed: true },
  ];

  expect(toItems({ dead: rows }, NOW, nameOf)).toMatchObject([
    { title: 'OPS-1 may still be marked as approved', text: 'Baton couldn’t take back the label “ok”. Not allowed.' },
    { text: 'Baton couldn’t take back the value for searches. Not allowed.' },
  ]);
});

describe('one row for each cause', () => {
  const other = { ...stuck, approvalId: 'apr-2', subject: { ...stuck.subject, key: 'OPS-2' } };
  const lena = { accountId: '1:lena', name: 'Lena Vogt', status: 'deactivated' } as const;
  const left = { ...lena, approvals: 2, stuck: 1, definitions: 2, pools: 1, stopped: ['apr-1', 'def-1'] };
  const people = { inactive: [left], withoutSlack: [], isCut: false };

  it('lists a deactivated person once instead of each approval and definition that they block', () => {
    const names: Findings['names'] = [
      { kind: 'definition', id: 'def-1', name: 'A', unmatched: [], problem: 'No owner.' },
    ];
    const shutOut = [{ ...stuck, withoutAccess: [lena.accountId] }];

    expect(itemsOf({ people, names, shutOut, stuck: [stuck, other] })).toMatchObject([
      {
        title: 'Lena Vogt is deactivated',
        tone: 'bad',
        text: '1 approval is stuck.',
        link: { route: 'people/1%3Alena/replace', label: 'Replace Lena' },
      },
      { title: 'OPS-2 Open the new bridge' },
    ]);
  });

  it('says what names a deactivated person if nothing is stuck', () => {
    const [item] = itemsOf({ people: { ...people, inactive: [{ ...left, stuck: 0 }] } });

    expect(item?.tone).toBe('warning');
    expect(item?.text).toBe('2 open approvals, 2 definitions, and 1 pool name Lena.');
  });

  it('merges approvals that are stuck in the same step for the same reason', () => {
    const titles = itemsOf({ stuck: [stuck, other, other, { ...other, problem: 'A tie.' }] }).map(({ title }) => title);

    expect(titles).toEqual(['2 approvals are stuck', 'OPS-2 Open the new bridge']);
  });

  it('gives each approver without access one row', () => {
    const shutOut = [
      { ...stuck, withoutAccess: ['ben', 'cleo'] },
      { ...other, withoutAccess: ['ben'] },
    ];

    expect(itemsOf({ shutOut })).toMatchObject([
      { title: 'BEN has no access to 2 approvals that wait for them', link: { route: 'people/ben' } },
      { title: 'CLEO has no access to 1 approval that waits for them' },
    ]);
  });

  it('says why an email address has no access, and links to no person', () => {
    const [item] = itemsOf({ shutOut: [{ ...stuck, withoutAccess: ['mailto:pat@example.com'] }] });

    expect([item?.text, item?.link]).toEqual([expect.stringContaining('security level'), undefined]);
  });

  it('folds unconfirmed access into the row for the missing permission', () => {
    const shutOut: AttentionEntry[] = [
      { ...stuck, unconfirmed: [{ people: ['ben'], cause: 'users-hidden', remedy: 'Grant it.' }] },
    ];

    expect(itemsOf({ shutOut })).toMatchObject([{ text: 'BEN can’t decide in Slack.', remedy: 'Grant it.' }]);
    expect(itemsOf({ shutOut, missingPermissions: ['Browse'] })).toMatchObject([{ id: 'permission Browse' }]);
  });
});

it('lists the events that a webhook missed, although it works again', () => {
  const settings = { id: 'hook-1', name: 'Deploys', url: 'https://deploys.example', events: [], owner: 'ada' };
  const missed = { count: 1, isCut: false, reason: 'The receiver answered with status 422.' };
  const webhook = { ...settings, isPaused: false, waiting: { count: 0, isCut: false }, sentAt: NOW, missed };

  expect(toItems({ ...HEALTHY, webhooks: [webhook] }, NOW, String)).toMatchObject([
    {
      title: 'The webhook Deploys didn’t get 1 event',
      text: missed.reason,
      link: { route: expect.stringContaining('status=dead') },
    },
  ]);
});
