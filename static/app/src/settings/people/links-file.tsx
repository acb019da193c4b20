import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { ImportedLinks, MappingLine } from '../../../../../src/app/contract';
import { announce, useChange, whenAccepted } from '../../api';
import { accountTexts } from '../../texts/slack-accounts';
import { Outcome, Refusal } from '../../ui/feedback';
import { FileButton } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import { Fold } from '../../ui/fold';
import { saveRows } from '../../ui/save-file';
import { Message } from '../../ui/status';
import { Table } from '../../ui/table';
import { PERSON_READS } from './reads';

const texts = accountTexts.file;
const MAX_BYTES = 300_000;

/** Imports account links from a file, after showing a preview of the changes. */
export function LinksFile(): ReactElement {
  const check = useChange('people/import');
  const apply = useChange('people/import', { outdates: PERSON_READS });
  const download = useChange('people/export', { isRead: true });
  const [isTooLarge, setTooLarge] = useState(false);
  /** The answer to the confirmation: its result, or a new preview. */
  const [latest, setLatest] = useState<ImportedLinks>();

  function open(csv: string | undefined): void {
    setTooLarge(csv === undefined);
    check.reset();
    apply.reset();
    setLatest(undefined);
    if (csv !== undefined) check.mutate({ csv, apply: false });
  }

  const exportAll = (): void =>
    download.mutate(
      undefined,
      whenAccepted(({ fileName, rows }) => saveRows(fileName, rows)),
    );

  function confirm({ lines }: ImportedLinks): void {
    const shown = lines.flatMap(({ newLink }) => newLink?.shown ?? []);
    apply.mutate(
      { csv: check.variables?.csv ?? '', apply: true, shown },
      whenAccepted((answer) => {
        setLatest(answer);
        if (answer.isApplied) announce(texts.imported);
      }),
    );
  }

  const report = latest ?? (check.data?.ok ? check.data.value : undefined);
  return (
    <Fold title={texts.title} note={texts.note}>
      <p className="secondary">{texts.format}</p>
      <div className="actions">
        <FileButton
          label={texts.choose}
          accept=".csv,.txt,.tsv,text/csv,text/plain"
          isBusy={check.isPending}
          choose={async (file) => open(await readFile(file, MAX_BYTES))}
        />
        <Button isLoading={download.isPending} onClick={exportAll}>
          {texts.export}
        </Button>
      </div>
      {isTooLarge && <Refusal reason={texts.tooLarge} />}
      <Outcome change={check} what={texts.notImported} />
      <Outcome change={apply} what={texts.notImported} />
      <Outcome change={download} what={texts.notExported} />
      {latest?.isApplied === false && <Refusal reason={texts.changed} />}
      {report && <Report {...report} isBusy={apply.isPending} apply={() => confirm(report)} />}
    </Fold>
  );
}

type ReportProps = ImportedLinks & { isBusy: boolean; apply: () => void };

const REFUSED_COLUMNS = (['line', 'account', 'slack', 'problem'] as const).map((name) => ({
  title: texts.columns[name],
  cell: (line: MappingLine) => line[name],
}));

const NEW_COLUMNS = [
  { title: texts.columns.line, cell: ({ line }: MappingLine) => line },
  { title: texts.columns.account, cell: ({ newLink }: MappingLine) => newLink?.account },
  { title: texts.columns.slack, cell: ({ newLink }: MappingLine) => newLink?.slackUser },
];

const WARNING_COLUMN = {
  title: texts.columns.warning,
  cell: ({ newLink }: MappingLine) =>
    newLink?.owner &&
    `${accountTexts.someoneElses(newLink.owner)}. ${accountTexts.ifLinked(newLink.owner, newLink.account)}`,
};

function Report({ lines, isApplied, isBusy, apply }: ReportProps): ReactElement {
  const linked = lines.filter(({ outcome }) => outcome === 'linked');
  const refused = lines.filter(({ outcome }) => outcome === 'refused');
  const summary = isApplied ? texts.applied : texts.planned;
  return (
    <section className="field">
      <p role="status">{summary(linked.length, lines.length - linked.length - refused.length, refused.length)}</p>
      {refused.length > 0 && <Table rows={refused} keyOf={({ line }) => line} columns={REFUSED_COLUMNS} />}
      {!isApplied && linked.length > 0 && (
        <>
          <NewLinks lines={linked} />
          <div className="actions">
            <Button appearance="primary" isLoading={isBusy} onClick={apply}>
              {texts.apply(linked.length)}
            </Button>
          </div>
        </>
      )}
    </section>
  );
}

/** The lines with a warning come first, because a file can have hundreds. */
function NewLinks({ lines }: { lines: readonly MappingLine[] }): ReactElement {
  const warned = lines.filter(({ newLink }) => newLink?.owner !== undefined);
  const others = lines.filter(({ newLink }) => newLink?.owner === undefined);
  const columns = warned.length > 0 ? [...NEW_COLUMNS, WARNING_COLUMN] : NEW_COLUMNS;
  return (
    <div className="field">
      {warned.length > 0 && <Message tone="warning">{texts.someoneElses(warned.length)}</Message>}
      <Table rows={[...warned, ...others]} keyOf={({ line }) => line} columns={columns} />
    </div>
  );
}
