import { afterEach, beforeEach, expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const change: Story['admin'] = (call, payload) => {
  story.sandbox.clock.advance(1_000);
  return story.admin(call, payload);
};

/** Ada's changes, newest first. */
async function logOf(about: RegExp): Promise<readonly unknown[]> {
  await story.settle(1);
  return accepted(await story.admin('settings/history'))
    .rows.filter(({ by, what }) => by === PEOPLE.ada.accountId && about.test(what))
    .map(({ what, before, after }) => [what, before, after]);
}

it('logs each changed field of a definition, and logs when the definition is archived', async () => {
  const id = await story.define('Launch', [step(['ben'])]);
  await change('definitions/save', { id, definition: { name: 'Launch', steps: [step(['cleo'])] } });
  await change('definitions/archive', { id, archived: true });

  expect(await logOf(/Launch/)).toEqual([
    ['Definition Launch', 'version 2', 'version 3'],
    ['Definition Launch', 'active', 'archived'],
    ['Definition Launch', 'version 1', 'version 2'],
    [
      'Definition Launch: Step “Review”: Approvers',
      [{ person: PEOPLE.ben.accountId }],
      [{ person: PEOPLE.cleo.accountId }],
    ],
    ['Definition Launch', undefined, 'created'],
  ]);
});

it('logs changes to tokens, mail settings and retention, without any secrets', async () => {
  await change('mail/save', { provider: 'sendgrid-eu', apiKey: SANDBOX_MAIL_KEY, from: 'old@example.com' });
  await change('mail/save', { provider: 'sendgrid-eu', apiKey: `${SANDBOX_MAIL_KEY}-eu`, from: 'new@example.com' });
  const { id } = accepted(await change('api/add-token', { name: 'CI', scopes: ['approvals:read'], days: 30 }));
  await change('api/remove-token', { id });
  await change('retention/save', { days: 90 });

  expect((await logOf(/./)).slice(0, 5)).toEqual([
    ['Retention of notifications', '30 days', '90 days'],
    ['API token “CI”', 'active', 'revoked'],
    ['API token “CI”', undefined, expect.stringContaining('created with approvals:read')],
    ['Sender of emails', 'old@example.com', 'new@example.com'],
    ['API key of the email service', undefined, 'replaced'],
  ]);
  expect(JSON.stringify(story.stored('audit'))).not.toMatch(new RegExp(`${SANDBOX_MAIL_KEY}|baton_`));
});
