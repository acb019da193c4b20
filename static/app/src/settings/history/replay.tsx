import Button from '@atlaskit/button/new';
import { type UseMutationResult, useMutation } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Answer, CheckedRow, NotificationFilter } from '../../../../../src/app/contract';
import { announce, ask, outdate, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { Loaded, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Table, usePages } from '../../ui/table';
import { MoreRows } from './more-rows';
import { messages, readerOf, subjectOf, typeOf } from './words';

const PER_CALL = 50;
/** By then most messages have left the queue. */
const DELIVERED_MS = 3_000;

export const refresh = (): Promise<unknown> =>
  outdate(['notifications/search', 'notifications/get', 'notifications/preview-replay']);

export const useReplay = (): UseMutationResult<Answer<number>, Error, readonly string[]> =>
  useMutation({
    mutationFn: replayAll,
    onSettled() {
      void refresh();
      setTimeout(refresh, DELIVERED_MS);
    },
  });

async function replayAll(keys: readonly string[]): Promise<Answer<number>> {
  let queued = 0;
  for (let from = 0; from < keys.length; from += PER_CALL) {
    const answer = await ask('notifications/replay', { keys: keys.slice(from, from + PER_CALL) });
    if (!answer.ok) return answer;
    queued += answer.value.queued;
  }
  announce(queued === 0 ? 'Nothing was left to resend' : `Resending ${messages(queued)}`);
  return { ok: true, value: queued };
}

export function ResendFailed({ filter }: { filter: NotificationFilter }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>Resend failed</Button>
      {isOpen ? <Preview filter={filter} close={() => setOpen(false)} /> : null}
    </>
  );
}

/** Sends exactly the rows that it shows. */
function Preview({ filter, close }: { filter: NotificationFilter; close: () => void }): ReactElement {
  const replay = useReplay();
  const list = usePages(['notifications/preview-replay', filter], (cursor) =>
    ask('notifications/preview-replay', { ...filter, cursor }),
  );
  const rows = list.data?.pages.flatMap((page) => (page.ok ? page.value.rows : [])) ?? [];
  const missed = rows.filter(({ obstacle }) => obstacle === undefined);
  return (
    <FormDialog
      title="Resend failed messages"
      confirm={missed.length === 0 ? 'Resend' : `Resend ${messages(missed.length)}`}
      width="medium"
      isReady={missed.length > 0 && !list.isFetching}
      isSending={replay.isPending}
      send={() =>
        replay.mutate(
          missed.map(({ key }) => key),
          whenAccepted(close),
        )
      }
      close={close}
    >
      <Loaded query={list} what="the failed messages">
        {() => (
          <>
            <p>
              {rows.length === 0
                ? 'No failed messages were found with this filter.'
                : 'Only people who missed a message get it. It shows how things stand now.'}
            </p>
            <Recipients rows={[...missed, ...rows.filter((row) => !missed.includes(row))]} />
            <MoreRows list={list} order={filter.order} />
          </>
        )}
      </Loaded>
      <Outcome change={replay} what="Couldn’t resend all messages" />
    </FormDialog>
  );
}

function Recipients({ rows }: { rows: readonly CheckedRow[] }): ReactNode {
  const { nameOf } = usePeople(rows.map(({ recipient }) => recipient));
  return rows.length === 0 ? null : (
    <Table
      rows={rows}
      keyOf={({ key }) => key}
      columns={[
        { title: 'To', cell: (row) => readerOf(row, nameOf) },
        {
          title: 'Message',
          cell: (row) => (
            <>
              {subjectOf(row)}
              <p className="subtle">{typeOf(row)}</p>
            </>
          ),
        },
        { title: 'Resend', cell: ({ obstacle }) => (obstacle === undefined ? 'Yes' : `No. ${obstacle}`) },
      ]}
    />
  );
}
