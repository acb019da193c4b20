/** The command that each action sends. */
import type { Vote } from '../../../src/approvals/core/definition';
import type { ApprovalPersonCommand } from '../../../src/approvals/core/person-command';
import { toAccountId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { minutesGivenBy } from '../expect';
import type { Action } from '../story';
import { idOf } from './site';

/** `seen` identifies the content that requests show now, and `unseen` the other content. */
type Context = {
  readonly at: number;
  readonly seen: string;
  readonly unseen: string;
  readonly vote?: Vote;
  /** Whether the dialog that closes the vote asks for a choice. */
  readonly asksChoice?: boolean;
  readonly isBenGone: boolean;
  /** The sequence of the question that is answered. */
  readonly question?: number;
};

function optionsFor({ options }: Vote, action: { readonly do: string; readonly option?: 'second' }): number[] {
  const fitting = [...options.keys()].filter((n) => options[n]?.rejects === (action.do === 'reject'));
  return action.option ? fitting.slice(1, 2) : fitting.slice(0, 1);
}

export function commandOf(
  action: Extract<Action, { n: number }>,
  { at, seen, unseen, vote, asksChoice, isBenGone, question = 0 }: Context,
): ApprovalPersonCommand {
  const by = { id: toAccountId(action.by) };
  const via = action.by === 'oli' || action.by === 'pat' ? 'email' : 'api';
  const decision = { type: 'decide', by: idOf(action.by), via, comment: '-', seen } as const;
  const gift = { by, active: !(isBenGone && 'to' in action && action.to === 'ben'), reason: '-' };
  switch (action.do) {
    case 'approve':
    case 'reject':
      return vote
        ? { ...decision, step: action.step, kind: 'vote', options: optionsFor(vote, action) }
        : { ...decision, step: action.step, kind: action.do };
    case 'request-changes':
    case 'abstain':
      return { ...decision, step: action.step, kind: action.do };
    case 'approve-unseen':
      return { ...decision, step: action.step, kind: 'approve', seen: unseen };
    case 'reject-unseen':
      return { ...decision, step: action.step, kind: 'reject', seen: unseen };
    case 'late-click':
      return { ...decision, step: action.step, kind: 'reject' };
    case 'undo':
      return { type: 'withdraw', by: decision.by, step: action.step };
    case 'ask':
      return {
        type: 'ask',
        by: decision.by,
        step: action.step,
        comment: '?',
        viaLink: action.by === 'eve' || undefined,
      };
    case 'answer':
      return { type: 'answer', by: by.id, question, comment: '-' };
    case 'resubmit':
      return { type: 'resubmit', by, step: action.step };
    case 'reassign':
      return { type: 'reassign', ...gift, step: action.step, from: idOf(action.from), to: idOf(action.to) };
    case 'reassign-in-slack': {
      const slack = { team: toSlackTeamId('T1'), user: toSlackUserId(action.to) };
      return { type: 'reassign-in-slack', by: by.id, step: action.step, ...slack, reason: '-' };
    }
    case 'replace':
      return { type: 'replace', by, from: toAccountId(action.from), to: toAccountId(action.to), reason: '-' };
    case 'close-vote':
      return { type: 'close-vote', by, step: action.step, option: asksChoice ? 0 : undefined, seen };
    case 'add':
      return { type: 'add-approver', ...gift, step: action.step, who: idOf(action.to) };
    case 'remove':
      return { type: 'remove-approver', by, step: action.step, who: idOf(action.from) };
    case 'move-due-date':
    case 'shorten-due-date':
      return { type: 'move-due-date', by, due: { at: at + minutesGivenBy(action) * MINUTE_MS, timeZone: 'UTC' } };
    case 'cancel':
      return { type: 'cancel', by };
    case 'restart':
      return { type: 'cancel', by, reason: 'restarted' };
    case 'archive':
    case 'delete':
      return { type: 'shelve', by, as: action.do === 'archive' ? 'archived' : 'deleted' };
  }
}
