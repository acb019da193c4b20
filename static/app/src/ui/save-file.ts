import type { CsvRows, CsvStyle } from '../../../../src/base/shared/text/csv';
import { csvForExcel, csvSeparatorFor } from './file-text';

/** Strips the `@` suffix, because Chromium on Linux can report `en-US@posix`, which Intl rejects. */
const language = (): string => navigator.language.replace(/@.*/, '');

export const csvSeparator = (): ',' | ';' => csvSeparatorFor(language());

/** Downloads text as a file. */
export function saveFile({ fileName, text, type }: { fileName: string; text: string; type: string }): void {
  saveBlob(fileName, new Blob([text], { type }));
}

/** Downloads rows as a file that Excel opens in the reader's locale. */
export function saveRows(fileName: string, rows: CsvRows, style?: Pick<CsvStyle, 'quoteAll'>): void {
  saveFile({ fileName, text: csvForExcel(rows, language(), style), type: 'text/csv' });
}

/** Downloads a blob exactly as it is. */
export function saveBlob(fileName: string, blob: Blob): void {
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  URL.revokeObjectURL(url);
}
