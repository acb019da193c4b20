import type { AccountId, Instant, PersonId } from '../../../base/shared/brand';
import { JIRA_ADMIN } from '../../core/authority';
import type { AdminRole, Approval } from '../../core/model';
import { ANY_TEXT, ANYONE } from '../../core/offers/offers';
import { commandOffer } from '../../core/offers/try-command';
import type { ApprovalPersonCommand } from '../../core/person-command';
import { indexesOf } from '../../core/steps/steps';
import { reassignableIn } from '../../core/steps/vacancies';
import type { ApprovalRow } from './contract';

/** A command for one step, without its caller. */
export type StepCommand =
  | Omit<Extract<ApprovalPersonCommand, { type: 'remind' }>, 'by'>
  | Omit<Extract<ApprovalPersonCommand, { type: 'reassign' }>, 'by'>;

export type Successor = { readonly to: AccountId; readonly reason: string; readonly asksFirst?: boolean };

const openSteps = ({ steps }: Approval): readonly number[] => indexesOf(steps, ({ status }) => status === 'open');

export const remindCommands = (approval: Approval): readonly StepCommand[] =>
  openSteps(approval).map((step) => ({ type: 'remind', step }));

export const reassignCommands = (approval: Approval, from: PersonId, successor: Successor): readonly StepCommand[] =>
  openSteps(approval).map((step) => ({ type: 'reassign', step, from, active: true, ...successor }));

/** What a row offers the viewer. It needs no call to Jira or Confluence. */
export function offersOf(approval: Approval, viewer: AccountId, at: Instant): Pick<ApprovalRow, 'remind' | 'reassign'> {
  const isPossible = (command: StepCommand, role?: AdminRole): boolean =>
    commandOffer(approval, { ...command, by: { id: viewer, role } }, at) !== undefined;

  /** The viewer's role is unknown here, so the commands are tested with the highest role, and then with none. */
  function offer(commands: readonly StepCommand[]): { needsAdmin: boolean } | undefined {
    const isPossibleAsAdmin = commands.some((command) => isPossible(command, JIRA_ADMIN));
    if (!isPossibleAsAdmin) return undefined;
    return { needsAdmin: !commands.some((command) => isPossible(command)) };
  }

  const people = approval.steps.filter(({ status }) => status === 'open').flatMap(reassignableIn);
  return {
    remind: offer(remindCommands(approval)),
    reassign: [...new Set(people)].flatMap((from) => {
      const action = offer(reassignCommands(approval, from, { to: ANYONE, reason: ANY_TEXT }));
      return action === undefined ? [] : [{ from, ...action }];
    }),
  };
}
