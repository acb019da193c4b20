import type { Clock } from '../../../base/ports';
import { PermanentError } from '../../../base/shared/errors';
import { OUTCOME_ENDED } from '../../../messaging/core/progress';
import { type DeliveryContext, requirePart, type Surfaces } from '../../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { effectsOf } from '../../core/approval';
import type { Approval } from '../../core/model';
import { hasActionEnded } from '../../core/verdict/action-end';
import { isLabelMark } from '../../core/verdict/label-state';
import { listingsInSeries } from '../../core/verdict/series';
import { actionIndex } from '../../notify/keys';
import type { StoredApproval } from '../../store/store';
import type { ApprovalUpkeep } from '../upkeep';

/** An action can run long after its outcome: after an outage, behind another write, or when someone tries it again. */

type Deps = {
  clock: Clock;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  upkeep: Pick<ApprovalUpkeep, 'readAndRefresh'>;
};

/** An action that begins this soon relies on the read that came with its outcome. */
const PROMPT_MS = 5_000;

/** Reads the subject and its approvals first, because Baton may have missed an edit, and the stored listing may lag. */
export async function checkActionApplies(
  { clock, loadApprovals, upkeep }: Deps,
  { id, subject }: Approval,
  index: number,
): Promise<boolean> {
  const onSubject = await loadApprovals(subject);
  const stored = onSubject.find(({ state }) => state.id === id);
  if (stored === undefined) return false;
  const { state: approval } = (await upkeep.readAndRefresh(stored)).stored;
  const all = onSubject.map(({ state }) => (state.id === id ? approval : state));
  return !hasActionEnded({ ...approval, listing: listingsInSeries(all)(approval) }, index, clock.now());
}

/** Drops an action if its outcome no longer counts. */
export function unlessOutcomeEnded<S extends Pick<Surfaces, 'effect'>>(surface: S, deps: Deps): S {
  async function effect(context: DeliveryContext): Promise<void> {
    if (!(await isStillWanted(context))) throw new PermanentError(OUTCOME_ENDED);
    await surface.effect(context);
  }

  async function isStillWanted({ row, snapshot }: DeliveryContext): Promise<boolean> {
    const hasWaited = deps.clock.now() - (row.replayed?.at ?? row.createdAt) >= PROMPT_MS;
    if (!hasWaited && snapshot.actionOutcome !== 'rejected') return true;

    const onSubject = (await deps.loadApprovals(requirePart(snapshot.subject))).map(({ state }) => state);
    const approval = onSubject.find(({ id }) => id === row.record);
    if (approval === undefined) return false;
    const index = actionIndex(row);
    // A newer request can start while a rejection waits to become final.
    if (!hasWaited) return !hasActionEnded({ ...approval, listing: listingsInSeries(onSubject)(approval) }, index);
    // An approval's label follows the verdict by itself, and comes later if the verdict holds again.
    return isLabelMark(approval, effectsOf(approval)[index]) || checkActionApplies(deps, approval, index);
  }

  return { ...surface, effect };
}
