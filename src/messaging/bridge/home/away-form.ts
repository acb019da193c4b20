import type { InputBlock, KnownBlock, ModalView, PlainTextOption } from '@slack/types';
import { isExternal, type PersonId, type SlackUserId, toSlackUserId } from '../../../base/shared/brand';
import type { InputIssue } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import { isDate } from '../../../base/time/check-calendar';
import { calendarDay, NEVER } from '../../../base/time/instant';
import { daysOf, type ZonedAbsence } from '../../../site/people/absence-days';
import { type DelegationRule, MAX_DELEGATES } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import { DELEGATE_FORM, DELEGATE_HERE_FORM } from '../../blocks/actions';
import { label, plain, section, spokenName } from '../../blocks/elements';
import type { FormSubmission } from '../requests/parse';
import { type FormFaults, input, title } from '../views';

/** The form for an absence, as under My settings: its days and its delegates. `delegation.ts` saves it. */

/** Block ids of the inputs. */
export const PERSON = 'person';
const OTHER_DELEGATES = 'other-delegates';
const FIRST_DAY = 'first-day';
const LAST_DAY = 'last-day';

/** Slack's limit for an option's text, and the lowest that it has documented for its value. */
const OPTION_CHARS = 75;

/** Starts the token of a form that changes an absence. The ID of its rule follows. */
const CHANGES = 'changes:';

type SavedAbsence = { readonly rule: DelegationRule; readonly people: People; readonly timeZone: string };

/** Days are `YYYY-MM-DD` in the person's time zone. */
export type AwayEntries = {
  /** The ID of the rule that the form was filled in with. Undefined for a new absence. */
  readonly changes: string | undefined;
  /** Undefined if the absence starts now, or has started. */
  readonly firstDay: string | undefined;
  readonly lastDay: string;
  readonly users: readonly SlackUserId[];
  /** Whether a saved delegate without a Slack user is still selected. */
  readonly keeps: (delegate: PersonId) => boolean;
};

/** With `saved`, the form is filled in, and changes that absence. */
export const awayForm = (saved?: SavedAbsence): ModalView => ({
  type: 'modal',
  callback_id: DELEGATE_FORM,
  private_metadata: saved && `${CHANGES}${saved.rule.id}`,
  title: title('Away'),
  submit: label('Save'),
  close: label('Cancel'),
  blocks: [
    lastDayInput(saved),
    { ...delegatesInput('Delegates for approvals', saved), optional: true },
    ...(saved === undefined ? [] : otherDelegatesInputs(saved)),
    firstDayInput(saved),
    section(EFFECT),
  ],
});

/** `token` belongs to the message from which the form was opened. */
export const delegateForm = (token: string): ModalView => ({
  type: 'modal',
  callback_id: DELEGATE_HERE_FORM,
  private_metadata: token,
  title: title('Delegate'),
  submit: label('Delegate'),
  close: label('Cancel'),
  blocks: [delegatesInput('Delegates for all your approvals'), lastDayInput(), firstDayInput(), section(EFFECT)],
});

const EFFECT =
  'Your delegates can decide for you on all these days, and you can still decide yourself. New work goes to others. To delegate only some approvals, use Baton’s My settings in Jira or Confluence.';

const dayInput = (block: string, text: string, initial: string | undefined): InputBlock =>
  input(block, text, { type: 'datepicker', action_id: block, initial_date: initial });

const lastDayInput = (saved?: SavedAbsence): InputBlock =>
  dayInput(LAST_DAY, 'Last day away', saved && daysOf(saved.rule, saved.timeZone).lastDay);

const firstDayInput = (saved?: SavedAbsence): InputBlock => ({
  ...dayInput(FIRST_DAY, 'First day away', saved && daysOf(saved.rule, saved.timeZone).firstDay),
  optional: true,
  hint: saved === undefined ? label('Leave this empty to start now.') : undefined,
});

function delegatesInput(text: string, saved?: SavedAbsence): InputBlock {
  const users = saved?.rule.to.flatMap((id) => slackUserOf(saved.people, id) ?? []) ?? [];
  return input(PERSON, text, {
    type: 'multi_users_select',
    action_id: PERSON,
    max_selected_items: MAX_DELEGATES,
    initial_users: users.length === 0 ? undefined : users,
  });
}

/** Slack's picker can't show a delegate who has no Slack user, and saving must not drop them. */
function otherDelegatesInputs({ rule, people }: SavedAbsence): KnownBlock[] {
  const options = rule.to
    .filter((id) => slackUserOf(people, id) === undefined)
    .map(
      (id): PlainTextOption => ({
        text: plain(spokenName(people, id) ?? 'A colleague', OPTION_CHARS),
        value: optionValueOf(id),
      }),
    );
  if (options.length === 0) return [];
  const element = { type: 'checkboxes', action_id: OTHER_DELEGATES, options, initial_options: options } as const;
  return [{ ...input(OTHER_DELEGATES, 'Other delegates', element), optional: true }];
}

const optionValueOf = (id: PersonId): string => id.slice(0, OPTION_CHARS);

function slackUserOf(people: People, id: PersonId): SlackUserId | undefined {
  const slack = isExternal(id) ? undefined : people.get(id)?.slack;
  return slack?.type === 'user' ? slack.user : undefined;
}

export function readAwayForm({ form, token, entries }: FormSubmission): Result<AwayEntries, FormFaults> {
  // A form that was opened before an upgrade has a picker for one person.
  const { user, chosen = [] } = entries.get(PERSON) ?? {};
  const users = user === undefined ? chosen.map(toSlackUserId) : [user];
  const [firstDay, lastDay] = [FIRST_DAY, LAST_DAY].map((block) => entries.get(block)?.date);
  if (users.length === 0 && form === DELEGATE_HERE_FORM) return err({ [PERSON]: 'Choose a person.' });
  if (users.length > MAX_DELEGATES) return err({ [PERSON]: `Choose at most ${MAX_DELEGATES} people.` });
  if (lastDay === undefined || !isDate(lastDay)) return err({ [LAST_DAY]: 'Choose a day.' });
  if (firstDay !== undefined && !isDate(firstDay)) return err({ [FIRST_DAY]: 'Choose a day.' });
  const keptValues = entries.get(OTHER_DELEGATES)?.chosen ?? [];
  const changes = token.startsWith(CHANGES) ? token.slice(CHANGES.length) : undefined;
  return ok({ changes, firstDay, lastDay, users, keeps: (id) => keptValues.includes(optionValueOf(id)) });
}

/** Puts each problem at its input. The field's name is left out, because its label is right above the error. */
export function awayFormFaults(issues: readonly InputIssue[], { firstDay }: AwayEntries, timeZone: string): FormFaults {
  function blockOf({ field }: InputIssue): string {
    if (field.startsWith('to')) return PERSON;
    return field === 'from' && firstDay !== undefined ? FIRST_DAY : LAST_DAY;
  }
  const textOf = ({ problem, overlaps }: InputIssue): string =>
    overlaps === undefined ? `This ${problem}.` : overlapText(overlaps, timeZone);
  const byBlock = [...Map.groupBy(issues, blockOf)];
  return Object.fromEntries(byBlock.map(([block, inBlock]) => [block, inBlock.map(textOf).join(' ')]));
}

function overlapText(other: ZonedAbsence, personsZone: string): string {
  const { from, until, timeZone = personsZone } = other;
  const end = until === NEVER ? 'until further notice' : `through ${calendarDay(until - 1, timeZone)}`;
  return `This overlaps another absence (${calendarDay(from, timeZone)} ${end}). Choose other days, or change or remove that one first.`;
}
