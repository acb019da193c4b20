import type { Instant } from '../../base/shared/brand';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import { applyFacts } from '../core/apply-facts';
import type { Approval } from '../core/model';
import { startRun } from '../core/run';
import type { StoredApproval } from '../store/store';
import type { PageComparison } from './sign-off';

/**
 * The approval as it would be after Baton has processed this state of the page. Nothing is stored. The editor's
 * minor-edit flag is trusted here, because it affects only the macro's headline.
 */
export function withPage(stored: StoredApproval, state: SubjectState, at: Instant): Approval {
  const { basis, terms } = stored.state;
  const content = fingerprintWithSameScheme(basis, state.content, terms.changes);
  return applyFacts(startRun(stored, at), { state, content, isMinor: state.content.minor === true }).approval;
}

/** Pairs the approval with the page's digest, computed like the approval's own so that the two can be compared. */
export const compare = <A extends Approval>(
  approval: A,
  { content }: SubjectState,
  version: number,
): PageComparison<A> => ({
  approval,
  version,
  digest: fingerprintWithSameScheme(approval.basis, content, approval.terms.changes).digest,
});
