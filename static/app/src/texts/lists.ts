import { formatNumber } from '../ui/locale';
import { plural } from './plural';

/** `isCut` means that counting stopped early. If it had found nothing by then, the count says nothing. */
export const isCountUnknown = (count: number, isCut: boolean): boolean => isCut && count === 0;

/** Shared by All approvals and a space's Approvals page. */
export const listTexts = {
  count: (value: number, isCut: boolean): string | undefined =>
    isCountUnknown(value, isCut) ? undefined : `${formatNumber(value)}${isCut ? '+' : ''}`,
  /** The link to a list, in place of a count that isn't known. */
  showUncounted: 'Show list',
  andMore: (names: string, count: number) => `${names}, and ${formatNumber(count)} more`,
  showMore: 'Show more',
  searchFurther: 'Search further',
  backfill: {
    title: 'Older approvals are still being added',
    text: (percent: number) =>
      `${percent}% done. Until Baton has finished, this list and its counts may be incomplete.`,
  },
  csv: {
    start: 'Export CSV',
    running: (rows: number) => (rows === 0 ? 'Exporting…' : plural(rows, 'Exporting… # row', 'Exporting… # rows')),
    stop: 'Stop',
    stopped: (rows: number) =>
      plural(rows, 'You stopped the export after # row.', 'You stopped the export after # rows.'),
    kept: (rows: number) => plural(rows, 'The file has only the first row.', 'The file has only the first # rows.'),
    interrupted: 'The connection was lost.',
    resume: 'Continue export',
    failed: 'Couldn’t export the approvals',
    done: (rows: number) => plural(rows, 'Exported # row', 'Exported # rows'),
    cut: (rows: number) =>
      `The file has only the first ${formatNumber(rows)} rows. Use the filters to export the rest.`,
    incomplete:
      'Older approvals may be missing from the file, because Baton is still adding them. Export it again later.',
  },
};
