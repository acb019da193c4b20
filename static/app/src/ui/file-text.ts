import { type CsvRows, type CsvStyle, csvText } from '../../../../src/base/shared/text/csv';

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
 * Excel reads CSV as UTF-8 only if it begins with a byte order mark, and it expects semicolons between cells in locales that
 * use a decimal comma.
 */
export const csvForExcel = (rows: CsvRows, language: string, style?: Pick<CsvStyle, 'quoteAll'>): string =>
  `\uFEFF${csvText(rows, { ...style, separator: csvSeparatorFor(language) })}`;

export const csvSeparatorFor = (language: string): ',' | ';' =>
  new Intl.NumberFormat(language).format(0.5).includes(',') ? ';' : ',';
