import { isDeepStrictEqual } from 'node:util';
import { asRecord } from '../../../base/shared/parse';
import type { Services } from '../../../features/module';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import { isDirect } from '../../core/direct';
import type { Approval } from '../../core/model';
import { stageOf } from '../../core/verdict/listing';
import { groupBySeries, isCancelledAfterObjection, unansweredRenewalsIn } from '../../core/verdict/verdict';
import { findArchivedDefinitions } from '../../definition/archived';
import type { Definitions } from '../../definition/definitions';
import type { Confinement } from '../../definition/space/confinement';
import { withEnvironment } from '../../notify/subject/environment';
import { removeUnfoundedLabels, restoreLabels } from '../../notify/subject/labels';
import { correctWrittenField } from '../../notify/subject/state-field';
import { PROPERTY, toSubjectProperties } from '../../notify/subject/state-property';
import { cancelOverruledOrUndone } from '../../process/outcome/overruling';
import type { Approvals } from '../../store/approvals';
import type { Marks } from '../../store/marks';
import type { StoredApproval } from '../../store/store';
import type { PassResult } from './backfill';

type Deps = Services & {
  approvals: Pick<Approvals, 'note' | 'queueRelay'>;
  definitions: Pick<Definitions, 'find'>;
  confinement: Pick<Confinement, 'findRefusal'>;
  marks: Pick<Marks, 'update'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};

/** If this is a subject's only approval, its state is the same as before verdicts were introduced. */
const needsNoRepairAlone = (approval: Approval): boolean =>
  approval.status === 'pending' || (approval.settled && approval.shelved === undefined);

/**
 * Corrects what an earlier version of Baton wrote about a subject. One visit corrects the whole subject, so it runs only
 * for the newest approval, and for one that was cancelled after an objection.
 */
export async function repairVerdicts(services: Deps, approval: Approval): Promise<PassResult | undefined> {
  const { id, subject } = approval;
  const stored = await services.loadApprovals(subject);
  const before = stored.map(({ state }) => state);
  const isNewest = before.at(-1)?.id === id;
  if (!isNewest && !isCancelledAfterObjection(approval)) return 'needless';
  if (before.length === 1 && before.every(needsNoRepairAlone)) return 'needless';
  return (await repairSubject(services, subject, stored)) ? 'changed' : undefined;
}

/** Earlier versions let an open approval, a direct request, or an unanswered renewal give its subject's state. */
export function mayHaveGivenState(approval: Approval): boolean {
  if (approval.status === 'pending' || isDirect(approval.definition)) return true;
  const isUnansweredOrUndoable = approval.status === 'expired' || approval.status === 'rejected' || !approval.settled;
  return approval.follows !== undefined && isUnansweredOrUndoable;
}

/** Corrects such a subject, at the visit to the newest of those approvals. */
export async function repairShownState(services: Deps, approval: Approval): Promise<PassResult | undefined> {
  const { id, subject, status, definition } = approval;
  const stored = await services.loadApprovals(subject);
  const onSubject = stored.map(({ state }) => state);
  if (onSubject.findLast(mayHaveGivenState)?.id !== id) return 'needless';
  const isAccepted = status === 'approved' && isDirect(definition);
  if (onSubject.length === 1 && !isAccepted) return 'needless';

  const isChanged = await repairSubject(services, subject, stored);
  if (subject.kind === 'work-item') await correctWrittenField(services, approval);
  const hasRegainedLabel = await restoreLabelsOfRenewed(services, onSubject);
  return isChanged || hasRegainedLabel ? 'changed' : undefined;
}

/** An approval lost its labels when its renewal ended unanswered. */
async function restoreLabelsOfRenewed(services: Deps, onSubject: readonly Approval[]): Promise<boolean> {
  const renewed = new Set(groupBySeries(onSubject).flatMap((series) => [...unansweredRenewalsIn(series).values()]));
  let isRestored = false;
  for (const approval of renewed) {
    const refusal = await services.confinement.findRefusal(approval.definition, approval.subject);
    if (refusal === undefined && (await restoreLabels(labelDepsOf(services), approval))) isRestored = true;
  }
  return isRestored;
}

const labelDepsOf = (services: Deps) => ({ ...services, fetchOwnAccount: services.jira.fetchOwnAccount });

/** Returns whether the subject now shows another state. */
async function repairSubject(services: Deps, subject: SubjectKey, stored: readonly StoredApproval[]): Promise<boolean> {
  const { jira, confluence, subjects, definitions, marks, loadApprovals } = services;
  const before = stored.map(({ state }) => state);

  // Repairs the lists first, then the open approvals, the subject's properties, and its labels.
  const after = await marks.update(subject);
  const hasNewStage = after.some((updated) =>
    before.some((old) => old.id === updated.id && stageOf(old) !== stageOf(updated)),
  );
  await cancelOverruledOrUndone(services, stored);

  async function buildProperties() {
    const approvals = (await loadApprovals(subject)).map(({ state }) => state);
    return toSubjectProperties(subject.kind, approvals, await findArchivedDefinitions(definitions, approvals));
  }
  const { environment: _, ...actual } = asRecord(
    subject.kind === 'page'
      ? await confluence.fetchPageProperty(subject.id, PROPERTY)
      : await jira.fetchProperty(subject.id, PROPERTY),
  );
  // The round trip through JSON drops undefined members, as writing the property does.
  const expected = asRecord(JSON.parse(JSON.stringify((await buildProperties())[PROPERTY])));
  if (!isDeepStrictEqual(actual, expected))
    await writeProperties(withEnvironment(subjects, services), subject, buildProperties);
  const hasNewState = actual.state !== expected.state || !isDeepStrictEqual(actual.approved, expected.approved);
  const hasLostLabel = await removeUnfoundedLabels(labelDepsOf(services), before);
  return hasNewStage || hasNewState || hasLostLabel;
}
