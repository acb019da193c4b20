import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { useMutation } from '@tanstack/react-query';
import { type FormEvent, type ReactElement, useEffect, useRef, useState } from 'react';
import type { ExportFormat, ExportRequest, SubjectMatch } from '../../../../../../src/app/contract';
import { outdate, useAnswer } from '../../../api';
import { usePeople } from '../../../people/people';
import { exportTexts as texts } from '../../../texts/changes';
import { DateField } from '../../../ui/date-field';
import { formatInstant, formatTime } from '../../../ui/dates';
import { Outcome } from '../../../ui/feedback';
import { SelectField } from '../../../ui/field';
import { refusalAt } from '../../../ui/refusals';
import { csvSeparator } from '../../../ui/save-file';
import { instantOf } from '../../history/address';
import { type DownloadProgress, download, isPartial, print, type SavedExport } from './download';
import { EarlierExports } from './earlier-exports';
import styles from './export.module.css';

/** `scope` is `all`, `subject`, or the id of a pool. */
type Draft = { scope: string; from: string | null; to: string | null; format: ExportFormat };

const FORMATS = ['csv', 'json', 'html'] as const;

const toRequest = ({ scope, from, to, format }: Draft, subject: string | undefined): ExportRequest => ({
  format,
  subject: scope === 'subject' ? subject : undefined,
  pool: scope === 'subject' || scope === 'all' ? undefined : scope,
  from: instantOf(from, '00:00'),
  to: instantOf(to, '23:59:59.999'),
  timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
  separator: csvSeparator(),
});

type Props = { subject?: SubjectMatch; person?: string };

export function Export({ subject, person }: Props): ReactElement {
  const [draft, setDraft] = useState<Draft>({
    scope: subject ? 'subject' : 'all',
    from: '',
    to: '',
    format: 'csv',
  });
  const [wasSubmitted, setSubmitted] = useState(false);
  const [progress, setProgress] = useState<DownloadProgress>();
  const running = useRef<AbortController>();
  const startButton = useRef<HTMLButtonElement>(null);
  useEffect(() => () => running.current?.abort(), []);
  const change = useMutation({
    mutationFn(request: ExportRequest) {
      running.current = new AbortController();
      setProgress(undefined);
      startButton.current?.focus();
      return download(request, running.current.signal, setProgress);
    },
    onSuccess: () => void outdate(['audit/exports']),
  });
  const { nameOf } = usePeople([person]);
  const pools = useAnswer('pools/list', {}).data;
  const scopes = [
    { value: 'all', label: texts.everything },
    ...(subject === undefined ? [] : [{ value: 'subject', label: subject.name }]),
    ...(pools?.ok ? pools.value.pools : []).map(({ id, name }) => ({ value: id, label: texts.pool(name) })),
  ];
  const field = <Name extends keyof Draft>(name: Name) => ({
    label: texts[name],
    value: draft[name],
    error: draft[name] === null && wasSubmitted ? texts.incompleteDay : refusalAt(change.data, name),
    onChange: (value: Draft[Name]) => setDraft({ ...draft, [name]: value }),
  });

  function cancel(): void {
    running.current?.abort();
    setProgress(undefined);
    startButton.current?.focus();
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    setSubmitted(true);
    if (!change.isPending && draft.from !== null && draft.to !== null)
      change.mutate({ ...toRequest(draft, subject?.query), person });
  }

  return (
    <div className={styles.page}>
      <form noValidate onSubmit={submit}>
        <div className={styles.fields}>
          <SelectField {...field('scope')} options={scopes} hint={subject ? undefined : texts.scopeHint} />
          <DateField {...field('from')} placeholder={texts.anyDay} />
          <DateField {...field('to')} placeholder={texts.anyDay} />
          <SelectField
            {...field('format')}
            options={FORMATS.map((value) => ({ value, label: texts.formats[value] }))}
          />
        </div>
        <div className="actions">
          <Button ref={startButton} type="submit" appearance="primary" isLoading={change.isPending}>
            {texts.start}
          </Button>
          {person !== undefined && <p className={`secondary ${styles.progress}`}>{texts.onlyNaming(nameOf(person))}</p>}
          {change.isPending && progress && (
            <>
              <Button onClick={cancel}>{texts.cancel}</Button>
              <label className={styles.progress}>
                <progress value={progress.waitsUntil ? undefined : progress.share} />{' '}
                {progress.waitsUntil ? texts.waits(formatTime(progress.waitsUntil)) : texts.progress(progress.entries)}
              </label>
            </>
          )}
        </div>
        <Outcome change={change} what={texts.failed} inputs={Object.keys(draft)} />
      </form>
      <div role="status">
        {change.isSuccess && change.data.ok && (
          <SavedFile saved={change.data.value} exportFrom={(from) => change.mutate({ ...change.variables, from })} />
        )}
      </div>
      <EarlierExports />
    </div>
  );
}

function SavedFile({ saved, exportFrom }: { saved: SavedExport; exportFrom: (at: number) => void }): ReactElement {
  const { file, entries, sha256, cutAt, missingFrom, lacksEarlierApprovals, format } = saved;
  return (
    <SectionMessage appearance={isPartial(saved) ? 'warning' : 'success'} title={texts.saved(file.name, entries)}>
      {missingFrom !== undefined && <p>{texts.missing(formatInstant(missingFrom))}</p>}
      {lacksEarlierApprovals && <p>{texts.lacksEarlier}</p>}
      {cutAt !== undefined && <p>{texts.cut(formatInstant(cutAt))}</p>}
      <p>
        {texts.hash} <code>{sha256}</code>
      </p>
      <div className="actions">
        {format === 'html' && <Button onClick={() => print(file)}>{texts.print}</Button>}
        {cutAt !== undefined && <Button onClick={() => exportFrom(cutAt)}>{texts.rest}</Button>}
      </div>
    </SectionMessage>
  );
}
