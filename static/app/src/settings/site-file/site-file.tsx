import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import { MAX_FILE_BYTES, parseSiteFile } from '../../../../../src/features/site-file/file-schema';
import { useChange, whenAccepted } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { siteFileTexts as texts } from '../../texts/site-file';
import { Outcome, Refusal } from '../../ui/feedback';
import { FileButton } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import layout from '../../ui/layout.module.css';
import { saveFile } from '../../ui/save-file';
import { ImportPreview } from './import-preview';

type SelectedFile = { id: string; name: string; items: ReturnType<typeof parseSiteFile> };

export function SiteFile(): ReactElement {
  const { isUnsaved: isImporting } = useNavigation();
  const download = useChange('site/export');
  const [file, setFile] = useState<SelectedFile>();

  const exportAll = (): void =>
    download.mutate(
      undefined,
      whenAccepted(({ fileName, json }) => saveFile({ fileName, text: json, type: 'application/json' })),
    );

  const open = (text: string | undefined, name: string): void =>
    setFile({
      id: crypto.randomUUID(),
      name,
      items: text === undefined ? { ok: false, error: texts.tooLarge } : parseSiteFile(text),
    });

  return (
    <section className={`card ${layout.stack}`}>
      <div>
        <h2 className="card-title">{texts.title}</h2>
        <p className="subtle">
          {texts.intro} {texts.leftOut}
        </p>
        <div className="actions">
          <Button isLoading={download.isPending} onClick={exportAll}>
            {texts.export}
          </Button>
          <FileButton
            label={texts.choose}
            accept=".json,application/json"
            isBusy={isImporting}
            choose={async (chosen) => open(await readFile(chosen, MAX_FILE_BYTES), chosen.name)}
          />
        </div>
        <Outcome change={download} what={texts.notExported} />
      </div>
      {file &&
        (file.items.ok ? (
          <ImportPreview key={file.id} name={file.name} items={file.items.value} />
        ) : (
          <Refusal reason={file.items.error} />
        ))}
    </section>
  );
}
