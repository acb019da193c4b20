import type { Subject } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import type { Approval } from '../model';

type Page = Pick<Subject, 'id' | 'url'>;
type Content = ReturnType<typeof currentContent>;

/** The URL of a specific page version in Confluence. */
export const versionUrl = ({ id, url }: Page, version: number): string =>
  new URL(`/wiki/pages/viewpage.action?pageId=${id}&pageVersion=${version}`, url).href;

/** The URL that compares two page versions in Confluence. Undefined unless `from` is the earlier version. */
export function changesUrl({ id, url }: Page, from: number | undefined, to: number | undefined): string | undefined {
  if (from === undefined || to === undefined || from >= to) return undefined;
  const query = `pageId=${id}&selectedPageVersions=${from}&selectedPageVersions=${to}`;
  return new URL(`/wiki/pages/diffpagesbyversion.action?${query}`, url).href;
}

/**
 * The content at the time the approval closed. The record has only the content that was asked about (`basis`) and
 * the latest (`changed`). If version 1 was requested, 2 approved, and 3 written since, only the last decision
 * identifies version 2. That takes the policy `tell`, under which a request goes on despite edits.
 */
export function closingContent(approval: Approval): Content {
  const { basis, changed, steps } = approval;
  if (approval.status === 'pending') return currentContent(approval);
  // A change with the same time as the outcome may have come before or after it, so the last decision has to tell.
  if (changed !== undefined && changed.at < approval.closedAt) return changed;
  const [last] = steps
    .flatMap(({ approvers }) => approvers.flatMap(({ decision }) => decision ?? []))
    .sort((one, other) => other.sequence - one.sequence);
  const byDeadline = decidedByDeadline(approval, last?.at ?? 0);
  if (byDeadline !== undefined) return byDeadline;
  return last === undefined || last.basis === basis.digest ? basis : { digest: last.basis, version: last.version };
}

/** The content that the latest deadline after this time decided on. Its step has only the digest, and no version. */
function decidedByDeadline({ steps, basis, baselines = [], edits = [] }: Approval, after: number): Content | undefined {
  const [latest] = steps
    .flatMap((step) => ('closedAt' in step && step.basis !== undefined && step.closedAt > after ? [step] : []))
    .sort((one, other) => other.closedAt - one.closedAt);
  const digest = latest?.basis;
  if (digest === undefined) return undefined;
  if (digest === basis.digest) return basis;
  // Each edit after the outcome is compared with this content. An edit's `from` begins with the digest before it.
  const compared = baselines.find(({ content }) => content.digest === digest)?.content;
  return { digest, version: compared?.version ?? edits.find(({ from }) => from.startsWith(digest))?.fromVersion };
}

/**
 * The page version that has this content now, or undefined if that is unknown. Deleting a version makes Confluence give
 * the later numbers to other text, so no link or sentence may take a decided version straight from the record.
 */
export function versionWith(
  approval: Approval,
  { digest, version, renumbered }: Partial<Pick<Approval['basis'], 'digest' | 'version' | 'renumbered'>>,
): number | undefined {
  const { basis, changed, quotesFrom, isApprovedRenumbered } = approval;
  // A deletion gives these two `renumbered`, which equals their version if only later ones were deleted.
  const tracked = [basis, changed?.content].find((own) => own?.digest === digest && own?.version === version);
  if (tracked !== undefined) return (tracked.renumbered ?? version) === version ? version : undefined;
  const wasAnyDeleted = quotesFrom !== undefined || isApprovedRenumbered || renumbered !== undefined;
  return wasAnyDeleted ? undefined : version;
}

/** The page version that has the text of the outcome, if that is known. */
export const closingVersionOf = (approval: Approval): number | undefined =>
  versionWith(approval, closingContent(approval));

/** `changesUrl` is set if Baton has seen a later version with different content. */
export type ApprovedVersion = { readonly version: number; readonly url: string; readonly changesUrl?: string };

/** The page version that was approved, even if the approval is outdated or has lapsed. */
export function approvedVersionOf(approval: Approval): ApprovedVersion | undefined {
  const { status, subject } = approval;
  const version = closingVersionOf(approval);
  if (status !== 'approved' || subject.kind !== 'page' || version === undefined) return undefined;
  const latest = versionWith(approval, currentContent(approval));
  return { version, url: versionUrl(subject, version), changesUrl: changesUrl(subject, version, latest) };
}

/** The page version approved before this request. `approvedBefore` is set only if edits outdate that approval. */
export function lastApprovedVersionOf(approval: Approval): number | undefined {
  const { baselines, approvedBefore } = approval;
  if (approvedBefore !== undefined) return versionWith(approval, { version: approvedBefore });
  const baseline = baselines?.find(({ approved }) => approved !== undefined);
  return baseline && versionWith(approval, baseline.content);
}
