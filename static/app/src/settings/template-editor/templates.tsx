import { type ReactElement, useEffect, useState } from 'react';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { NotEditable } from '../../editor/opened';
import { useNavigation } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { templatesTexts } from '../../texts/templates';
import { Answered, Outcome, Refusal } from '../../ui/feedback';
import { useFileChooser } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import { Menu } from '../../ui/menu';
import { saveFile } from '../../ui/save-file';
import { SearchField } from '../../ui/search-field';
import { parentOf } from './arrange';
import { linkIdOf, TemplateList } from './list';
import { TemplateEditor } from './template-editor';
import { TemplateImportDialog } from './template-import-dialog';

const texts = templatesTexts.list;

/** The template list and its subroutes, `<ID>` and `<ID>/confluence`. */
export function Templates(): ReactElement {
  const list = useAnswer('templates/list');
  const { route, below, previous, goTo } = useNavigation();
  const [openId = '', product] = below;
  const [search, setSearch] = useState('');
  const [subjects, setSubjects] = useState({ jira: '', confluence: '' });
  const all = list.data?.ok ? list.data.value : [];
  const template = all.find(({ id }) => id === openId);
  const closed = openId === '' ? all.find(({ id }) => id === previous?.split('/')[1]) : undefined;
  const [closedId, parentId] = [closed?.id, closed && parentOf(closed, all).id];
  useEffect(() => focusLink(closedId, parentId), [closedId, parentId]);

  const open = (id: string): void => goTo(`${route}/${id}`);
  const back = { label: texts.title, route };
  if (template !== undefined) {
    return (
      <TemplateEditor
        key={template.id}
        template={template}
        product={product === 'confluence' && template.confluence ? product : 'jira'}
        all={all}
        subjects={subjects}
        setSubjects={setSubjects}
        back={back}
      />
    );
  }
  if (openId !== '' && list.data?.ok)
    return <NotEditable title={texts.unknown} back={back} reason={texts.unknownHint} />;
  return (
    <>
      <Heading search={search} setSearch={setSearch} />
      <Answered query={list} what={texts.what}>
        {(loaded) => <TemplateList all={loaded} search={search} open={open} />}
      </Answered>
    </>
  );
}

/** Focuses the first of these templates that the list shows. A special case is listed only in a search. */
function focusLink(...ids: readonly (string | undefined)[]): void {
  const link = ids.map((id) => (id === undefined ? null : document.getElementById(linkIdOf(id)))).find(Boolean);
  link?.closest('details')?.setAttribute('open', '');
  link?.focus();
}

const MAX_BYTES = 500_000;

function Heading({ search, setSearch }: { search: string; setSearch: (text: string) => void }): ReactElement {
  const download = useChange('templates/export', { isRead: true });
  const [file, setFile] = useState<{ json: string | undefined }>();
  const chooser = useFileChooser({
    accept: '.json,application/json',
    choose: async (chosen) => setFile({ json: await readFile(chosen, MAX_BYTES) }),
  });
  const save = ({ fileName, json }: { fileName: string; json: string }): void =>
    saveFile({ fileName, text: json, type: 'application/json' });

  return (
    <>
      <PageHeading title={texts.title} lead={texts.lead}>
        <SearchField label={texts.searchLabel} value={search} onChange={setSearch} />
        {chooser.input}
        <Menu
          name={texts.title}
          items={[
            { label: texts.import, choose: chooser.open },
            { label: texts.export, choose: () => download.mutate(undefined, whenAccepted(save)) },
          ]}
        />
      </PageHeading>
      <Outcome change={download} what={texts.notExported} />
      {file &&
        (file.json === undefined ? (
          <Refusal reason={texts.tooLarge} />
        ) : (
          <TemplateImportDialog json={file.json} close={() => setFile(undefined)} />
        ))}
    </>
  );
}
