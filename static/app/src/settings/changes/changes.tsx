import type { SettingChangeView } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { usePeople } from '../../people/people';
import { Empty } from '../../ui/feedback';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

/** Who changed which setting, and how. */
export const Changes = () => (
  <PagedList
    queryKey={['settings/history', 'pages']}
    load={(cursor) => ask('settings/history', { cursor })}
    what="the latest changes"
  >
    {(pages) => <ChangeTable rows={pages.flatMap(({ rows }) => rows)} />}
  </PagedList>
);

function ChangeTable({ rows }: { rows: readonly SettingChangeView[] }) {
  const { nameOf } = usePeople(
    rows.flatMap(({ by, person, arePeople, before, after }) => [by, person, ...(arePeople ? [before, after] : [])]),
  );
  const textOf = (value: string | undefined, arePeople = false): string =>
    arePeople && value !== undefined ? nameOf(value) : (value ?? '–');
  if (rows.length === 0) {
    return (
      <Empty title="No changes yet">Every change to Baton’s settings, definitions, and tokens is listed here.</Empty>
    );
  }
  return (
    <Table
      rows={rows}
      keyOf={({ at, what, person, before, after }) => `${at} ${what} ${person} ${before} ${after}`}
      columns={[
        { title: 'Time', cell: ({ at }) => <Instant at={at} /> },
        { title: 'Who', cell: ({ by }) => (by === undefined ? 'Baton' : nameOf(by)) },
        { title: 'What', cell: ({ what, person }) => (person === undefined ? what : `${what} (${nameOf(person)})`) },
        { title: 'Before', cell: ({ before, arePeople }) => textOf(before, arePeople) },
        { title: 'After', cell: ({ after, arePeople }) => textOf(after, arePeople) },
      ]}
    />
  );
}
