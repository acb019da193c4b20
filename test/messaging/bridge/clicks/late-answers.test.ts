import { expect, it } from 'vitest';
import { TransientError, UnknownOutcomeError } from '../../../../src/base/shared/errors';
import { RESPONSE_URL } from '../../../support/slack-requests';
import { givenBridge, refused, type Setting, team, user } from '../given-bridge';

const BUTTON = { id: 'click-1', answerTo: { team, user, responseUrl: RESPONSE_URL } };
const FORM = { id: 'form-1', answerTo: { team, user, channel: 'D1' } };
const text = () => 'Too late.';

it('reports a refusal once, even if several relays deliver it', async () => {
  const { bridge, told, posts, drain } = givenBridge();
  const refuse = () => bridge.answers.refuse(BUTTON, { text });

  await Promise.all([refuse(), refuse()]);
  await refuse();
  await drain();

  expect([told, posts]).toEqual([['Too late.'], []]);
});

it.each([new TransientError('slack-429'), new UnknownOutcomeError('slack-503')])(
  'sends the person’s text back in a direct message, retrying after $name',
  async (postFails) => {
    const setting: Setting = { postFails };
    const { bridge, posts, drain, clock } = givenBridge(setting);
    await bridge.answers.refuse(FORM, { text, written: 'Ask <!channel>' });

    setting.postFails = undefined;
    clock.advance(30_000);
    await drain();

    expect(posts.map(({ message }) => message.text)).toEqual([
      expect.stringMatching(/Too late.*Ask &lt;!channel&gt;/s),
    ]);
  },
);

it('answers a form in a direct message if Slack refuses an ephemeral one', async () => {
  const { bridge, posts, drain } = givenBridge({ ephemeralFails: refused('user_not_in_channel') });

  await bridge.answers.confirm(FORM, () => 'You approved.');
  await bridge.answers.refuse(FORM, { text });
  await drain();

  expect(posts.map(({ message }) => message.text)).toEqual(['Too late.', 'You approved.']);
});
