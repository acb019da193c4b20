import type { ApprovalCommand, ApprovalRefusal } from '../../src/approvals/core/command';
import { type NewApproval, start } from '../../src/approvals/core/commands/start';
import { decide } from '../../src/approvals/core/decide';
import type { Definition, StepDefinition } from '../../src/approvals/core/definition';
import type { ApprovalEvent } from '../../src/approvals/core/event';
import type { Approval, Approver, ClosedApproval, DecisionKind, PendingApproval } from '../../src/approvals/core/model';
import { seatOf } from '../../src/approvals/core/steps/seat';
import type { ApprovalTransition } from '../../src/approvals/core/transition';
import { approvalView } from '../../src/approvals/notify/hidden';
import { decisionAwaited, type WaitingApproval, waitingView } from '../../src/approvals/notify/inbox';
import type { StoredRecord } from '../../src/base/runtime/record';
import {
  type AccountId,
  type Instant,
  type PersonId,
  toAccountId,
  toApprovalId,
  toSlackTeamId,
  toSlackUserId,
} from '../../src/base/shared/brand';
import type { Result } from '../../src/base/shared/result';
import type { People } from '../../src/site/people/core/model';
import type { Subject } from '../../src/site/subjects/core/model';
import type { View } from '../../src/site/subjects/core/view';
import {
  ADA,
  BEN,
  CLEO,
  cancelBy,
  decision,
  definition,
  fingerprint,
  RITA,
  SUBJECT_DELETED,
  subjectState,
  userStep,
  workItem,
} from './builders';
import { START } from './fake-ports';

export const DEV = toAccountId('dev');

/** A value as the store returns it, without undefined members. */
const asStored = <T>(value: T): T => JSON.parse(JSON.stringify(value));

/** The input for starting an approval requested by Rita. */
export const beginning = (more: Partial<NewApproval> = {}): NewApproval => ({
  id: toApprovalId('apr-1'),
  subject: workItem(),
  facts: subjectState().facts,
  content: subjectState().content,
  basis: fingerprint(),
  requester: RITA,
  automatic: false,
  ...more,
});

/** Starts an approval from a definition or from steps alone. */
export function startedApproval(
  what: Definition | readonly StepDefinition[] = [userStep([ADA, BEN])],
  { at = START, ...more }: Partial<NewApproval> & { readonly at?: Instant } = {},
): ApprovalTransition {
  const whole = 'steps' in what ? what : definition({ steps: what });
  const begun = start(whole, beginning(more), at);
  if (!begun.ok) throw new Error(`not started: ${begun.error}`);
  return asStored(begun.value);
}

/** A command, optionally with its time in milliseconds after the start. */
export type Dated = ApprovalCommand | { readonly after: number; readonly command: ApprovalCommand };

export const later = (ms: number, command: ApprovalCommand): Dated => ({ after: ms, command });

/** The state after some commands, with all events and the answer to each command. */
export type Replay = ApprovalTransition & { readonly answers: readonly ('accepted' | ApprovalRefusal)[] };

/** Runs the commands. A command with no time specified runs at the same time as the previous one. */
export function replayed(first: ApprovalTransition, commands: readonly Dated[], begin: Instant = START): Replay {
  const events: ApprovalEvent[] = [...first.events];
  const answers: ('accepted' | ApprovalRefusal)[] = [];
  let next: Approval = first.next;
  let at = begin;
  for (const each of commands) {
    const command = 'after' in each ? each.command : each;
    if ('after' in each) at = begin + each.after;
    const result: Result<ApprovalTransition, ApprovalRefusal> = decide(next, command, {
      at,
      sequence: events.length + 1,
    });
    answers.push(result.ok ? 'accepted' : result.error);
    if (!result.ok) continue;
    next = result.value.next;
    events.push(...result.value.events);
  }
  return { ...asStored({ next, events }), answers };
}

/** Runs the commands and throws if one is refused. */
export function played(what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): Replay {
  const replay = replayed(startedApproval(what), commands);
  if (replay.answers.some((each) => each !== 'accepted')) throw new Error(`refused: ${replay.answers.join(', ')}`);
  return replay;
}

/** Runs the commands and returns the result of the last one. */
export const lastAnswer = (what: Definition | readonly StepDefinition[], ...commands: readonly Dated[]) =>
  replayed(startedApproval(what), commands).answers.at(-1);

/** Runs the commands and returns the resulting approval. Does not throw if a command is refused. */
export const approvalAfter = (steps: Definition | readonly StepDefinition[], ...commands: readonly Dated[]): Approval =>
  replayed(startedApproval(steps), commands).next;

/** The status of the approval and of each step. */
export const statusesOf = ({ next }: ApprovalTransition) => [next.status, ...next.steps.map(({ status }) => status)];

export function pendingApproval(what?: Definition | readonly StepDefinition[]): PendingApproval {
  const { next } = startedApproval(what);
  if (next.status !== 'pending') throw new Error(`it is ${next.status}`);
  return next;
}

export const approver = (id: PersonId = ADA, more: Partial<Approver> = {}): Approver => ({
  id,
  round: 0,
  delegates: [],
  ...more,
});

/** An approval that Ada approved and that can no longer be undone. */
export function closedApproval(more: Partial<ClosedApproval> = {}): ClosedApproval {
  const { next } = played([userStep([ADA])], decision(ADA));
  if (next.status === 'pending') throw new Error('it is pending');
  return { ...next, ...more };
}

export type Terms = {
  readonly name?: string;
  readonly subject?: Partial<Subject>;
  readonly steps?: readonly StepDefinition[];
  /** The decisions, in the order in which they are made. */
  readonly decisions?: readonly (readonly [by: PersonId, kind: DecisionKind, comment?: string])[];
  readonly cancelled?: 'by-requester' | 'subject-deleted';
};

/** Builds an approval requested by Rita, then applies the given decisions. */
export function approvalOf(terms: Terms = {}): Approval {
  const { name = 'Release', subject, steps = [userStep([BEN, CLEO])], decisions = [], cancelled } = terms;
  const ends: ApprovalCommand[] =
    cancelled === undefined ? [] : [cancelled === 'by-requester' ? cancelBy(RITA) : SUBJECT_DELETED];
  const first = startedApproval(definition({ name, steps }), { subject: workItem(subject) });
  const { next, answers } = replayed(first, [...decisions.map((each) => decision(...each)), ...ends]);
  if (answers.some((each) => each !== 'accepted')) throw new Error(`the rules say: ${answers.join(', ')}`);
  return next;
}

export const storedOf = (approval: Approval): StoredRecord<Approval, ApprovalEvent> => ({
  id: approval.id,
  version: 1,
  sequence: 2,
  state: approval,
  outbox: [],
  commands: [],
});

/** Builds people who have Slack accounts. Each name defaults to the person's ID. */
export const peopleOf = (
  ids: readonly AccountId[],
  names: Readonly<Record<string, string>> = {},
  team = toSlackTeamId('T1'),
): People =>
  new Map(
    ids.map((accountId) => {
      const user = toSlackUserId(`U-${accountId}`);
      return [accountId, { accountId, name: names[accountId] ?? accountId, slack: { type: 'user', team, user } }];
    }),
  );

/** Returns the same people with their Slack accounts removed. */
export const namedOnly = (people: People): People =>
  new Map([...people].map(([id, person]) => [id, { ...person, slack: { type: 'none', reason: 'no-slack-user' } }]));

/** The given approver's open task. */
export function awaitedOf(approval: Approval, by: AccountId = BEN, token = 'apr-1:0'): View<WaitingApproval> {
  const seat = seatOf(approval, by);
  if (!seat.ok) throw new Error(seat.error);
  return waitingView(decisionAwaited(approval, seat.value, token), 'yes');
}

/** Rita's task once Ben has requested changes. */
export function resubmitTask(subject?: Partial<Subject>): WaitingApproval {
  const approval = approvalOf({ decisions: [[BEN, 'request-changes']], subject });
  const [step] = approval.steps;
  if (step?.status !== 'returned') throw new Error('nothing was returned');
  return { type: 'resubmit', approval, index: 0, step };
}

/** The view of an approval for a reader with access. */
export const inFull = (approval: Approval): View<Approval> => approvalView(approval, 'yes');
