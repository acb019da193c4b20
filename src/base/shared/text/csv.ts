export type CsvRows = readonly (readonly string[])[];

export type CsvStyle = {
  readonly separator?: string;
  /** By default, only cells that contain a separator, a quote or a line break are quoted. */
  readonly quoteAll?: boolean;
};

export const csvLine = (cells: readonly string[], { separator = ',', quoteAll = false }: CsvStyle = {}): string =>
  `${cells.map((text) => toCell(text, quoteAll)).join(separator)}\r\n`;

export const csvText = (rows: CsvRows, style?: CsvStyle): string => rows.map((cells) => csvLine(cells, style)).join('');

/** Escapes values that a spreadsheet would run as a formula. */
function toCell(text: string, isAlwaysQuoted: boolean): string {
  const harmless = /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return isAlwaysQuoted || /[",;\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}

/** A time in UTC, as in `2026-12-14 08:34:00`. Excel would keep ISO 8601 as text. */
export const csvTime = (at: number | undefined): string =>
  at === undefined ? '' : new Date(at).toISOString().slice(0, 19).replace('T', ' ');
