import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import type { TableInput, TableVersionView, TableView } from '../../../../../src/assignments/api/contract';
import { ask, type Input, useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

type Props = { space: string; latest: TableVersionView; hasDraft: boolean; restore: (table: TableInput) => void };

export function Versions(props: Props): ReactElement {
  const { space, latest } = props;
  const { nameOf } = usePeople([latest.savedBy]);
  return (
    <Fold title="Versions" note={`Version ${latest.version}, published by ${nameOf(latest.savedBy)}`} isLazy>
      <PagedList
        header={<p className="secondary">To go back to a version, open it as a draft and publish it.</p>}
        queryKey={['routing/versions', space]}
        load={(cursor) => readVersions(space, cursor)}
        what="the versions"
      >
        {(pages) => <VersionTable {...props} rows={pages.flatMap(({ rows }) => rows)} />}
      </PagedList>
    </Fold>
  );
}

type Rows = { rows: readonly TableVersionView[] };

async function readVersions(space: string, cursor: string | undefined): Promise<Answer<Rows & { cursor?: string }>> {
  const answer = await ask('routing/versions', { space, before: cursor === undefined ? undefined : Number(cursor) });
  if (!answer.ok) return answer;
  const oldest = answer.value.at(-1)?.version ?? 1;
  return { ok: true, value: { rows: answer.value, cursor: oldest > 1 ? String(oldest) : undefined } };
}

function VersionTable({ space, latest, hasDraft, restore, rows }: Props & Rows): ReactElement {
  const { nameOf } = usePeople(rows.map(({ savedBy }) => savedBy));
  const read = useChange('routing/get', { isRead: true });
  const open = (input: Input<'routing/get'>): void =>
    read.mutate(
      input,
      whenAccepted(({ table }: TableView) => restore(table)),
    );
  return (
    <>
      <Table
        rows={rows}
        keyOf={({ version }) => version}
        columns={[
          { title: 'Version', cell: ({ version }) => version },
          { title: 'Published', cell: ({ savedAt }) => <Instant at={savedAt} /> },
          { title: 'By', cell: ({ savedBy }) => nameOf(savedBy) },
          {
            title: 'Action',
            isTitleHidden: true,
            cell: ({ version }) =>
              version === latest.version ? (
                'Current'
              ) : (
                <Button spacing="compact" onClick={() => open({ space, version })}>
                  {hasDraft ? 'Replace my draft' : 'Open as draft'}
                </Button>
              ),
          },
        ]}
      />
      <Outcome change={{ ...read, mutate: open }} what="Couldn’t load the version" />
    </>
  );
}
