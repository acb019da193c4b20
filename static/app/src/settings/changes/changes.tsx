import type { SettingChangeView } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { usePeople } from '../../people/people';
import { Empty } from '../../ui/feedback';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

/** Who changed the Slack settings and the links between accounts. */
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
  const { nameOf } = usePeople(rows.flatMap(({ by, person }) => [by, person]));
  if (rows.length === 0) {
    return (
      <Empty title="No changes yet">
        What someone changes in the Slack settings, or in who is linked to whom, is listed here.
      </Empty>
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
        { title: 'Before', cell: ({ before }) => before ?? '–' },
        { title: 'After', cell: ({ after }) => after ?? '–' },
      ]}
    />
  );
}
