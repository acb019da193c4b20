import Button from '@atlaskit/button/new';
import type { ReactElement, ReactNode } from 'react';
import { EditorFrame } from '../../editor/editor-frame';
import { paramsOf } from '../../frame/address';
import { routingTexts } from '../../texts/routing';
import { publishTexts as texts } from '../../texts/rules';
import { Refusal } from '../../ui/feedback';
import type { TableEditor } from './table-editor';

type Props = { space: string; editor: TableEditor; chooser: ReactNode; showRules: () => void; children: ReactNode };

/**
 * The editor frame for a space's rules. This page is also used to view them, so Publish appears only after the first
 * change.
 */
export function RulesFrame({ space, editor, chooser, showRules, children }: Props): ReactElement {
  const { changes, save, faults } = editor;
  const isUnsaved = changes > 0;

  function publish(version?: number): void {
    showRules();
    editor.publish(version);
  }
  const tools = (askToDiscard: () => void): ReactElement => <Button onClick={askToDiscard}>{texts.discard}</Button>;
  const saving = { label: texts.publish, failed: texts.failed, change: save, showsFaults: true };
  return (
    <EditorFrame
      title={routingTexts.title}
      beside={chooser}
      tools={isUnsaved ? tools : undefined}
      isUnsaved={isUnsaved}
      status={texts.changes(changes)}
      keeps={(address) => showsRulesOf(space, address)}
      save={isUnsaved ? { ...saving, send: publish } : undefined}
      discard={editor.discard}
    >
      {save.data?.ok === false && save.data.faults !== undefined && faults.length > 0 ? (
        <Refusal reason={texts.faulty(faults.length)} />
      ) : null}
      {children}
    </EditorFrame>
  );
}

/** Both tabs show the same draft. In a space's own settings, the URL doesn't include the space. */
function showsRulesOf(space: string, address: string): boolean {
  const [route, tab, ...search] = address.split('/');
  return route === 'routing' && tab !== undefined && (paramsOf(search).space ?? space).toUpperCase() === space;
}
