import { expect, it } from 'vitest';
import { adviceFor } from '../../../src/features/history/advice';
import { PAST_REASONS, REASONS } from '../../../src/features/history/reasons';
import { BEN, notification } from '../../support/builders';

it.each([
  ['is_archived', /^The channel was archived at the time\.$/],
  ['is_inactive', /^The channel was archived at the time\.$/],
  ['not_in_channel', /^Baton wasn’t in the channel at the time\. If that is still so, invite/],
  ['channel_not_found', /^Baton couldn’t find the channel at the time\./],
  ['channel-not-confirmed', /^No admin had confirmed/],
  ['no-channel', /^No channel was chosen at the time\./],
  ['restricted_action', /^Slack refused the message at the time\. If it still does: Choose another channel/],
  ['missing_scope', /^Slack refused the message at the time\. If it still does: Update/],
  ['token_revoked', /^Slack wasn’t connected at the time\.$/],
  ['disconnected:Acme', /^Baton was disconnected from Acme, .* If it still is,/],
  ['mail-key-refused', /^The email service didn’t accept its key at the time\./],
  ['no-mail-api', /had none at the time\./],
  ['needs-mail-api', /had no email service at the time\./],
])('words the past failure %s so that it stays true after a repair', (code, text) => {
  expect(PAST_REASONS.reason(code)).toMatch(text);
});

it.each([
  'token_revoked',
  'invalid_auth',
  'missing_scope',
  'not-connected',
  'workspace-not-connected',
  'disconnected:Acme',
])('names the button “Authorize again” as the repair of %s', (code) => {
  expect(REASONS.reason(code)).toContain('“Authorize again”');
});

it('advises an invitation if Slack can’t find a channel, but not for a direct message', () => {
  const row = notification({ progress: { status: 'dead', reason: 'channel_not_found' } });

  expect(adviceFor({ ...row, recipient: undefined })).toMatch(
    /^If the channel still exists, invite .+ there with \/invite/,
  );
  expect(adviceFor({ ...row, recipient: BEN })).toBeUndefined();
});
