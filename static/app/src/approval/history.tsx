import { useInfiniteQuery } from '@tanstack/react-query';
import type { HistoryEntryView, HistoryView } from '../../../../src/app/contract';
import { ask } from '../api';
import { usePeople } from '../people/people';
import { approvalHistoryTexts as texts } from '../texts/approval-history';
import { Loaded, Refusal } from '../ui/feedback';
import { Fold } from '../ui/fold';
import { AddressContext, LinkedText } from '../ui/linked-text';
import { PlainButton } from '../ui/plain-button';
import { saveRows } from '../ui/save-file';
import { Instant } from '../ui/time';
import styles from './approval.module.css';
import { ApprovedValues } from './approved-values';
import { toCsvRows } from './history-csv';
import { peopleIn, textOf } from './history-text';
import { RulesLine } from './rules-line';

/** Shows an approval's history, oldest first. Technical entries and correlation IDs appear only in the downloaded file. */
export function History({ approvalId }: { approvalId: string }) {
  const history = useInfiniteQuery({
    queryKey: ['approvals/history', approvalId],
    queryFn: ({ pageParam }) => ask('approvals/history', { approvalId, from: pageParam }),
    initialPageParam: undefined as number | undefined,
    getNextPageParam: (page) => (page.ok ? page.value.next : undefined),
  });
  return (
    <Loaded query={history} what={texts.loading}>
      {({ pages }) => (
        <AddressContext.Provider value={pages.flatMap((page) => (page.ok && page.value.addresses) || [])}>
          {pages[0]?.ok && pages[0].value.rules ? <RulesLine {...pages[0].value.rules} /> : null}
          <Entries
            entries={pages.flatMap((page) => (page.ok ? page.value.entries : []))}
            last={pages.flatMap((page) => (page.ok && page.value.next === undefined ? [page.value] : []))[0]}
          />
          {pages.map((page) => (page.ok ? null : <Refusal key={page.error} reason={page.error} />))}
          {history.hasNextPage ? (
            <PlainButton isCompact isBusy={history.isFetchingNextPage} onClick={() => history.fetchNextPage()}>
              {texts.more}
            </PlainButton>
          ) : null}
        </AddressContext.Provider>
      )}
    </Loaded>
  );
}

/** `last` is the last page, once it is loaded. */
function Entries({ entries, last }: { entries: readonly HistoryEntryView[]; last?: HistoryView }) {
  const { messages = [], areMessagesCut } = last ?? {};
  const values = entries.flatMap(({ approved = [] }) => approved.map((text) => ({ text })));
  const people = usePeople([...entries, ...values, ...messages].flatMap(peopleIn));
  const lines = entries.filter(({ isTechnical }) => !isTechnical);
  const save = () => saveRows('approval-history.csv', toCsvRows(entries, people, last), { quoteAll: true });
  return (
    <>
      <ol className={styles.history}>
        {lines.map(({ sequence, at, remark, ...entry }) => (
          <li key={sequence}>
            <span className="subtle">
              <Instant at={at} />
            </span>
            <div>
              <p>{textOf(entry, people)}</p>
              {remark === undefined ? null : (
                <blockquote>
                  <LinkedText text={remark} />
                </blockquote>
              )}
              <ApprovedValues lines={entry.approved} people={people} />
            </div>
          </li>
        ))}
      </ol>
      {messages.length > 0 ? (
        <div className={styles.messages}>
          <Fold title={texts.messages(messages.length)}>
            <ol className={styles.history}>
              {messages.map((message) => (
                <li key={message.id}>
                  <span className="subtle">
                    <Instant at={message.at} />
                  </span>
                  <div>{textOf(message, people)}</div>
                </li>
              ))}
            </ol>
            {areMessagesCut ? <p className="subtle">{texts.messagesCut}</p> : null}
          </Fold>
        </div>
      ) : null}
      {last !== undefined && entries.length > 0 ? (
        <PlainButton isCompact onClick={save}>
          {texts.save}
        </PlainButton>
      ) : null}
    </>
  );
}
