import SectionMessage from '@atlaskit/section-message';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, ExportView } from '../../../../../../src/app/contract';
import { ask } from '../../../api';
import { usePeople } from '../../../people/people';
import { exportTexts as texts } from '../../../texts/changes';
import { formatInstant } from '../../../ui/dates';
import { Empty, Outcome } from '../../../ui/feedback';
import { FileButton } from '../../../ui/file-button';
import { PagedList, Table } from '../../../ui/table';
import { Instant } from '../../../ui/time';
import { isPartial, sha256Of } from './download';
import styles from './export.module.css';

type Exports = { rows: readonly ExportView[] };

const MAX_FILE_BYTES = 200_000_000;

/** Looks up a file by its hash. The file itself never leaves the browser. */
const findExports = async (file: File): Promise<Answer<Exports>> =>
  file.size > MAX_FILE_BYTES
    ? { ok: false, error: texts.tooLarge }
    : ask('audit/exports', { sha256: await sha256Of(file) });

export function EarlierExports(): ReactElement {
  const check = useMutation({ mutationFn: findExports });

  const header = (
    <div className={styles.earlier}>
      <h2>{texts.earlier}</h2>
      <FileButton label={texts.check} isBusy={check.isPending} choose={check.mutate} />
    </div>
  );
  return (
    <section aria-label={texts.earlier}>
      <PagedList
        header={header}
        queryKey={['audit/exports']}
        load={(cursor) => ask('audit/exports', { cursor })}
        what={texts.what}
      >
        {(pages) => (
          <>
            <Outcome change={check} what={texts.checkFailed} />
            <div role="status">
              {check.isSuccess && check.data.ok && (
                <VerificationResult fileName={check.variables.name} rows={check.data.value.rows} />
              )}
            </div>
            <ExportTable rows={pages.flatMap(({ rows }) => rows)} />
          </>
        )}
      </PagedList>
    </section>
  );
}

function VerificationResult({ fileName, rows }: Exports & { fileName: string }): ReactElement {
  const { nameOf } = usePeople(rows.map(({ by }) => by));
  if (rows.length === 0)
    return (
      <SectionMessage appearance="warning" title={texts.unknown(fileName)}>
        {texts.unknownHint}
      </SectionMessage>
    );
  return (
    <SectionMessage appearance="success" title={texts.genuine(fileName)}>
      {rows.map(({ id, by, at }) => (
        <p key={id}>{texts.exportedBy(nameOf(by), formatInstant(at))}</p>
      ))}
    </SectionMessage>
  );
}

function ExportTable({ rows }: Exports): ReactElement {
  const { nameOf } = usePeople(rows.flatMap(({ by, person }) => [by, person]));
  if (rows.length === 0) return <Empty title={texts.none}>{texts.noneHint}</Empty>;
  return (
    <Table
      rows={rows}
      keyOf={({ id }) => id}
      columns={[
        { title: texts.columns.time, cell: ({ at }) => <Instant at={at} /> },
        { title: texts.columns.who, cell: ({ by }) => nameOf(by) },
        {
          title: texts.columns.what,
          cell: ({ about = texts.everything, person, from, to, cutAt = to }) => (
            <>
              <p>{about}</p>
              {person !== undefined && <p>{texts.onlyNaming(nameOf(person))}</p>}
              <p className="subtle">
                {texts.period(from === undefined ? undefined : formatInstant(from), formatInstant(cutAt))}
              </p>
            </>
          ),
        },
        {
          title: texts.columns.file,
          cell: (row) => (
            <>
              <p>{texts.file(texts.formats[row.format], row.entries)}</p>
              {isPartial(row) && <p className="warning">{texts.incomplete}</p>}
            </>
          ),
        },
        { title: texts.hash, cell: ({ sha256 }) => <span className={styles.hash}>{sha256}</span> },
      ]}
    />
  );
}
