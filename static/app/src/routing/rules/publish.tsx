import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactNode, useState } from 'react';
import { switchesTexts } from '../../texts/switches';
import { count } from '../../ui/duration';
import { Problem, Refusal } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import type { TableEditor } from './table-editor';

type Props = { editor: TableEditor };

export function PublishButtons({ editor, showRules }: Props & { showRules: () => void }): ReactNode {
  const [isDiscarding, setDiscarding] = useState(false);
  if (editor.changes === 0) return null;
  const changes = count(editor.changes, 'change');
  const publish = (isShadow?: boolean): void => {
    showRules();
    editor.publish({ isShadow });
  };
  return (
    <>
      <span className="secondary" role="status">
        {changes}
      </span>
      <Button onClick={() => setDiscarding(true)}>Discard</Button>
      {editor.isFirst ? (
        <Button isDisabled={editor.save.isPending} onClick={() => publish(true)}>
          {switchesTexts.inRouting.publish}
        </Button>
      ) : null}
      <Button appearance="primary" isLoading={editor.save.isPending} onClick={() => publish()}>
        Publish
      </Button>
      {isDiscarding ? (
        <FormDialog
          title={`Discard ${changes}?`}
          confirm="Discard"
          cancel="Keep editing"
          appearance="warning"
          send={() => {
            setDiscarding(false);
            editor.discard();
          }}
          close={() => setDiscarding(false)}
        >
          <p>The published rules stay as they are.</p>
        </FormDialog>
      ) : null}
    </>
  );
}

/** Why the draft wasn't published. */
export function PublishOutcome({ editor: { save, faults, publish, discard } }: Props): ReactNode {
  if (save.error !== null)
    return (
      <Problem
        what="Couldn’t publish the rules"
        error={save.error}
        retry={() => publish({ isShadow: save.variables?.isShadow })}
      />
    );
  if (save.data?.ok !== false) return null;
  if (save.data.field === 'version') {
    return (
      <div role="alert">
        <SectionMessage appearance="warning" title="Someone else published rules while you were editing">
          <p>Your draft isn’t published yet. If you replace their rules, you can still find them under Versions.</p>
          <div className="actions">
            <Button onClick={discard}>Discard my draft</Button>
            <Button onClick={() => publish({ overwrites: true })}>Replace their rules</Button>
          </div>
        </SectionMessage>
      </div>
    );
  }
  if (save.data.faults === undefined) return <Refusal reason={save.data.error} />;
  return faults.length === 0 ? null : (
    <Refusal reason={`Not published yet. Fix ${count(faults.length, 'error')} in the rules first.`} />
  );
}
