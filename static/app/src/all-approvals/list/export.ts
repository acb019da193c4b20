import type { ApprovalRow } from '../../../../../src/app/contract';
import { csvTime } from '../../../../../src/base/shared/csv';
import { ask, load, loadContext } from '../../api';
import { type Exported, type ExportProgress, saveCsv } from '../../lists/export';
import { loadPeople, type PeopleNames } from '../../people/people';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { type ListChoices, toListInput } from '../address';
import { detailsOf, peopleIn, stateOf } from './row-text';

/** Downloads all rows that match the filters. */
export async function exportRows(choices: ListChoices, progress: ExportProgress): Promise<Exported> {
  const { siteUrl } = await loadContext();
  const names: Record<string, string> = {};
  return saveCsv<ApprovalRow>(
    {
      fileName: `${texts.csv.fileName}-${choices.state ?? 'open'}`,
      async read(cursor) {
        const input = { ...toListInput(choices), cursor, isExport: true };
        const page = await load(['all/export', input], () => ask('all/approvals', input));
        if (!page.ok) return page;
        const { unchecked } = page.value;
        Object.assign(names, page.value.names);
        return {
          ok: true,
          value: { ...page.value, warning: unchecked.length > 0 ? texts.unchecked(unchecked) : undefined },
        };
      },
      async toLines(rows) {
        const others = await loadPeople(rows.flatMap(peopleIn).filter((id) => !names[id]));
        const people = { nameOf: (id: string) => names[id] || others.nameOf(id) };
        return [texts.csv.columns, ...rows.map((row) => cellsOf(row, people, siteUrl))];
      },
    },
    progress,
  );
}

function cellsOf(row: ApprovalRow, people: Pick<PeopleNames, 'nameOf'>, siteUrl: string): readonly string[] {
  const { subject, open, closed } = row;
  const named = (ids: readonly string[] = []) => ids.map(people.nameOf).join(', ');
  return [
    subject.key,
    subject.title,
    row.space.replace(/^\w+:/, ''),
    row.definition.name,
    people.nameOf(row.requester),
    stateOf(row).label,
    detailsOf(row, people),
    open?.steps.map(({ name }) => name).join(', ') ?? '',
    named(open?.waitingFor),
    csvTime(row.startedAt),
    csvTime(open?.dueAt),
    csvTime(closed?.at),
    named(closed?.by),
    csvTime(closed?.validUntil),
    new URL(subject.url, siteUrl).href,
    row.approvalId,
  ];
}
