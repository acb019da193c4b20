import { expect, it, onTestFinished } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { defaultWorld } from '../../../sandbox/world/world';
import { accepted, openStory, PEOPLE, RETURN_POLICY, step } from '../../support/story';

const ADDRESS = 'dev@unsubscribed.example';

it('asks an approver who has left the newsletter at SendGrid, before his silence approves a page', async () => {
  const people = defaultWorld.people.map((each) =>
    each.accountId === PEOPLE.dev.accountId ? { ...each, email: ADDRESS } : each,
  );
  const story = await openStory({ world: { ...defaultWorld, people } });
  onTestFinished(() => story.sandbox.close());
  const service = { provider: 'sendgrid', apiKey: SANDBOX_MAIL_KEY, from: 'baton@lighthouse.example' };
  accepted(await story.admin('mail/save', service));
  await story.define('Policy', [step(['dev'], { deadline: { dueInMinutes: 60, onExpiry: 'approve' } })]);

  await story.start('Policy', { place: RETURN_POLICY });

  const emails = story.sandbox.mail.all().filter(({ to }) => to.address === ADDRESS);
  expect(emails).toHaveLength(1);
  expect(JSON.stringify(emails)).not.toContain('sendgrid.example');
  await story.settle(66);
  expect((await story.approval('ada', RETURN_POLICY)).state).toBe('approved');
});
