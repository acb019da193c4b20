import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { outdate } from '../api';
import { useNavigation } from '../frame/navigation';
import { PageHeading } from '../frame/page-heading';
import { HeldNote } from '../polling/held-note';
import { reloadWatched } from '../polling/watch';
import { inboxTexts as texts } from '../texts/inbox';
import { Answered } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { Tabs } from '../ui/tab-list';
import { useAddress } from './address';
import { useBulkApproval } from './bulk';
import { FollowedList } from './followed-list';
import styles from './inbox.module.css';
import { InboxFilters } from './inbox-filters';
import { NO_FILTER } from './item';
import { useShortcuts } from './shortcuts';
import { ToDo } from './to-do';
import { useTasks } from './use-tasks';

export function InboxPage(): ReactElement {
  const { goTo } = useNavigation();
  const { tab, filter: chosen, openTab, setFilter, type, keepText } = useAddress();
  const filter = tab === 'requested' ? { ...NO_FILTER, text: chosen.text } : chosen;
  const tasks = useTasks();
  const bulk = useBulkApproval(tasks);
  // Rows keep their order until the viewer refreshes.
  const [refreshes, setRefreshes] = useState(0);
  const refresh = useMutation({
    mutationFn: () => Promise.all([reloadWatched('inbox/watch'), outdate(['approvals/requested', 'approvals/done'])]),
    onSuccess: () => setRefreshes((count) => count + 1),
  });
  useShortcuts();

  const waiting = tasks.latest.filter((item) => tasks.outcomeOf({ item, isListed: true }) === undefined);
  const tabs = [
    { id: 'to-do', label: texts.toDo, count: waiting.length },
    { id: 'requested', label: texts.requested },
    { id: 'done', label: texts.done },
  ];
  const filtering = { filter, setFilter };
  const bar = { ...filtering, hasKinds: tab !== 'requested', onType: type, onTyped: keepText };
  return (
    <>
      <PageHeading title={texts.title}>
        <div className={styles.buttons}>
          <PlainButton appearance="subtle" isBusy={refresh.isPending} onClick={() => refresh.mutate()}>
            {texts.refresh}
          </PlainButton>
          <PlainButton onClick={() => goTo('settings/away')}>{texts.away}</PlainButton>
        </div>
      </PageHeading>
      <Tabs label={texts.title} tabs={tabs} open={tab} onOpen={openTab}>
        {tab === 'to-do' && (
          <InboxFilters
            {...bar}
            hasWork={tasks.latest.some((task) => 'offer' in task)}
            isLoading={!tasks.query.isFetched}
          />
        )}
        {tab === 'to-do' ? (
          <Answered query={tasks.query} what={texts.loading}>
            {({ view: { more }, heldUntil }) => (
              <>
                <ToDo
                  key={`${refreshes} ${filter.kind} ${filter.text}`}
                  {...filtering}
                  tasks={tasks}
                  bulk={bulk}
                  moreOffers={more}
                />
                <HeldNote until={heldUntil} refresh={() => refresh.mutate()} />
              </>
            )}
          </Answered>
        ) : (
          <FollowedList key={tab} {...bar} list={tab} />
        )}
      </Tabs>
    </>
  );
}
