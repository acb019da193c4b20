import type { ContentChange, Fingerprint } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';
import { closingContent } from './page-versions';

/** Earlier content, and how the approval's current content differs from it. */
export type Baseline = NonNullable<Approval['baselines']>[number];

/** A baseline before it is compared. */
export type BaselineSource = Pick<Baseline, 'content' | 'approved'>;

/** Each one costs a read of the page at every edit, and room in the record. */
export const MAX_BASELINES = 4;

/** The digest within a `seen` mark. */
export const digestIn = (seen: string): string => seen.replace(/\..*/, '');

/** The comparison of two of the approval's own contents. */
export const baselineBetween = (
  approval: Approval,
  from: string | undefined,
  to: string = currentContent(approval).digest,
): Baseline | undefined =>
  approval.baselines?.find((each) => each.approved === undefined && each.content.digest === from && each.to === to);

/** Gives the changes from the basis to `seen` their quotes. Without a comparison, they have only the excerpts. */
export function withQuotes(
  approval: Approval,
  seen: Fingerprint,
  changes: readonly ContentChange[],
): readonly ContentChange[] {
  const { changes: quoted = [], texts = [] } = baselineBetween(approval, approval.basis.digest, seen.digest) ?? {};
  return changes.map((each) => quoted.find(({ part }) => part === each.part && texts.includes(part)) ?? each);
}

/** The fingerprints of the approval's own contents that it still has. */
export const knownContents = ({ basis, changed, baselines = [] }: Approval): readonly Fingerprint[] => [
  basis,
  ...(changed?.content ? [changed.content] : []),
  ...baselines.flatMap(({ content, approved }) => (approved ? [] : [content])),
];

/** What an edit has to be compared with, the most important first. A string is a digest of the approval's own. */
export function baselinesAfterEdit(before: Approval, after: Approval): readonly (BaselineSource | string)[] {
  if (after.status !== 'pending' && after.settled)
    return [...new Set([before.basis.digest, closingContent(before).digest])];
  const approved = before.baselines?.filter((each) => each.approved !== undefined) ?? [];
  const asked = after.steps
    .flatMap(({ approvers }) => approvers.filter(({ left }) => left === undefined))
    .sort((one, other) => Number(one.decision !== undefined) - Number(other.decision !== undefined))
    .flatMap(({ askedAbout }) => (askedAbout === undefined ? [] : [digestIn(askedAbout)]));
  const recent = [currentContent(before).digest, after.askedAgain?.from ?? []].flat();
  const all = new Set([before.basis.digest, ...approved.slice(0, 1), ...asked, ...approved, ...recent]);
  return [...all].slice(0, MAX_BASELINES);
}

/** Whether an edit that the approval ignores has overtaken its comparison with an earlier approval. */
export const isComparisonStale = ({ status, baselines = [] }: Approval, { digest }: Fingerprint): boolean =>
  status === 'pending' && baselines.some(({ approved, read }) => approved !== undefined && read !== digest);

/** Even a minor edit must not leave "Same text", or an old number, in a request. */
export function syncBaselinesAfterIgnoredEdit(
  approval: Approval,
  { content, baselines }: { readonly content: Fingerprint; readonly baselines?: readonly Baseline[] },
  sequence: number,
): ApprovalTransition {
  const isCurrent = baselines?.every(({ to }) => to === currentContent(approval).digest);
  if (!isCurrent || !isComparisonStale(approval, content)) return { next: approval, events: [] };
  return {
    next: { ...approval, baselines, changedFrom: sequence },
    events: [{ type: 'line.changed', endsOthers: approval.listing?.ends !== undefined, isBaseline: true }],
  };
}

/** What the reader last approved in a direct request's subject, or else the last approved content. */
export function approvedBaselineFor({ baselines = [], listing }: Approval, reader: string): Baseline | undefined {
  const valid = baselines.filter(({ approved }) => approved && !listing?.voidBaselines?.includes(approved.id));
  return valid.find(({ approved }) => approved?.readers.some((each) => each === reader)) ?? valid[0];
}
