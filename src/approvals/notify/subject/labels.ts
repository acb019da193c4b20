import type { Ports } from '../../../base/ports';
import { keyPart } from '../../../base/runtime/document';
import { createLease } from '../../../base/runtime/lease';
import { type AccountId, toApprovalId } from '../../../base/shared/brand';
import { ConflictError, PermanentError, TransientError } from '../../../base/shared/errors';
import { inSequence } from '../../../base/shared/parallel';
import type { ActionReview } from '../../../messaging/core/failures/failed-writes';
import { throwIfRestricted } from '../../../messaging/delivery/sending/subject-surface';
import type { DeliveryContext, Surfaces } from '../../../messaging/delivery/sending/surfaces';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import { type Subject, subjectRef } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Approval } from '../../core/model';
import {
  hasLabel,
  type LabelRecord,
  type LabelState,
  labeledSince,
  labelName,
  labelsOf,
  labelsOfSeries,
  observedState,
  wantedState,
} from '../../core/verdict/label-state';
import { createApprovalQueries, type StoredApproval } from '../../store/store';
import { createSubjectIndex } from '../../store/subject-index';
import { actionKey, LABELS, OUTCOME_COMMENT } from '../keys';

/**
 * Keeps a label that an approval's action adds, such as "approved", on the subject only while the verdict holds. Baton
 * records what it last did with each label: 'added', 'removed', or 'changing' while a write is unconfirmed. A label
 * that a person has set or removed is 'released', and Baton leaves it alone.
 */

export type LabelDeps = Pick<Ports, 'store' | 'clock' | 'log' | 'wait'> & {
  notifications: Pick<NotificationStore, 'loadAll'>;
  subjects: Pick<Subjects, 'readWithHistory' | 'setLabel'>;
  fetchOwnAccount: () => Promise<AccountId>;
};

type RecordDeps = Pick<LabelDeps, 'clock' | 'notifications'>;

type LabelContext = Pick<DeliveryContext, 'snapshot' | 'row'>;

/** Access to a single label on a subject, under a lease that locks out other invocations. */
type LeasedLabel = {
  /** What Baton last did with the label. */
  readonly recorded: LabelState;
  /** What the verdicts call for. Undefined if the label may stay as it is. */
  readonly wanted: ReturnType<typeof wantedState>;
  /** Reads the subject. The state is 'released' if a person has changed the label. */
  read(): Promise<{ readonly state: LabelState; readonly isPresent: boolean }>;
  write(isPresent: boolean): Promise<void>;
};

const BUSY_RETRY_MS = 5_000;

/** Loads the other approvals of a subject. Most subjects have none, which takes one read. */
const createOtherApprovalsLoader =
  (deps: Pick<Ports, 'store' | 'wait'>) =>
  async ({ id, subject }: Approval): Promise<readonly Approval[]> => {
    const ids = (await createSubjectIndex(deps).load(subject)).approvals.filter((otherId) => otherId !== id);
    return ids.length === 0 ? [] : (await createApprovalQueries(deps.store).loadMany(ids)).map(({ state }) => state);
  };

/** Wraps the writes to a subject, so that the labels of approvals are recorded and follow the verdict. */
export function withLabels<S extends Pick<Surfaces, 'effect' | 'property'>>(surface: S, deps: LabelDeps): S {
  const { loadMany } = createApprovalQueries(deps.store);
  const loadOtherApprovals = createOtherApprovalsLoader(deps);
  const withLeasedLabel = createLabelLease(deps);

  const effect: Surfaces['effect'] = async (context) => {
    const action = context.snapshot.texts.effect?.(context);
    if (action?.type !== 'add-label') return surface.effect(context);
    const approval = await load(context.row.record);
    const act = approval.status === 'approved' ? add : addAndRelease;
    await withLeasedLabel(approval, labelName(approval.subject, action.label), act, context);
  };

  const property: Surfaces['property'] = async (context) => {
    if (context.row.topic !== LABELS) return surface.property(context);
    const approval = await load(context.row.record);
    const names = labelsOfSeries(approval, [approval, ...(await loadOtherApprovals(approval))]);
    await inSequence(names, (name) => withLeasedLabel(approval, name, syncLabel, context));
  };

  async function load(record: string): Promise<Approval> {
    const [stored] = await loadMany([toApprovalId(record)]);
    if (stored === undefined) throw new TypeError(`approval ${record} has a notification but no record`);
    return stored.state;
  }

  return { ...surface, effect, property };
}

/** Adds the label of a refused action after all, unless a person has changed it or the verdict no longer calls for it. */
export async function addRefusedLabel(
  deps: LabelDeps,
  approval: Approval,
  label: string,
  context: LabelContext,
): Promise<ActionReview> {
  let result: ActionReview = 'missing';
  async function addIfWanted({ recorded, wanted, read, write }: LeasedLabel): Promise<LabelState> {
    if (wanted !== 'added') {
      result = 'verdict-changed';
      return recorded;
    }
    const { state, isPresent } = await read();
    if (isPresent) result = 'already-made';
    if (isPresent || state === 'released') return state;
    await write(true);
    result = 'written';
    return 'added';
  }
  await createLabelLease(deps)(approval, labelName(approval.subject, label), addIfWanted, context);
  return result;
}

/** Those of the approval's labels that Baton has put on its subject, or may have, and is still in charge of. */
export async function loadAddedLabels(
  deps: RecordDeps & Pick<Ports, 'store' | 'wait'>,
  approval: Approval,
): Promise<readonly string[]> {
  const names = [...labelsOf(approval).keys()];
  if (names.length === 0) return [];
  const { labels, approvals } = await createSubjectIndex(deps).load(approval.subject);
  const infer = async (name: string) =>
    inferRecord(deps, await createApprovalQueries(deps.store).loadMany(approvals), name);
  const records = await inSequence(names, async (name) => labels?.find((label) => label.name === name) ?? infer(name));
  return records.filter(mayBeAdded).map(({ name }) => name);
}

const mayBeAdded = ({ state }: LabelRecord): boolean => state === 'added' || state === 'changing';

/**
 * Removes labels that Baton added but no verdict supports. Returns whether there were any. With `isAsViewer`,
 * `deps.subjects` acts in a person's name, and `onSubject` may know of an edit that only they can read.
 */
export async function removeUnfoundedLabels(
  deps: LabelDeps,
  onSubject: readonly Approval[],
  { isAsViewer = false } = {},
): Promise<boolean> {
  const withLeasedLabel = createLabelLease(deps, isAsViewer ? onSubject : undefined);
  const approvalByLabel = new Map(
    onSubject.flatMap((approval) => labelsOfSeries(approval, onSubject).map((name) => [name, approval])),
  );
  const unfounded = [...approvalByLabel].filter(
    ([name]) => wantedState(name, onSubject, deps.clock.now()) === 'removed',
  );
  // `wanted` is checked again under the lease, because a verdict may have changed in the meantime.
  const written = await inSequence(unfounded, ([name, approval]) =>
    withLeasedLabel(approval, name, async (label) => (label.wanted === 'removed' ? syncLabel(label) : label.recorded)),
  );
  return written.includes(true);
}

/** Puts back those of the approval's labels that Baton has removed, if its verdict holds. Returns whether there were any. */
export async function restoreLabels(deps: LabelDeps, approval: Approval): Promise<boolean> {
  const withLeasedLabel = createLabelLease(deps);
  const written = await inSequence([...labelsOf(approval).keys()], (name) =>
    withLeasedLabel(approval, name, async (label) => (label.wanted === 'added' ? syncLabel(label) : label.recorded)),
  );
  return written.includes(true);
}

/** `seenByViewer` takes the place of the stored approvals, if Baton acts in a person's name. */
function createLabelLease(deps: LabelDeps, seenByViewer?: readonly Approval[]) {
  const { store, clock, subjects, fetchOwnAccount } = deps;
  const { loadMany } = createApprovalQueries(store);
  const subjectIndex = createSubjectIndex(deps);
  const holdLease = createLease(deps);

  /**
   * Runs `act` on one label, records the state that it returns, and says whether the label was written. Approvals are
   * read under the lease, so the last invocation to hold it acts on their latest state.
   */
  function withLeasedLabel(
    approval: Approval,
    name: string,
    act: (label: LeasedLabel) => Promise<LabelState>,
    context?: LabelContext,
  ): Promise<boolean> {
    const { id, subject } = approval;
    return holdLease(keyPart(`label:${subjectRef(subject)}:${name}`), async ({ assertHeld }) => {
      const entry = await subjectIndex.load(subject);
      const stored = await loadMany([...new Set([...entry.approvals, id])]);
      const all = seenByViewer ?? stored.map(({ state }) => state);
      let record = entry.labels?.find((label) => label.name === name) ?? (await inferRecord(deps, stored, name));
      let isWritten = false;
      const state = await act({
        recorded: record.state,
        wanted: wantedState(name, all, clock.now()),
        read: () => read(subject, record),
        async write(isPresent) {
          // Adding is refused where the approval may no longer act, such as after a move. Removing is always allowed.
          if (isPresent && context) await throwIfRestricted(context);
          const mayHaveAddedBefore = mayBeAdded(record);
          // Recorded first, so that a write without a response isn't later mistaken for a person's change.
          record = { name, state: 'changing', at: clock.now(), isAsViewer: seenByViewer && true };
          await subjectIndex.noteLabel(subject, record);
          assertHeld();
          await subjects.setLabel(subject, name, isPresent).catch(async (error: unknown) => {
            // A refused write had no effect. Left as 'changing', it would have Baton warn of a label that isn't there.
            if (error instanceof PermanentError && isPresent && !mayHaveAddedBefore)
              await subjectIndex.noteLabel(subject, { ...record, state: 'removed' });
            throw error;
          });
          isWritten = true;
        },
      });
      await subjectIndex.noteLabel(subject, { ...record, state });
      return isWritten;
    }).catch((error: unknown) => {
      throw error instanceof ConflictError ? new TransientError('label-busy', { retryAfterMs: BUSY_RETRY_MS }) : error;
    });
  }

  async function read(subject: Subject, record: LabelRecord): ReturnType<LeasedLabel['read']> {
    const history = await subjects.readWithHistory(subject);
    if (history === undefined) throw new PermanentError('subject-gone');
    const state = record.state === 'released' ? record.state : observedState(record, history, await fetchOwnAccount());
    return { state, isPresent: hasLabel(history.state.facts, record.name) };
  }

  return withLeasedLabel;
}

/**
 * Only in format 1 and earlier of the subject's entry, a label that Baton added can lack a record. So it counts as
 * Baton's if the action that adds it ran. If that action failed before its write, the label is still Baton's to add.
 */
export async function inferRecord(
  deps: RecordDeps,
  stored: readonly StoredApproval[],
  name: string,
): Promise<LabelRecord> {
  const results = await inSequence(stored, (approval) => loadActionResult(deps, approval, name));
  const approvalsWith = (result: LabelActionResult) =>
    stored.filter((_, index) => results[index] === result).map(({ state }) => state);
  const followVerdict = (approvals: readonly Approval[]): boolean =>
    approvals.length > 0 && approvals.every(({ status }) => status === 'approved');

  const [addedBy, failedIn] = [approvalsWith('added'), approvalsWith('failed')];
  if (followVerdict(addedBy)) return { name, state: 'added', at: labeledSince(addedBy, name) };
  if (addedBy.length === 0 && followVerdict(failedIn))
    return { name, state: 'removed', at: labeledSince(failedIn, name) };
  return { name, state: 'released', at: deps.clock.now() };
}

type LabelActionResult = 'added' | 'failed' | 'not-run';

async function loadActionResult(
  { notifications }: RecordDeps,
  { id, state, outbox }: StoredApproval,
  name: string,
): Promise<LabelActionResult> {
  const index = labelsOf(state).get(name);
  if (index === undefined || state.status === 'pending') return 'not-run';
  // The outcome's comment is planned along with the actions. If only its row exists, the action was skipped.
  const found = await notifications.loadAll([
    notificationKey(id, actionKey(index)),
    notificationKey(id, OUTCOME_COMMENT),
  ]);
  const status = found.find(({ kind }) => kind === 'effect')?.progress.status;
  if (status === 'dead') return 'failed';
  if (found.length > 0) return status === 'sent' ? 'added' : 'not-run';
  // The rows are not written yet or were deleted by retention, so infer the answer from the approval.
  const wasSkipped = state.outdatedAt !== undefined && state.outdatedAt <= state.finalAt;
  const isStillPlanned = outbox.some(({ event }) => event.type === 'approval.settled');
  return wasSkipped || isStillPlanned ? 'not-run' : 'added';
}

/**
 * Adds a label unless it is already there. If the verdict doesn't hold, the label is not added until it does.
 */
async function add({ wanted, read, write }: LeasedLabel): Promise<LabelState> {
  const { state, isPresent } = await read();
  if (isPresent) return state;
  if (wanted === 'removed') return wanted;
  await write(true);
  return 'added';
}

/** A label that a rejection adds doesn't follow the verdict, so Baton never removes it. */
async function addAndRelease({ write }: LeasedLabel): Promise<LabelState> {
  await write(true);
  return 'released';
}

async function syncLabel({ recorded, wanted, read, write }: LeasedLabel): Promise<LabelState> {
  if (wanted === undefined || recorded === wanted || recorded === 'released') return recorded;
  const { state } = await read();
  if (state === wanted || state === 'released') return state;
  await write(wanted === 'added');
  return wanted;
}
