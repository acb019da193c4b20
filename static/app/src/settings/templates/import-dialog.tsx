import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { query, useChange, whenAccepted } from '../../api';
import { count } from '../../ui/duration';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import layout from '../../ui/layout.module.css';

type Props = { json: string; cancel: string; close: () => void };

/** Templates apply to the whole site, so the admin first sees which ones a file would replace. */
export function ImportDialog({ json, cancel, close }: Props): ReactElement {
  const changes = useQuery({ ...query('templates/import', { json, isDryRun: true }), gcTime: 0 });
  const save = useChange('templates/import', {
    done: (names) => `${count(names.length, 'template')} imported`,
    outdates: ['templates/list'],
  });
  return (
    <FormDialog
      title="Import templates?"
      confirm="Import templates"
      cancel={cancel}
      isReady={changes.data?.ok === true && changes.data.value.length > 0}
      isSending={save.isPending}
      send={() => save.mutate({ json }, whenAccepted(close))}
      close={close}
    >
      <Answered query={changes} what="the file’s templates">
        {(names) => (
          <>
            <p>
              {names.length === 0
                ? 'The file has no templates that differ from yours.'
                : 'The file replaces these templates for the whole site:'}
            </p>
            <ul className={layout.bullets}>
              {names.map((name) => (
                <li key={name}>{name}</li>
              ))}
            </ul>
          </>
        )}
      </Answered>
      <Outcome change={save} what="Couldn’t import the templates" />
    </FormDialog>
  );
}
