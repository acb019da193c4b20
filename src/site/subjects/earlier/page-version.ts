import type { Confluence } from '../../../clients/atlassian/confluence/confluence';
import type { Attachment } from '../../../clients/atlassian/confluence/pages';
import { fingerprintWithSameScheme, shortHashOf } from '../content/fingerprint';
import { pageContent } from '../content/page-content';
import type { ContentPolicy, Fingerprint, SubjectContent, SubjectState } from '../core/model';

/** Two versions of a larger page don't fit into a function's memory. */
export const MAX_COMPARED_KB = 500;

const isTooLarge = (body: unknown): boolean =>
  typeof body !== 'string' || Buffer.byteLength(body) > MAX_COMPARED_KB * 1_000;

/**
 * Reads the version that `from` was taken of. Undefined if that number now stands for other content: deleting a version
 * renumbers the later ones, and a live doc changes within a version.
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
  const needsFiles = from.bodyHash === undefined && page.body.includes('<ri:attachment');
  const content = needsFiles
    ? pageContent({ ...page, attachments: await confluence.fetchPageAttachments('app', id) })
    : pageContent(page, earlierFiles(from, current));
  const { digest, bodyHash } = fingerprintWithSameScheme(from, content, policy);
  return digest === from.digest || (bodyHash !== undefined && bodyHash === from.bodyHash) ? content : undefined;
}

/** Finds a file as it was then: with today's ID and version if it hasn't been replaced, even under another name. */
function earlierFiles(from: Fingerprint, { files = {} }: SubjectContent): (name: string) => Attachment | undefined {
  const current = new Map(Object.entries(files));
  const byHash = new Map(['', ...current.values()].map((file) => [shortHashOf(file), file]));
  return (name) => {
    const hash = from.files?.[shortHashOf(name)];
    const [id, version] = ((hash === undefined ? current.get(name) : byHash.get(hash)) ?? 'earlier:0').split(':');
    return id ? { id, name, version: Number(version) } : undefined;
  };
}
