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
import { DateField } from '../../ui/date-field';
import { startOf, toDay } from '../../ui/days';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Menu } from '../../ui/menu';
import { refusalAt } from '../../ui/refusals';
import { Notice } from '../notice';
import styles from '../routing.module.css';
import { LoadBars } from './load-bars';
import { POOL_READS } from './pool-reads';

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

type Dialog = { type: 'archive' } | { type: 'away'; person: string; name: string };
type EditableProps = { pool: PoolView; draft: PoolInput };

function EditablePool({ pool, draft, isJiraAdmin }: EditableProps & Pick<Props, 'isJiraAdmin'>): ReactElement {
  const { id, lead, members } = pool;
  const { previous, goTo } = useNavigation();
  const editRoute = to.pool(id, 'edit').route;
  const [dialog, open] = useState<Dialog>();
  const { nameOf } = usePeople([lead]);
  const check = useQuery({ ...query('pools/check', { id, pool: draft }), staleTime: 60_000 }).data;
  const refresh = useChange('pools/refresh', {
    done: ({ name, size }) => texts.refreshed(name, size),
    outdates: [...POOL_READS, 'pools/check'],
  });
  const setBack = useChange('pools/set-away', { done: texts.awayEnded, outdates: POOL_READS });
  const facts = [
    texts.ledBy(nameOf(lead)),
    draft.hours === undefined ? texts.anyTime : describeHours(draft.hours),
    draft.channel && `#${draft.channel.name}`,
  ];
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
        <Menu
          name={pool.name}
          items={[isJiraAdmin && { label: texts.archive, choose: () => open({ type: 'archive' }) }]}
        />
      </HeadingActions>
      <p className={`secondary ${styles.bar}`}>{facts.filter(Boolean).join(' · ')}</p>
      {check?.ok
        ? check.value.warnings.map(({ field, text }) => <Notice key={`${field} ${text}`} text={text} />)
        : null}
      <Outcome change={refresh} what={texts.refreshFailed} />
      <Outcome change={setBack} what={texts.endAwayFailed} />
      <LoadBars
        members={members}
        actionsFor={({ id: person, status, mayEndAbsence }, name) => [
          { label: texts.editMember, choose: () => goTo(`${editRoute}/${encodeURIComponent(person)}`) },
          status !== 'inactive' &&
            (isJiraAdmin || pool.space === undefined) && {
              label: mayEndAbsence ? texts.changeAway : texts.setAway,
              choose: () => open({ type: 'away', person, name }),
            },
          mayEndAbsence === true && { label: texts.endAway, choose: () => setBack.mutate({ id, person, until: null }) },
        ]}
      />
      {dialog === undefined ? null : <OpenDialog dialog={dialog} pool={pool} close={() => open(undefined)} />}
    </>
  );
}

type DialogProps = { pool: PoolView; close: () => void };

function OpenDialog({ dialog, pool, close }: DialogProps & { dialog: Dialog }): ReactElement {
  switch (dialog.type) {
    case 'away':
      return <AwayDialog pool={pool} person={dialog.person} name={dialog.name} close={close} />;
    case 'archive':
      return <ArchiveDialog pool={pool} close={close} />;
  }
}

function AwayDialog({
  pool: { id, members },
  person,
  name,
  close,
}: DialogProps & { person: string; name: string }): ReactElement {
  const tomorrow = new Date().setHours(24, 0, 0, 0);
  const [day, setDay] = useState(toDay(new Date(members.find((each) => each.id === person)?.backAt ?? tomorrow)));
  const change = useChange('pools/set-away', { done: texts.isAway(name), outdates: POOL_READS });
  const until = startOf(day);
  const send = (): void => {
    if (until !== undefined) change.mutate({ id, person, until }, whenAccepted(close));
  };
  return (
    <FormDialog
      title={texts.awayTitle(name)}
      confirm={texts.setAway}
      isReady={until !== undefined}
      isSending={change.isPending}
      send={send}
      close={close}
    >
      <p>{texts.awayHint(name)}</p>
      <DateField
        isRequired
        label={texts.firstDayBack}
        min={toDay(new Date(tomorrow))}
        error={refusalAt(change.data, 'until')}
        value={day}
        onChange={(entered) => setDay(entered ?? '')}
      />
      <Outcome change={{ ...change, mutate: send }} what={texts.awayFailed} inputs={['until']} />
    </FormDialog>
  );
}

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
      confirm={texts.confirmArchive}
      appearance="danger"
      isSending={change.isPending}
      send={() => change.mutate({ id }, whenAccepted(leave))}
      close={close}
    >
      <p>{texts.archiveHint}</p>
      <Outcome change={change} what={texts.archiveFailed} />
    </FormDialog>
  );
}
