import type { Clock } from '../../base/ports';
import { toAccountId } from '../../base/shared/brand';
import { refusalOf } from '../core/decide';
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
