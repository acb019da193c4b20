import { DAY_MS } from '../../../base/shared/durations';
import { PermanentError, TransientError } from '../../../base/shared/errors';
import type { VoidReason } from '../../../base/shared/text/closed-states';
import { document } from '../../../clients/atlassian/adf';
import type { Notification } from '../../../messaging/core/model';
import { type DeliveryContext, requirePart } from '../../../messaging/delivery/sending/surfaces';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { isApplied } from '../../../site/subjects/core/writes/write';
import type { Subjects } from '../../../site/subjects/subjects';
import { effectsOf, isDeleted, isSkippedByRenewal } from '../../core/approval';
import type { Approval } from '../../core/model';
import { AS_RECORDED, overrulerOf, seriesOf, splitByAge, verdictOf, voidReasonOf } from '../../core/verdict/verdict';
import type { StoredApproval } from '../../store/store';
import { actionKey, OUTCOME_COMMENT } from '../keys';
import {
  FOLLOW_UP_PREFIX,
  NOTE_PREFIX,
  restoredFollowUp,
  type StayingAction,
  voidFollowUp,
  voidNote,
} from '../messages/void-comment';

/**
 * Keeps Baton's comments true when an approval stops counting. The outcome's comment gets a note. If actions stay, or
 * Baton may not add that note, one follow-up comment says so too. Later changes only edit these two.
 */

type Deps = {
  notifications: Pick<NotificationStore, 'loadAll'>;
  subjects: Pick<Subjects, 'read' | 'comment' | 'setCommentOpening'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};

/** `row` is the write itself, whose key marks the follow-up comment. */
type Source = { readonly approval: Approval; readonly series: readonly Approval[]; readonly row: Notification };

const BUSY_RETRY_MS = 5_000;

export async function syncVoidComments(deps: Deps, { row, snapshot }: DeliveryContext): Promise<void> {
  const onSubject = (await deps.loadApprovals(requirePart(snapshot.subject))).map(({ state }) => state);
  const approval = onSubject.find(({ id }) => id === row.record);
  if (approval === undefined || approval.subjectDeleted || isDeleted(approval)) return;
  const source = { approval, series: seriesOf(onSubject, approval), row };
  const reason = voidReasonOf(approval);
  if (reason === undefined) await writeRestored(deps, source);
  else if (!wasOverruledLongBefore(source)) await writeVoid(deps, source, reason);
}

/**
 * Only in format 2 and earlier, the repair of stored verdicts can be the first to notice a rejection, which is no news
 * by then.
 */
function wasOverruledLongBefore({ approval, series, row }: Source): boolean {
  const rejection = overrulerOf(approval, series);
  return rejection !== undefined && rejection.closedAt < row.createdAt - DAY_MS;
}

async function writeRestored(deps: Deps, { approval, series, row }: Source): Promise<void> {
  const { holds, by } = verdictOf(series, AS_RECORDED);
  const block = restoredFollowUp(approval, { counts: holds && by === approval.id });
  await deps.subjects.setCommentOpening(approval.subject, row.key, { prefix: FOLLOW_UP_PREFIX, block });
  await writeNote(deps, approval);
}

async function writeVoid(deps: Deps, { approval, series, row }: Source, reason: VoidReason): Promise<void> {
  const { subjects } = deps;
  const { subject } = approval;
  const staying = await fetchStayingActions(deps, approval);
  const isNoteRefused = await writeNote(deps, approval).then(
    () => false,
    (error: unknown) => {
      if (error instanceof PermanentError) return true;
      throw error;
    },
  );

  const block = voidFollowUp(approval, reason, staying);
  const hasFollowUp = await subjects.setCommentOpening(subject, row.key, { prefix: FOLLOW_UP_PREFIX, block });
  const isLastApproved = !splitByAge(approval, series).newer.some(({ status }) => status === 'approved');
  if (!hasFollowUp && isLastApproved && (staying.length > 0 || isNoteRefused))
    await subjects.comment(subject, document(block), { marker: row.key, mayExist: false });
}

const writeNote = ({ subjects }: Deps, approval: Approval): Promise<boolean> =>
  subjects.setCommentOpening(approval.subject, notificationKey(approval.id, OUTCOME_COMMENT), {
    prefix: NOTE_PREFIX,
    block: voidNote(approval),
  });

/** The actions that have run, and that the subject still shows. Baton takes its labels back, so they never stay. */
async function fetchStayingActions(deps: Deps, approval: Approval): Promise<readonly StayingAction[]> {
  const made = await loadMadeActions(deps, approval);
  if (made.every(({ type }) => type === 'comment')) return made.map((action) => ({ action }));
  const state = await deps.subjects.read(approval.subject, { skipsPeople: true });
  if (state === undefined) throw new PermanentError('subject-gone');
  return made
    .filter((action) => action.type === 'comment' || isApplied(action, state))
    .map((action) => ({
      action,
      fieldName: action.type === 'set-field' ? state.content.names?.[action.field] : undefined,
    }));
}

async function loadMadeActions(
  { notifications }: Deps,
  approval: Approval,
): Promise<readonly StayingAction['action'][]> {
  const actions = effectsOf(approval);
  const keyOf = (index: number): string => notificationKey(approval.id, actionKey(index));
  const rows = await notifications.loadAll([
    notificationKey(approval.id, OUTCOME_COMMENT),
    ...actions.map((_, index) => keyOf(index)),
  ]);
  // A write that is under way may still land as if the approval counted.
  if (rows.some(({ claim }) => claim !== undefined))
    throw new TransientError('outcome-busy', { retryAfterMs: BUSY_RETRY_MS });

  // Retention deletes the rows of an old outcome.
  const hasRun = (index: number): boolean =>
    rows.length === 0 || rows.some(({ key, progress }) => key === keyOf(index) && progress.status === 'sent');
  // A renewal leaves the work item where the approval before it has moved it.
  return actions.flatMap((action, index) =>
    action.type !== 'add-label' && (hasRun(index) || isSkippedByRenewal(approval, action)) ? [action] : [],
  );
}
