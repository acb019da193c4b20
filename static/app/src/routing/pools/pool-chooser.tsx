import Button from '@atlaskit/button/new';
import Select from '@atlaskit/select';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Value } from '../../api';
import { localHours } from '../../form/calendar-hours';
import { Empty } from '../../ui/feedback';
import type { Option } from '../../ui/field';
import styles from '../routing.module.css';
import { PoolDialog } from './pool-dialog';
import { newPool } from './pool-draft';
import { PoolFields } from './pool-fields';

export type PoolList = Value<'pools/list'>;

type Props = {
  list: PoolList;
  space?: string;
  poolId: string | undefined;
  choosePool: (id: string) => void;
  children: (poolId: string) => ReactNode;
};

/** Shows one of the pools that the viewer may see. */
export function PoolChooser({ list: { pools, mayCreate }, space, poolId, choosePool, children }: Props): ReactElement {
  const options = pools.filter(({ maySee }) => maySee).map(({ id, name }) => ({ value: id, label: name }));
  const chosen = options.find(({ value }) => value === poolId) ?? options[0];
  if (chosen === undefined) {
    if (space === undefined && !mayCreate)
      return (
        <Empty title="You’re not in a pool">
          A pool is a team that shares incoming work. Its lead or a Jira admin can add you.
        </Empty>
      );
    if (pools.length === 0) return <NoPools mayCreate={mayCreate} onCreated={choosePool} />;
    return <Empty title={`No pools in ${space} yet`}>A pool appears here once a published rule uses it.</Empty>;
  }
  return (
    <>
      <div className={styles.bar}>
        {options.length === 1 ? (
          <h2>{chosen.label}</h2>
        ) : (
          <div className={styles.chooser}>
            <Select<Option>
              aria-label="Pool"
              spacing="compact"
              options={options}
              value={chosen}
              onChange={(option) => option && choosePool(option.value)}
              menuPosition="fixed"
            />
          </div>
        )}
        {mayCreate ? <CreatePool appearance="subtle" onCreated={choosePool} /> : null}
      </div>
      <section key={chosen.value} aria-label={chosen.label}>
        {children(chosen.value)}
      </section>
    </>
  );
}

type CreateProps = { onCreated: (poolId: string) => void };

export const NoPools = ({ mayCreate, onCreated }: CreateProps & { mayCreate: boolean }): ReactElement => (
  <Empty title="No pools yet" action={mayCreate ? <CreatePool appearance="primary" onCreated={onCreated} /> : null}>
    Routing starts with a pool: the people who share incoming work.{mayCreate ? '' : ' Ask a Jira admin to create one.'}
  </Empty>
);

function CreatePool({ appearance, onCreated }: CreateProps & { appearance: 'primary' | 'subtle' }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button appearance={appearance} onClick={() => setOpen(true)}>
        Create pool
      </Button>
      {isOpen ? (
        <PoolDialog
          title="Create pool"
          initial={newPool(localHours())}
          onSaved={onCreated}
          close={() => setOpen(false)}
        >
          {(part) => <PoolFields part={part} />}
        </PoolDialog>
      ) : null}
    </>
  );
}
