import type { ModalView, PlainTextOption } from '@slack/types';
import { DAY_NAMES } from '../../../base/shared/format';
import { err, ok, type Result } from '../../../base/shared/result';
import { DIGEST_FORM } from '../../blocks/actions';
import { label, section, slackDate } from '../../blocks/elements';
import { escapeMrkdwn } from '../../blocks/limits';
import type { DigestPlan } from '../../core/digest/digest';
import type { Preferences } from '../../core/quiet';
import { outcomeText, pausedText, planText, quietNote } from '../../digest/words';
import { type FormEntries, type FormFaults, input, timeIn, title } from '../views';

/** Block ids of the inputs. */
export const WANTED = 'digest-wanted';
const AT = 'digest-at';
const DAYS = 'digest-days';

const ON = 'on';
const YES: PlainTextOption = { text: label('Yes, once a day'), value: ON };
const NO: PlainTextOption = { text: label('No'), value: 'off' };
const DAY_OPTIONS: readonly PlainTextOption[] = DAY_NAMES.map((name, index) => ({
  text: label(name),
  value: String(index + 1),
}));
const DEFAULT_PLAN: DigestPlan = { at: '08:00', days: [1, 2, 3, 4, 5] };

/** Has a separate input for turning the digest on or off, because Slack makes a selected time hard to clear. */
export function digestForm(preferences: Preferences | undefined): ModalView {
  const digest = preferences?.digest;
  const plan = digest === undefined || digest.status === 'off' ? undefined : digest.plan;
  const { at, days } = plan ?? DEFAULT_PLAN;
  const chosen = DAY_OPTIONS.filter((_, index) => days.includes(index + 1));
  return {
    type: 'modal',
    callback_id: DIGEST_FORM,
    title: title('Daily digest'),
    submit: label('Save'),
    close: label('Cancel'),
    blocks: [
      section(
        'One message with everything waiting for you. Skipped when nothing is, and held during quiet hours. Times are in your Slack time zone.',
      ),
      input(WANTED, 'Daily digest', {
        type: 'radio_buttons',
        action_id: WANTED,
        options: [YES, NO],
        initial_option: plan === undefined ? NO : YES,
      }),
      { ...input(AT, 'At what time?', { type: 'timepicker', action_id: AT, initial_time: at }), optional: true },
      {
        ...input(DAYS, 'On which days?', {
          type: 'checkboxes',
          action_id: DAYS,
          options: [...DAY_OPTIONS],
          // Slack refuses an empty list.
          initial_options: chosen.length === 0 ? undefined : chosen,
        }),
        optional: true,
      },
    ],
  };
}

/** Returns undefined when no digest is wanted. */
export function readDigestForm(entries: FormEntries): Result<DigestPlan | undefined, FormFaults> {
  const [wanted] = entries.get(WANTED)?.chosen ?? [];
  if (wanted === undefined) return err({ [WANTED]: 'Choose whether you want a digest.' });
  if (wanted !== ON) return ok(undefined);

  const at = timeIn(entries, AT);
  const values = entries.get(DAYS)?.chosen ?? [];
  const days = DAY_OPTIONS.flatMap(({ value }, index) =>
    value !== undefined && values.includes(value) ? [index + 1] : [],
  );
  if (at === undefined) return err({ [AT]: 'Choose a time.' });
  if (days.length === 0) return err({ [DAYS]: 'Choose at least one day.' });
  return ok({ at, days });
}

/** Describes the schedule and the outcome of the last digest, as lines of mrkdwn. */
export function digestText(preferences: Preferences | undefined): readonly string[] {
  const lines = scheduleLines(preferences);
  const last = preferences?.digest?.last;
  if (last === undefined) return lines;
  return [...lines, `Last time, ${slackDate(last.at)}: ${escapeMrkdwn(outcomeText(last))}`];
}

function scheduleLines(preferences: Preferences | undefined): readonly string[] {
  const digest = preferences?.digest;
  if (preferences === undefined || digest === undefined || digest.status === 'off') return ['Daily digest: none'];
  const plan = `Daily digest: ${planText(digest.plan)} (${preferences.timeZone})`;
  if (digest.status === 'suspended') return [plan, escapeMrkdwn(pausedText(digest.reason))];
  const note = quietNote(preferences, digest.plan);
  return [plan, ...(note === undefined ? [] : [note]), `Next: ${slackDate(digest.nextAt)}`];
}
