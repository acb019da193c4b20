import type { Clock } from '../../base/ports';
import { type AccountId, toAccountId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import type { RefusedClick } from '../../messaging/bridge/engine';
import type { SlackIdentity } from '../../site/people/trust';
import { refusalOf } from '../core/decide';
import { INPUT } from '../notify/slack/actions';
import { toRefusedClick } from '../notify/slack/answers';
import { createSubmit } from '../notify/slack/submissions';
import type { Assignment } from '../schema/assignment-schema';
import type { ClickCommand } from '../schema/event-schema';
import type { Assignments } from '../store/assignments';

/**
 * Why the stored assignment refuses the click, if it does. If the person chose a Slack user (`other`), that user's ID
 * stands in for their account, because finding the account needs a call to Jira.
 */
export const refusalOfClick = (state: Assignment, command: ClickCommand): ReturnType<typeof refusalOf> =>
  refusalOf(state, command.other === undefined ? command : { ...command, to: toAccountId(command.other.user) });

/** The account of the Slack user who was chosen in a form, if Baton knows it without a call to Jira. */
export const loadChosenAccount = async (
  trust: Pick<SlackIdentity, 'loadKnownAccount'>,
  { other }: ClickCommand,
): Promise<AccountId | undefined> =>
  other && trust.loadKnownAccount(toSlackTeamId(other.team), toSlackUserId(other.user));

/** Refuses a chosen person who already has the work item, early enough to keep the form open. */
export function samePersonRefusal(state: Assignment, command: ClickCommand, to: AccountId): RefusedClick | undefined {
  const code = refusalOf(state, { ...command, to });
  return code === 'same-person' ? { ...toRefusedClick(code, state, command), input: INPUT.other } : undefined;
}

/** Stores a click with its assignment, unless the stored record already shows that it must be refused. */
export const createClickSubmit = ({ records }: Pick<Assignments, 'records'>, clock: Clock) =>
  createSubmit(
    { records, clock },
    {
      // The round identifies the ask, so a person's later answer to the same ask replaces their earlier one.
      replaces: (later, earlier) => later.round === earlier.round,
      refusalOf(state, { command }) {
        const code = refusalOfClick(state, command);
        return code && toRefusedClick(code, state, command);
      },
    },
  );
