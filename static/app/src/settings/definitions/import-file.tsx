import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { ImportedFile, MissingReference } from '../../../../../src/app/contract';
import { parseDraftFile } from '../../../../../src/approvals/schema/definition-draft';
import { useChange } from '../../api';
import type { PartFaults } from '../../form/part';
import { useSource } from '../../form/source';
import { definitionListTexts } from '../../texts/definition-list';
import { siteFileTexts } from '../../texts/site-file';
import { Outcome } from '../../ui/feedback';
import { FileField } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import { TemplateImportDialog } from '../template-editor/template-import-dialog';
import styles from './definitions.module.css';
import { labelOf } from './labels';
import { hasTemplates } from './read-json';

const texts = definitionListTexts.file;

type Props = { begin: (file: ImportedFile) => void };
type Preview = { file?: ImportedFile; faults: PartFaults };

const MAX_BYTES = 500_000;

/** Opens a file as a draft without saving it. Its faults, and what this site lacks, are shown first. */
export function ImportFile({ begin }: Props): ReactElement {
  const { api } = useSource();
  const check = useChange(`${api}/check`, { isRead: true });
  const [preview, setPreview] = useState<Preview>();
  const [withTemplates, setWithTemplates] = useState<string>();

  async function open(file: File): Promise<void> {
    const json = await readFile(file, MAX_BYTES);
    if (json === undefined) return setPreview({ faults: [{ field: '', problem: texts.tooLarge }] });

    // Message templates apply to the whole site.
    if (api === 'definitions' && hasTemplates(json)) setWithTemplates(json);
    else openDefinition(json);
  }

  function openDefinition(json: string): void {
    setWithTemplates(undefined);
    setPreview(undefined);
    const parsed = parseDraftFile(json);
    if (!parsed.ok && parsed.error.some(({ field }) => field === '')) return void setPreview({ faults: parsed.error });
    check.mutate(
      { definition: json, isImport: true },
      {
        onSuccess: (answer) => {
          if (!answer.ok) return setPreview(answer.faults && { faults: answer.faults });
          const { file, faults } = answer.value;
          const hasNothingToSay = file !== undefined && [faults, file.missing, file.notes].flat().length === 0;
          if (hasNothingToSay) begin(file);
          else setPreview({ file, faults });
        },
      },
    );
  }

  return (
    <>
      <FileField label={texts.label} hint={texts.hint} accept=".json,application/json" choose={open} />
      <Outcome change={check} what={texts.notChecked} />
      {withTemplates && (
        <TemplateImportDialog
          json={withTemplates}
          cancel={texts.skipTemplates}
          close={() => openDefinition(withTemplates)}
        />
      )}
      {preview === undefined ? null : <FilePreview {...preview} begin={begin} />}
    </>
  );
}

/** What is missing is also a fault in the form, so faults are listed only once nothing is. */
function FilePreview({ file, faults, begin }: Props & Preview): ReactElement {
  const { missing = [], notes = [] } = file ?? {};
  const isMissingAny = missing.length > 0;
  const isReady = !isMissingAny && faults.length === 0;
  return (
    <div role="alert">
      <ul className={styles.places}>
        {missing.map(missingText).map((text) => (
          <li key={text} className="error">
            {text}
          </li>
        ))}
        {(isMissingAny ? [] : faults).map(({ field, problem }) => (
          <li key={`${field} ${problem}`} className="error">
            {field === '' ? problem : `${labelOf(field)} ${problem}`}
            {/* The path helps to find a nested value in the file. */}
            {/[.[]/.test(field) ? (
              <>
                {' '}
                (<code>{field}</code>)
              </>
            ) : null}
          </li>
        ))}
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
      {isMissingAny ? <p className="subtle">{texts.fixMissing}</p> : null}
      {file === undefined ? (
        <p className="subtle">{texts.fixFile}</p>
      ) : (
        <div className="actions">
          <Button onClick={() => begin(file)}>{isReady ? texts.openInEditor : texts.fixInEditor}</Button>
        </div>
      )}
    </div>
  );
}

export const missingText = ({ kind, name }: MissingReference): string =>
  kind === 'person' ? texts.missingPerson(name) : siteFileTexts.missing[kind](name);
