import type { InputBlock, ModalView } from '@slack/types';
import { APP_COMMAND } from '../../../base/app-names';
import type { Clock } from '../../../base/ports';
import type { AccountId, Instant, PersonId, SlackTeamId, SlackUserId } from '../../../base/shared/brand';
import type { InputIssue } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import type { TypedPeriod } from '../../../base/time/typed-period';
import { loadWallClock } from '../../../base/time/wall-clock';
import { absenceAt, runningDelegation } from '../../../site/people/core/absence';
import type { DelegationDraft, DelegationRule } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import { DELEGATE_FORM, DELEGATE_HERE_FORM } from '../../blocks/actions';
import { label, section, untilDayOf } from '../../blocks/elements';
import type { Senders } from '../clicks/senders';
import type { FollowUp } from '../requests/enqueue';
import type { FormSubmission } from '../requests/parse';
import { type FormFaults, input, title } from '../views';
import { availabilityText, HOW_TO_CANCEL, plannedText } from './away-words';

/** Block ids of the inputs. */
const PERSON = 'person';
const LAST_DAY = 'last-day';

const personInput = (text: string): InputBlock => input(PERSON, text, { type: 'users_select', action_id: PERSON });
const lastDayInput = (): InputBlock => input(LAST_DAY, 'Last day away', { type: 'datepicker', action_id: LAST_DAY });
const EFFECT = 'You can still decide yourself. New work goes to others.';

export const awayForm = (): ModalView => ({
  type: 'modal',
  callback_id: DELEGATE_FORM,
  title: title('Away'),
  submit: label('Save'),
  close: label('Cancel'),
  blocks: [lastDayInput(), { ...personInput('Delegate for approvals'), optional: true }, section(EFFECT)],
});

/** `token` belongs to the message from which the form was opened. */
export const delegateForm = (token: string): ModalView => ({
  type: 'modal',
  callback_id: DELEGATE_HERE_FORM,
  private_metadata: token,
  title: title('Delegate'),
  submit: label('Delegate'),
  close: label('Cancel'),
  blocks: [personInput('Delegate for all your approvals'), lastDayInput(), section(EFFECT)],
});

const DAY = /^\d{4}-\d{2}-\d{2}$/;

function readDelegateForm({
  form,
  entries,
}: FormSubmission): Result<{ user?: SlackUserId; lastDay: string }, FormFaults> {
  const user = entries.get(PERSON)?.user;
  const lastDay = entries.get(LAST_DAY)?.date;
  if (user === undefined && form === DELEGATE_HERE_FORM) return err({ [PERSON]: 'Choose a person.' });
  if (lastDay === undefined || !DAY.test(lastDay) || Number.isNaN(Date.parse(lastDay))) {
    return err({ [LAST_DAY]: 'Choose a day.' });
  }
  return ok({ user, lastDay });
}

type Refusal = { readonly type: 'faults'; readonly faults: readonly InputIssue[] } | { readonly type: 'gone' };

export type DelegationFormDeps = {
  clock: Clock;
  senders: Pick<Senders, 'resolveAccount'>;
  followUp: FollowUp;
  loadKnownPeople: (team: SlackTeamId, ids: readonly PersonId[]) => Promise<People>;
  delegations: {
    loadRules: (people: readonly PersonId[]) => Promise<ReadonlyMap<PersonId, readonly DelegationRule[]>>;
    setAway(
      whose: AccountId,
      until: Instant,
      by: AccountId,
      options?: Omit<TypedPeriod, 'until'>,
    ): Promise<Result<unknown, Refusal>>;
    cancelPlanned(whose: AccountId): Promise<Result<unknown, Refusal>>;
    setBack(whose: AccountId, by: AccountId): Promise<Result<unknown, Refusal>>;
    save(whose: PersonId, draft: DelegationDraft, by: AccountId): Promise<Result<unknown, Refusal>>;
    remove(whose: PersonId, ruleId: string): Promise<Result<unknown, Refusal>>;
  };
};

/** Returns the reply to show to the person, or the errors for each input. */
export async function saveDelegation(
  deps: DelegationFormDeps,
  submission: FormSubmission,
  { account, timeZone }: { account: AccountId; timeZone: string },
): Promise<Result<string, FormFaults>> {
  const read = readDelegateForm(submission);
  if (!read.ok) return read;
  const { user, lastDay } = read.value;
  const until = await resolveEndOfDate(lastDay, timeZone);
  if (user === undefined) {
    const away = await saveAbsence(deps, submission.team, account, { until });
    return away.ok ? away : err(faultsOf(away.error));
  }
  return saveWithDelegate(deps, submission, { account, user, until });
}

/** Lets the Slack user `user` decide for `account`. */
async function saveWithDelegate(
  { clock, senders, followUp, delegations }: DelegationFormDeps,
  submission: FormSubmission,
  { account, user, until }: { account: AccountId; user: SlackUserId; until: Instant },
): Promise<Result<string, FormFaults>> {
  const [delegate, storedRules] = await Promise.all([
    senders.resolveAccount(submission.team, user, []),
    delegations.loadRules([account]),
  ]);
  if (!delegate.ok) return err({ [PERSON]: delegate.error === 'still-looking' ? STILL_LOOKING : NOT_KNOWN });

  // The form in App Home replaces the current absence, with its delegate and end. The form of a message adds a rule.
  const rulesToReplace = submission.form === DELEGATE_FORM ? (storedRules.get(account) ?? []) : [];
  const now = clock.now();
  // Saving under the running delegation's ID overwrites it.
  const { id, from = now } = runningDelegation(rulesToReplace, now) ?? {};
  const saved = await delegations.save(account, { id, from, until, definitions: 'all', to: [delegate.value] }, account);
  if (!saved.ok) return err(faultsOf(saved.error));
  const mustMoveEndOfAbsence = absenceAt(rulesToReplace, now) !== undefined;
  if (mustMoveEndOfAbsence) await delegations.setAway(account, until, account);
  await followUp({ type: 'delegations', whose: account });
  return ok(`<@${user}> can decide for you ${untilDayOf(until)}.`);
}

/** Marks the person as away without naming a delegate. Returns the reply to show. */
export async function saveAbsence(
  { clock, followUp, delegations, loadKnownPeople }: DelegationFormDeps,
  team: SlackTeamId,
  account: AccountId,
  { until, ...options }: TypedPeriod,
): Promise<Result<string, Refusal>> {
  const saved = await delegations.setAway(account, until, account, options);
  if (!saved.ok) return saved;
  await followUp({ type: 'delegations', whose: account });
  const { from, endsMidDay } = options;
  if (from !== undefined) return ok(`${plannedText({ from, until, endsMidDay })} ${HOW_TO_CANCEL}`);
  const rules = (await delegations.loadRules([account])).get(account) ?? [];
  const at = clock.now();
  const people = await loadKnownPeople(team, runningDelegation(rules, at)?.to ?? []);
  return ok(`${availabilityText(rules, at, people)} Work offered to you goes to others.`);
}

const NOT_KNOWN = `Baton does not know the Atlassian account of this person. Ask them to type ${APP_COMMAND} link, or choose someone else.`;
const STILL_LOOKING = 'Baton is still finding out who this person is. Save again in a minute.';
const SAVE_FAILED = 'Couldn’t save this. Close the form and try again.';

/** Falls back to UTC for an unknown time zone. */
async function resolveEndOfDate(date: string, timeZone: string): Promise<Instant> {
  const wallClock = await loadWallClock();
  return wallClock.endOfDate(wallClock.isTimeZone(timeZone) ? timeZone : 'UTC', date);
}

/** Shows errors about people at the person input, and all other errors at the date input. */
function faultsOf(refusal: Refusal): FormFaults {
  if (refusal.type === 'gone') return { [PERSON]: SAVE_FAILED };
  const delegateFaults = refusal.faults.filter(({ field }) => field.startsWith('to'));
  const otherFaults = refusal.faults.filter((fault) => !delegateFaults.includes(fault));
  return { ...errorAt(PERSON, delegateFaults), ...errorAt(LAST_DAY, otherFaults) };
}

/** Leaves out the field's name, because its label is right above the error. */
function errorAt(block: string, faults: readonly InputIssue[]): FormFaults {
  if (faults.length === 0) return {};
  return { [block]: faults.map(({ problem }) => `This ${problem}.`).join(' ') };
}
