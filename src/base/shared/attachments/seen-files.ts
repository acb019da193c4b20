/** A request's `seen` ends in the mark of the files that it lists, if some of them aren't watched yet. */
const FILES = '.files-';

export const withSeenFiles = (seen: string, mark: string): string => (mark === '' ? seen : seen + FILES + mark);

export function splitSeen(seen = ''): { readonly content: string; readonly files: string } {
  const [content = '', files = ''] = seen.split(FILES);
  return { content, files };
}

/** The start of a digest, and its suffix for a work item's files. */
export const shortDigest = (digest: string, chars: number): string =>
  digest.replace(/^[^~]+/, (text) => text.slice(0, chars));
