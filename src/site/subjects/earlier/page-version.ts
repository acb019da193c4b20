import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import { type Attachment, mayShowFiles } from '../../../clients/atlassian/confluence/pages';
import { fingerprintWithSameScheme, shortHashOf } from '../content/fingerprint';
import { pageContent } from '../content/page-content';
import type { ContentPolicy, Fingerprint, SubjectContent, SubjectState } from '../core/model';

/** Two versions of a larger page don't fit into a function's memory. */
export const MAX_COMPARED_KB = 500;

export const isTooLarge = (body: unknown): boolean =>
  typeof body !== 'string' || Buffer.byteLength(body) > MAX_COMPARED_KB * 1_000;

/**
 * Reads the version that the fingerprint `from` was taken of. Undefined if that number now stands for other content:
 * deleting a version renumbers the later ones, and a live doc changes within a version.
 */
export async function fetchPageVersion(
  confluence: Pick<Confluence, 'fetchPageAtVersion' | 'fetchPageAttachments'>,
  { subject, content: current }: SubjectState,
  { from, policy }: { from: Fingerprint; policy: ContentPolicy },
): Promise<SubjectContent | undefined> {
  if (isTooLarge(current.sources?.body)) return undefined;
  const { id, container: key, containerId = '' } = subject;
  const page = await confluence.fetchPageAtVersion('app', id, {
    version: from.version,
    space: { id: containerId, key },
  });
  if (page === undefined || isTooLarge(page.body)) return undefined;

  // Without a `bodyHash`, only the digest can verify the version, and it includes the files' current versions.
  const needsFiles = from.bodyHash === undefined && mayShowFiles(page.body);
  const content = needsFiles
    ? pageContent({ ...page, attachments: await confluence.fetchPageAttachments('app', id) })
    : pageContent(page, earlierFiles(from, current));
  const { digest, bodyHash } = fingerprintWithSameScheme(from, content, policy);
  const isSameContent = digest === from.digest || (bodyHash !== undefined && bodyHash === from.bodyHash);
  return isSameContent ? content : undefined;
}

/** A file's version is written as `<attachment ID>:<version>`. This one differs from every real one. */
const UNKNOWN_VERSION = 'earlier:0';
const NOT_ATTACHED = '';

/**
 * Finds an embedded file as it was when `from` was taken. `from` has only a hash of each file's version. If one of
 * today's files has that hash, even under another name, it is the same file. Otherwise the file counts as replaced.
 */
export function earlierFiles(
  from: Pick<Fingerprint, 'files'>,
  { files = {} }: SubjectContent,
): (name: string) => Attachment | undefined {
  const versionsByName = new Map(Object.entries(files));
  const versionsByHash = new Map([NOT_ATTACHED, ...versionsByName.values()].map((file) => [shortHashOf(file), file]));
  return (name) => {
    const earlierHash = from.files?.[shortHashOf(name)];
    const fileVersion = earlierHash === undefined ? versionsByName.get(name) : versionsByHash.get(earlierHash);
    const [id, version] = (fileVersion ?? UNKNOWN_VERSION).split(':');
    return id ? { id, name, version: Number(version) } : undefined;
  };
}
