import Button from '@atlaskit/button/new';
import { Checkbox } from '@atlaskit/checkbox';
import { type UseMutationResult, useMutation } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Answer, NotificationFilter, ReplayableRow } from '../../../../../src/app/contract';
import { announce, ask, outdate, useChange, whenAccepted } from '../../api';
import { usePeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import { Loaded, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Table, usePages } from '../../ui/table';
import styles from './history.module.css';
import { recipientLabel, subjectOf, typeOf } from './labels';
import { MoreRows } from './more-rows';

const texts = historyTexts.replay;

type Props = { which: Which; filter: NotificationFilter };

export function resendTexts({ which, filter: { result, type } }: Props): typeof texts.withheld {
  if (which === 'emailed') return texts.emailed;
  return result === 'suppressed' && type === 'webhook' ? texts.withheld : texts;
}

const KEYS_PER_CALL = 50;
/** Long enough for most resent messages to leave the queue. */
const REFRESH_DELAY_MS = 3_000;

export const refresh = (): Promise<unknown> =>
  outdate(['notifications/view', 'notifications/get', 'notifications/preview-replay', 'notifications/preview-slack']);

/** Failed messages are resent by their first route. Requests that were emailed instead go to Slack. */
const CALLS = {
  failed: { preview: 'notifications/preview-replay', send: 'notifications/replay' },
  emailed: { preview: 'notifications/preview-slack', send: 'notifications/send-to-slack' },
} as const;
type Which = keyof typeof CALLS;

export const useReplay = (
  which: Which,
  withUnconfirmed?: boolean,
): UseMutationResult<Answer<number>, Error, readonly string[]> =>
  useMutation({
    mutationFn: (keys) => replayAll(which, keys, withUnconfirmed),
    onSettled() {
      void refresh();
      setTimeout(refresh, REFRESH_DELAY_MS);
    },
  });

async function replayAll(which: Which, keys: readonly string[], withUnconfirmed?: boolean): Promise<Answer<number>> {
  let queued = 0;
  for (let from = 0; from < keys.length; from += KEYS_PER_CALL) {
    const answer = await ask(CALLS[which].send, { keys: keys.slice(from, from + KEYS_PER_CALL), withUnconfirmed });
    if (!answer.ok) return answer;
    queued += answer.value.queued;
  }
  announce(queued === 0 ? texts.nothingLeft : texts.done(queued));
  return { ok: true, value: queued };
}

/** Previews the notifications to resend. Only the rows shown are resent. */
export function ResendDialog({ which, filter, close }: Props & { close: () => void }): ReactElement {
  const words = resendTexts({ which, filter });
  const [withUnconfirmed, setWithUnconfirmed] = useState<boolean>();
  const replay = useReplay(which, withUnconfirmed);
  const list = usePages([CALLS[which].preview, 'pages', filter, withUnconfirmed], (cursor) =>
    ask(CALLS[which].preview, { ...filter, withUnconfirmed, cursor }),
  );
  const rows = list.data?.pages.flatMap((page) => (page.ok ? page.value.rows : [])) ?? [];
  const missed = rows.filter(({ obstacle }) => obstacle === undefined);
  return (
    <FormDialog
      title={words.title}
      confirm={missed.length === 0 ? texts.resend : words.confirm(missed.length)}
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
      {which === 'emailed' ? (
        <div className={styles.notes}>
          <Checkbox
            label={texts.withUnconfirmed}
            isChecked={withUnconfirmed === true}
            onChange={({ currentTarget }) => setWithUnconfirmed(currentTarget.checked)}
          />
        </div>
      ) : null}
      <Loaded query={list} what={texts.what}>
        {() => (
          <>
            <p>{rows.length === 0 ? words.none : words.lead}</p>
            <Recipients rows={[...missed, ...rows.filter((row) => !missed.includes(row))]} />
            <MoreRows list={list} order={filter.order} />
          </>
        )}
      </Loaded>
      <Outcome change={replay} what={texts.failed} />
    </FormDialog>
  );
}

function Recipients({ rows }: { rows: readonly ReplayableRow[] }): ReactNode {
  const { nameOf } = usePeople(rows.map(({ recipient }) => recipient));
  return rows.length === 0 ? null : (
    <Table
      rows={rows}
      keyOf={({ key }) => key}
      columns={[
        { title: texts.to, cell: (row) => recipientLabel(row, nameOf) },
        {
          title: texts.message,
          cell: (row) => (
            <>
              {subjectOf(row)}
              <p className="subtle">{typeOf(row)}</p>
              {row.isUnconfirmed ? <p className="subtle">{texts.mayHaveArrived}</p> : null}
            </>
          ),
        },
        { title: texts.resend, cell: (row) => <Choice row={row} /> },
      ]}
    />
  );
}

function Choice({ row: { key, obstacle, isUnconfirmed } }: { row: ReplayableRow }): ReactNode {
  if (isUnconfirmed) return <SendAnyway rowKey={key} />;
  return obstacle === undefined ? texts.yes : texts.no(obstacle);
}

/** Sends one message that may have arrived. */
export function SendAnyway({ rowKey: key }: { rowKey: string }): ReactElement {
  const resolve = useChange('notifications/resolve', {
    done: ({ queued }) => texts.done(queued),
    outdates: [
      'notifications/view',
      'notifications/get',
      'notifications/list',
      'notifications/preview-slack',
      'health/services',
    ],
  });
  return (
    <>
      <Button isLoading={resolve.isPending} onClick={() => resolve.mutate({ key, choice: 'send' })}>
        {historyTexts.detail.sendAnyway}
      </Button>
      <Outcome change={resolve} what={historyTexts.detail.notResent} />
    </>
  );
}
