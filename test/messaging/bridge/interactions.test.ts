import { describe, expect, it } from 'vitest';
import { button, clickPayload, formOf, NOW, signed } from '../../support/slack-requests';
import { connected, givenBridge } from './given-bridge';

describe('an unknown interaction', () => {
  it.each([
    ['an unknown modal', { ...clickPayload(), type: 'view_submission' }],
    ['a closed modal', { ...clickPayload(), type: 'view_closed' }],
    ['a shortcut', { type: 'shortcut', callback_id: 'a' }],
    ['an unknown payload type', { type: 'something_of_2027' }],
    ['a link to Jira', clickPayload({ actions: [button({ action_id: 'open', value: undefined })] })],
    ['an unknown button', clickPayload({ actions: [button({ action_id: 'other' })] })],
    ['an unknown form button', clickPayload({ actions: [button({ action_id: 'open-form' })] })],
    [
      'a link in a modal',
      clickPayload({ container: { type: 'view', view_id: 'V1' }, view: { id: 'V1', type: 'modal' } }),
    ],
  ])('is acknowledged and ignored if it comes from %s', async (_what, payload) => {
    const { send, did } = givenBridge();

    expect(await send(payload)).toEqual({ status: 200, body: '' });
    expect(did).toEqual(['secret']);
  });

  it('is logged with its type only', async () => {
    const { send, log } = givenBridge();

    await send({ type: 'view_submission', view: { state: 'a secret comment' } });

    expect(log.lines).toEqual([{ level: 'info', event: 'slack-payload-ignored', fields: { type: 'view_submission' } }]);
  });
});

it('accepts a replaced signing secret until it expires', async () => {
  const old = (validUntil: number) =>
    givenBridge({ secrets: { ...connected, signingSecrets: [{ secret: 'old', since: NOW, validUntil }] } });
  const request = signed(formOf({ type: 'something_of_2027' }), { secret: 'old' });

  expect(await old(NOW + 1).bridge.interactions(request)).toMatchObject({ status: 200 });
  expect(await old(NOW).bridge.interactions(request)).toMatchObject({ status: 401 });
});

it.each([
  ['handles a recent click inline', 999, ['decide']],
  ['stores and queues a click after a slow cold start', 2_500, ['decide', 'enqueue command']],
])('%s', async (_what, lateMs, done) => {
  const { bridge, did } = givenBridge();

  await bridge.interactions(signed(formOf(clickPayload()), { at: NOW - lateMs }));

  expect(did.filter((each) => each === 'decide' || each.startsWith('enqueue'))).toEqual(done);
});
