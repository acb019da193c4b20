import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useState } from 'react';
import type { ImportedFile } from '../../../../../src/app/contract';
import { query } from '../../api';
import type { Back } from '../../editor/back-link';
import { NotEditable, Opened } from '../../editor/opened';
import { SourceContext, useSource } from '../../form/source';
import { useNavigation } from '../../frame/navigation';
import { definitionListTexts } from '../../texts/definition-list';
import { definitionTexts as texts } from '../../texts/definitions';
import { spaceDefinitionTexts } from '../../texts/space-definitions';
import { versionTexts } from '../../texts/versions';
import { withLocalZones } from './deadline-form';
import { DefinitionEditor } from './definition-editor';
import { inSpace, newForm } from './form';
import { Gallery } from './gallery';
import { Overview } from './overview';
import { SharedDefinition } from './shared-definition';
import { DefinitionVersion } from './versions/version';
import { VersionList } from './versions/version-list';

type EditorProps = { back: Back; onSaved: (id: string) => void };

/**
 * The definition list and its subroutes: `new`, `new/blank`, `new/file`, `new/<example>`, `<ID>`, `<ID>/copy`,
 * `<ID>/versions`, and `<ID>/versions/<number>`.
 * `allowsDirect` adds the built-in definition to the site definitions shared with a space.
 */
export function Definitions({ allowsDirect = false }: { allowsDirect?: boolean }): ReactElement {
  const { space } = useSource();
  const { route, below, goTo, leave } = useNavigation();
  const [id = '', detail = '', version = ''] = below;
  // An address can't hold a file, so after a reload `new/file` asks for it again.
  const [imported, setImported] = useState<ImportedFile>();
  const [focused, setFocused] = useState<string>();
  useEffect(() => {
    if (id !== '') setFocused(id);
  }, [id]);

  const back = { label: definitionListTexts.list.title, route };
  const begin = (start: string): void => goTo(`${route}/new/${start}`);
  function onSaved(saved: string): void {
    setFocused(saved);
    leave(route);
  }
  function openFile(file: ImportedFile): void {
    setImported(file);
    begin('file');
  }

  const editing = { back, onSaved };
  const key = below.join('/');
  if (id === '') {
    return (
      <Overview
        focused={focused}
        allowsDirect={allowsDirect}
        begin={begin}
        create={() => goTo(`${route}/new`)}
        edit={(chosen) => goTo(`${route}/${chosen}`)}
        copy={(chosen) => goTo(`${route}/${chosen}/copy`)}
      />
    );
  }
  if (detail === 'versions') {
    const versions = { label: versionTexts.title, route: `${route}/${id}/versions` };
    if (/^[1-9]\d{0,8}$/.test(version))
      return <DefinitionVersion key={key} id={id} version={Number(version)} back={versions} />;
    return <VersionList key={key} id={id} back={back} open={(chosen) => goTo(`${versions.route}/${chosen}`)} />;
  }
  if (id !== 'new') return <SavedDefinition key={key} {...editing} id={id} isCopy={detail === 'copy'} />;
  if (detail === 'blank') return <DefinitionEditor key={key} {...editing} initial={inSpace(newForm(), space)} />;
  if (detail === 'file' && imported)
    return (
      <DefinitionEditor
        key={key}
        {...editing}
        initial={inSpace(imported.form, space)}
        missing={imported.missing}
        isImport
      />
    );
  if (detail === 'file' || detail === '')
    return <Gallery back={back} asksForFile={detail === 'file'} begin={begin} openFile={openFile} />;
  return <FromExample key={key} {...editing} example={detail} />;
}

function FromExample({ example, ...editing }: EditorProps & { example: string }): ReactElement {
  const { api, space } = useSource();
  const heading = { title: texts.editor.newTitle, back: editing.back };
  return (
    <Opened {...heading} query={query(`${api}/gallery`)} what={definitionListTexts.gallery.what}>
      {(examples) => {
        const found = examples.find(({ key }) => key === example);
        if (found === undefined) return <NotEditable {...heading} reason={texts.editor.noExample} />;
        return (
          <DefinitionEditor {...editing} initial={inSpace(withLocalZones(found.form), space)} blanks={found.blanks} />
        );
      }}
    </Opened>
  );
}

function SavedDefinition({ id, isCopy, ...editing }: EditorProps & { id: string; isCopy: boolean }): ReactElement {
  const source = useSource();
  const { route, goTo } = useNavigation();
  const { back } = editing;
  // Reuses the list's answer, and never reloads it, because a save would wait for that.
  const { data: activity } = useQuery({
    ...query(`${source.api}/activity`),
    enabled: ({ state }) => state.data === undefined,
  });
  const deactivated = activity?.ok ? activity.value.deactivatedIds[id] : undefined;
  return (
    <Opened title={texts.editor.title} back={back} query={query(`${source.api}/get`, { id })} what={texts.editor.what}>
      {({ version, form, space, archived }, reopen) => {
        const sharedWith = space === undefined ? source.space : undefined;
        if (isCopy) {
          const name = sharedWith
            ? spaceDefinitionTexts.copyName(form.name, sharedWith)
            : definitionListTexts.list.copyOf(form.name);
          return (
            <SourceContext.Provider value={{ ...source, deactivated }}>
              <DefinitionEditor {...editing} initial={{ ...form, name }} />
            </SourceContext.Provider>
          );
        }
        if (archived) return <NotEditable title={form.name} back={back} reason={texts.editor.isArchived} />;
        if (sharedWith) return <SharedDefinition form={form} back={back} copy={() => goTo(`${route}/${id}/copy`)} />;
        return (
          <SourceContext.Provider value={{ ...source, space, id, deactivated }}>
            <DefinitionEditor {...editing} saved={{ id, version, reopen }} initial={form} />
          </SourceContext.Provider>
        );
      }}
    </Opened>
  );
}
