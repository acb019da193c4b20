import type { ReactElement, ReactNode } from 'react';
import type { DefinitionVersions, VersionRow } from '../../../../../../src/app/contract';
import { arrowFor } from '../../../../../../src/base/shared/text/arrow';
import { ask } from '../../../api';
import { type Back, BackLink } from '../../../editor/back-link';
import { useSource } from '../../../form/source';
import { PageHeading } from '../../../frame/page-heading';
import { type PeopleNames, usePeople } from '../../../people/people';
import { versionTexts as texts } from '../../../texts/versions';
import { Fold } from '../../../ui/fold';
import { PagedList, Table, usePages } from '../../../ui/table';
import { Instant } from '../../../ui/time';
import { changedValue, peopleInChange } from '../../changed-value';
import styles from './versions.module.css';

type Props = { id: string; back: Back; open: (version: number) => void };

const MAX_UNFOLDED_CHANGES = 12;

/** Lists who saved a definition, when, and what they changed. */
export function VersionList({ id, back, open }: Props): ReactElement {
  const call = `${useSource().api}/versions` as const;
  const queryKey = [call, id];
  const load = (cursor: string | undefined) => ask(call, { id, cursor });
  const first = usePages(queryKey, load).data?.pages[0];
  return (
    <>
      <PageHeading title={first?.ok ? texts.of(first.value.name) : texts.title} above={<BackLink {...back} />} />
      <PagedList queryKey={queryKey} load={load} what={texts.what}>
        {(pages) => <VersionTable pages={pages} open={open} />}
      </PagedList>
    </>
  );
}

function VersionTable({ pages, open }: Pick<Props, 'open'> & { pages: readonly DefinitionVersions[] }): ReactElement {
  const rows = pages.flatMap((page) => page.rows);
  const people = usePeople(rows.flatMap(({ saved, changes = [] }) => [saved?.by, ...changes.flatMap(peopleInChange)]));
  const authorOf = (by: string | undefined): string => (by === undefined ? texts.baton : people.nameOf(by));
  return (
    <div className={styles.list}>
      <Table
        rows={rows}
        keyOf={({ version }) => version}
        columns={[
          {
            title: texts.columns.version,
            short: '',
            cell: (row) => <VersionCell {...row} isLatest={row.version === pages[0]?.latestVersion} open={open} />,
          },
          { title: texts.columns.at, cell: ({ saved }) => (saved ? <Instant at={saved.at} /> : texts.notLogged) },
          { title: texts.columns.by, cell: ({ saved }) => (saved ? authorOf(saved.by) : texts.notLogged) },
          { title: texts.columns.changes, cell: (row) => <Changes {...row} people={people} /> },
        ]}
      />
    </div>
  );
}

const VersionCell = ({
  version,
  isKept,
  isLatest,
  open,
}: VersionRow & Pick<Props, 'open'> & { isLatest: boolean }): ReactElement => (
  <div>
    {isKept ? (
      <button type="button" className="link" onClick={() => open(version)}>
        {texts.version(version)}
      </button>
    ) : (
      texts.version(version)
    )}
    {isLatest ? <p className="subtle">{texts.latest}</p> : null}
    {isKept ? null : <p className="subtle">{texts.notKept}</p>}
  </div>
);

function Changes({ version, changes, people: { nameOf } }: VersionRow & { people: PeopleNames }): ReactNode {
  if (version === 1) return texts.created;
  if (changes === undefined) return texts.notLogged;
  if (changes.length === 0) return texts.sameSettings;
  const list = (
    <ul className={styles.changes}>
      {changes.map((change, index) => {
        const values = [changedValue(change, 'before', nameOf), changedValue(change, 'after', nameOf)];
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a version's changes never move, and two can read the same.
          <li key={index}>
            <p className="subtle">{change.what || texts.wholeDefinition}</p>
            {values.slice(change.before === undefined ? 1 : 0).join(arrowFor(values.join()))}
          </li>
        );
      })}
    </ul>
  );
  return changes.length > MAX_UNFOLDED_CHANGES ? <Fold title={texts.changes(changes.length)}>{list}</Fold> : list;
}
