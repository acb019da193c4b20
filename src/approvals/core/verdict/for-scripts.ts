import type { Instant } from '../../../base/shared/brand';
import type { Approval } from '../model';
import { holdsIn, overrulerOf, seriesOf, type Verdict, verdictOf } from './verdict';

/** What the web API, automation actions and webhooks say about whether an approval counts. */
export type ScriptVerdict = { readonly holds: boolean; readonly outdated: boolean; readonly verdict: Verdict };

/**
 * `outdated` is wider here than elsewhere: it also covers an approval that has lapsed, or that a rejection overrules. A
 * script may test for approved, final and not outdated, so that must mean the same as `holds`.
 */
export function scriptVerdictOf(approval: Approval, onSubject: readonly Approval[], at: Instant): ScriptVerdict {
  // The given approval takes precedence over its copy in the list, which may have been read at another time.
  const series = seriesOf(onSubject, approval).map((listed) => (listed.id === approval.id ? approval : listed));
  // `holds` is about this approval alone, while `verdict` is about its series, and may come from a newer one.
  const holds = holdsIn(series, approval, at);
  const isOverruled = overrulerOf(approval, series) !== undefined;
  const isOpenOrApproved = approval.status === 'pending' || approval.status === 'approved';
  const isFinallyApproved = approval.status === 'approved' && approval.settled;
  const hasEnded = (isOpenOrApproved && isOverruled) || (isFinallyApproved && !holds);
  return { holds, outdated: approval.outdatedAt !== undefined || hasEnded, verdict: verdictOf(series, at) };
}
