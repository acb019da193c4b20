import type { ApprovalId, Instant } from '../../../base/shared/brand';
import type { Fingerprint, SubjectState } from '../../../site/subjects/core/model';
import type { Subjects } from '../../../site/subjects/subjects';
import { applyFacts } from '../../core/apply-facts';
import { currentContent, isDeleted, lastComparedVersion } from '../../core/approval';
import { needsVersionCheck } from '../../core/content/deleted-versions';
import { withQuotedPeople } from '../../core/content/quoted-people';
import type { SubjectReading } from '../../core/fresh';
import type { Approval } from '../../core/model';
import { startRun } from '../../core/run';
import { tracksSubject } from '../../core/verdict/listing';
import type { StoredApproval } from '../../store/store';
import { type DeletedValueDeps, restoreDeletedValues } from './deleted-values';
import { type ChangeHistory, readWatchedContent } from './watched-content';

type MinorEdits = Pick<Subjects, 'areEditsMinor'>;

export type ComparisonDeps = DeletedValueDeps & { subjects: MinorEdits & ChangeHistory };

/** The subject as this approval sees it. Every comparison begins here, so that all come to the same verdict. */
export async function readAsApproval(
  deps: ComparisonDeps,
  approval: Approval,
  read: SubjectState,
): Promise<Pick<SubjectReading, 'state' | 'content' | 'harmless' | 'isMinor' | 'fieldsWithDeletedValues'>> {
  const restored = await restoreDeletedValues(deps, approval, read);
  const { state } = restored;
  const { content, harmless } = await readWatchedContent(deps.subjects, approval, {
    ...state,
    content: restored.content,
  });
  const isMinor = await isMinorEdit(deps.subjects, approval, state, content);
  return { state, content, harmless, isMinor, fieldsWithDeletedValues: restored.uneditedFields };
}

/** Whether the content has changed, but only through minor edits that the approval ignores. */
const isMinorEdit = async (
  subjects: MinorEdits,
  approval: Approval,
  state: SubjectState,
  content: Fingerprint,
): Promise<boolean> =>
  approval.terms.changes.ignoreMinorEdits &&
  !approval.listing?.isRetired &&
  content.digest !== currentContent(approval).digest &&
  subjects.areEditsMinor(state, lastComparedVersion(approval));

type Comparison = {
  /**
   * What the record would say after this read. A pending approval stays as stored, because only a write may close it.
   */
  readonly approval: Approval;
  /** Whether the stored record needs an update. */
  readonly differs: boolean;
};

/** Applies the subject that was just read to an approval, in memory only. */
export async function compareWithSubject(
  deps: ComparisonDeps,
  stored: StoredApproval,
  state: SubjectState,
  at: Instant,
): Promise<Comparison> {
  const { state: recorded } = stored;
  // Even a closed approval must list the people whose names it quotes, so that erasure finds them.
  const lacksMentions = withQuotedPeople(recorded, state.content) !== recorded;
  if (!tracksSubject(recorded) || isDeleted(recorded)) return { approval: recorded, differs: lacksMentions };
  const { approval } = applyFacts(startRun(stored, at), await readAsApproval(deps, recorded, state));
  const differs =
    lacksMentions ||
    currentContent(approval).digest !== currentContent(recorded).digest ||
    approval.outdatedAt !== recorded.outdatedAt ||
    needsVersionCheck(recorded, state.content);
  return { approval: recorded.status === 'pending' ? recorded : approval, differs };
}

/** The approvals whose records differ from the subject. The caller makes them reread it. */
export const staleAmong = (compared: readonly Comparison[]): readonly ApprovalId[] =>
  compared.flatMap(({ approval, differs }) => (differs ? [approval.id] : []));
