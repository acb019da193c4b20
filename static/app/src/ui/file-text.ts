/**
 * The text of a chosen file; undefined if it has more than `maxBytes`. Characters that are not in UTF-8 or UTF-16 become
 * U+FFFD, which the readers of definitions and links refuse.
 */
export async function readFile(file: File, maxBytes: number): Promise<string | undefined> {
  return file.size > maxBytes ? undefined : decode(new Uint8Array(await file.arrayBuffer()));
}

/** Excel's “Unicode text” and Windows PowerShell write UTF-16. */
export function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder('utf-16be').decode(bytes);
  return new TextDecoder().decode(bytes);
}

/**
 * The content of a download. Excel reads CSV as UTF-8 only if it begins with a byte order mark, and separates cells by
 * semicolons where numbers have a decimal comma.
 */
export function contentOf({ text, type }: { text: string; type: string }, language: string): string {
  if (type !== 'text/csv') return text;
  const cells =
    separatorIn(language) === ';' ? text.replace(/"(?:[^"]|"")*"|,/g, (part) => (part === ',' ? ';' : part)) : text;
  return `\uFEFF${cells}`;
}

export const separatorIn = (language: string): ',' | ';' =>
  new Intl.NumberFormat(language).format(0.5).includes(',') ? ';' : ',';
