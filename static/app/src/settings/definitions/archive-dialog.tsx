import type { ReactElement } from 'react';
import type { DefinitionRow } from '../../../../../src/app/contract';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { useSource } from '../../form/source';
import { definitionListTexts } from '../../texts/definition-list';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from './definitions.module.css';

const texts = definitionListTexts.archiving;

type Props = Pick<DefinitionRow, 'id' | 'name' | 'space'> & { close: () => void };

/** Archives or restores a definition. */
export function useArchiving() {
  const { api } = useSource();
  const { wasArchived, wasRestored } = definitionListTexts.list;
  return useChange(`${api}/archive`, {
    done: ({ name, archived }) => (archived ? wasArchived : wasRestored)(name),
    outdates: [`${api}/list`, `${api}/activity`],
  });
}

/** Says what archiving does to the work that depends on a definition. */
export function ArchiveDialog({ id, name, space, close }: Props): ReactElement {
  // The dialog counts again, because the list may have been open for a while.
  const { data } = useAnswer(`${useSource().api}/activity`);
  const activity = data?.ok ? data.value : undefined;
  const archive = useArchiving();
  return (
    <FormDialog
      title={texts.title(name)}
      confirm={definitionListTexts.list.archive}
      appearance="warning"
      width="medium"
      isSending={archive.isPending}
      send={() => archive.mutate({ id, archived: true }, whenAccepted(close))}
      close={close}
    >
      <ul className={styles.consequences}>
        <li>{texts.open(activity?.open[id] ?? 0, activity?.isCut === true)}</li>
        <li>{texts.noStarts}</li>
        {space?.product === 'confluence' ? null : <li>{texts.transitions}</li>}
        {space?.product === 'jira' ? null : <li>{texts.existingPages}</li>}
        <li>{texts.state}</li>
      </ul>
      <Outcome change={archive} what={definitionListTexts.list.notArchived} />
    </FormDialog>
  );
}
