import type { Clock } from '../../base/ports';
import { type AccountId, type ApprovalId, type Instant, type PersonId, toApprovalId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { clickAtHome, type Sentence } from '../../messaging/core/inbox';
import type { Notification } from '../../messaging/core/model';
import type { WaitingClick } from '../../messaging/core/notifier';
import type { NotificationStore } from '../../messaging/delivery/store';
import { defineView, type View } from '../../site/subjects/core/view';
import type { Approval, Approver, OpenStep, ReturnedStep, Step } from '../core/model';
import { hasRemarks } from '../core/steps/remarks';
import { type Seat, seatOf, stepRefusal } from '../core/steps/seat';
import { changeRequestIn } from '../core/steps/steps';
import { awaitsModerator, lastAnswerAt } from '../core/steps/vote';
import type { StoredApproval } from '../store/store';
import { type ApprovalCard, cardOf } from './card';
import { approvalView } from './hidden';

type Deps = {
  clock: Clock;
  rows: Pick<NotificationStore, 'inboxOf'>;
  byIds: (ids: readonly ApprovalId[]) => Promise<readonly StoredApproval[]>;
  /** A person's open approvals, up to the default limit. */
  openOf: (account: AccountId) => Promise<readonly Approval[]>;
  /** The comment on the request for changes. */
  changesAsked: (id: ApprovalId, step: Step) => Promise<string | undefined>;
  commentsIn: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
};

export type ApprovalInbox = {
  /** Approvals returned for changes come first, then requests, newest first. */
  readonly waiting: readonly WaitingApproval[];
  /** The person's own open approvals. */
  readonly started: readonly Approval[];
};

export type ApprovalInboxLoader = (account: AccountId) => Promise<ApprovalInbox>;

const MAX_CONCURRENT = 4;

/** Lists a person's tasks. Every surface shows this list through `waitingView`. */
export function createInbox({ clock, rows, byIds, openOf, changesAsked, commentsIn }: Deps): ApprovalInboxLoader {
  return async (account) => {
    const [asked, started] = await Promise.all([loadRequests(account), openOf(account)]);
    const returned = await inParallel(
      MAX_CONCURRENT,
      resubmitTasks(started),
      async (each): Promise<WaitingApproval> => {
        const remark = await changesAsked(each.approval.id, each.step);
        return remark === undefined ? each : { ...each, remark };
      },
    );
    return { waiting: [...returned, ...asked], started };
  };

  async function loadRequests(account: AccountId): Promise<readonly WaitingApproval[]> {
    const asked = await rows.inboxOf(account);
    const stored = await byIds([...new Set(asked.map(({ record }) => toApprovalId(record)))]);
    const approvals = new Map(stored.map(({ state }) => [state.id, state]));
    const clicks = new Map(stored.map(({ state, submitted }) => [state.id, submitted]));
    const tasks = tasksFromRows(asked, approvals, { account, at: clock.now() }).map((task) => {
      const inStep = clicks.get(task.approval.id)?.filter(({ command }) => command.step === task.index);
      return { ...task, click: clickAtHome(account, inStep) };
    });
    return inParallel(MAX_CONCURRENT, tasks, async (each) =>
      each.type === 'decide' && hasRemarks(each.approval, each.index)
        ? { ...each, comments: await commentsIn(each.approval.id) }
        : each,
    );
  }
}

type StepRef<S> = {
  readonly approval: Approval;
  readonly index: number;
  readonly step: S;
  readonly click?: WaitingClick;
};

/** An action that an approval needs from a person. */
export type WaitingApproval =
  /** `token` identifies the message with the buttons. */
  | (StepRef<OpenStep> & {
      readonly type: 'decide';
      readonly approver: Approver;
      readonly token: string;
      readonly comments?: ReadonlyMap<number, string>;
    })
  /** All votes are in, and the person is the moderator. */
  | (StepRef<OpenStep> & { readonly type: 'close-vote' })
  /** An approver asked the person for changes; `remark` is the comment. */
  | (StepRef<ReturnedStep> & { readonly type: 'resubmit'; readonly remark?: string });

export const waitingView = defineView<WaitingApproval>((waiting, access) => ({
  ...waiting,
  approval: approvalView(waiting.approval, access),
  remark: undefined,
  comments: undefined,
}));

const COMMENTS_IN_LIST = 3;

/** Undefined for a reader without access. */
export function cardOfTask(waiting: View<WaitingApproval>, id: AccountId): ApprovalCard | undefined {
  if (waiting.access !== 'yes') return undefined;
  return cardOf(
    waiting.approval,
    waiting.type === 'decide'
      ? { id, seat: waiting, comments: waiting.comments, maxComments: COMMENTS_IN_LIST }
      : { id },
  );
}

type DecideTask = { type: 'decide' };
type ResubmitTask = Extract<WaitingApproval, { type: 'resubmit' }>;
type RequestRow = Pick<Notification, 'key' | 'kind' | 'record' | 'step'>;

/** Turns the messages that still need action into tasks, one per step, keeping the message order. */
function tasksFromRows(
  asked: readonly RequestRow[],
  approvals: ReadonlyMap<Approval['id'], Approval>,
  { account, at }: { account: AccountId; at: Instant },
): readonly WaitingApproval[] {
  // Each round of a step has a separate row, so skip steps that are already listed.
  const seen = new Set<string>();
  return asked.flatMap(({ key: token, kind, record, step: index }): readonly WaitingApproval[] => {
    const approval = approvals.get(toApprovalId(record));
    const place = `${kind}#${record}#${index}`;
    if (approval === undefined || approval.outdatedAt !== undefined || seen.has(place)) return [];
    seen.add(place);
    if (kind === 'notice') return moderatorTask(approval, index, { account, at });
    const seat = seatOf(approval, account, { at, only: index });
    return seat.ok ? [decisionAwaited(approval, seat.value, token)] : [];
  });
}

export const decisionAwaited = (
  approval: Approval,
  seat: Seat,
  token: string,
): Extract<WaitingApproval, DecideTask> => ({
  type: 'decide',
  approval,
  ...seat,
  token,
});

function moderatorTask(
  approval: Approval,
  index: number,
  { account, at }: { account: AccountId; at: Instant },
): readonly WaitingApproval[] {
  const step = approval.steps[index];
  if (step?.status !== 'open' || step.vote?.moderator !== account) return [];
  if (!awaitsModerator(approval, step) || stepRefusal(step, at) !== undefined) return [];
  return [{ type: 'close-vote', approval, index, step }];
}

/** The steps in a person's own approvals that were returned for changes. */
export const resubmitTasks = (started: readonly Approval[]): readonly ResubmitTask[] =>
  started.flatMap((approval) =>
    approval.steps.flatMap((step, index): readonly ResubmitTask[] =>
      step.status === 'returned' ? [{ type: 'resubmit', approval, index, step }] : [],
    ),
  );

export function waitingSince(waiting: WaitingApproval): Instant {
  switch (waiting.type) {
    case 'decide':
      return waiting.step.openedAt;
    case 'close-vote':
      return lastAnswerAt(waiting.step);
    case 'resubmit':
      return waiting.step.returnedAt;
  }
}

/** A returned step has no deadline until it is resubmitted. */
export const dueOf = (waiting: WaitingApproval): Instant | undefined =>
  waiting.type === 'resubmit' ? undefined : waiting.step.clock?.dueAt;

/** The approver on whose behalf the reader decides as a delegate. */
export const inPlaceOf = (waiting: WaitingApproval, account: AccountId): PersonId | undefined =>
  waiting.type === 'decide' && waiting.approver.id !== account ? waiting.approver.id : undefined;

export function changesAskedBy({ step }: ResubmitTask): PersonId | undefined {
  const asked = changeRequestIn(step);
  return asked?.decision.by ?? asked?.id;
}

/** Describes an action other than a decision, with its reason. */
export function turnLines(waiting: WaitingApproval): readonly Sentence[] {
  switch (waiting.type) {
    case 'decide':
      return [];
    case 'close-vote':
      return [() => 'Your turn: everyone has voted. Close the vote.'];
    case 'resubmit': {
      const asker = changesAskedBy(waiting);
      const { remark } = waiting;
      const turn = () => 'Your turn: change it and submit again.';
      return remark === undefined
        ? [turn]
        : [turn, (nameOf, quote) => `${asker === undefined ? 'An approver' : nameOf(asker)} wrote: “${quote(remark)}”`];
    }
  }
}
