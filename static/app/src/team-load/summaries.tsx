import { type ReactElement, type ReactNode, useState } from 'react';
import type { PoolInput, PoolView } from '../../../../src/assignments/settings/contract';
import { outdate, useChange } from '../api';
import { HeadingActions } from '../frame/page-heading';
import { effectsIn, OutcomeOrEffects } from '../routing/pools/effects';
import { POOL_READS } from '../routing/pools/pool-reads';
import { editorTexts } from '../texts/editor';
import { poolFormTexts } from '../texts/pools';
import { teamLoadTexts } from '../texts/team-load';
import { SelectField } from '../ui/field';
import { FormDialog } from '../ui/form-dialog';
import { Menu } from '../ui/menu';

const texts = teamLoadTexts.summaries;
const OPTIONS = (['both', 'daily', 'weekly', 'off'] as const).map((value) => ({ value, label: texts.options[value] }));

/** Only shown to the pool's lead and to admins. */
export function Summaries({ pool }: { pool: PoolView }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  if (pool.draft === undefined) return null;
  return (
    <>
      <HeadingActions>
        <Menu name={teamLoadTexts.title} items={[{ label: texts.change, choose: () => setOpen(true) }]} />
      </HeadingActions>
      {isOpen ? <SummariesDialog pool={pool} draft={pool.draft} close={() => setOpen(false)} /> : null}
    </>
  );
}

type DialogProps = { pool: PoolView; draft: PoolInput; close: () => void };

/**
 * Changes only this setting in the pool's latest version. A conflict reloads the pool, so saving again keeps both
 * changes.
 */
function SummariesDialog({ pool: { id, version }, draft, close }: DialogProps): ReactElement {
  const [chosen, choose] = useState<keyof typeof texts.options>(draft.summaries ?? 'both');
  const save = useChange('pools/save', { done: ({ name }) => poolFormTexts.saved(name), outdates: POOL_READS });
  const send = (): void =>
    save.mutate(
      {
        id,
        version,
        pool: { ...draft, summaries: chosen === 'both' ? undefined : chosen },
        confirmed: effectsIn(save.data),
      },
      { onSuccess: (answer) => (answer.ok ? close() : void outdate(POOL_READS)) },
    );
  return (
    <FormDialog title={texts.title} confirm={editorTexts.save} isSending={save.isPending} send={send} close={close}>
      <SelectField label={texts.label} hint={texts.hint} options={OPTIONS} value={chosen} onChange={choose} />
      <OutcomeOrEffects change={save} what={poolFormTexts.failed} />
    </FormDialog>
  );
}
