import type { Submission } from '../../base/runtime/submission';
import { type AccountId, type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import type { SlackCommand } from '../schema/submission-schema';
import { may, mayAnswer } from './authority';
import type { ApprovalCommand, ApprovalCommandOf } from './command';
import { isShownToCustomer } from './customer';
import type { Approval, CommandCaller } from './model';
import { hasSeatHere } from './steps/foreign-seats';

/** A surface identifies the person, but never their role. The role is read with the other facts. */
type AccountCommand<T extends ApprovalCommand['type']> = {
  [Each in T]: Omit<Extract<ApprovalCommandOf<Each>, { by: CommandCaller }>, 'by' | 'seen' | 'involved'> & {
    readonly by: { readonly id: AccountId; readonly role?: never };
  };
}[T];

/** Commands that can't lead to an outcome that people rely on, so only their actor has to be checked. */
export type HousekeepingCommand = AccountCommand<'cancel' | 'shelve'>;

/**
 * Everything that a person can do with an approval, from any surface. Data that depends on the subject is added later.
 */
export type ApprovalPersonCommand =
  /** `seen` identifies the content that the person was shown. `read` is the digest of the whole text, if they got that. */
  | ((ApprovalCommandOf<'decide'> | AccountCommand<'close-vote'>) & { readonly seen: string; readonly read?: string })
  | ApprovalCommandOf<'withdraw' | 'ask'>
  | Omit<ApprovalCommandOf<'answer'>, 'role'>
  | AccountCommand<'resubmit' | 'replace' | 'add-approver' | 'remove-approver' | 'move-due-date' | 'remind'>
  /** A form sets `asksFirst` until the person has confirmed that the new approver gets a say in a second step. */
  | (AccountCommand<'reassign'> & { readonly asksFirst?: boolean })
  | Extract<SlackCommand, { type: 'reassign-in-slack' }>
  | HousekeepingCommand;

export type ApprovalClick = Submission<SlackCommand>;

/**
 * A command whose caller waits for the answer: from the panel, a script, a rule, or the page for external approvers.
 */
export type DirectCall<C = ApprovalPersonCommand> = {
  readonly id: string;
  readonly receivedAt: Instant;
  readonly command: C;
};

export const actorIdOf = ({ by }: ApprovalPersonCommand): PersonId => (typeof by === 'string' ? by : by.id);

/** Whether an admin role could change the command's result. If not, the role isn't looked up. */
export function needsRole(approval: Approval, command: ApprovalPersonCommand): boolean {
  // `command.by` has no role yet, so `may` says what the person can do without one.
  switch (command.type) {
    case 'answer':
      // An admin can answer only for a customer. A reply in the portal (`portalAsk`) counts only from the reporter.
      return isShownToCustomer(approval) && command.portalAsk === undefined && !mayAnswer(approval, command.by);
    case 'resubmit':
      return command.portalAsk === undefined && !may(approval, command.by, command.type);
    case 'remind':
    case 'cancel':
    case 'move-due-date':
      return !may(approval, command.by, command.type);
    case 'shelve':
      // Only an admin can delete. The requester can archive and restore.
      return command.as === 'deleted' || !may(approval, command.by, 'archive');
    case 'remove-approver':
      return !may(approval, command.by, 'remove');
    case 'reassign':
      // Ana needs no role to give her own seat to a colleague. Her role matters for Ben's seat, for an email address,
      // and in an approval that allows outsiders (`sharing`), where it decides if her successor may be one.
      return !givesOwnSeat(approval, command) || isExternal(command.to) || approval.sharing !== undefined;
    case 'close-vote':
    case 'add-approver':
    case 'replace':
      // Only an admin can replace. A moderator can close a vote, and an approver can add people, but an admin may do
      // more.
      return true;
    case 'decide':
    case 'withdraw':
    case 'ask':
    case 'reassign-in-slack':
      return false;
  }
}

/** A person whom the quorum names may have no seat. */
function givesOwnSeat(approval: Approval, command: Extract<ApprovalPersonCommand, { type: 'reassign' }>): boolean {
  const step = approval.steps[command.step];
  return command.from === command.by.id && step !== undefined && hasSeatHere(approval, step, command.from);
}

export const asksFirst = (command: ApprovalPersonCommand): boolean =>
  'asksFirst' in command && command.asksFirst === true;

export const isHousekeeping = (command: ApprovalPersonCommand): command is HousekeepingCommand =>
  command.type === 'cancel' || command.type === 'shelve';

/** The text that the person typed, which is returned to them if the command is refused. */
export function textIn(command: SlackCommand): string | undefined {
  if ('reason' in command) return command.reason;
  return 'comment' in command ? command.comment : undefined;
}
