import type { Instant } from '../../../base/shared/brand';
import type { Approval } from '../model';
import { holdsIn, overrulerOf, seriesOf, type Verdict, verdictOf } from './verdict';

/** What the web API, automation actions and webhooks say about whether an approval counts. */
export type ScriptVerdict = { readonly holds: boolean; readonly outdated: boolean; readonly verdict: Verdict };

/** Older scripts test for approved, final and not outdated, so that must mean the same as `holds`. */
export function scriptVerdictOf(approval: Approval, onSubject: readonly Approval[], at: Instant): ScriptVerdict {
  const series = seriesOf(onSubject, approval).map((each) => (each.id === approval.id ? approval : each));
  const holds = holdsIn(series, approval, at);
  const isOverruled = overrulerOf(approval, series) !== undefined;
  const hasEnded =
    approval.status === 'pending'
      ? isOverruled
      : approval.status === 'approved' && (isOverruled || (approval.settled && !holds));
  return { holds, outdated: approval.outdatedAt !== undefined || hasEnded, verdict: verdictOf(series, at) };
}
