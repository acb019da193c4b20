import { type AccountId, type Instant, type PersonId, toAccountId } from '../../../base/shared/brand';
import { JIRA_ADMIN } from '../../core/authority';
import type { AdminRole, Approval } from '../../core/model';
import type { ApprovalPersonCommand } from '../../core/person-command';
import { indexesOf } from '../../core/steps/steps';
import { refusalOf } from '../../views/may-view';
import type { ApprovalRow } from './contract';

/** A command for one step, without its caller. */
export type StepCommand =
  | Omit<Extract<ApprovalPersonCommand, { type: 'remind' }>, 'by'>
  | Omit<Extract<ApprovalPersonCommand, { type: 'reassign' }>, 'by'>;

export type Successor = { readonly to: AccountId; readonly reason: string; readonly asksFirst?: boolean };

/** A placeholder for a person who has yet to be chosen. No account has this ID. */
const ANYONE: Successor = { to: toAccountId('placeholder'), reason: 'because' };

const openSteps = ({ steps }: Approval): readonly number[] => indexesOf(steps, ({ status }) => status === 'open');

export const remindCommands = (approval: Approval): readonly StepCommand[] =>
  openSteps(approval).map((step) => ({ type: 'remind', step }));

export const reassignCommands = (approval: Approval, from: PersonId, successor: Successor): readonly StepCommand[] =>
  openSteps(approval).map((step) => ({ type: 'reassign', step, from, active: true, ...successor }));

/** What a row offers the viewer. It needs no call to Jira or Confluence. */
export function offersOf(approval: Approval, viewer: AccountId, at: Instant): Pick<ApprovalRow, 'remind' | 'reassign'> {
  /** Still offer the action after a recent reminder, because the response says when that reminder was sent. */
  function offer(commands: readonly StepCommand[]): { needsAdmin: boolean } | undefined {
    const isPossible = (role?: AdminRole) =>
      commands.some((each) =>
        [undefined, 'reminded-recently'].includes(refusalOf(approval, { ...each, by: { id: viewer, role } }, at)),
      );
    return isPossible(JIRA_ADMIN) ? { needsAdmin: !isPossible() } : undefined;
  }

  const people = approval.steps
    .filter(({ status }) => status === 'open')
    .flatMap(({ approvers, excluded }) => [...approvers, ...excluded].map(({ id }) => id));
  return {
    remind: offer(remindCommands(approval)),
    reassign: [...new Set(people)].flatMap((from) => {
      const action = offer(reassignCommands(approval, from, ANYONE));
      return action === undefined ? [] : [{ from, ...action }];
    }),
  };
}
