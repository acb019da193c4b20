import { describe, expect, it } from 'vitest';
import { APP_COMMAND } from '../../../../src/base/app-names';
import { digestText } from '../../../../src/messaging/bridge/home/digest';
import type { Digest } from '../../../../src/messaging/core/digest/digest';
import type { Preferences } from '../../../../src/messaging/core/quiet';
import { BEN } from '../../../support/builders';
import { NOW } from '../../../support/slack-requests';
import { entered, givenBridge, member } from '../given-bridge';
import { checkedView, textsOf } from '../view-limits';

const ZONE = 'Europe/Berlin';
const plan = { at: '08:00', days: [1, 2, 3, 4, 5] };
const planned: Digest = { status: 'planned', plan, nextAt: NOW + 1_000 };
const digest = (wanted: string, at: string | null, ...days: string[]) => ({
  'digest-wanted': { 'digest-wanted': entered.option(wanted) },
  'digest-at': { 'digest-at': entered.time(at) },
  'digest-days': { 'digest-days': entered.options(...days) },
});

describe('the digest form', () => {
  it('opens immediately with defaults', async () => {
    const { pressAtHome, did, shown } = givenBridge();

    await pressAtHome('digest', 'digest');

    expect(did.slice(0, 2)).toEqual(['secret', 'open view']);
    expect(shown.flatMap(checkedView)).toEqual([]);
    expect(JSON.stringify(shown)).toContain('"initial_time":"08:00"');
    expect(JSON.stringify(shown)).toMatch(/"initial_option":\{[^}]*\{[^}]*"No"/);
  });

  it('shows the current plan', async () => {
    const { pressAtHome, shown } = givenBridge({
      preferences: { timeZone: ZONE, digest: { ...planned, plan: { at: '17:15', days: [6] } } },
    });

    await pressAtHome('digest', 'digest');

    expect(shown.flatMap(checkedView)).toEqual([]);
    expect(JSON.stringify(shown)).toContain('"initial_time":"17:15"');
    expect(JSON.stringify(shown)).toMatch(/"initial_options":\[\{[^\]]*"Saturday"[^\]]*\]/);
    expect(JSON.stringify(shown)).toMatch(/"initial_option":\{[^}]*\{[^}]*"Yes, once a day"/);
  });

  it('is saved with the person’s Slack time zone and shown in App Home', async () => {
    const { submit, saved, drain, homes } = givenBridge();

    expect(await submit('home-digest', digest('on', '08:00', '1', '5'))).toEqual({ status: 200, body: '' });
    await drain();

    expect(saved).toEqual([{ whose: BEN, digest: { at: '08:00', days: [1, 5] }, timeZone: ZONE }]);
    expect(textsOf(homes)).toContainEqual(expect.stringContaining(`Daily digest: Monday, Friday at 08:00 (${ZONE})`));
    expect(homes.flatMap(({ view }) => checkedView(view))).toEqual([]);
  });

  it('turns the digest off', async () => {
    const { submit, saved } = givenBridge();

    await submit('home-digest', digest('off', '08:00', '1'));

    expect(saved).toEqual([{ whose: BEN, digest: undefined, timeZone: ZONE }]);
  });

  it.each([
    ['no time', digest('on', null, '1'), 'digest-at'],
    ['an invalid time', digest('on', '25:00', '1'), 'digest-at'],
    ['no day', digest('on', '08:00'), 'digest-days'],
    ['invalid days', digest('on', '08:00', '0', '8', 'x'), 'digest-days'],
    ['no choice', { 'digest-at': { 'digest-at': entered.time('08:00') } }, 'digest-wanted'],
  ])('shows an error for %s', async (_what, values, block) => {
    const { submit, saved } = givenBridge();

    const answer = await submit('home-digest', values);

    expect(JSON.parse(answer.body)).toEqual({ response_action: 'errors', errors: { [block]: expect.any(String) } });
    expect(saved).toEqual([]);
  });

  it('refuses an unknown time zone', async () => {
    const { submit, saved } = givenBridge({ person: member({ timeZone: 'Nowhere/Land' }) });

    const answer = await submit('home-digest', digest('on', '08:00', '1'));

    expect(JSON.parse(answer.body).errors).toEqual({ 'digest-wanted': expect.stringContaining('time zone') });
    expect(saved).toEqual([]);
  });
});

describe('digestText', () => {
  const text = (preferences: Preferences | undefined) => digestText(preferences).join('\n');
  const ended = (last: Digest['last']): Preferences => ({
    timeZone: ZONE,
    digest: { ...planned, ...(last && { last }) },
  });

  it('shows the schedule', () => {
    expect(text(undefined)).toBe('Daily digest: none');
    expect(text({ timeZone: ZONE, digest: { status: 'off' } })).toBe('Daily digest: none');
    expect(text(ended(undefined))).toMatch(/^Daily digest: Monday to Friday at 08:00 \(Europe\/Berlin\)\nNext: <!date/);
  });

  it('mentions quiet hours', () => {
    const quietHours = { from: '20:00', to: '09:30' };

    expect(text({ timeZone: ZONE, quietHours, digest: planned })).toContain('the digest comes at 09:30');
  });

  it.each([
    ['was sent', { status: 'sent' }, 'Sent in Slack.'],
    [
      'was emailed, and why',
      { status: 'fallen-back', reason: 'not-connected' },
      'Sent by email. Slack wasn’t connected.',
    ],
    ['was empty', { status: 'nothing-to-tell' }, 'nothing was sent'],
    ['may have arrived', { status: 'not-seen' }, 'The digest may have arrived'],
    [
      'was not sent, and suggests a remedy',
      { status: 'not-sent', reason: 'no-slack-user', mail: 'no-mail-api' },
      `Type ${APP_COMMAND} link in Slack to link your account. It couldn’t go by email, because no email service is set up here.`,
    ],
    ['was refused for an unknown reason', { status: 'not-sent', reason: 'constructor' }, '(constructor)'],
  ] as const)('reports that the last digest %s', (_what, last, expected) => {
    expect(text(ended({ at: NOW, ...last }))).toContain(expected);
  });

  it('explains why the digest is paused', () => {
    const digest: Digest = { status: 'suspended', plan, reason: 'no-slack-user' };

    expect(text({ timeZone: ZONE, digest })).toMatch(/Paused, because .*\/baton link .*Then save the digest again\./);
  });
});
