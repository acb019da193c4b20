import ArrowDownIcon from '@atlaskit/icon/core/arrow-down';
import ArrowUpIcon from '@atlaskit/icon/core/arrow-up';
import { type MouseEvent, type ReactElement, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { NotificationDetail, NotificationRow } from '../../../../../src/app/contract';
import { Avatar } from '../../people/avatar';
import type { PeopleNames } from '../../people/people';
import { isExternal } from '../../people/person';
import { historyTexts } from '../../texts/history';
import { formatInstant } from '../../ui/dates';
import { Status } from '../../ui/status';
import { Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import type { Tone } from '../../ui/tone';
import { Detail } from './detail';
import styles from './history.module.css';
import {
  fallbackOf,
  firstRouteOf,
  recipientLabel,
  resultOf,
  shortTypeOf,
  subjectOf,
  wasAskedInChannel,
} from './labels';

const texts = historyTexts.table;

const TONES: Record<ReturnType<typeof resultOf>, Tone> = {
  failed: 'bad',
  suppressed: 'quiet',
  pending: 'waiting',
  sent: 'good',
  updated: 'good',
};

/** Red is only for a message that has reached no one, until an admin dismisses it. */
function toneOf(row: NotificationRow): Tone {
  const tone = TONES[resultOf(row)];
  if (tone !== 'bad') return tone;
  if (row.status === 'fallen-back') return 'warning';
  return row.isDismissed ? 'quiet' : tone;
}

type Props = {
  rows: readonly NotificationRow[];
  people: PeopleNames;
  /** The message whose details are open at first. */
  unsent?: NotificationDetail;
  isOldestFirst: boolean;
  reverse: () => void;
};

export function NotificationTable({ rows, people, unsent, isOldestFirst, reverse }: Props): ReactElement {
  const [open, setOpen] = useState(rows.find(({ key }) => key === unsent?.key)?.key);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => (open === undefined ? undefined : makeRoomForDetails(list.current)), [open]);

  function close(): void {
    const button = list.current?.querySelector<HTMLElement>('td > [aria-expanded="true"]');
    if (!button || open === undefined) return;
    button.focus();
    toggle(open, button);
  }

  /**
   * Opening the details narrows the table and makes rows taller, so scroll by the difference to keep the selected row
   * in place.
   */
  function toggle(key: string, button: HTMLElement): void {
    const { top } = button.getBoundingClientRect();
    flushSync(() => setOpen(key === open ? undefined : key));
    window.scrollBy(0, button.getBoundingClientRect().top - top);
  }

  const OrderIcon = isOldestFirst ? ArrowUpIcon : ArrowDownIcon;
  const message = (row: NotificationRow): ReactElement => (
    <button
      type="button"
      className="link"
      aria-expanded={row.key === open}
      onClick={({ currentTarget }) => toggle(row.key, currentTarget)}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      {subjectOf(row)} <span className="subtle">{shortTypeOf(row)}</span>
    </button>
  );
  return (
    <div ref={list} className={styles.list}>
      <Table
        rows={rows}
        keyOf={({ key }) => key}
        onRowClick={pressTitle}
        columns={[
          { title: texts.message, cell: message },
          { title: texts.to, cell: (row) => <Recipient row={row} people={people} /> },
          {
            title: texts.time,
            order: isOldestFirst ? 'ascending' : 'descending',
            header: (
              <button type="button" className={`link ${styles.order}`} onClick={reverse}>
                {texts.time}
                <OrderIcon label="" size="small" />
              </button>
            ),
            cell: (row) => <Time row={row} />,
          },
          { title: texts.result, cell: (row) => <Result row={row} /> },
        ]}
        below={({ key }) =>
          key === open && (
            <Detail rowKey={key} loaded={key === unsent?.key ? unsent : undefined} people={people} close={close} />
          )
        }
      />
    </div>
  );
}

/** A click anywhere in a row opens it, unless it ends a selection of text. */
function pressTitle({ currentTarget: row, target }: MouseEvent<HTMLTableRowElement>): void {
  const title = row.querySelector('button');
  if (title === null || title.contains(target as Node) || getSelection()?.type === 'Range') return;
  title.focus({ preventScroll: true });
  title.click();
}

/** Beside the table, the details add no height to the page, and the frame would cut them off. */
function makeRoomForDetails(list: HTMLElement | null): (() => void) | undefined {
  const details = list?.querySelector('section');
  if (!list || !details) return undefined;
  const observer = new ResizeObserver(() => {
    list.style.minHeight = `${details.getBoundingClientRect().bottom - list.getBoundingClientRect().top}px`;
  });
  observer.observe(details);
  return () => {
    observer.disconnect();
    list.style.minHeight = '';
  };
}

function Recipient({ row, people }: { row: NotificationRow; people: PeopleNames }): ReactElement {
  const { recipient } = row;
  const name = recipientLabel(row, people.nameOf);
  const route = firstRouteOf(row);
  const isAccount = recipient !== undefined && !isExternal(recipient);
  return (
    <div className={styles.recipient}>
      {recipient === undefined ? (
        <span
          className={styles.mark}
          data-mark={row.surface === 'slack-channel' ? '#' : [...name][0]}
          aria-hidden="true"
        />
      ) : (
        <Avatar name={name} picture={people.pictureOf(recipient)} isSmall />
      )}
      <div>
        {isAccount ? (
          <p className={styles.account} title={name}>
            {name}
          </p>
        ) : (
          <p>{name}</p>
        )}
        {route === '' || route === name ? null : <p className="subtle">{route}</p>}
      </div>
    </div>
  );
}

const Time = ({ row: { createdAt, heldUntil } }: { row: NotificationRow }): ReactElement => (
  <>
    <Instant at={createdAt} />
    {heldUntil === undefined ? null : <p className="subtle">{texts.heldUntil(formatInstant(heldUntil))}</p>}
  </>
);

const Result = ({ row }: { row: NotificationRow }): ReactElement => (
  <>
    {wasAskedInChannel(row) ? (
      <Status tone="good" label={historyTexts.row.askedIn(row.askedIn)} />
    ) : (
      <Status tone={toneOf(row)} label={historyTexts.row.results[resultOf(row)]} />
    )}
    {row.status === 'fallen-back' ? <p className="subtle">{fallbackOf(row)}</p> : null}
    {row.waitsFor && (
      <p className="subtle">{texts.waitsFor(texts.services[row.waitsFor], resultOf(row) !== 'pending')}</p>
    )}
    {row.isDismissed ? <p className="subtle">{texts.dismissed}</p> : null}
  </>
);
