import Button from '@atlaskit/button/new';
import Lozenge, { type ThemeAppearance } from '@atlaskit/lozenge';
import Modal, { ModalBody, ModalFooter, ModalHeader, ModalTitle, ModalTransition } from '@atlaskit/modal-dialog';
import Select from '@atlaskit/select';
import { useId, useState } from 'react';
import type { NotificationStatus, NotificationView } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { History } from '../../approval/history';
import { usePeople } from '../../people/people';
import { Empty } from '../../ui/feedback';
import styles from '../../ui/layout.module.css';
import { PagedList, Table } from '../../ui/table';
import { Instant } from '../../ui/time';

type Status = { label: string; appearance: ThemeAppearance };

/** In the order of the filter: problems come first. */
const STATUSES: Record<NotificationStatus, Status> = {
  dead: { label: 'Not delivered', appearance: 'removed' },
  'fallen-back': { label: 'Fell back to e-mail', appearance: 'moved' },
  suppressed: { label: 'Suppressed', appearance: 'default' },
  pending: { label: 'Waiting', appearance: 'default' },
  sending: { label: 'Sending', appearance: 'inprogress' },
  sent: { label: 'Sent', appearance: 'success' },
  updated: { label: 'Updated', appearance: 'success' },
};

type Filter = { value: NotificationStatus | undefined; label: string };

const ALL: Filter = { value: undefined, label: 'Everything' };
const FILTERS: readonly Filter[] = [
  ALL,
  ...(Object.keys(STATUSES) as NotificationStatus[])
    // Sending lasts a moment and is never stored.
    .filter((status) => status !== 'sending')
    .map((status) => ({ value: status, label: STATUSES[status].label })),
];

/** Every message that Baton owed someone, and what became of it. */
export function Notifications() {
  const [filter, setFilter] = useState(ALL);
  const filterId = useId();
  const status = filter.value;
  return (
    <PagedList
      header={
        <div className={styles.filter}>
          <label className="label" htmlFor={filterId}>
            Show
          </label>
          <Select<Filter>
            inputId={filterId}
            spacing="compact"
            options={FILTERS}
            value={filter}
            onChange={(next) => setFilter(next ?? ALL)}
          />
        </div>
      }
      queryKey={['notifications/list', 'pages', status]}
      load={(cursor) => ask('notifications/list', { status, cursor })}
      what="the notification history"
    >
      {(pages) => <NotificationTable rows={pages.flatMap(({ rows }) => rows)} />}
    </PagedList>
  );
}

function NotificationTable({ rows }: { rows: readonly NotificationView[] }) {
  const people = usePeople(rows.map(({ recipient }) => recipient));
  if (rows.length === 0) {
    return (
      <Empty title="Nothing here">Once an approval starts, every message Baton owes someone is listed here.</Empty>
    );
  }
  return (
    <Table
      rows={rows}
      keyOf={({ key }) => key}
      columns={[
        { title: 'Time', cell: ({ createdAt }) => <Instant at={createdAt} /> },
        { title: 'What', cell: (row) => <About row={row} /> },
        { title: 'For', cell: (row) => (row.recipient === undefined ? placeOf(row) : people.nameOf(row.recipient)) },
        { title: 'Way', cell: ({ surface }) => SURFACES[surface] },
        { title: 'Status', cell: (row) => <Outcome row={row} /> },
      ]}
    />
  );
}

function About({ row: { kind, label, topic, subject, definitionName = '', approvalId } }: { row: NotificationView }) {
  const name = [subject, definitionName].filter((part) => part !== '').join(' · ');
  return (
    <>
      {label ?? KINDS[kind]}
      {topic === undefined ? '' : `: ${topic}`} <span className="subtle">{name}</span>{' '}
      {label === undefined ? <ApprovalHistory approvalId={approvalId} name={name} /> : null}
    </>
  );
}

function placeOf({ surface, channel }: NotificationView): string {
  if (surface !== 'slack-channel') return 'The work item or page';
  return channel === undefined ? 'No channel' : `#${channel}`;
}

function Outcome({ row: { surface, status, reason, attempts } }: { row: NotificationView }) {
  // A channel message falls back to direct messages, not to email.
  const isSentDirectly = surface === 'slack-channel' && status === 'fallen-back';
  return (
    <>
      <Lozenge appearance={STATUSES[status].appearance}>
        {isSentDirectly ? 'Told directly instead' : STATUSES[status].label}
      </Lozenge>
      {reason === undefined ? null : <p className={styles.note}>{reason}</p>}
      {attempts > 1 ? <p className="subtle">{attempts} attempts</p> : null}
    </>
  );
}

/** Available for a deleted approval as well. */
function ApprovalHistory({ approvalId, name }: { approvalId: string; name: string }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button
        appearance="subtle"
        spacing="compact"
        aria-label={`History of the approval ${name}`}
        onClick={() => setOpen(true)}
      >
        History
      </Button>
      <ModalTransition>
        {isOpen ? (
          <Modal onClose={close} width="large">
            <ModalHeader hasCloseButton>
              <ModalTitle>History of {name}</ModalTitle>
            </ModalHeader>
            <ModalBody>
              <History approvalId={approvalId} />
            </ModalBody>
            <ModalFooter>
              <Button onClick={close}>Close</Button>
            </ModalFooter>
          </Modal>
        ) : null}
      </ModalTransition>
    </>
  );
}

const KINDS: Record<NotificationView['kind'], string> = {
  request: 'Request to approve',
  'channel-request': 'Request in a channel',
  'channel-outcome': 'Reply in a thread',
  reminder: 'Reminder',
  notice: 'Notice',
  'outcome-comment': 'Comment with the outcome',
  'state-property': 'State for searches',
  effect: 'What follows',
};

const SURFACES: Record<NotificationView['surface'], string> = {
  'slack-message': 'Slack message',
  'slack-channel': 'Slack channel',
  email: 'E-mail',
  comment: 'Comment',
  property: 'Property',
  change: 'Change of the work item or page',
};
