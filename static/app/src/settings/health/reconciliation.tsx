import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, CheckView, ReconciliationView } from '../../../../../src/app/contract';
import type { CallValue } from '../../api';
import { useChange } from '../../api';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { polled } from '../../polling/polled';
import { reconciliationTexts as texts } from '../../texts/reconciliation';
import { formatDay, formatInstant, formatTime } from '../../ui/dates';
import { Answered, Outcome } from '../../ui/feedback';
import styles from '../../ui/layout.module.css';
import { formatNumber } from '../../ui/locale';
import { Table } from '../../ui/table';
import { batchedQuery } from './batched';

const POLL_MS = 3_000;
/** A long comparison can take hours, and moves on only this often. */
const SLOW_POLL_MS = 30_000;
/** How long to keep polling after starting a check. Repairs reach the audit log shortly after the check ends. */
const POLL_DURATION_MS = 60_000;

export function Reconciliation(): ReactElement {
  const start = useChange('reconciliation/start', { updates: 'reconciliation/get' });
  const view = useQuery({
    ...batchedQuery('reconciliation/get'),
    ...polled<Answer<CallValue<'reconciliation/get'>>>(({ data }) => {
      if (Date.now() - start.submittedAt < POLL_DURATION_MS) return POLL_MS;
      return data?.ok && data.value.check?.state === 'running' ? SLOW_POLL_MS : false;
    }),
  });
  return (
    <Answered query={view} what={texts.what}>
      {({ hasRouting, check, ...counted }) =>
        hasRouting && (
          <section className="card">
            <div className="card-title">
              <h2>{texts.title}</h2>
              <Button
                spacing="compact"
                isLoading={start.isPending || (check?.state === 'running' && check.waitsUntil === undefined)}
                onClick={() => start.mutate()}
              >
                {texts.start}
              </Button>
            </div>
            <p className="subtle">{texts.about}</p>
            <Outcome change={start} what={texts.notStarted} />
            <p role="status" className={styles.note}>
              {check && progressOf(check)} {check?.unreadable ? texts.unreadable(check.unreadable) : null}
            </p>
            <Drift {...counted} />
          </section>
        )
      }
    </Answered>
  );
}

function progressOf({ state, startedAt, checked, waitsUntil }: CheckView): string {
  switch (state) {
    case 'running':
      if (waitsUntil !== undefined) return texts.waiting(formatTime(waitsUntil));
      return checked === 0 ? texts.starting : texts.running(checked);
    case 'done':
      return texts.done(checked, formatInstant(startedAt));
    case 'interrupted':
      return texts.interrupted(formatInstant(startedAt));
  }
}

function Drift({ drift, countedFrom }: Pick<ReconciliationView, 'drift' | 'countedFrom'>): ReactElement {
  const day = formatDay(countedFrom);
  if (drift.length === 0) return <p>{texts.noDrift(day)}</p>;
  return (
    <>
      <h3 className="field">{texts.since(day)}</h3>
      <Table
        rows={drift}
        keyOf={({ cause }) => cause}
        columns={[
          { title: texts.columns.cause, cell: ({ cause }) => texts.drift[cause].cause },
          { title: texts.columns.count, cell: ({ count }) => formatNumber(count) },
          { title: texts.columns.repair, cell: ({ cause }) => texts.drift[cause].repair },
          { title: texts.columns.keys, cell: ({ keys }) => <Traces keys={keys} /> },
        ]}
      />
    </>
  );
}

function Traces({ keys }: { keys: readonly string[] }): ReactElement {
  const { goTo } = useNavigation();
  return (
    <ul className="facts">
      {keys.map((key) => (
        <li key={key}>
          <button
            type="button"
            className="link"
            aria-label={texts.trace(key)}
            onClick={() => goTo(to.history('timeline', { q: key }).route)}
          >
            {key}
          </button>
        </li>
      ))}
    </ul>
  );
}
