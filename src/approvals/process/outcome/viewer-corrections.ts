import type { Ports } from '../../../base/ports';
import { describeError, PermanentError, unlessRefused } from '../../../base/shared/errors';
import { inSequence } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { isFailedWrite } from '../../../messaging/core/failures/failed-writes';
import { detailsOf } from '../../../messaging/core/failures/failure';
import type { Notification } from '../../../messaging/core/model';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { stopsPeopleToo } from '../../../site/subjects/core/writes/obstacles';
import type { Subjects } from '../../../site/subjects/subjects';
import {
  openSubjectsAsViewer,
  type ViewerSubjectDeps,
  type ViewerSubjects,
} from '../../../site/subjects/writing/as-viewer';
import type { Approval } from '../../core/model';
import { voidReasonOf } from '../../core/verdict/verdict';
import { findArchivedDefinitions } from '../../definition/archived';
import { type InheritedMarkDeps, removeInheritedMarks } from '../../notify/copies/inherited-marks';
import { isMarkWrite } from '../../notify/keys';
import { withEnvironment } from '../../notify/subject/environment';
import { removeUnfoundedLabels } from '../../notify/subject/labels';
import { type RefusedWriteDeps, retryRefusedWrites } from '../../notify/subject/refused-writes';
import { toSubjectProperties } from '../../notify/subject/state-property';
import { FOR_SEARCHES, STATE_FIELD, withoutWrongClaims } from '../../notify/subject/wrong-marks';
import type { StoredApproval } from '../../store/store';
import { isUncorrectedCopy, type SubjectEntry } from '../../store/subject-index';
import { type ComparisonDeps, compareWithSubject } from '../content/compare-subject';

/**
 * A label or property can wrongly say "approved" where Baton may not edit the subject, or can't even open it. Baton then
 * takes it back in the name of a person who has Baton open there. If they may not edit either, the next one is tried.
 * Nothing is ever added that way, and nothing that only they can read is stored.
 */

type Deps = ViewerSubjectDeps &
  InheritedMarkDeps &
  RefusedWriteDeps &
  ComparisonDeps &
  Pick<Ports, 'log'> & { jira: Pick<Jira, 'fetchOwnAccount'>; subjects: Pick<Subjects, 'isReadable'> };

export type Visit = {
  readonly subject: SubjectKey;
  readonly entry: SubjectEntry;
  readonly stored: readonly StoredApproval[];
  /** The viewer has read content that an approval doesn't know yet. */
  readonly isAhead: boolean;
};

/** A failure is only logged, and the next visit tries again. */
export async function correctMarksAsViewer(deps: Deps, visit: Visit): Promise<void> {
  try {
    await correct(deps, visit);
  } catch (error) {
    deps.log.warn('upkeep-failed', { record: visit.stored[0]?.id, ...describeError(error) });
  }
}

async function correct(deps: Deps, visit: Visit): Promise<void> {
  const { subject, entry, stored } = visit;
  const [failed, isHidden] = await Promise.all([loadFailedRemovals(deps, entry), isHiddenFromBaton(deps, visit)]);
  if (failed.length === 0 && !isHidden) return;

  const viewer = openSubjectsAsViewer(deps);
  const recorded = stored.map(({ state }) => state);
  const approvals = isHidden ? await compareAsViewer(deps, viewer, visit) : recorded;
  const mayHaveWrongMarks = failed.length > 0 || isUncorrectedCopy(entry) || approvals.some(isVoid);
  if (!mayHaveWrongMarks) return;

  const { subjects, hasWritten } = removalsAsViewer(deps, viewer, subject);
  const labelDeps = { ...deps, subjects, fetchOwnAccount: () => deps.jira.fetchOwnAccount() };
  // Jira can refuse a label and still take the property.
  await unlessRefused(removeUnfoundedLabels(labelDeps, approvals, { isAsViewer: true }));
  if (isUncorrectedCopy(entry))
    await unlessRefused(removeInheritedMarks(labelDeps, { copy: subject, originals: entry.copy?.originals ?? [] }));
  const wanted = toSubjectProperties(
    subject.kind,
    approvals,
    await findArchivedDefinitions(deps.definitions, approvals),
  );
  const arePropertiesRight = await unlessRefused(
    inSequence(Object.entries(wanted), ([key, value]) => subjects.putProperty(subject, key, value)),
  );

  // Where Baton can't read the properties, it goes by what it last reported.
  const settled = arePropertiesRight ? failed.filter(({ reported }) => reported?.mark === FOR_SEARCHES) : [];
  await inSequence(settled, (row) =>
    deps.notifications.replace({ ...row, reported: row.reported && { ...row.reported, mark: undefined } }),
  );
  // Baton's own next try finds the marks right, and resolves its warnings.
  if (hasWritten() || settled.length > 0) await retryRefusedWrites(deps, subject, entry.refusedWrites ?? []);
}

const isVoid = (approval: Approval): boolean => voidReasonOf(approval) !== undefined;

/** The refused writes that have left a wrong mark which a person could remove. One that isn't reported yet may have. */
async function loadFailedRemovals(deps: Deps, { refusedWrites = [] }: SubjectEntry): Promise<readonly Notification[]> {
  const rows = refusedWrites.length === 0 ? [] : await deps.notifications.loadAll(refusedWrites.map(({ row }) => row));
  const hasRemovableMark = ({ reported }: Notification): boolean =>
    reported === undefined || (reported.mark !== undefined && reported.mark !== STATE_FIELD);
  return rows.filter(
    (row) => isFailedWrite(row) && isMarkWrite(row) && hasRemovableMark(row) && !stopsPeopleToo(detailsOf(row).reason),
  );
}

/** No event tells Baton of a subject that it can't open, so this visit may be the first sign. */
async function isHiddenFromBaton({ subjects }: Deps, { subject, entry, stored, isAhead }: Visit): Promise<boolean> {
  const approved = stored.filter(({ state }) => state.status === 'approved');
  if (approved.some(({ state }) => state.unreadable !== undefined)) return true;
  const isInDoubt = (isAhead && approved.length > 0) || isUncorrectedCopy(entry);
  return isInDoubt && !(await subjects.isReadable(subject));
}

/** What the approvals would say if Baton could read the subject. */
async function compareAsViewer(deps: Deps, viewer: ViewerSubjects, visit: Visit): Promise<readonly Approval[]> {
  if (visit.stored.length === 0) return [];
  const state = await viewer.read(visit.subject, { skipsPeople: true });
  if (state === undefined) throw new PermanentError('subject-gone');
  const compared = await inSequence(visit.stored, (stored) =>
    compareWithSubject({ ...deps, subjects: viewer }, stored, state, deps.clock.now()),
  );
  return compared.map(({ approval }) => approval);
}

/** Stands in for Baton's own reads and writes of marks, and lets only removals through. */
function removalsAsViewer(deps: Deps, viewer: ViewerSubjects, opened: SubjectKey) {
  let hasWritten = false;
  const subjects: InheritedMarkDeps['subjects'] = {
    // Baton reads the original of a copy itself.
    readWithHistory: (subject) => (subject.id === opened.id ? viewer : deps.subjects).readWithHistory(subject),
    async setLabel(subject, label, isPresent) {
      if (isPresent) throw new TypeError('a label is never added as a viewer');
      await viewer.removeLabel(subject, label);
      hasWritten = true;
    },
    async putProperty(subject, key, wanted) {
      const corrected = withoutWrongClaims(await viewer.fetchProperty(subject, key), wanted);
      if (corrected === undefined) return;
      await withEnvironment(viewer, deps).putProperty(subject, key, corrected);
      hasWritten = true;
    },
  };
  return { subjects, hasWritten: () => hasWritten };
}
