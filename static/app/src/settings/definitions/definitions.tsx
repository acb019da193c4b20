import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { GalleryItem } from '../../../../../src/app/contract';
import { query } from '../../api';
import { PageHeading } from '../../frame/page-heading';
import { definitionTexts as texts } from '../../texts/definitions';
import { Answered } from '../../ui/feedback';
import { Editor } from './editor';
import type { Form } from './form';
import { Gallery } from './gallery';
import { Overview } from './overview';

type View =
  | { type: 'list'; focused?: string }
  | { type: 'gallery' }
  | { type: 'new'; form: Form; blanks?: GalleryItem['blanks'] }
  | { type: 'edit'; id: string; isCopy?: boolean };

export function Definitions(): ReactElement {
  const [view, setView] = useState<View>({ type: 'list' });
  const close = (focused?: string): void => setView({ type: 'list', focused });

  switch (view.type) {
    case 'list':
      return (
        <Overview
          focused={view.focused}
          create={() => setView({ type: 'gallery' })}
          edit={(id) => setView({ type: 'edit', id })}
          copy={(id) => setView({ type: 'edit', id, isCopy: true })}
        />
      );
    case 'gallery':
      return <Gallery begin={(form, blanks) => setView({ type: 'new', form, blanks })} back={() => close()} />;
    case 'new':
      return <Editor initial={view.form} blanks={view.blanks} close={close} />;
    case 'edit':
      return <SavedDefinition id={view.id} isCopy={view.isCopy} close={(id = view.id) => close(id)} />;
  }
}

function SavedDefinition({
  id,
  isCopy,
  close,
}: {
  id: string;
  isCopy?: boolean;
  close: (id?: string) => void;
}): ReactElement {
  // Loaded each time the editor opens, and not again while it is open.
  const definition = useQuery({ ...query('definitions/get', { id }), gcTime: 0, staleTime: Number.POSITIVE_INFINITY });
  return (
    <>
      {definition.data?.ok ? null : (
        <PageHeading title={texts.list.title}>
          <Button appearance="subtle" onClick={() => close()}>
            {texts.editor.cancel}
          </Button>
        </PageHeading>
      )}
      <Answered query={definition} what={texts.editor.what}>
        {({ version, form }) =>
          isCopy ? (
            <Editor initial={{ ...form, name: texts.list.copyOf(form.name) }} close={close} />
          ) : (
            <Editor saved={{ id, version }} initial={form} close={close} />
          )
        }
      </Answered>
    </>
  );
}
