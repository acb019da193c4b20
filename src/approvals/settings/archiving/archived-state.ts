import { unlessRefused } from '../../../base/shared/errors';
import { writeProperties } from '../../../site/subjects/properties';
import { isSubjectGone } from '../../core/approval';
import type { Approval } from '../../core/model';
import { stageOf } from '../../core/verdict/listing';
import { AS_RECORDED, overallVerdictOf } from '../../core/verdict/verdict';
import { findArchivedDefinitions } from '../../definition/archived';
import { withEnvironment } from '../../notify/subject/environment';
import { correctWrittenField } from '../../notify/subject/state-field';
import { toSubjectProperties } from '../../notify/subject/state-property';
import { markSeries } from '../../process/series-marks';
import type { ApprovalServices } from '../../services';

/**
 * Updates the stored copies of a subject's state, after this approval's definition was archived or restored. Only a
 * subject that has other approvals beside the definition's needs that.
 */
export async function syncShownState(services: ApprovalServices, approval: Approval): Promise<void> {
  // An open approval counts either way, and a replaced one leaves the verdict to another, which gets its own visit.
  if (approval.status === 'pending' || stageOf(approval) === 'replaced') return;
  const onSubject = await loadStates(services, approval);
  if (await services.marks.areStale(onSubject)) await markSeries(services, onSubject);

  const { id } = approval.definition;
  const others = (await findArchivedDefinitions(services.definitions, onSubject)).filter((other) => other !== id);
  const ifActive = overallVerdictOf(onSubject, AS_RECORDED, others);
  const ifArchived = overallVerdictOf(onSubject, AS_RECORDED, [...others, id]);
  if (ifActive?.approval !== ifArchived?.approval && !isSubjectGone(approval)) await writeState(services, approval);
}

/** Skipped while the site's share is used up, because waiting would leave people with turns that they can't take. */
async function writeState(services: ApprovalServices, approval: Approval): Promise<void> {
  const { quota, subjects, definitions } = services;
  const { subject } = approval;
  if ((await quota.admitBulk()) !== undefined) return;

  async function buildProperties() {
    const onSubject = await loadStates(services, approval);
    return toSubjectProperties(subject.kind, onSubject, await findArchivedDefinitions(definitions, onSubject));
  }
  await unlessRefused(writeProperties(withEnvironment(subjects, services), subject, buildProperties));
  if (subject.kind === 'work-item') await unlessRefused(correctWrittenField(services, approval));
}

const loadStates = async ({ loadApprovals }: ApprovalServices, { subject }: Approval): Promise<readonly Approval[]> =>
  (await loadApprovals(subject)).map(({ state }) => state);
