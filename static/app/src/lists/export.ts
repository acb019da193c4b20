import type { Answer, BackfillView } from '../../../../src/app/contract';
import { AppError, PauseRefusal } from '../retries';
import { listTexts } from '../texts/lists';
import { saveRows } from '../ui/save-file';

const texts = listTexts.csv;

const MAX_REQUESTS = 50;
const MAX_ROWS = 4_750;
/** After this many requests or rows, the export slows down to leave most of the store's reads for other work. */
const UNPAUSED = { requests: 5, rows: 500 };
const PAUSE_MS = { least: 3_000, perRow: 30 };
/** A request that stopped at its limit has read about as much as one that returns this many rows. */
const ROWS_AT_LIMIT = 475;

/** `warning` says why rows are missing from the page. */
type Page<Row> = { rows: readonly Row[]; cursor?: string; isCut?: boolean; backfill?: BackfillView; warning?: string };

type CsvSource<Row> = {
  /** Without the extension. */
  fileName: string;
  read: (cursor: string | undefined) => Promise<Answer<Page<Row>>>;
  /** The header, and a line for each row. */
  toLines: (rows: readonly Row[]) => Promise<readonly (readonly string[])[]>;
  /** Set for an export that goes on until it has every row. */
  uncapped?: {
    /** Says what a file with these rows has, and what it can't have. */
    describe: (rows: readonly Row[]) => string;
    /** Says how to get the rows after these. */
    describeRest: (rows: readonly Row[]) => string;
  };
};

export type ExportProgress = { onProgress: (rows: number) => void; signal: AbortSignal };

export type Exporter = (progress: ExportProgress) => Promise<Exported>;

/**
 * `warning` says why the file is incomplete, and `resume` continues an export that stopped halfway. Undefined if the
 * export was stopped before it had any rows.
 */
export type Exported = Answer<{ rows: number; note?: string; warning?: string; resume?: Exporter }> | undefined;

/** Downloads all rows of a list, including those that aren't loaded. */
export function saveCsv<Row extends { approvalId: string }>(
  { fileName, read, toLines, uncapped }: CsvSource<Row>,
  firstProgress: ExportProgress,
): Promise<Exported> {
  const rows = new Map<string, Row>();
  const pages: Page<Row>[] = [];
  const cursor = (): string | undefined => pages.at(-1)?.cursor;
  const isFull = (): boolean => uncapped === undefined && (pages.length >= MAX_REQUESTS || rows.size >= MAX_ROWS);
  const hasMore = (): boolean => pages.length === 0 || (cursor() !== undefined && !isFull());
  const isSlowed = (): boolean => hasMore() && (pages.length >= UNPAUSED.requests || rows.size >= UNPAUSED.rows);

  const pauseMsAfter = (page: Page<Row>): number => pauseMsAfterPage(page.rows.length, uncapped && page.isCut);

  /** Returns the reason if it couldn't read them all. */
  async function readPages({ onProgress, signal }: ExportProgress): Promise<string | undefined> {
    while (hasMore() && !signal.aborted) {
      const page = await read(cursor());
      if (!page.ok) return page.error;
      pages.push(page.value);
      for (const row of page.value.rows) rows.set(row.approvalId, row);
      onProgress(rows.size);
      if (isSlowed()) await pause(pauseMsAfter(page.value), signal);
    }
    return undefined;
  }

  function reasonOf(error: unknown): string {
    if (rows.size === 0) throw error;
    return error instanceof AppError || error instanceof PauseRefusal ? error.message : texts.interrupted;
  }

  const stopped = (): Exported =>
    rows.size === 0
      ? undefined
      : { ok: true, value: { rows: rows.size, warning: texts.stopped(rows.size), resume: run } };

  function describeEnd(reason: string | undefined, fetched: readonly Row[]): readonly (string | undefined)[] {
    if (reason === undefined) return [cursor() && texts.cut(rows.size)];
    return [texts.kept(rows.size), reason, uncapped?.describeRest(fetched)];
  }

  async function run(progress: ExportProgress): Promise<Exported> {
    const reason = await readPages(progress).catch(reasonOf);
    if (reason !== undefined && rows.size === 0) return { ok: false, error: reason };
    const fetched = [...rows.values()];
    const lines = progress.signal.aborted ? [] : await toLines(fetched);
    if (progress.signal.aborted) return stopped();
    const warning = joinWarnings([...pages.flatMap(warningsOf), ...describeEnd(reason, fetched)]);
    saveLines(fileName, lines, warning !== undefined);
    const note = uncapped?.describe(fetched);
    return { ok: true, value: { rows: rows.size, note, warning, resume: hasMore() ? run : undefined } };
  }

  return run(firstProgress);
}

const warningsOf = ({ backfill, warning }: Page<unknown>): readonly (string | undefined)[] => [
  backfill && texts.incomplete,
  warning,
];

/** Keeps every reason why a file is incomplete, because each has its own remedy. */
export const joinWarnings = (warnings: readonly (string | undefined)[]): string | undefined =>
  [...new Set(warnings)].filter(Boolean).join(' ') || undefined;

export const pauseMsAfterPage = (rows: number, isCut = false): number =>
  Math.max(PAUSE_MS.least, (isCut ? ROWS_AT_LIMIT : rows) * PAUSE_MS.perRow);

const pause = (ms: number, signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => {
    setTimeout(resolve, signal.aborted ? 0 : ms);
    signal.addEventListener('abort', resolve, { once: true });
  });

export function saveLines(name: string, lines: readonly (readonly string[])[], isPartial: boolean): void {
  const fileName = `${name}${isPartial ? '-partial' : ''}.csv`;
  saveRows(fileName, lines, { quoteAll: true });
}
