import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { Result } from '../../base/shared/result';
import { loadWallClock } from '../../base/time/wall-clock';
import type { Preferences } from '../../messaging/core/quiet';
import type { OwnSettings } from '../../messaging/digest/settings';
import { outcomeText, pausedText, quietNote } from '../../messaging/digest/words';
import { call } from '../call';
import type { DigestView } from './contract';

const INVALID_DAYS = 'must be days of the week, from 1 for Monday to 7 for Sunday';
const timeOfDay = z.string().check(z.regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'must be a time of day such as 08:00'));
const saveInput = z.object({
  at: timeOfDay,
  days: z.array(z.int(INVALID_DAYS).check(z.gte(1, INVALID_DAYS), z.lte(7, INVALID_DAYS))).check(
    z.minLength(1, 'must name at least one day'),
    z.maxLength(7, 'must name each day once'),
    z.refine((days) => new Set(days).size === days.length, 'must name each day once'),
  ),
  timeZone: z.string().check(z.maxLength(100, 'must be a time zone such as Europe/Berlin')),
});
const quietInput = z.object({ from: timeOfDay, to: timeOfDay, timeZone: saveInput.shape.timeZone });
const UNKNOWN_TIME_ZONE = 'The time zone is not known. Choose one such as Europe/Berlin.';
/** A save keeps the stored value of each member that it leaves out, so there has to be one. */
const TURNED_OFF = refused('This setting is turned off now. Reload the page, and set it up again.');
const UTC = 'UTC';

export function createDigestCalls({
  ownSettings,
}: {
  ownSettings: Pick<OwnSettings, 'load' | 'setDigest' | 'setQuietHours'>;
}) {
  return {
    'digest/get': call({
      access: 'user',
      run: async (_input, { accountId }): Promise<Answer<DigestView>> =>
        answered(toView(await ownSettings.load(accountId))),
    }),

    /** `at` is `HH:MM` in `timeZone`, which also applies to quiet hours. Days are numbered from 1 for Monday. */
    'digest/save': call({
      access: 'user',
      input: z.partial(saveInput),
      async run(edit, { accountId }): Promise<Answer<DigestView>> {
        const stored = toView(await ownSettings.load(accountId));
        const { at = stored.plan?.at, days = stored.plan?.days, timeZone = stored.timeZone } = edit;
        if (at === undefined || days === undefined || timeZone === undefined) return TURNED_OFF;
        const plan = { at, days: [...days].sort() };
        return toAnswer(await ownSettings.setDigest(accountId, { timeZone, plan }));
      },
    }),

    'digest/turn-off': call({
      access: 'user',
      async run(_input, { accountId }): Promise<Answer<DigestView>> {
        const timeZone = (await ownSettings.load(accountId))?.timeZone ?? UTC;
        return toAnswer(await ownSettings.setDigest(accountId, { timeZone, plan: undefined }));
      },
    }),

    'quiet-hours/save': call({
      access: 'user',
      input: z.partial(quietInput),
      async run(edit, { accountId }): Promise<Answer<DigestView>> {
        const stored = await ownSettings.load(accountId);
        const { from = stored?.quietHours?.from, to = stored?.quietHours?.to, timeZone = stored?.timeZone } = edit;
        if (from === undefined || to === undefined || timeZone === undefined) return TURNED_OFF;
        if (from === to) return refused('Choose an end time that differs from the start.', 'to');
        if (!(await loadWallClock()).isTimeZone(timeZone)) return refused(UNKNOWN_TIME_ZONE, 'timeZone');
        return answered(toView(await ownSettings.setQuietHours(accountId, { timeZone, quietHours: { from, to } })));
      },
    }),

    'quiet-hours/turn-off': call({
      access: 'user',
      async run(_input, { accountId }): Promise<Answer<DigestView>> {
        const preferences = await ownSettings.load(accountId);
        if (preferences === undefined) return answered({});
        const { timeZone } = preferences;
        return answered(toView(await ownSettings.setQuietHours(accountId, { timeZone, quietHours: undefined })));
      },
    }),
  };
}

const toAnswer = (saved: Result<Preferences, 'unknown-time-zone'>): Answer<DigestView> =>
  saved.ok ? answered(toView(saved.value)) : refused(UNKNOWN_TIME_ZONE, 'timeZone');

function toView(preferences: Preferences | undefined): DigestView {
  if (preferences === undefined) return {};
  const { timeZone, quietHours, digest } = preferences;
  const last = digest?.last;
  return {
    timeZone,
    quietHours,
    last: last && {
      at: last.at,
      ok: last.status !== 'not-sent' && last.status !== 'not-seen',
      text: outcomeText(last),
    },
    ...(digest && planOf(preferences, digest)),
  };
}

function planOf(
  preferences: Preferences,
  digest: NonNullable<Preferences['digest']>,
): Pick<DigestView, 'plan' | 'nextAt' | 'note' | 'paused'> {
  if (digest.status === 'off') return {};
  const { plan } = digest;
  if (digest.status === 'suspended') return { plan, paused: pausedText(digest.reason) };
  const note = quietNote(preferences, plan);
  return { plan, nextAt: digest.nextAt, note };
}
