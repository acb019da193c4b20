import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import { query, useChange, whenAccepted } from '../../../api';
import { type Back, BackLink } from '../../../editor/back-link';
import { Opened } from '../../../editor/opened';
import { SourceContext, useSource } from '../../../form/source';
import { PageHeading } from '../../../frame/page-heading';
import { versionTexts } from '../../../texts/versions';
import { Outcome } from '../../../ui/feedback';
import { saveFile } from '../../../ui/save-file';
import { ReadOnlyForm } from '../read-only-form';

type Props = { id: string; version: number; back: Back };

const texts = versionTexts.one;

/** One version of a definition, as it was saved. */
export function DefinitionVersion({ id, version, back }: Props): ReactElement {
  const source = useSource();
  const download = useChange(`${source.api}/export`, { isRead: true });
  const save = (): void =>
    download.mutate(
      { id, version },
      whenAccepted(({ fileName, json }) => saveFile({ fileName, text: json, type: 'application/json' })),
    );
  return (
    <Opened
      title={versionTexts.version(version)}
      back={back}
      query={query(`${source.api}/get`, { id, version })}
      what={texts.what}
    >
      {({ form, space, latestVersion = version }) => (
        <SourceContext.Provider value={{ ...source, space }}>
          <PageHeading
            title={texts.title(form.name, version)}
            lead={version === latestVersion ? texts.isLatest : texts.isEarlier(latestVersion)}
            above={<BackLink {...back} />}
          >
            <Button isLoading={download.isPending} onClick={save}>
              {texts.export}
            </Button>
          </PageHeading>
          <Outcome change={download} what={texts.notExported} />
          <ReadOnlyForm form={form} />
        </SourceContext.Provider>
      )}
    </Opened>
  );
}
