import { APP_COMMAND, APP_NAME } from '../../../base/app-names';
import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Result } from '../../../base/shared/result';
import { firstKnownZone } from '../../../base/time/instant';
import type { PeriodProblem } from '../../../base/time/typed-period';
import { isPlanned, plannedRules, runningDelegation } from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { Connection } from '../../workspaces/model';
import type { SlackOrigin } from '../requests/parse';
import type { SlackRefusal } from '../words';
import { cancelledText, howToCancel, nextAbsenceText, plannedText, typedStart } from './away-words';
import { type DelegationFormDeps, loadAwayText } from './delegation';
import { delegationRefused, type OwnForms } from './forms';

type Deps = DelegationFormDeps & {
  ownForms: Pick<OwnForms, 'resolveTrustedAccount' | 'resolveDecidingAccount' | 'fetchTimeZone'>;
};

/** `/baton away` and `/baton back`. Each member returns the reply to show to the person. */
export type AwayCommands = {
  /** `period` is what the person typed, such as `until friday`. */
  setAway(sender: SlackOrigin, period: string, connection: Connection): Promise<string>;
  /** Ends the current absence, and reminds the person of a planned one. */
  setBack(sender: SlackOrigin): Promise<string>;
  /** `start` is what the person typed after `cancel`. If it is empty, this cancels the next absence. */
  cancelPlanned(sender: SlackOrigin, start: string, connection: Connection): Promise<string>;
};

const PROBLEMS: Record<PeriodProblem, string> = {
  unreadable: `Enter how long you’re away, such as \`${APP_COMMAND} away for 1 hour\`, \`until 14:00\`, \`until friday\`, or \`from monday until friday\`.`,
  'start-or-end': `Say whether you’re back then or away then, such as \`${APP_COMMAND} away until 14:00\` or \`from 14:00 until 16:00\`.`,
  'unclear-day': 'People read that day in different ways. Enter a date such as `16 oct`, or a time such as `14:00`.',
  'wrong-weekday':
    'That date falls on another weekday. Which day do you mean? Enter only the weekday, or only the date.',
  'unclear-time': 'Enter a time such as `14:00` or `2pm`, or a date such as `16 oct`.',
  'which-week': 'Which week do you mean? Instead of the weekday, enter `today` or a date such as `16 oct`.',
  'last-day-or-back':
    'Are you still away on that last day? If so, enter `through` before it. If it’s your first day back, enter `until`.',
  'am-or-pm': 'Is that at night or in the afternoon? Add `am` or `pm`, such as `2:30pm`.',
  'repeated-time':
    'Is that before or after the clocks go back? That time comes twice, so enter an earlier or a later one.',
  'no-end': `Add when you’re back, such as \`${APP_COMMAND} away from monday until friday\`.`,
  'day-passed': 'That day has passed. Which year do you mean? Add it after the date.',
  'time-passed': 'That time has passed by then. Add the day or `pm`, such as `until tomorrow 9:00` or `until 2:30pm`.',
};

/** These take the place of the general advice when Baton can spell out what the person may have meant. */
const QUESTIONS: Partial<Record<PeriodProblem, string>> = {
  'unclear-day': 'People read that day in different ways. Which day do you mean? Type',
  'day-passed': 'That day has passed. Which year do you mean? Add it, as in',
};

function questionFor(problem: PeriodProblem, clearPeriods: readonly string[]): string {
  const question = QUESTIONS[problem];
  if (question === undefined || clearPeriods.length === 0) return PROBLEMS[problem];
  return `${question} ${clearPeriods.map((period) => `\`${APP_COMMAND} away ${period}\``).join(' or ')}.`;
}

const OUT_OF_RANGE =
  'Enter a first day back between tomorrow and a year from now, or a later time today. It must be after the start.';
const TOO_MANY = `You have too many planned absences. Remove one in ${APP_NAME}’s Home tab.`;

export function createAwayCommands(deps: Deps): AwayCommands {
  const { clock, delegations, followUp, ownForms } = deps;
  const loadOwnRules = async (account: AccountId): Promise<readonly DelegationRule[]> =>
    (await deps.delegations.loadRules([account])).get(account) ?? [];

  /**
   * Any trusted account may change its absence. If that absence has a delegate, the change affects who can decide, so
   * it is refused on a site where deciding requires a login.
   */
  async function authorizeChange(
    sender: SlackOrigin,
    findAffectedDelegation = runningDelegation,
  ): Promise<Result<AccountId, SlackRefusal>> {
    const account = await ownForms.resolveTrustedAccount(sender);
    if (!account.ok) return account;
    const delegation = findAffectedDelegation(await loadOwnRules(account.value), clock.now());
    return delegation === undefined ? account : ownForms.resolveDecidingAccount(sender);
  }

  /**
   * Tells the engines of the change, and adds the next planned absence to the reply. Also runs if nothing changed,
   * because an earlier attempt may have stopped right after its write.
   */
  async function conclude(account: AccountId, outcome: string): Promise<string> {
    await followUp({ type: 'delegations', whose: account });
    return `${outcome}${nextAbsenceText(await loadOwnRules(account), clock.now())}`;
  }

  /** The start of the planned absence that the person means by a day, or by the words of `howToCancel`. */
  async function findStart(account: AccountId, typed: string, timeZone: string): Promise<Instant | undefined> {
    const starts = plannedRules(await loadOwnRules(account), clock.now()).map(({ from }) => from);
    const advised = starts.find((start) => typedStart(start, timeZone) === typed);
    if (advised !== undefined) return advised;
    const { readTypedPeriod } = await import('../../../base/time/typed-period');
    const period = readTypedPeriod(typed, timeZone, clock.now());
    if (!period.ok) return undefined;
    const { from = clock.now(), until } = period.value;
    return starts.find((start) => from <= start && start < until);
  }

  async function cancel(account: AccountId, from?: Instant): Promise<string> {
    const canceled = await delegations.cancelPlanned(account, from);
    if (canceled.ok) return conclude(account, cancelledText(canceled.value));
    return conclude(account, from === undefined ? NOTHING_PLANNED : NO_SUCH_START);
  }

  return {
    async setAway(sender, typed, connection) {
      const [account, timeZone, { readTypedPeriod, suggestPeriods }] = await Promise.all([
        authorizeChange(sender),
        ownForms.fetchTimeZone(sender, connection),
        import('../../../base/time/typed-period'),
      ]);
      if (!account.ok) return delegationRefused(account.error);
      const period = readTypedPeriod(typed, timeZone, clock.now());
      if (!period.ok) return questionFor(period.error, suggestPeriods(typed, timeZone, clock.now()));
      const absence = { ...period.value, timeZone: firstKnownZone(timeZone) };
      const { until, ...options } = absence;
      const saved = await delegations.setAway(account.value, until, account.value, options);
      if (!saved.ok) {
        const hasTooManyRules = saved.error.type === 'faults' && saved.error.faults[0]?.field === 'rules';
        return hasTooManyRules ? TOO_MANY : OUT_OF_RANGE;
      }
      await followUp({ type: 'delegations', whose: account.value });
      const { from } = options;
      if (from === undefined) return loadAwayText(deps, sender.team, account.value);
      return `${plannedText({ ...absence, from })} ${howToCancel(from, timeZone)}`;
    },

    async setBack(sender) {
      const account = await authorizeChange(sender);
      if (!account.ok) return delegationRefused(account.error);
      const ended = await delegations.setBack(account.value, account.value);
      return conclude(account.value, ended.ok ? 'You’re available again.' : 'You’re already available.');
    },

    async cancelPlanned(sender, start, connection) {
      const account = await authorizeChange(sender, plannedDelegation);
      if (!account.ok) return delegationRefused(account.error);
      if (start === '') return cancel(account.value);
      const from = await findStart(account.value, start, await ownForms.fetchTimeZone(sender, connection));
      return from === undefined ? conclude(account.value, NO_SUCH_START) : cancel(account.value, from);
    },
  };
}

const HOW_TO_END = `To end a current one, type \`${APP_COMMAND} back\`.`;
const NOTHING_PLANNED = `You have no planned absence. ${HOW_TO_END}`;
const NO_SUCH_START = `Nothing was cancelled: Baton found no planned absence that begins then. ${HOW_TO_END}`;

const plannedDelegation: typeof runningDelegation = (rules, at) =>
  rules.find((rule) => isPlanned(rule, at) && rule.to.length > 0);
