import { expect, it } from 'vitest';
import type { ProductResponse } from '../../../../src/base/ports';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../../src/base/shared/errors';
import { createJira } from '../../../../src/clients/atlassian/jira/jira';
import type { MailToSend } from '../../../../src/clients/mail/mail-api';
import type { Notification } from '../../../../src/messaging/core/model';
import { createEmailSurface } from '../../../../src/messaging/delivery/sending/email-surface';
import type { DeliveryContext } from '../../../../src/messaging/delivery/sending/surfaces';
import type { Subject } from '../../../../src/site/subjects/core/model';
import { BEN, EVE, externalStep, notification, page, RITA, userStep, workItem } from '../../../support/builders';
import { jiraAnswering } from '../../../support/jira-twin';
import { peopleOf, startedApproval } from '../../../support/running-approvals';
import { snapshotWithTexts } from '../messenger';

const rowOf = (more: Partial<Notification> = {}): Notification =>
  notification({ recipient: BEN, round: 0, asks: true, ...more });

const contextOf = (subject: Subject = workItem(), row: Partial<Notification> = {}): DeliveryContext => ({
  snapshot: snapshotWithTexts(
    startedApproval([userStep([BEN]), externalStep(['eve@partner.example'], { together: true })], { subject }).next,
  ),
  row: rowOf(row),
  people: peopleOf([RITA, BEN]),
});

function given(response: ProductResponse = { status: 204, body: undefined }, configured = true) {
  const { jira, requests } = jiraAnswering(response);
  const sent: MailToSend[] = [];
  const mentions: unknown[][] = [];
  const email = createEmailSurface({
    confluence: { fetchLicense: async () => 'member' },
    jira,
    mail: {
      isConfigured: async () => configured,
      async send(mail) {
        sent.push(mail);
      },
    },
    subjects: {
      mentionOnce: async () => true,
      async mention(...said) {
        mentions.push(said);
      },
    },
  });
  return { email, requests, sent, mentions };
}

const outcomeOf = (call: Promise<unknown>) =>
  call.then(
    () => 'sent',
    (error: unknown) => error,
  );

it('sends an email about a work item through Jira', async () => {
  const { email, requests, sent } = given();

  await email(contextOf());

  expect(sent).toEqual([]);
  expect(requests).toMatchObject([
    {
      path: ['rest', 'api', '3', 'issue', '10001', 'notify'],
      body: {
        subject: 'Approval requested: OPS-1 Open the new bridge',
        to: { users: [{ accountId: BEN }], watchers: false },
      },
    },
  ]);
});

it('fails for people who can’t open the work item, because Jira would send them nothing', async () => {
  const { email, requests } = given();

  await expect(email(contextOf(workItem(), { hidden: true }))).rejects.toThrow('reader-without-access');
  expect(requests).toEqual([]);
});

it.each([
  ['work item', workItem()],
  ['page', page()],
])('emails an external approver a personal link for a %s', async (_what, subject) => {
  const { email, requests, sent } = given();
  const context = contextOf(subject, { recipient: EVE, step: 1 });

  await email(context);

  const { key } = context.row;
  expect(sent).toMatchObject([{ to: 'eve@partner.example', idempotencyKey: key }]);
  expect(sent[0]?.text).toContain(`https://hook.example/page?t=${key}-${EVE}`);
  expect(requests).toEqual([]);
});

it('fails for an external approver if no mail service is set up', async () => {
  const { email } = given(undefined, false);

  expect(await outcomeOf(email(contextOf(page(), { recipient: EVE, step: 1 })))).toMatchObject({ code: 'no-mail-api' });
});

it('sends an email about a page through the mail service', async () => {
  const body = [{ accountId: BEN, email: 'ben@lighthouse.example' }];
  const { email, sent, mentions } = given({ status: 200, body });

  await email(contextOf(page()));

  expect(sent).toMatchObject([{ to: 'ben@lighthouse.example', subject: 'Approval requested: Travel policy' }]);
  expect(sent[0]?.text).toContain('https://lighthouse.example/wiki/spaces/HR/pages/20001');
  expect(mentions).toEqual([]);
});

it('fails for a page if the recipient’s address is unknown', async () => {
  const { email } = given({ status: 200, body: [] });

  expect(await outcomeOf(email(contextOf(page())))).toMatchObject({ code: 'no-email' });
});

it.each([
  ['first', 1, false],
  ['second', 2, true],
])(
  'mentions the recipient on the page if no mail service is set up (%s attempt)',
  async (_which, attempts, mayExist) => {
    const { email, mentions } = given(undefined, false);
    const context = contextOf(page(), { attempts });

    await email(context);

    expect(mentions).toEqual([
      [
        page(),
        BEN,
        expect.stringContaining('rita needs your approval'),
        { record: 'apr-1', marker: context.row.key, mayExist },
      ],
    ]);
  },
);

it.each<[string, ProductResponse, new (code: string) => Error]>([
  ['can be retried after a 429 with Retry-After', { status: 429, retryAfterSeconds: 7, body: {} }, TransientError],
  ['can be retried after a 429 without Retry-After', { status: 429, body: {} }, TransientError],
  ['has an unknown outcome after a 500', { status: 500, body: {} }, UnknownOutcomeError],
  [
    'has an unknown outcome after a 503 with Retry-After',
    { status: 503, retryAfterSeconds: 7, body: {} },
    UnknownOutcomeError,
  ],
  ['fails permanently after a 403', { status: 403, body: {} }, PermanentError],
  ['fails permanently after a 404', { status: 404, body: {} }, PermanentError],
])('%s', async (_claim, response, kind) => {
  const { email } = given(response);

  expect(await outcomeOf(email(contextOf()))).toBeInstanceOf(kind);
});

it.each([
  ['the site has no email service', false],
  ['Jira doesn’t share the address', true],
])('names outgoing mail after a 403 if %s', async (_what, isConfigured) => {
  const { email } = given({ status: 403, body: {} }, isConfigured);

  expect(await outcomeOf(email(contextOf()))).toMatchObject({ code: 'jira-mail-off' });
});

it.each([400, 404])('doesn’t turn to the email service after a %i', async (status) => {
  const { email, requests } = given({ status, body: {} });

  expect(await outcomeOf(email(contextOf()))).toMatchObject({ code: `jira-${status}` });
  expect(requests).toHaveLength(1);
});

it('has an unknown outcome if Jira does not respond', async () => {
  const silent = () => Promise.reject(new TransientError('jira POST was not answered'));
  const jira = createJira({ asApp: silent, asUser: silent });
  const mail = { isConfigured: async () => false, send: async () => {} };
  const email = createEmailSurface({
    confluence: { fetchLicense: async () => 'member' },
    jira,
    mail,
    subjects: { mention: async () => {}, mentionOnce: async () => true },
  });

  expect(await outcomeOf(email(contextOf()))).toBeInstanceOf(UnknownOutcomeError);
});

it('fails for a row without a recipient', async () => {
  const { email, requests } = given();
  const { recipient: _, ...row } = rowOf();

  expect(await outcomeOf(email({ ...contextOf(), row }))).toBeInstanceOf(TypeError);
  expect(requests).toEqual([]);
});
