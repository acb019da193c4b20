import type { ApprovalCommand, Staffing } from '../../src/approvals/core/command';
import type { CommandCaller, ExcludedPerson, StepClock } from '../../src/approvals/core/model';
import { type AccountId, type PersonId, toAccountId } from '../../src/base/shared/brand';
import type { Delegate } from '../../src/site/people/core/delegation';
import type { Fingerprint } from '../../src/site/subjects/core/model';
import { HOUR_MS } from './builders';
import { START } from './fake-ports';

export const asker = (id: AccountId): CommandCaller => ({ id });
/** An administrator who is not an approver. */
export const ADMIN: CommandCaller = { id: toAccountId('amy'), role: { type: 'jira-admin' } };

export const voteFor = (by: PersonId, ...options: readonly number[]): ApprovalCommand => ({
  type: 'decide',
  by,
  kind: 'vote',
  via: 'slack',
  options,
});

/** Directs a command to the given step. */
export const inStep = (step: number, command: ApprovalCommand): ApprovalCommand =>
  command.type === 'decide' || command.type === 'withdraw' ? { ...command, step } : command;

export const withdrawal = (by: PersonId): ApprovalCommand => ({ type: 'withdraw', by });

export const resubmission = (by: CommandCaller, seen: Fingerprint, step = 0): ApprovalCommand => ({
  type: 'resubmit',
  by,
  step,
  seen,
});

export const reassignment = (from: PersonId, to: PersonId, by: CommandCaller = ADMIN, step = 0): ApprovalCommand => ({
  type: 'reassign',
  by,
  step,
  from,
  to,
  active: true,
  reason: 'On leave.',
});

export const addition = (who: PersonId, by: CommandCaller = ADMIN, step = 0): ApprovalCommand => ({
  type: 'add-approver',
  by,
  step,
  who,
  active: true,
  reason: 'Knows it best.',
});

export const question = (by: PersonId, step = 0): ApprovalCommand => ({ type: 'ask', by, step, comment: 'Why?' });

export const reminder = (by: CommandCaller, step = 0): ApprovalCommand => ({ type: 'remind', by, step });

export const voteClosing = (by: AccountId | CommandCaller, option?: number, step = 0): ApprovalCommand => ({
  type: 'close-vote',
  by: typeof by === 'string' ? asker(by) : by,
  step,
  ...(option === undefined ? {} : { option }),
});

/** Builds the command for an approver lookup that found these people and any delegates they have. */
export function staffing(
  people: readonly (PersonId | readonly [PersonId, ...Delegate[]])[],
  more: Partial<Staffing> & { readonly clock?: StepClock; readonly step?: number } = {},
): ApprovalCommand {
  const { clock, step = 0, ...rest } = more;
  const found = people.map((each) => {
    if (typeof each === 'string') return { id: each, delegates: [] };
    const [id, ...delegates] = each;
    return { id, delegates };
  });
  return {
    type: 'staff',
    step,
    staffing: { people: found, excluded: [], ...rest },
    ...(clock === undefined ? {} : { clock }),
  };
}

/** A delegate for one day. */
export const delegate = (id: PersonId, until = START + 24 * HOUR_MS): Delegate => ({ id, until });

export const inactive = (id: PersonId): ExcludedPerson => ({ id, because: 'inactive' });

/** A step clock that is due four hours after the start. */
export const stepClock = (more: Partial<StepClock> = {}): StepClock => ({
  dueAt: START + 4 * HOUR_MS,
  onExpiry: 'expire',
  remindAt: [],
  reminded: 0,
  escalations: [],
  escalated: 0,
  ...more,
});

export const observation = (seen: Fingerprint, minor = false): ApprovalCommand => ({ type: 'observe', seen, minor });

export const TICK: ApprovalCommand = { type: 'tick' };

export const shelving = (by: CommandCaller, as: 'archived' | 'deleted' | 'none' = 'archived'): ApprovalCommand => ({
  type: 'shelve',
  by,
  as,
});

/** For a tick: these approvers had the request for the whole round. */
export const reachedInTime = (people: readonly PersonId[], steps: readonly number[] = [0]) =>
  new Map(steps.map((step) => [step, new Map(people.map((id) => [id, 1]))]));
