/**
 * Returns a file's text, or undefined if it is larger than `maxBytes`. Unlike `file.text()`, a `FileReader` also reads UTF-16
 * with a byte order mark, which Excel's “Unicode text” and Windows PowerShell write. The parsers refuse what other encodings
 * garble.
 */
export async function readFile(file: File, maxBytes: number): Promise<string | undefined> {
  if (file.size > maxBytes) return undefined;
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(String(reader.result)));
    reader.addEventListener('error', () => reject(reader.error));
    reader.readAsText(file);
  });
}

/**
 * Prepares text for download. Excel reads CSV as UTF-8 only if it begins with a byte order mark, and it expects
 * semicolons between cells in locales that use a decimal comma.
 */
export function contentOf({ text, type }: { text: string; type: string }, language: string): string {
  if (type !== 'text/csv') return text;
  const cells =
    csvSeparatorFor(language) === ';' ? text.replace(/"(?:[^"]|"")*"|,/g, (part) => (part === ',' ? ';' : part)) : text;
  return `\uFEFF${cells}`;
}

export const csvSeparatorFor = (language: string): ',' | ';' =>
  new Intl.NumberFormat(language).format(0.5).includes(',') ? ';' : ',';
