import type { Log } from '../../../base/ports';
import { describeError } from '../../../base/shared/errors';
import { inSequence } from '../../../base/shared/parallel';
import type { Quota } from '../../../clients/atlassian/quota';
import { fingerprintWithSameScheme } from '../../../site/subjects/content/fingerprint';
import { type SubjectKey, type SubjectState, subjectRef } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import { isClosingText } from '../../core/content/approved-text';
import { hasNewerPageVersion } from '../../core/deadlines/due';
import type { Approval } from '../../core/model';
import { hasOtherSpace, moveNote, rankedStageOf, tracksSubject } from '../../core/verdict/listing';
import type { ApprovalUpkeep } from '../../process/upkeep';
import type { Marks } from '../../store/marks';
import type { StoredApproval } from '../../store/store';

type Deps = {
  log: Log;
  quota: Pick<Quota, 'lowUntil'>;
  subjects: Pick<Subjects, 'read'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  upkeep: Pick<ApprovalUpkeep, 'refresh'>;
  marks: Pick<Marks, 'update'>;
};

/** `version` is the one that the viewer has just read. Returns the subject's approvals, or none if it was left for later. */
export type CatchUp = (subject: SubjectKey & { readonly version?: number }) => Promise<readonly Approval[]>;

/** Whether the page has a version that the approval hasn't been compared with, because its event was lost. */
export const isBehind = (approval: Approval, { version }: { readonly version: number }): boolean =>
  hasNewerPageVersion(approval, version) && version > (approval.listing?.comparedVersion ?? 0);

/** Each subject costs a few REST points while a person waits. Later calls handle the rest. */
const SUBJECTS_PER_CALL = 3;

/**
 * Applies an edit or move discovered by a list. Events can get lost, and none are sent for restricted pages, the
 * children of a moved page, or a changed space key.
 */
export function createCatchUp({ log, quota, subjects, loadApprovals, upkeep, marks }: Deps): CatchUp {
  const handled = new Set<string>();

  async function catchUp(subject: SubjectKey, version = 0): Promise<readonly Approval[]> {
    const stored = await loadApprovals(subject);
    const state = await subjects.read(subject);
    if (state !== undefined) {
      const affected = stored.filter((record) => needsRefresh(record.state, state));
      await inSequence(affected, (record) => upkeep.refresh(record, state));
    }
    // Notes go into an approval's `listing`, where the lists read them.
    return marks.update(subject, {
      note(approval) {
        const move = state === undefined ? undefined : moveNote(approval, state.subject);
        const isEdited = representsSeries(approval) && hasNewerPageVersion(approval, version);
        const edit = isEdited ? editNote(approval, version, state) : undefined;
        return { ...move, ...edit };
      },
    });
  }

  return async ({ kind, id, version }) => {
    const ref = subjectRef({ kind, id });
    if (handled.has(ref) || handled.size >= SUBJECTS_PER_CALL) return [];
    handled.add(ref);
    try {
      const isQuotaLow = (await quota.lowUntil()) !== undefined;
      return isQuotaLow ? [] : await catchUp({ kind, id }, version);
    } catch (error) {
      log.warn('upkeep-failed', { subject: ref, ...describeError(error) });
      return [];
    }
  };
}

/** Whether this is the approval that stands for its series on a space's Approvals page. */
const representsSeries = (approval: Approval): boolean => rankedStageOf(approval) !== undefined;

/** Only pending and approved approvals track their subject. A replaced or archived one is refreshed only for a move. */
function needsRefresh(approval: Approval, { subject }: SubjectState): boolean {
  if (!tracksSubject(approval)) return false;
  return representsSeries(approval) || hasOtherSpace(approval.subject, subject);
}

/**
 * Notes that this page version was compared, and whether it still has the approved text. Otherwise an edit that
 * outdates nothing would be read again on every visit.
 */
function editNote(approval: Approval, version: number, state: SubjectState | undefined) {
  const fingerprint = state && fingerprintWithSameScheme(approval.basis, state.content, approval.terms.changes);
  return {
    comparedVersion: version,
    sameTextIn: fingerprint && isClosingText(approval, fingerprint) ? fingerprint.version : undefined,
  };
}
