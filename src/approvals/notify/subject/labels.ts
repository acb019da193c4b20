import { keyPart } from '../../../base/ledger/document';
import { createLease } from '../../../base/ledger/lease';
import type { Ports } from '../../../base/ports';
import { type AccountId, toApprovalId } from '../../../base/shared/brand';
import { ConflictError, PermanentError, TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { type DeliveryContext, type Surfaces, throwIfRestricted } from '../../../messaging/delivery/sending/surfaces';
import { type NotificationStore, notificationKey } from '../../../messaging/delivery/store';
import { type Subject, type SubjectKey, subjectRef } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Approval } from '../../core/model';
import {
  hasLabel,
  isInherited,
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

export type LabelDeps = Pick<Ports, 'store' | 'clock' | 'log' | 'wait'> & {
  notifications: Pick<NotificationStore, 'loadAll'>;
  subjects: Pick<Subjects, 'readWithHistory' | 'setLabel'>;
  fetchOwnAccount: () => Promise<AccountId>;
};

/** Access to a single label on a subject, under a lease that locks out other invocations. */
type LeasedLabel = {
  readonly recorded: LabelState;
  readonly wanted: ReturnType<typeof wantedState>;
  read(): Promise<{ readonly state: LabelState; readonly isPresent: boolean }>;
  write(isPresent: boolean): Promise<void>;
};

const BUSY_RETRY_MS = 5_000;

/** Loads the other approvals of a subject. Most subjects have none, which takes one read. */
const createOtherApprovalsLoader =
  (deps: Pick<Ports, 'store' | 'wait'>) =>
  async ({ id, subject }: Approval): Promise<readonly Approval[]> => {
    const ids = (await createSubjectIndex(deps).load(subject)).approvals.filter((each) => each !== id);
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
    await inParallel(1, names, (name) => withLeasedLabel(approval, name, syncLabel, context));
  };

  async function load(record: string): Promise<Approval> {
    const [stored] = await loadMany([toApprovalId(record)]);
    if (stored === undefined) throw new TypeError(`approval ${record} has a notification but no record`);
    return stored.state;
  }

  return { ...surface, effect, property };
}

/** Removes labels that Baton added but no verdict supports. Returns whether there were any. */
export async function removeUnfoundedLabels(deps: LabelDeps, onSubject: readonly Approval[]): Promise<boolean> {
  const withLeasedLabel = createLabelLease(deps);
  const labeled = new Map(onSubject.flatMap((each) => labelsOfSeries(each, onSubject).map((name) => [name, each])));
  const unfounded = [...labeled].filter(([name]) => wantedState(name, onSubject, deps.clock.now()) === 'removed');
  const written = await inParallel(1, unfounded, ([name, approval]) =>
    withLeasedLabel(approval, name, async (label) => (label.wanted === 'removed' ? syncLabel(label) : label.recorded)),
  );
  return written.includes(true);
}

/**
 * Removes the labels that a copy inherited because Baton had added them to the original. Each is checked only once, so
 * a person can add it again.
 */
export async function removeInheritedLabels(deps: LabelDeps, copy: SubjectKey, original: SubjectKey): Promise<void> {
  const { store, clock, subjects, fetchOwnAccount } = deps;
  const subjectIndex = createSubjectIndex(deps);
  const [entry, { labels: handled = [] }] = await Promise.all([subjectIndex.load(original), subjectIndex.load(copy)]);
  const stored = await createApprovalQueries(store).loadMany(entry.approvals);
  const names = new Set(
    stored.flatMap(({ state }) => (state.status === 'approved' ? [...labelsOf(state).keys()] : [])),
  );
  const unhandled = [...names].filter((label) => !handled.some(({ name }) => name === label));
  if (unhandled.length === 0) return;

  const [ofCopy, ofOriginal] = await Promise.all([copy, original].map((each) => subjects.readWithHistory(each)));
  if (ofCopy === undefined) return;
  const baton = await fetchOwnAccount();
  for (const name of unhandled) {
    const record = entry.labels?.find((each) => each.name === name) ?? (await inferRecord(deps, stored, name));
    if (isInherited(record, { ofCopy, ofOriginal }, baton)) await subjects.setLabel(ofCopy.state.subject, name, false);
    await subjectIndex.noteLabel(copy, { name, state: 'released', at: clock.now() });
  }
}

function createLabelLease(deps: LabelDeps) {
  const { store, clock, subjects, fetchOwnAccount } = deps;
  const { loadMany } = createApprovalQueries(store);
  const subjectIndex = createSubjectIndex(deps);
  const hold = createLease(deps);

  /**
   * Approvals are read under the lease, so the last invocation to hold it acts on their latest state. Returns whether the
   * label was written.
   */
  function withLeasedLabel(
    approval: Approval,
    name: string,
    act: (turn: LeasedLabel) => Promise<LabelState>,
    context?: DeliveryContext,
  ): Promise<boolean> {
    const { id, subject } = approval;
    return hold(keyPart(`label:${subjectRef(subject)}:${name}`), async ({ assertHeld }) => {
      const entry = await subjectIndex.load(subject);
      const stored = await loadMany([...new Set([...entry.approvals, id])]);
      const all = stored.map(({ state }) => state);
      let record = entry.labels?.find((each) => each.name === name) ?? (await inferRecord(deps, stored, name));
      let isWritten = false;
      const state = await act({
        recorded: record.state,
        wanted: wantedState(name, all, clock.now()),
        read: () => read(subject, record),
        async write(isPresent) {
          // A label that is no longer accurate is removed, regardless of where the subject is.
          if (isPresent && context) await throwIfRestricted(context);
          record = { name, state: 'changing', at: clock.now() };
          await subjectIndex.noteLabel(subject, record);
          assertHeld();
          await subjects.setLabel(subject, name, isPresent);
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
    const story = await subjects.readWithHistory(subject);
    if (story === undefined) throw new PermanentError('subject-gone');
    const state = record.state === 'released' ? record.state : observedState(record, story, await fetchOwnAccount());
    return { state, isPresent: hasLabel(story.state.facts, record.name) };
  }

  return withLeasedLabel;
}

/** Earlier versions of Baton didn't record labels, so a label counts as Baton's if the action that adds it ran. */
async function inferRecord(deps: LabelDeps, stored: readonly StoredApproval[], name: string): Promise<LabelRecord> {
  const ran = (
    await inParallel(1, stored, async (each) => ((await hasRun(deps, each, name)) ? [each.state] : []))
  ).flat();
  return ran.length > 0 && ran.every(({ status }) => status === 'approved')
    ? { name, state: 'added', at: labeledSince(ran, name) }
    : { name, state: 'released', at: deps.clock.now() };
}

async function hasRun(
  { notifications }: LabelDeps,
  { id, state, outbox }: StoredApproval,
  name: string,
): Promise<boolean> {
  const index = labelsOf(state).get(name);
  if (index === undefined || state.status === 'pending') return false;
  const found = await notifications.loadAll([
    notificationKey(id, actionKey(index)),
    notificationKey(id, OUTCOME_COMMENT),
  ]);
  if (found.length > 0) return found.some(({ kind, progress }) => kind === 'effect' && progress.status === 'sent');
  // The rows are not written yet or were deleted by retention, so infer the answer from the approval.
  const wasSkipped = state.outdatedAt !== undefined && state.outdatedAt <= state.finalAt;
  return !wasSkipped && !outbox.some(({ event }) => event.type === 'approval.settled');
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
