import type { Store } from '../../../base/ports';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { unlessRefused } from '../../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import { withoutErased } from '../../../site/people/core/erasure';
import { ERASED, erasedIn } from '../../../site/people/erased';
import { uploadsSince } from '../../../site/subjects/content/fingerprint';
import type { SubjectContent, SubjectState } from '../../../site/subjects/core/model';
import { watchesListedFiles } from '../../../site/subjects/core/watched';
import type { VersionChangeDeps, VersionChanges, VersionRange } from '../../../site/subjects/earlier/version-changes';
import { currentFingerprint } from '../../core/approval';
import { checkedVersionOf } from '../../core/content/deleted-versions';
import { MAX_EDITORS } from '../../core/editors/edit-state';
import type { PageAuthors } from '../../core/fresh';
import type { Approval } from '../../core/model';

/**
 * Finds everyone whom Confluence names for a change to a page. A version's author is only the person who published it.
 * Its collaborators wrote in the shared draft, and an upload changes the page without a version.
 */

export type WriterDeps = VersionChangeDeps & {
  store: Pick<Store, 'getMany'>;
  confluence: Pick<Confluence, 'fetchPageVersions' | 'fetchPageCollaborators'>;
};

/** The last writer comes last. */
export type Writers = { readonly ids: readonly AccountId[]; readonly isComplete: boolean };

/** The last author is free. The other authors cost a REST point, and the collaborators one for each version. */
export type WantedWriters = 'last-author' | 'authors' | 'everyone';

export const NO_WRITERS: Writers = { ids: [], isComplete: true };

/** Imported on demand, because it brings the page parser with it. */
export const fetchVersionChanges = async (
  deps: VersionChangeDeps,
  state: SubjectState,
  range: VersionRange,
): Promise<VersionChanges> =>
  (await import('../../../site/subjects/earlier/version-changes')).compareVersions(deps, state, range);

export const isLatestUnchanged = ({ unchanged }: VersionChanges, { content }: SubjectState): boolean =>
  unchanged.some((number) => number === content.version);

type WantedVersions = Partial<Pick<VersionChanges, 'unchanged'>> & {
  readonly knownVersion: number;
  readonly wanted: WantedWriters;
};

/** The writers of the latest version, and of those between it and `knownVersion`. An `unchanged` version has none. */
export async function fetchVersionWriters(
  { confluence }: WriterDeps,
  { subject, content, involved }: SubjectState,
  { knownVersion, wanted, unchanged = [] }: WantedVersions,
): Promise<Writers> {
  const latestVersion = content.version ?? 0;
  const skipped =
    wanted === 'last-author' ? [] : await fetchSkippedVersions(confluence, subject.id, { knownVersion, latestVersion });
  const versions = [...skipped, { number: latestVersion, author: involved['last-editor'] }];
  const edits = versions.filter(({ number }) => !unchanged.includes(number));
  const found = await inParallelUpTo(MANY_AT_ONCE, edits, async ({ number, author }): Promise<Writers> => {
    const authors = author === undefined ? [] : [author];
    if (wanted !== 'everyone') return { ids: authors, isComplete: true };
    const collaborators = await unlessRefused(confluence.fetchPageCollaborators(subject.id, number));
    return { ids: [...(collaborators?.ids ?? []), ...authors], isComplete: collaborators?.isComplete ?? false };
  });
  const { ids, isComplete } = joinWriters(found);
  return { ids, isComplete: isComplete && versions.length === latestVersion - knownVersion };
}

/** The versions between the two, oldest first. Some may be missing. */
async function fetchSkippedVersions(
  confluence: WriterDeps['confluence'],
  pageId: string,
  { knownVersion, latestVersion }: Record<'knownVersion' | 'latestVersion', number>,
) {
  const count = Math.min(latestVersion - knownVersion - 1, MAX_EDITORS);
  if (count <= 0) return [];
  // Ask for two more: the answer starts with the latest version, and perhaps with one that has come since.
  const versions = (await unlessRefused(confluence.fetchPageVersions(pageId, count + 2))) ?? [];
  return versions
    .filter(({ number }) => number > knownVersion && number < latestVersion)
    .slice(0, count)
    .toReversed();
}

/** Who uploaded the embedded or listed files that `seenBy` hasn't seen. Without it, those since `editedAt`. */
export function uploadersIn(content: SubjectContent, seenBy: Approval | undefined, editedAt: Instant = 0): Writers {
  const countsListedFiles = seenBy === undefined || watchesListedFiles(seenBy.terms.changes);
  const shown = {
    ...content,
    uploads: [content.uploads ?? [], (countsListedFiles && content.listedFiles) || []].flat(),
  };
  const uploads =
    seenBy === undefined
      ? uploadsSince(shown, { at: editedAt })
      : uploadsSince(shown, { at: checkedVersionOf(seenBy).at, files: currentFingerprint(seenBy).files });
  return {
    ids: uploads.flatMap(({ by }) => by ?? []),
    isComplete: uploads.every(({ by, hasSkipped }) => by !== undefined && !hasSkipped),
  };
}

export const joinWriters = (all: readonly Writers[]): Writers => ({
  ids: all.flatMap(({ ids }) => ids),
  isComplete: all.every(({ isComplete }) => isComplete),
});

/** Names each writer once, by their last edit. */
export async function toAuthors(deps: WriterDeps, { ids, isComplete }: Writers): Promise<PageAuthors> {
  const masked = ids.length === 0 ? [] : await maskErased(deps, ids);
  return { people: masked.filter((id, index) => masked.lastIndexOf(id) === index).map((id) => ({ id })), isComplete };
}

/** Confluence goes on naming a person whom Baton has erased. */
export const maskErased = async <T>({ store }: WriterDeps, people: readonly T[]): Promise<readonly T[]> =>
  withoutErased(people, erasedIn(people, await store.getMany([ERASED.ref])));
