import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import type { TableInput, TableVersionView, TableView } from '../../../../../src/assignments/settings/contract';
import { ask, type Input, useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { versionsTexts as texts } from '../../texts/rules';
import { Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

type Props = { space: string; latest: TableVersionView; hasDraft: boolean; restore: (table: TableInput) => void };

export function Versions(props: Props): ReactElement {
  const { space, latest } = props;
  const { nameOf } = usePeople([latest.savedBy]);
  return (
    <Fold title={texts.title} note={texts.latest(latest.version, nameOf(latest.savedBy))} isLazy>
      <PagedList
        header={<p className="secondary">{texts.hint}</p>}
        queryKey={['routing/versions', space]}
        load={(cursor) => readVersions(space, cursor)}
        what={texts.what}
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
          { title: texts.version, cell: ({ version }) => version },
          { title: texts.published, cell: ({ savedAt }) => <Instant at={savedAt} /> },
          { title: texts.by, cell: ({ savedBy }) => nameOf(savedBy) },
          {
            title: texts.action,
            isTitleHidden: true,
            cell: ({ version }) =>
              version === latest.version ? (
                texts.current
              ) : (
                <Button spacing="compact" onClick={() => open({ space, version })}>
                  {hasDraft ? texts.replaceDraft : texts.open}
                </Button>
              ),
          },
        ]}
      />
      <Outcome change={read} what={texts.failed} />
    </>
  );
}
