import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { MappingLine } from '../../../../../src/app/contract';
import { useChange, whenAccepted } from '../../api';
import { accountTexts } from '../../texts/slack-accounts';
import { Outcome, Refusal } from '../../ui/feedback';
import { FileButton } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import { Fold } from '../../ui/fold';
import { saveRows } from '../../ui/save-file';
import { Table } from '../../ui/table';
import { PERSON_READS } from './reads';

const texts = accountTexts.file;
const MAX_BYTES = 300_000;

/** Imports account links from a file, after showing a preview of the changes. */
export function LinksFile(): ReactElement {
  const check = useChange('people/import');
  const apply = useChange('people/import', { done: texts.imported, outdates: PERSON_READS });
  const download = useChange('people/export', { isRead: true });
  const [isTooLarge, setTooLarge] = useState(false);

  function open(csv: string | undefined): void {
    setTooLarge(csv === undefined);
    check.reset();
    apply.reset();
    if (csv !== undefined) check.mutate({ csv, apply: false });
  }

  const exportAll = (): void =>
    download.mutate(
      undefined,
      whenAccepted(({ fileName, rows }) => saveRows(fileName, rows)),
    );

  const applied = apply.data?.ok ? apply.data.value.lines : undefined;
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
      {check.data?.ok && (
        <Report
          lines={applied ?? check.data.value.lines}
          isApplied={applied !== undefined}
          isBusy={apply.isPending}
          apply={() => apply.mutate({ ...check.variables, apply: true })}
        />
      )}
    </Fold>
  );
}

type ReportProps = { lines: readonly MappingLine[]; isApplied: boolean; isBusy: boolean; apply: () => void };

const COLUMNS = (['line', 'account', 'slack', 'problem'] as const).map((name) => ({
  title: texts.columns[name],
  cell: (line: MappingLine) => line[name],
}));

function Report({ lines, isApplied, isBusy, apply }: ReportProps): ReactElement {
  const linked = lines.filter(({ outcome }) => outcome === 'linked').length;
  const refused = lines.filter(({ outcome }) => outcome === 'refused');
  const summary = isApplied ? texts.applied : texts.planned;
  return (
    <section className="field">
      <p role="status">{summary(linked, lines.length - linked - refused.length, refused.length)}</p>
      {refused.length > 0 && <Table rows={refused} keyOf={({ line }) => line} columns={COLUMNS} />}
      {!isApplied && linked > 0 && (
        <div className="actions">
          <Button appearance="primary" isLoading={isBusy} onClick={apply}>
            {texts.apply(linked)}
          </Button>
        </div>
      )}
    </section>
  );
}
