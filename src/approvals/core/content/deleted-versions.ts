import type { Instant } from '../../../base/shared/brand';
import { UNQUOTED } from '../../../site/subjects/core/changes';
import type { ContentChange, Fingerprint, SubjectContent } from '../../../site/subjects/core/model';
import { currentVersion } from '../approval';
import { authorsKnownTo } from '../editors/editors';
import type { Approval } from '../model';
import type { ApprovalTransition } from '../transition';
import type { Baseline } from './baselines';

/**
 * When a version of a page is deleted, approvals stop quoting its text, and correct their version numbers.
 *
 * Confluence doesn't report a deletion, and renumbers the later versions. So an approval remembers one version's number
 * and time, its "stamp". If that number is gone, or now has a later time, that version or one before it was deleted.
 */

export type VersionStamp = NonNullable<Approval['checkedVersion']>;

/** The latest version, as any read of a page gives it. A work item has none. */
export type ReadVersion = Pick<SubjectContent, 'version' | 'versionAt'>;

/** `count` of the versions up to `known` are gone. `remaining` has the last few that are left, newest first. */
export type VersionDeletion = {
  readonly known: VersionStamp;
  readonly latest: VersionStamp;
  readonly count: number;
  readonly remaining: readonly VersionStamp[];
};

export const toStamp = ({ version, versionAt }: ReadVersion): VersionStamp | undefined =>
  version === undefined || versionAt === undefined ? undefined : { number: version, at: versionAt };

/**
 * The version at the last check for deletions. Only in format 2 and earlier, a page can have had no check, and then
 * just a time by which its version existed is known.
 */
export function checkedVersionOf(approval: Approval): VersionStamp {
  const { checkedVersion, startedAt, changed, askedAgain, steps } = approval;
  if (checkedVersion !== undefined) return checkedVersion;
  const roundStarts = steps.map((step) => ('openedAt' in step ? (step.openedAt ?? 0) : 0));
  return {
    number: currentVersion(approval),
    at: Math.max(startedAt, changed?.at ?? 0, askedAgain?.at ?? 0, ...roundStarts),
  };
}

/** Only in format 2 and earlier, `known.at` can be later than the creation of its version, hence `<=`. */
export const isStillLatest = (known: VersionStamp, latest: VersionStamp): boolean =>
  latest.number === known.number && latest.at <= known.at;

export function hasUncheckedVersion(approval: Approval, read: ReadVersion): boolean {
  const latest = toStamp(read);
  return latest !== undefined && !isStillLatest(checkedVersionOf(approval), latest);
}

/**
 * An approval is retired once its content has changed and a newer one is approved and final. It then leaves the check
 * to the newer one, so that an edit's cost doesn't grow with a page's age.
 */
export const needsVersionCheck = (approval: Approval, read: ReadVersion): boolean =>
  !approval.listing?.isRetired && hasUncheckedVersion(approval, read);

/**
 * Removes all quotes and excerpts, because Baton can't tell which version was deleted. Only the excerpts of the current
 * content stay, if that is certainly still the page's latest version. Past events keep their text, so
 * `quotesFrom` makes the history hide the quotes of those before `sequence`.
 */
export function applyVersionDeletion(
  approval: Approval,
  deletion: VersionDeletion,
  sequence: number,
): ApprovalTransition {
  // Only in format 2 and earlier, an approval can lack `checkedVersion`. It may have started after a deletion that no
  // one noticed at the time.
  const isInOldNumbering = checkedVersionOf(approval).at <= deletion.known.at || approval.checkedVersion !== undefined;
  const renumbered = isInOldNumbering ? renumber(approval, deletion) : approval;
  const { basis, changed, askedAgain, edits, baselines } = renumbered;
  // The content is certainly the latest version if even the lowest number that it can now have is the page's last.
  const lowestPossibleNumber = currentVersion(approval) - (isInOldNumbering ? deletion.count : 0);
  const isLatest = isStillLatest({ ...checkedVersionOf(renumbered), number: lowestPossibleNumber }, deletion.latest);
  const stripUnlessLatest = (content: Fingerprint) => (isLatest ? content : withoutExcerpts(content));
  const next = {
    ...renumbered,
    quotesFrom: sequence,
    basis: changed ? withoutExcerpts(basis) : stripUnlessLatest(basis),
    changed: changed && { ...unquote(changed), content: changed.content && stripUnlessLatest(changed.content) },
    askedAgain: askedAgain && unquote(askedAgain),
    edits: edits?.map(unquote),
    baselines: baselines?.map(unquoteBaseline),
  };
  return { next, events: [{ type: 'quotes.removed' }] };
}

/**
 * Lowers the stored version numbers as if every deleted version came before them. A number that ends up too low only
 * makes Baton treat a version as new again. A fingerprint keeps its `version` for display, and gets the corrected
 * number as `renumbered`, for comparisons.
 */
function renumber(approval: Approval, { count, remaining }: VersionDeletion): Approval {
  const { basis, changed, unchangedIn, listing, askedAgain, startedAt } = approval;
  const lower = (number: number) => Math.max(0, number - count);
  const renumberContent = (content: Fingerprint, readAt: Instant) => {
    const formerNumber = content.renumbered ?? content.version ?? 0;
    // Content keeps its number if only later versions were deleted, or it would count as a major edit of itself. Say
    // Ben approved version 3, and Cleo deletes version 4. Version 3 still dates from before `readAt`, so 3 stays.
    const survivor = remaining.find((stamp) => stamp.number <= formerNumber && stamp.at <= readAt);
    return { ...content, renumbered: Math.max(lower(formerNumber), survivor?.number ?? 0) };
  };
  const { number, at } = checkedVersionOf(approval);
  return {
    ...approval,
    checkedVersion: { number: lower(number), at },
    authorsKnownTo: lower(authorsKnownTo(approval)),
    lastReadVersion: undefined,
    unchangedIn: unchangedIn && lower(unchangedIn),
    basis: renumberContent(basis, askedAgain?.at ?? startedAt),
    changed: changed && { ...changed, content: changed.content && renumberContent(changed.content, changed.at) },
    // These two numbers only spare lists a comparison, which they can repeat.
    listing: listing && { ...listing, comparedVersion: undefined, sameTextIn: undefined },
  };
}

/** A page's labels and space belong to no version. */
const VERSIONED_PARTS = ['title', 'body'];

export const withoutQuotes = (changes: readonly ContentChange[]): readonly ContentChange[] =>
  changes.map((each) => (VERSIONED_PARTS.includes(each.part) ? { ...each, ...UNQUOTED } : each));

const unquote = <T extends Pick<Baseline, 'changes'>>(edit: T): T => ({
  ...edit,
  changes: withoutQuotes(edit.changes),
});

/** Empties the comparison of long texts. If any had changed, `gap` says that their changes are now unknown. */
const unquoteBaseline = (baseline: Baseline): Baseline => ({
  ...unquote(baseline),
  content: withoutExcerpts(baseline.content),
  texts: [],
  lines: [],
  next: [],
  count: 0,
  gap: baseline.texts.length > 0 ? 'unknown' : baseline.gap,
  isVerified: false,
});

function withoutExcerpts(content: Fingerprint): Fingerprint {
  const parts = Object.entries(content.parts).map(([part, { hash, name, textHash }]) => [
    part,
    { hash, name, textHash, excerpt: '', isUnquoted: true },
  ]);
  return { ...content, parts: Object.fromEntries(parts) };
}
