import type { ReactElement, ReactNode } from 'react';
import type { SpaceRow } from '../../../../src/app/contract';
import { DAY_MS } from '../../../../src/base/shared/durations';
import { CLOSED_STATES, PASSED_LABELS } from '../../../../src/base/shared/text/closed-states';
import { openTab } from '../api';
import { joined, namesOf } from '../lists/names';
import { type PeopleNames, usePeople } from '../people/people';
import { spaceTexts as texts } from '../texts/space';
import { formatDate } from '../ui/dates';
import { dateFormat } from '../ui/locale';
import { Menu } from '../ui/menu';
import { OutsideLink } from '../ui/outside-link';
import { Status } from '../ui/status';
import { Table } from '../ui/table';
import { RequestButton, requestApproval } from './request';
import { badgeOf, causeOf, peopleIn } from './row-text';
import styles from './space.module.css';

type Props = { rows: readonly SpaceRow[]; onRequested: () => void };

const SOON_DAYS = 30;

const formatWithYear = dateFormat({ dateStyle: 'medium' });

export function SpaceTable({ rows, onRequested }: Props): ReactElement {
  const people = usePeople(rows.flatMap(peopleIn));
  const { page, state, approved, validUntil, actions } = texts.columns;
  return (
    <div className={`${styles.list} ${styles.approvals}`}>
      <Table
        rows={rows}
        keyOf={({ approvalId }) => approvalId}
        columns={[
          { title: page, cell: (row) => <PageCell row={row} /> },
          { title: state, cell: (row) => <StateCell row={row} people={people} /> },
          { title: approved, cell: (row) => <VersionCell row={row} people={people} /> },
          { title: validUntil, cell: (row) => <DateCell row={row} /> },
          {
            title: actions,
            short: '',
            isTitleHidden: true,
            cell: (row) => <Actions row={row} onRequested={onRequested} />,
          },
        ]}
      />
    </div>
  );
}

const PageCell = ({ row: { page, definition } }: { row: SpaceRow }): ReactElement => (
  <>
    <div className={styles.title}>
      <OutsideLink label={page.title} url={page.url} />
    </div>
    <p className="subtle">{definition.name}</p>
  </>
);

const StateCell = ({ row, people }: { row: SpaceRow; people: PeopleNames }): ReactElement => (
  <div className={styles.state}>
    <Status {...badgeOf(row, people)} />
    <p className="subtle">{causeOf(row, people)}</p>
  </div>
);

function VersionCell({ row, people }: { row: SpaceRow; people: PeopleNames }): ReactElement {
  const { approved } = row;
  const signed = approved ?? row.approvedUnnumbered;
  if (signed === undefined) return <span className="secondary">{texts.noneYet}</span>;
  return (
    <>
      {approved ? <OutsideLink label={texts.version(approved.version)} url={approved.url} /> : texts.unknownVersion}
      <p className="subtle">
        {joined(signed.by === 'rule' ? PASSED_LABELS.rule : namesOf(signed.by, people), formatDate(signed.at))}
      </p>
    </>
  );
}

function DateCell({ row: { validUntil } }: { row: SpaceRow }): ReactNode {
  if (typeof validUntil !== 'number') return <span>{validUntil === undefined ? texts.noDate : texts.noEndDate}</span>;
  const dayOf = (at: number) => new Date(at).setHours(0, 0, 0, 0);
  const days = Math.round((dayOf(validUntil) - dayOf(Date.now())) / DAY_MS);
  return (
    <>
      <time dateTime={new Date(validUntil).toISOString()}>{formatWithYear(validUntil)}</time>
      {validUntil > Date.now() && days <= SOON_DAYS ? <p className="subtle">{texts.daysLeft(days)}</p> : null}
    </>
  );
}

/** Whether no approval covers the current text, and none is on its way. */
const needsRequest = (row: SpaceRow): boolean =>
  row.open === undefined && row.by !== undefined && ['warning', 'bad'].includes(CLOSED_STATES[row.state].tone);

function Actions({ row, onRequested }: { row: SpaceRow; onRequested: () => void }): ReactElement {
  const { page, definition, approved } = row;
  const changesUrl = approved?.changesUrl;
  return (
    <div className={styles.actions}>
      {needsRequest(row) ? <RequestButton page={page} definitionId={definition.id} onRequested={onRequested} /> : null}
      <Menu
        name={page.title}
        items={[
          { label: texts.openPage, choose: () => void openTab(page.url) },
          approved !== undefined &&
            changesUrl !== undefined && {
              label: texts.seeChanges(approved.version),
              choose: () => void openTab(changesUrl),
            },
          !needsRequest && { label: texts.request, choose: () => requestApproval({ page, onRequested }) },
        ]}
      />
    </div>
  );
}
