import { APP_COMMAND, APP_NAME } from '../../../base/app-names';
import type { AccountId } from '../../../base/shared/brand';
import type { Result } from '../../../base/shared/result';
import type { PeriodProblem } from '../../../base/time/typed-period';
import { isPlanned, runningDelegation } from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { Connection } from '../../workspaces/model';
import type { SlackOrigin } from '../requests/parse';
import type { SlackRefusal } from '../words';
import { nextAbsenceText } from './away-words';
import { type DelegationFormDeps, saveAbsence } from './delegation';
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
  cancelPlanned(sender: SlackOrigin): Promise<string>;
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
      const saved = await saveAbsence(deps, sender.team, account.value, period.value);
      if (saved.ok) return saved.value;
      const hasTooManyRules = saved.error.type === 'faults' && saved.error.faults[0]?.field === 'rules';
      return hasTooManyRules ? TOO_MANY : OUT_OF_RANGE;
    },

    async setBack(sender) {
      const account = await authorizeChange(sender);
      if (!account.ok) return delegationRefused(account.error);
      const ended = await delegations.setBack(account.value, account.value);
      return conclude(account.value, ended.ok ? 'You’re available again.' : 'You’re already available.');
    },

    async cancelPlanned(sender) {
      const account = await authorizeChange(sender, plannedDelegation);
      if (!account.ok) return delegationRefused(account.error);
      const canceled = await delegations.cancelPlanned(account.value);
      return conclude(account.value, canceled.ok ? 'Your planned absence is cancelled.' : NOTHING_PLANNED);
    },
  };
}

const NOTHING_PLANNED = `You have no planned absence. To end a current one, type \`${APP_COMMAND} back\`.`;

const plannedDelegation: typeof runningDelegation = (rules, at) =>
  rules.find((rule) => isPlanned(rule, at) && rule.to.length > 0);
