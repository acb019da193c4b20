import type { ReactElement } from 'react';
import type { SettingChangeView } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { usePeople } from '../../people/people';
import { siteSettingsTexts } from '../../texts/site-settings';
import { Empty } from '../../ui/feedback';
import styles from '../../ui/layout.module.css';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import { changedValue, peopleInChange } from '../changed-value';

const texts = siteSettingsTexts.log;

/** Lists who changed which setting, and how. */
export const ChangeLog = (): ReactElement => (
  <PagedList
    queryKey={['settings/history', 'pages']}
    load={(cursor) => ask('settings/history', { cursor })}
    what={texts.what}
  >
    {(pages) => <ChangeTable rows={pages.flatMap(({ rows }) => rows)} />}
  </PagedList>
);

function ChangeTable({ rows }: { rows: readonly SettingChangeView[] }): ReactElement {
  const { nameOf } = usePeople(rows.flatMap((row) => [row.by, row.person, ...peopleInChange(row)]));
  if (rows.length === 0) {
    return <Empty title={texts.empty}>{texts.emptyHint}</Empty>;
  }
  return (
    <Table
      rows={rows.map((row, index) => ({ ...row, index }))}
      keyOf={({ index }) => index}
      columns={[
        { title: texts.columns.time, cell: ({ at }) => <Instant at={at} /> },
        {
          title: texts.columns.who,
          cell: ({ by }) => <span className={styles.unbroken}>{by === undefined ? texts.baton : nameOf(by)}</span>,
        },
        {
          title: texts.columns.what,
          cell: ({ what, person }) => (person === undefined ? what : `${what} (${nameOf(person)})`),
        },
        { title: texts.columns.before, cell: (row) => changedValue(row, 'before', nameOf) },
        { title: texts.columns.after, cell: (row) => changedValue(row, 'after', nameOf) },
      ]}
    />
  );
}
