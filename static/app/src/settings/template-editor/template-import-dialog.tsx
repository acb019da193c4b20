import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { query, useChange, whenAccepted } from '../../api';
import { templatesTexts } from '../../texts/templates';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import layout from '../../ui/layout.module.css';

const texts = templatesTexts.importing;

type Props = { json: string; cancel?: string; close: () => void };

/** Shows which templates a file would replace before importing it, because templates apply to the whole site. */
export function TemplateImportDialog({ json, cancel, close }: Props): ReactElement {
  const changes = useQuery({ ...query('templates/import', { json, isDryRun: true }), gcTime: 0 });
  const save = useChange('templates/import', {
    done: (names) => texts.done(names.length),
    outdates: ['templates/list'],
  });
  return (
    <FormDialog
      title={texts.title}
      confirm={texts.confirm}
      cancel={cancel}
      isReady={changes.data?.ok === true && changes.data.value.length > 0}
      isSending={save.isPending}
      send={() => save.mutate({ json }, whenAccepted(close))}
      close={close}
    >
      <Answered query={changes} what={texts.what}>
        {(names) => (
          <>
            <p>{names.length === 0 ? texts.same : texts.replaces}</p>
            <ul className={layout.bullets}>
              {names.map((name) => (
                <li key={name}>{name}</li>
              ))}
            </ul>
          </>
        )}
      </Answered>
      <Outcome change={save} what={texts.failed} />
    </FormDialog>
  );
}
