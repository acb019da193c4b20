/**
 * The buttons of an approval request carry `seen`, which identifies the content that the message showed. If the message
 * lists attachments that the approval doesn't watch for changes yet, a mark that identifies the listed files is
 * appended: `<content>.files-<mark>`. Approving then makes these files watched.
 */
const FILES_SEPARATOR = '.files-';

export const withSeenFiles = (seen: string, mark: string): string =>
  mark === '' ? seen : seen + FILES_SEPARATOR + mark;

export function splitSeen(seen = ''): { readonly content: string; readonly files: string } {
  const [content = '', files = ''] = seen.split(FILES_SEPARATOR);
  return { content, files };
}

/** Shortens a content hash for display. Keeps the suffix for a work item's files: `abcdef~12` becomes `abc~12`. */
export const shortDigest = (digest: string, chars: number): string =>
  digest.replace(/^[^~]+/, (text) => text.slice(0, chars));
