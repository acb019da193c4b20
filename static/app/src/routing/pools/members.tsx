import { type ReactElement, useState } from 'react';
import type { MemberView, PoolInput, PoolView } from '../../../../../src/assignments/settings/contract';
import type { LoadView } from '../../../../../src/assignments/team-load/contract';
import { outdate, useChange, whenAccepted } from '../../api';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { poolTexts as texts } from '../../texts/pools';
import { DateField } from '../../ui/date-field';
import { dayIn, startOf, toDay } from '../../ui/days';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import type { MenuItem } from '../../ui/menu';
import { refusalAt } from '../../ui/refusals';
import { effectsIn, OutcomeOrEffects } from './effects';
import { LoadBars } from './load-bars';
import { directMemberIds } from './pool-draft';
import { POOL_READS } from './pool-reads';

type Props = Pick<LoadView, 'pool' | 'progress'> & { isJiraAdmin: boolean };
type Member = { person: string; name: string };

/** A pool's members and their open work. Each has a menu if the viewer may edit the pool. */
export function Members({ pool, progress, isJiraAdmin }: Props): ReactElement {
  const { id, draft, members } = pool;
  const { goTo } = useNavigation();
  const [dialog, open] = useState<Member & { type: 'away' | 'remove' }>();
  const setBack = useChange('pools/set-away', { done: texts.awayEnded, outdates: POOL_READS });
  const close = (): void => open(undefined);

  function actionsFor({ id: person, status, mayEndAbsence }: MemberView, name: string): readonly (MenuItem | false)[] {
    if (draft === undefined) return [];
    const maySetAway = status !== 'inactive' && (isJiraAdmin || pool.space === undefined);
    const mayRemove = status === 'inactive' && directMemberIds(draft).includes(person);
    return [
      { label: texts.editMember, choose: () => goTo(to.pool(id, `edit/${encodeURIComponent(person)}`).route) },
      maySetAway && {
        label: mayEndAbsence ? texts.changeAway : texts.setAway,
        choose: () => open({ type: 'away', person, name }),
      },
      mayEndAbsence === true && { label: texts.endAway, choose: () => setBack.mutate({ id, person, backOn: null }) },
      mayRemove && { label: texts.remove, choose: () => open({ type: 'remove', person, name }) },
    ];
  }

  return (
    <>
      <Outcome change={setBack} what={texts.endAwayFailed} />
      <LoadBars members={members} progress={progress} actionsFor={actionsFor} />
      {dialog?.type === 'away' && <AwayDialog {...dialog} pool={pool} close={close} />}
      {dialog?.type === 'remove' && draft && <RemoveDialog {...dialog} pool={pool} draft={draft} close={close} />}
    </>
  );
}

type DialogProps = Member & { pool: PoolView; close: () => void };

function AwayDialog({ pool: { id, members }, person, name, close }: DialogProps): ReactElement {
  const { status, backAt, timeZone, mayEndAbsence } = members.find((each) => each.id === person) ?? {};
  const savedDay = status === 'away' && backAt !== undefined ? dayIn(backAt, timeZone) : undefined;
  const [day, setDay] = useState(savedDay ?? dayIn(new Date().setHours(24, 0, 0, 0)));
  const change = useChange('pools/set-away', { done: texts.isAway(name), outdates: POOL_READS });
  const isReady = startOf(day) !== undefined;
  const send = (): void => {
    // Sending the same day again would move an absence that ends during it.
    if (mayEndAbsence && day === savedDay) close();
    else if (isReady) change.mutate({ id, person, backOn: day }, whenAccepted(close));
  };
  return (
    <FormDialog
      title={texts.awayTitle(name)}
      confirm={texts.setAway}
      isReady={isReady}
      isSending={change.isPending}
      send={send}
      close={close}
    >
      <p>{texts.awayHint(name)}</p>
      <DateField
        isRequired
        label={texts.firstDayBack}
        hint={texts.dayHint(name)}
        min={toDay(new Date())}
        error={refusalAt(change.data, 'backOn')}
        value={day}
        onChange={(entered) => setDay(entered ?? '')}
      />
      <Outcome change={change} what={texts.awayFailed} inputs={['backOn']} />
    </FormDialog>
  );
}

/** A conflict reloads the pool, so trying again keeps a colleague's changes. */
function RemoveDialog({ pool, draft, person, name, close }: DialogProps & { draft: PoolInput }): ReactElement {
  const save = useChange('pools/save', { done: texts.removed(name, pool.name), outdates: POOL_READS });
  const people = draft.people.filter(({ id }) => id !== person);
  const send = (): void =>
    save.mutate(
      { id: pool.id, version: pool.version, pool: { ...draft, people }, confirmed: effectsIn(save.data) },
      { onSuccess: (answer) => (answer.ok ? close() : void outdate(POOL_READS)) },
    );
  return (
    <FormDialog
      title={texts.removeTitle(name, pool.name)}
      confirm={effectsIn(save.data) ? texts.removeAnyway : texts.confirmRemove}
      appearance="warning"
      isSending={save.isPending}
      send={send}
      close={close}
    >
      <p>{texts.removeHint}</p>
      <OutcomeOrEffects change={save} what={texts.removeFailed} />
    </FormDialog>
  );
}
