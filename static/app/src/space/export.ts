import type { SpaceRow } from '../../../../src/app/contract';
import { csvTime } from '../../../../src/base/shared/text/csv';
import { ask, load, loadContext } from '../api';
import { type Exported, type ExportProgress, saveCsv } from '../lists/export';
import { loadPeople, type PeopleNames } from '../people/people';
import { headingTexts } from '../texts/heading';
import { spaceTexts as texts } from '../texts/space';
import type { RowChoices } from './address';
import { badgeOf, causeOf, peopleIn } from './row-text';

/** Downloads all rows that match the filters. */
export async function exportRows(choices: RowChoices, progress: ExportProgress): Promise<Exported> {
  const { space, siteUrl } = await loadContext();
  return saveCsv<SpaceRow>(
    {
      fileName: `approvals-${space}`,
      read(cursor) {
        const input = { ...choices, cursor, isExport: true };
        return load(['space/export', input], () => ask('space/approvals', input));
      },
      async toLines(rows) {
        const people = await loadPeople(rows.flatMap(peopleIn));
        return [texts.csv.columns, ...rows.map((row) => cellsOf(row, people, siteUrl))];
      },
    },
    progress,
  );
}

function cellsOf(row: SpaceRow, people: PeopleNames, siteUrl: string): readonly string[] {
  const { page, definition, approved, validUntil } = row;
  const signed = approved ?? row.approvedUnnumbered;
  return [
    page.title,
    definition.name,
    // With `finalAt`, the label would have a local time.
    badgeOf(row.by === undefined ? row : { ...row, finalAt: undefined }, people).label,
    causeOf(row, people),
    String(approved?.version ?? ''),
    signed?.by === 'rule' ? headingTexts.rule : (signed?.by.map(people.nameOf).join(', ') ?? ''),
    csvTime(signed?.at),
    validUntil === 'never' ? texts.noEndDate : csvTime(validUntil),
    new URL(page.url, siteUrl).href,
    approved?.url ?? '',
  ];
}
