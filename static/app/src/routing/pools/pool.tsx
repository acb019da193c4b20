import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { PoolInput, PoolView } from '../../../../../src/assignments/settings/contract';
import { outdate, query, useAnswer, useChange, whenAccepted } from '../../api';
import { describeHours } from '../../form/calendar-hours';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { HeadingActions } from '../../frame/page-heading';
import { usePeople } from '../../people/people';
import { poolTexts as texts } from '../../texts/pools';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Menu } from '../../ui/menu';
import { Notice } from '../notice';
import styles from '../routing.module.css';
import { Effects, effectsIn, OutcomeOrEffects } from './effects';
import { LoadBars } from './load-bars';
import { Members } from './members';
import { POOL_READS } from './pool-reads';
import { WaitingNote } from './waiting-note';

type Props = { id: string; isJiraAdmin: boolean };

/** Shows a pool's members and their open work. The pool's lead and Jira admins can edit the pool here. */
export const Pool = ({ id, isJiraAdmin }: Props): ReactElement => (
  <Answered query={useAnswer('pools/get', { id })} what={texts.what}>
    {(pool) =>
      pool.draft === undefined ? (
        <ReadOnlyPool pool={pool} />
      ) : (
        <EditablePool pool={pool} draft={pool.draft} isJiraAdmin={isJiraAdmin} />
      )
    }
  </Answered>
);

function ReadOnlyPool({ pool: { lead, space, members } }: { pool: PoolView }): ReactElement {
  const { nameOf } = usePeople([lead]);
  return (
    <>
      <p className="secondary">{(space === undefined ? texts.readOnly : texts.ofSpace)(nameOf(lead))}</p>
      <LoadBars members={members} />
    </>
  );
}

type EditableProps = { pool: PoolView; draft: PoolInput };

function EditablePool({ pool, draft, isJiraAdmin }: EditableProps & Pick<Props, 'isJiraAdmin'>): ReactElement {
  const { id, lead } = pool;
  const { previous, goTo } = useNavigation();
  const editRoute = to.pool(id, 'edit').route;
  const [isArchiving, setArchiving] = useState(false);
  const { nameOf } = usePeople([lead]);
  const check = useQuery({ ...query('pools/check', { id, pool: draft }), staleTime: 60_000 }).data;
  const refresh = useChange('pools/refresh', {
    done: ({ name, size }) => texts.refreshed(name, size),
    outdates: [...POOL_READS, 'pools/check'],
  });
  const effects = refresh.data?.ok ? refresh.data.value.effects : [];
  const facts = [texts.ledBy(nameOf(lead)), hoursText({ pool, draft }), draft.channel && `#${draft.channel.name}`];
  return (
    <>
      <HeadingActions>
        {draft.groups.length === 0 ? null : (
          <Button isLoading={refresh.isPending} onClick={() => refresh.mutate({ id })}>
            {texts.refresh}
          </Button>
        )}
        <Button autoFocus={previous?.startsWith(editRoute)} onClick={() => goTo(editRoute)}>
          {texts.edit}
        </Button>
        <Menu name={pool.name} items={[isJiraAdmin && { label: texts.archive, choose: () => setArchiving(true) }]} />
      </HeadingActions>
      <p className={`secondary ${styles.bar}`}>{facts.filter(Boolean).join(' · ')}</p>
      {check?.ok
        ? check.value.warnings.map(({ field, text }) => <Notice key={`${field} ${text}`} text={text} />)
        : null}
      <Outcome change={refresh} what={texts.refreshFailed} />
      {effects.length === 0 ? null : <Effects title={texts.membersLeft} effects={effects} />}
      <Members pool={pool} isJiraAdmin={isJiraAdmin} />
      <WaitingNote pool={id} />
      {isArchiving ? <ArchiveDialog pool={pool} close={() => setArchiving(false)} /> : null}
    </>
  );
}

/** The pool's hours hold only for the members who have none of their own. */
function hoursText({ pool: { size }, draft }: EditableProps): string {
  const hours = draft.hours === undefined ? texts.anyTime : describeHours(draft.hours);
  const withOwnHours = draft.people.filter((each) => each.hours !== undefined).length;
  if (withOwnHours === 0) return hours;
  return withOwnHours === size ? texts.ownHours : texts.hoursOfSome(hours, size - withOwnHours, size);
}

type DialogProps = { pool: PoolView; close: () => void };

function ArchiveDialog({ pool: { id, name }, close }: DialogProps): ReactElement {
  const { replace } = useNavigation();
  const change = useChange('pools/archive', { done: texts.archived(name), outdates: ['routing/check'] });
  // Navigates away first, or this page would report that the pool can't be opened.
  const leave = (): void => {
    replace('pools');
    void outdate(['pools/list']);
  };
  return (
    <FormDialog
      title={texts.archiveTitle(name)}
      confirm={effectsIn(change.data) ? texts.archiveAnyway : texts.confirmArchive}
      appearance="danger"
      isSending={change.isPending}
      send={() => change.mutate({ id, confirmed: effectsIn(change.data) }, whenAccepted(leave))}
      close={close}
    >
      <p>{texts.archiveHint}</p>
      <OutcomeOrEffects change={change} what={texts.archiveFailed} />
    </FormDialog>
  );
}
