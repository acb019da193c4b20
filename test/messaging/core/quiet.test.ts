import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SlackTeamId, SlackUserId } from '../../../src/base/shared/brand';
import { deferForQuietHours, quietUntil } from '../../../src/messaging/core/quiet';
import { createPreferences, quietHoursEnd } from '../../../src/messaging/delivery/preferences';
import { ADA, notification } from '../../support/builders';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const NIGHT = { timeZone: 'Europe/Berlin', quietHours: { from: '20:00', to: '07:00' } };
const NOON = { timeZone: 'UTC', quietHours: { from: '12:00', to: '13:00' } };
const HOUR = 3_600_000;

describe('quiet hours', () => {
  it.each([
    ['start at their first minute', NIGHT, '20:00', 11 * HOUR],
    ['continue after midnight', NIGHT, '00:30', 6.5 * HOUR],
    ['end at their end time', NIGHT, '07:00', undefined],
    ['do not apply before they start', NIGHT, '19:59', undefined],
    ['can start and end on the same day', NOON, '12:45', 0.25 * HOUR],
    ['do not apply after their end', NOON, '13:00', undefined],
    ['do not apply unless they are set', { timeZone: 'UTC' }, '03:00', undefined],
  ])('%s', (_what, preferences, wallClock, wait) => {
    expect(quietUntil(preferences, wallClock, START)).toBe(wait === undefined ? undefined : START + wait);
  });

  it('never delay a notification by a whole day', async () => {
    const time = fc
      .tuple(fc.nat(23), fc.nat(59))
      .map((parts) => parts.map((n) => String(n).padStart(2, '0')).join(':'));

    await fc.assert(
      fc.property(time, time, time, (from, to, now) => {
        const until = quietUntil({ timeZone: 'UTC', quietHours: { from, to } }, now, START);

        if (until !== undefined) expect(until - START).toBeLessThan(24 * HOUR);
        if (until !== undefined) expect(until).toBeGreaterThan(START);
      }),
    );
  });

  it('use the person’s time zone', async () => {
    const clock = fakeClock(Date.UTC(2026, 0, 15, 19, 30));
    const preferences = createPreferences({ store: createMemoryStore({ clock }) });
    await preferences.change(ADA, () => NIGHT);
    const values = new Map([[ADA as string, { version: 1, data: { v: 1, ...NIGHT } }]]);

    expect(await preferences.load(ADA)).toEqual(NIGHT);
    expect(preferences.of(ADA, values)).toEqual(NIGHT);
    expect(quietHoursEnd(NIGHT, clock.now())).toBe(Date.UTC(2026, 0, 16, 6, 0));
    expect(preferences.of(ADA, new Map())).toBeUndefined();
  });
});

describe('a notification checked against quiet hours', () => {
  const until = START + HOUR;
  const READER = { team: 'T1' as SlackTeamId, user: 'U1' as SlackUserId };

  it('waits until quiet hours end', () => {
    expect(deferForQuietHours(notification(), until, START).retryAt).toBe(until);
  });

  it('waits if it goes by email because its reader has no Slack user', () => {
    const row = notification({ slack: undefined, progress: { status: 'pending', fallback: 'no-slack-user' } });

    expect(deferForQuietHours(row, until, START)).toMatchObject({ retryAt: until, waitsFor: 'quiet-hours' });
  });

  it.each([
    ['was already attempted', notification({ attempts: 1 })],
    ['was already sent', notification({ progress: { status: 'sent' } })],
    [
      'has failed in Slack',
      notification({ slack: READER, progress: { status: 'pending', fallback: 'slack-unavailable' } }),
    ],
    ['is claimed', notification({ claim: { doing: 'post', until: START } })],
    ['is due later anyway', notification({ retryAt: until + 1 })],
  ])('does not wait if it %s', (_what, row) => {
    expect(deferForQuietHours(row, until, START)).toBe(row);
  });

  it('does not wait if no quiet hours apply', () => {
    const row = notification();

    expect(deferForQuietHours(row, undefined, START)).toBe(row);
  });
});
