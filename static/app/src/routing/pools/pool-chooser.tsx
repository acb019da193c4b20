import Button from '@atlaskit/button/new';
import Select from '@atlaskit/select';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Value } from '../../api';
import { localHours } from '../../form/calendar-hours';
import { poolChooserTexts as texts } from '../../texts/pools';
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
    if (space === undefined && !mayCreate) return <Empty title={texts.notMember}>{texts.notMemberHint}</Empty>;
    if (space === undefined || pools.length === 0) return <NoPools mayCreate={mayCreate} onCreated={choosePool} />;
    return <Empty title={texts.unused(space)}>{texts.unusedHint}</Empty>;
  }
  return (
    <>
      <div className={styles.bar}>
        {options.length === 1 ? (
          <h2>{chosen.label}</h2>
        ) : (
          <div className={styles.chooser}>
            <Select<Option>
              aria-label={texts.label}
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
  <Empty title={texts.none} action={mayCreate ? <CreatePool appearance="primary" onCreated={onCreated} /> : null}>
    {texts.noneHint} {mayCreate ? null : texts.askAdmin}
  </Empty>
);

function CreatePool({ appearance, onCreated }: CreateProps & { appearance: 'primary' | 'subtle' }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button appearance={appearance} onClick={() => setOpen(true)}>
        {texts.create}
      </Button>
      {isOpen ? (
        <PoolDialog
          title={texts.create}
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
