import type { TaskQueue } from '../../base/ports';
import type { ApprovalId } from '../../base/shared/brand';
import { PermanentError, TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import { OVERRULED } from '../../messaging/core/progress';
import type { DeliveryContext, Surfaces } from '../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Approval } from '../core/model';
import { undoneAmong } from '../core/verdict/after-edit';
import { earlierApprovalsKey } from '../core/verdict/earlier-approvals';
import { actionClearanceOf, overruledAmong } from '../core/verdict/verdict';
import { CUSTOMER_OUTCOME } from '../notify/keys';
import type { Approvals } from '../store/approvals';
import type { Marks } from '../store/marks';
import type { StoredApproval } from '../store/store';

export type MarkDeps = {
  correlation: string;
  queue: TaskQueue;
  approvals: Pick<Approvals, 'load' | 'records' | 'queueRelay'>;
  marks: Pick<Marks, 'update'>;
};

/** How soon an action runs after the rejection that held it up is undone. */
const ASK_AGAIN_MS = 60_000;

/**
 * Cancels the open approvals that are overruled, or whose edit was undone. Runs while one of the subject's approvals
 * still has an event in its outbox, so a failure here is retried.
 */
export async function cancelOverruledOrUndone(
  { approvals }: { approvals: Pick<Approvals, 'note' | 'queueRelay'> },
  onSubject: readonly StoredApproval[],
): Promise<void> {
  const all = onSubject.map(({ state }) => state);
  const [overruled, undone] = [overruledAmong(all), undoneAmong(all)];
  // A waiting click may be an objection. Its own relay comes back here.
  const open = onSubject.filter(
    ({ state, submitted }) => overruled.includes(state) || (undone.includes(state) && !submitted?.length),
  );
  await inParallel(1, open, async (stored) => {
    const reason = overruled.includes(stored.state) ? 'overruled' : 'edit-undone';
    await approvals.note(stored, { type: 'cancel', by: { type: 'system' }, reason });
    await approvals.queueRelay(stored.state.id);
  });
}

/**
 * Updates a subject's marks. An open approval's requests warn if a rejection would end another approval, and name an
 * earlier one, so they are rerendered when that changes. `starting` hasn't sent any requests yet.
 */
export async function markSeries(deps: MarkDeps, before: readonly Approval[], starting?: ApprovalId): Promise<void> {
  const { approvals, marks, correlation } = deps;
  const [first] = before;
  if (first === undefined) return;
  const endsOthers = ({ listing }: Approval) => listing?.ends !== undefined;
  const after = await marks.update(first.subject);
  const changed = after.flatMap((each) => {
    const was = before.find(({ id }) => id === each.id && id !== starting) ?? each;
    if (endsOthers(was) !== endsOthers(each)) return [{ id: each.id }];
    return earlierApprovalsKey(was.listing) === earlierApprovalsKey(each.listing)
      ? []
      : [{ id: each.id, isBaseline: true }];
  });
  await inParallel(1, changed, async ({ id, isBaseline }: { id: ApprovalId; isBaseline?: boolean }) => {
    const stored = await approvals.load(id);
    if (stored?.state.status !== 'pending') return;
    const events = [{ type: 'line.changed', endsOthers: endsOthers(stored.state), isBaseline }] as const;
    await approvals.records.change(id, { id: `line:${stored.version}`, correlation }, (next) => ok({ next, events }), {
      current: stored,
    });
    await approvals.queueRelay(id);
  });
  await inParallel(1, after.filter(hasTurnChange), ({ id }) => announceTurnChange(deps, id));
}

export const hasTurnChange = ({ listing }: Approval): boolean => listing?.turnChange !== undefined;

/** A mark adds no event, so delivery has to be asked to resolve the notices that it ends, and the relay to plan new ones. */
async function announceTurnChange({ approvals, queue, correlation }: MarkDeps, id: ApprovalId): Promise<void> {
  await queue.push('delivery', { record: id, rows: [] });
  const current = await approvals.load(id);
  const clear = (state: Approval) =>
    ok({
      next: { ...state, listing: { ...state.listing, turnChange: undefined } },
      events: state.listing?.turnChange === 'back' ? [{ type: 'turns.changed', isBack: true } as const] : [],
    });
  const cleared = await approvals.records.change(id, { id: `turns:${current?.version}`, correlation }, clear, {
    current,
  });
  if (cleared?.ok && cleared.value.stored.outbox.length > 0) await approvals.queueRelay(id);
}

/**
 * Checks the series before each attempt at an action, or at telling a customer the outcome, because a retry or a replay
 * can come long after it.
 */
export function unlessOverruled<S extends Pick<Surfaces, 'effect' | 'comment'>>(
  surface: S,
  { loadApprovals }: { loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]> },
): S {
  async function check({ snapshot, row }: DeliveryContext): Promise<void> {
    const onSubject = snapshot.subject ? (await loadApprovals(snapshot.subject)).map(({ state }) => state) : [];
    const approval = onSubject.find(({ id }) => id === row.record);
    const actions = approval && actionClearanceOf(approval, onSubject);
    if (actions === 'never') throw new PermanentError(OVERRULED);
    if (actions === 'wait') throw new TransientError(OVERRULED, { retryAfterMs: ASK_AGAIN_MS });
  }
  return {
    ...surface,
    async effect(context: DeliveryContext) {
      await check(context);
      await surface.effect(context);
    },
    async comment(context: DeliveryContext) {
      if (context.row.topic === CUSTOMER_OUTCOME) await check(context);
      await surface.comment(context);
    },
  };
}
