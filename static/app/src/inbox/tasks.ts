import type { ApprovalView, InboxEntry, InboxView, LeadTaskView, OfferView } from '../../../../src/app/contract';
import { peopleIn as namedIn } from '../approval/history-text';
import { ownDecisionBadge } from '../approval/steps';
import { fieldsOf, remarkTexts, taskNotes } from '../approval/turn-text';
import { canApproveAtOnce, type ShownDecisionKind } from '../approval/turns';
import { holdUpBadge, peopleInWait } from '../approval/wait';
import { approvalTexts } from '../texts/approval';
import { inboxTexts as texts } from '../texts/inbox';
import type { Badge } from '../ui/tone';
import type { MyWorkItem } from './item';

export type ApprovalTask = MyWorkItem & { dueAt?: number; entry: InboxEntry };
export type WorkTask = MyWorkItem & { dueAt: number; offer: OfferView };
export type LeadTask = MyWorkItem & { dueAt?: undefined; question: LeadTaskView };
export type MyWorkTask = ApprovalTask | WorkTask | LeadTask;

/** Sorts tasks by due date. Tasks without one are sorted by how long they have waited, longest first. */
export function tasksIn(
  { approvals, offers, leadTasks = [] }: InboxView,
  nameOf: (id: string) => string,
): readonly MyWorkTask[] {
  const oldestFirst = approvals.toSorted((one, other) => one.since - other.since);
  const rankOf = ({ dueAt }: MyWorkTask): number => dueAt ?? Number.MAX_SAFE_INTEGER;
  return [
    ...offers.map(toWorkTask),
    ...leadTasks.map(toLeadTask),
    ...oldestFirst.map((entry) => toApprovalTask(entry, nameOf)),
  ].sort((one, other) => rankOf(one) - rankOf(other));
}

function toApprovalTask(entry: InboxEntry, nameOf: (id: string) => string): ApprovalTask {
  const { approvalId, definitionName, subject, requester, step, stepName, dueAt, task } = entry;
  const inPlaceOf = task.type === 'decide' ? task.inPlaceOf : undefined;
  const { version, formerHolder, note, noteLabel, remarks = [] } = entry;
  const isAsked = task.type === 'decide' || task.type === 'close-vote';
  return {
    key: [approvalId, step, task.type, task.type === 'follow-up' ? task.turn : inPlaceOf].join(' '),
    kind: 'approval',
    subject,
    isHidden: entry.isHidden,
    facts: [
      version !== undefined && approvalTexts.version(version),
      !entry.isDirect && definitionName,
      !entry.isOnlyStep && stepName,
      ...fieldsOf(entry, nameOf),
      isAsked && approvalTexts.requestedBy(nameOf(requester)),
      formerHolder !== undefined && approvalTexts.inPlaceOf(nameOf(formerHolder)),
      ...taskNotes(task, nameOf),
      // The due date says if it is overdue, and the other tasks have their own sentence.
      entry.holdUp !== 'overdue' && isAsked && holdUpBadge(entry)?.label,
      accessNoteOf(entry, nameOf),
    ],
    note: isAsked ? note && approvalTexts.note(note, noteLabel) : undefined,
    remarks: remarkTexts(remarks, nameOf),
    addresses: entry.addresses,
    dueAt,
    entry,
  };
}

/** An approver is sent to the requester, as in their message. The requester and anyone else are sent to an admin. */
function accessNoteOf(entry: InboxEntry, nameOf: (id: string) => string): string | undefined {
  if (entry.isAccessUnknown) return texts.unknownAccess;
  const asksRequester = entry.task.type === 'decide' && !entry.isOwnRequest;
  return entry.isHidden && texts.noAccess(asksRequester ? nameOf(entry.requester) : undefined);
}

const toWorkTask = (offer: OfferView): WorkTask => ({
  key: `${offer.workItemId} ${offer.round}`,
  kind: 'work',
  subject: { ...offer, kind: 'work-item' },
  facts: [texts.pool(offer.pool), texts.offered],
  dueAt: offer.until,
  offer,
});

const toLeadTask = (question: LeadTaskView): LeadTask => ({
  key: `${question.workItemId} ${question.round}`,
  kind: 'work',
  subject: { ...question, kind: 'work-item' },
  facts: [texts.pool(question.pool), question.suggested === undefined ? texts.assigneeNeeded : texts.suggested],
  question,
});

export const peopleIn = ({ approvals }: InboxView): readonly (string | undefined)[] =>
  approvals.flatMap(({ requester, task, fields = [], remarks = [], formerHolder }) => [
    ...remarks.map(({ by }) => by),
    formerHolder,
    ...fields.flatMap((text) => namedIn({ text })),
    ...(task.type === 'follow-up' ? [...peopleInWait(task), ...namedIn({ text: task.advice ?? [] })] : []),
    requester,
    task.type === 'decide' ? task.inPlaceOf : undefined,
    task.type === 'resubmit' ? task.by : undefined,
  ]);

export const isSelectable = (task: MyWorkTask): task is ApprovalTask =>
  'entry' in task && canApproveAtOnce(task.entry.task);

export type TaskGroup = keyof typeof texts.groups;

export function groupOf({ dueAt }: Pick<MyWorkTask, 'dueAt'>, now: number): TaskGroup {
  if (dueAt === undefined) return 'undated';
  if (dueAt < now) return 'overdue';
  return dueAt < new Date(now).setHours(24, 0, 0, 0) ? 'today' : 'later';
}

/** The result of the viewer's action on a task, with the updated approval. `badge` is undefined after an undo. */
export type TaskResult = { badge?: Badge; approval?: ApprovalView };
export type TimedResult = TaskResult & { at: number };

/** The inbox's index lags, so a task may still be missing from the list for this long after an undo. */
const LAG_MS = 60_000;
const SETTLED = { badge: { tone: 'quiet', label: texts.settled } } as const;

/** Returns a task's outcome, or undefined if it is still open. `askedAt` is when the latest list was requested. */
export function outcomeOf(isListed: boolean, result: TimedResult | undefined, askedAt: number): TaskResult | undefined {
  if (result?.badge !== undefined) return isListed && askedAt > result.at ? undefined : result;
  return isListed || (result !== undefined && askedAt < result.at + LAG_MS) ? undefined : SETTLED;
}

export function resultOf({
  type,
  approval,
}: {
  type: keyof typeof approvalTexts.done;
  approval: ApprovalView;
}): TaskResult {
  if (hasOutcomeText(type)) return { badge: { tone: 'good', label: texts.outcomes[type] } };
  return isDecision(type) ? { approval, badge: ownDecisionBadge(type) } : {};
}

const hasOutcomeText = (type: string): type is keyof typeof texts.outcomes => type in texts.outcomes;

const isDecision = (type: string): type is ShownDecisionKind => type in approvalTexts.youDecided;
