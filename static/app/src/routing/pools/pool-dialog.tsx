import { type ReactElement, type ReactNode, useState } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import type { PoolInput, PoolView } from '../../../../../src/assignments/api/contract';
import { type Call, outdate, useChange } from '../../api';
import { focusPath } from '../../form/fields';
import { isSame, type Part, remainingFaults } from '../../form/part';
import { useUnsaved } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { namedIn } from './pool-draft';

/** What a change of a pool can make outdated. */
export const POOL_READS: readonly Call[] = ['pools/list', 'pools/get', 'routing/check', 'routing/test', 'schedule/get'];

type Props = {
  title: string;
  /** Missing for a new pool. */
  saved?: Pick<PoolView, 'id' | 'version'>;
  initial: PoolInput;
  onSaved?: (poolId: string) => void;
  close: () => void;
  children: (part: Part<PoolInput>) => ReactNode;
};

/** Edits some fields of a pool, and saves the whole. */
export function PoolDialog({ title, saved, initial, onSaved, close, children }: Props): ReactElement {
  const [pool, setPool] = useState(initial);
  // The page may load a newer version while the dialog is open; saving must not overwrite it.
  const [opened] = useState({ id: saved?.id, version: saved?.version });
  const [hasHiddenFaults, setHiddenFaults] = useState(false);
  const people = usePeople([initial.lead || undefined, ...namedIn(initial)]);
  const save = useChange('pools/save', { done: ({ name }) => `${name} is saved` });
  const found = save.data?.ok === false ? save.data.faults : undefined;
  const faults = remainingFaults(found ?? [], save.variables?.pool, pool);
  useUnsaved(!isSame(initial, pool));

  function showAnswer(answer: Answer<PoolView>): void {
    if (answer.ok || answer.field === 'version') void outdate(POOL_READS);
    if (answer.ok) {
      onSaved?.(answer.value.id);
      close();
    } else setHiddenFaults(!focusPath(answer.field ?? ''));
  }

  const send = (): void => save.mutate({ ...opened, pool }, { onSuccess: showAnswer });
  return (
    <FormDialog
      title={title}
      confirm={saved === undefined ? 'Create' : 'Save'}
      cancel="Cancel"
      width="medium"
      isSending={save.isPending}
      send={send}
      close={close}
    >
      {children({ path: '', value: pool, faults, people, onChange: setPool })}
      {found === undefined || hasHiddenFaults ? (
        <Outcome change={{ ...save, mutate: send }} what="Couldn’t save the pool" />
      ) : null}
    </FormDialog>
  );
}
