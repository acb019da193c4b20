import { expect, it } from 'vitest';
import { asSentTo } from '../../../src/clients/slack/remedies';
import { adviceFor, lostEmailAdviceFor } from '../../../src/features/history/advice';
import { PAST_REASONS, REASONS } from '../../../src/features/history/reasons';
import { waitingCauseOf } from '../../../src/features/history/waiting-cause';
import { KINDS, type Notification } from '../../../src/messaging/core/model';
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

it.each(['cannot_dm_bot', 'user_disabled', 'user_not_found', 'user_not_visible', 'invalid_user_combination'])(
  'puts Slack’s refusal %s into words',
  (code) => {
    expect(PAST_REASONS.reason(asSentTo(BEN, code))).toMatch(/^Slack has no direct message with this person/);
  },
);

it('says who refused, and what to do, for a code of Slack that Baton doesn’t know', () => {
  expect(PAST_REASONS.reason('brand_new_code')).toMatch(/^Slack refused the message.+\(brand_new_code\).+Slack admin/);
});

const EMAILED: Partial<Notification> = { progress: { status: 'fallen-back', reason: 'no-slack-user' } };

it.each<[Partial<Notification>, RegExp]>([
  [{ ...EMAILED, asks: true }, /spam.+Remind.+bounce/],
  [{ progress: { status: 'sent' }, route: 'email', asks: true }, /spam.+Remind.+bounce/],
  [{ ...EMAILED, asks: false }, /^(?!.*Remind).+bounce/],
  [{ progress: { status: 'sent' } }, /^$/],
  [{ progress: { status: 'dead', reason: 'no-email' }, route: 'email' }, /^$/],
])('advises on an email that never came, for %j', (row, advice) => {
  expect(lostEmailAdviceFor(notification({ recipient: BEN, ...row }), { isApproval: true }) ?? '').toMatch(advice);
});

it.each(KINDS)('names a cause for a waiting %s', (kind) => {
  for (const attempts of [0, 1])
    expect(waitingCauseOf(notification({ kind, attempts, progress: { status: 'pending' } }))).toBeDefined();
  expect(waitingCauseOf(notification({ kind, progress: { status: 'sent' } }))).toBeUndefined();
});
