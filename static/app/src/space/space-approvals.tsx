import { useQuery } from '@tanstack/react-query';
import type { ComponentType, ReactElement } from 'react';
import { loadContext, openModule, readConfluence } from '../api';
import { useOpen } from '../frame/app-link';
import { to } from '../frame/destinations';
import { Frame } from '../frame/frame';
import { sidebarRoutes } from '../frame/navigation';
import { PageHeading } from '../frame/page-heading';
import { useExport } from '../lists/use-export';
import { spaceTexts as texts } from '../texts/space';
import { Loading } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { isAwaited } from '../ui/settled';
import { Tabs } from '../ui/tab-list';
import { ROUTE, useChoices } from './address';
import { ApprovalRows } from './approval-rows';
import { ExistingPagesNotice } from './existing/notice';
import { exportRows } from './export';
import { OtherPages } from './other-pages';
import { reloadAfterRequest, useRows } from './use-rows';

const TABS = [
  { id: 'approvals', label: texts.tabs.approvals },
  { id: 'other', label: texts.tabs.other },
];

const PAGES = [{ route: ROUTE, title: texts.title(), hasOwnHeading: true, load: async () => SpaceApprovals }] as const;

export async function loadSpaceApprovals(): Promise<ComponentType> {
  const routes = await sidebarRoutes(ROUTE);
  return () => <Frame pages={PAGES} routes={routes} />;
}

function SpaceApprovals(): ReactElement {
  const {
    choices: { tab, ...choices },
    open,
  } = useChoices();
  const rowChoices = tab === 'other' ? {} : choices;
  const rows = useRows(rowChoices);
  const csv = useExport((progress) => exportRows(rowChoices, progress));
  const space = rows.summary?.space;
  const openPage = useOpen();
  const { isAdmin, isRoleAwaited } = useRole();
  return (
    <>
      <PageHeading title={texts.title(space?.name)}>
        {/* The button that arrives last comes first, where it moves no other. */}
        {space !== undefined && isAdmin ? (
          <PlainButton appearance="subtle" onClick={() => openModule('space-definitions', space.key)}>
            {texts.definitions}
          </PlainButton>
        ) : null}
        {space === undefined ? null : (
          <PlainButton
            appearance="subtle"
            onClick={() => openPage(to.allApprovals({ space: `confluence:${space.key}` }))}
          >
            {texts.allApprovals}
          </PlainButton>
        )}
        {tab === 'other' ? null : csv.buttons}
      </PageHeading>
      {csv.outcome}
      <Tabs
        label={texts.tabs.label}
        tabs={TABS}
        open={tab ?? 'approvals'}
        onOpen={(id) => open(id === 'other' ? { tab: id } : {})}
      >
        <div className="in-order">
          {isRoleAwaited && <Loading what={texts.approvals} />}
          {isAdmin && <ExistingPagesNotice summary={rows.summary} isSummaryAwaited={isAwaited(rows.list)} />}
          {tab === 'other' ? (
            <OtherPages
              search={choices.search}
              onSearch={(search) => open({ tab, search })}
              onRequested={reloadAfterRequest}
            />
          ) : (
            <ApprovalRows {...rows} choices={choices} open={open} />
          )}
        </div>
      </Tabs>
    </>
  );
}

/** Only decides what to show. Asking from the browser costs no REST points. */
function useRole(): { isAdmin: boolean; isRoleAwaited: boolean } {
  const read = useQuery({
    queryKey: ['space/operations'],
    queryFn: async () => readConfluence(`/wiki/api/v2/spaces/${(await loadContext()).spaceId}/operations`),
    staleTime: Number.POSITIVE_INFINITY,
  });
  const operations: unknown = Object(read.data).operations;
  const isAdmin =
    Array.isArray(operations) &&
    operations.some((each) => each.operation === 'administer' && each.targetType === 'space');
  return { isAdmin, isRoleAwaited: isAwaited(read) };
}
