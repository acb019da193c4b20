import Button from '@atlaskit/button/new';
import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type {
  Answer,
  AttentionEntry,
  FiguresView,
  ListedNotification,
  PeopleAttention,
  ServiceView,
  SiteCheckRow,
} from '../../../../../src/app/contract';
import { HeadingActions } from '../../frame/page-heading';
import { inactiveAmong, usePeople } from '../../people/people';
import { RARELY_RELOADED } from '../../polling/polled';
import { PauseRefusal } from '../../retries';
import { healthTexts } from '../../texts/health';
import { formatTime } from '../../ui/dates';
import { Loading, Problem, Refusal } from '../../ui/feedback';
import styles from '../../ui/layout.module.css';
import { usePages } from '../../ui/table';
import { useNow } from '../../ui/time';
import { toItems } from './attention-items';
import { AttentionList } from './attention-list';
import { askBatched, useBatched } from './batched';
import { Calls } from './calls';
import { Corrected } from './corrected';
import { EmailedRequests } from './emailed-requests';
import { Figures } from './figures';
import own from './health.module.css';
import { PersonalData } from './personal-data';
import { Reconciliation } from './reconciliation';
import { Outage, Services } from './services';
import { Share } from './share';
import { SwitchedOff } from './switched-off';

const texts = healthTexts.page;

export function Health(): ReactElement {
  // These are separate reads, so that one failure does not hide what the others return.
  const stuck = usePages(['approvals/stuck', 'pages'], (cursor) => askBatched('approvals/stuck', { cursor }));
  const shutOut = usePages(['approvals/without-access', 'pages'], (cursor) =>
    askBatched('approvals/without-access', { cursor }),
  );
  const people = useQuery({ queryKey: ['people/attention'], queryFn: loadPeopleAttention, ...RARELY_RELOADED });
  const dead = useBatched('notifications/list', { status: 'dead' });
  const [slack, mail, api] = [useBatched('slack/get'), useBatched('mail/get'), useBatched('api/get')];
  const inUse = useBatched('slack/channels-in-use');
  const webhooks = useBatched('webhooks/list');
  const names = useBatched('health/names');
  const permissions = useBatched('health/permissions');
  const personalData = useBatched('privacy/report');
  const retention = useBatched('retention/get');
  const siteCheck = useBatched('site-check/get');
  const [services, figures] = [useBatched('health/services'), useBatched('health/figures')];
  const down = (answerOf(services) ?? []).filter(({ outage }) => outage !== undefined);
  const channels = answerOf(inUse) ?? [];
  const single = [
    siteCheck,
    people,
    permissions,
    dead,
    slack,
    mail,
    api,
    webhooks,
    names,
    inUse,
    retention,
    personalData,
    services,
    figures,
  ];
  const paged = [stuck, shutOut];
  const queries = [...paged, ...single];
  const pages = paged.flatMap(({ data }) => data?.pages ?? []);
  const unfinished = paged.find(({ hasNextPage }) => hasNextPage);
  const withoutAccess = rowsOf(shutOut.data?.pages);
  const { nameOf } = usePeople([...withoutAccess.flatMap(peopleIn), ...recipientsOf(answerOf(dead)?.rows)]);
  const now = useNow();
  const cache = useQueryClient();
  const isLoading = queries.some(({ isPending }) => isPending);

  const items = toItems(
    {
      services: answerOf(services),
      stuck: rowsOf(stuck.data?.pages),
      shutOut: withoutAccess,
      people: answerOf(people),
      siteChecks: answerOf(siteCheck)?.checks,
      slack: answerOf(slack),
      channels,
      webhooks: answerOf(webhooks)?.webhooks,
      names: answerOf(names),
      missingPermissions: answerOf(permissions)?.missing,
      mail: answerOf(mail),
      api: answerOf(api),
      retention: answerOf(retention),
      dead: answerOf(dead)?.rows,
    },
    now,
    nameOf,
  );
  const hasFailed = queries.some(({ isError }) => isError);
  const failure = queries.map(({ error }) => error).find((error) => error && !(error instanceof PauseRefusal));
  const answers = [...pages, ...single.map(({ data }) => data)];
  const refused = answers.find((answer) => answer?.ok === false);
  // Skips the `page` query, because refetching it would remount the frame and return to its first tab.
  const refetch = () =>
    void cache.refetchQueries({ type: 'active', predicate: ({ queryKey }) => queryKey[0] !== 'page' });
  return (
    <>
      {isLoading ? (
        <Loading what={texts.what} />
      ) : (
        <HeadingActions>
          {services.data && <span className="secondary">{texts.updated(formatTime(services.dataUpdatedAt))}</span>}
          <Button isLoading={queries.some(({ isRefetching }) => isRefetching)} onClick={refetch}>
            {texts.refresh}
          </Button>
        </HeadingActions>
      )}
      {failure ? <Problem what={texts.notLoaded} error={failure} retry={refetch} /> : null}
      {refused?.ok === false ? <Refusal reason={refused.error} /> : null}
      {/* Mounted while the page loads, so that the cards' own reads join the batch. */}
      <div className={isLoading ? undefined : styles.stack} hidden={isLoading}>
        {down.map((each) => (
          <Outage key={each.service} {...each} />
        ))}
        <Share share={answerOf(figures)?.share} />
        <EmailedRequests now={now} canSend={canSendToSlack(answerOf(services))} />
        <AttentionList
          items={items}
          isAllClear={items.length + down.length === 0 && !hasFailed && !unfinished && refused === undefined}
        />
        <SwitchedOff />
        <Corrected />
        {unfinished ? (
          <div className="centered">
            <Button isLoading={unfinished.isFetchingNextPage} onClick={() => unfinished.fetchNextPage()}>
              {texts.loadMore}
            </Button>
          </div>
        ) : null}
        <Delivery services={answerOf(services)} checks={answerOf(siteCheck)?.checks} figures={answerOf(figures)} />
        {figures.data?.ok ? <Calls figures={figures.data.value} /> : null}
        <Reconciliation />
        {personalData.data?.ok ? <PersonalData report={personalData.data.value} /> : null}
      </div>
    </>
  );
}

/** The page's own lookups cost no REST points, so the app looks up only the people whom the page finds inactive. */
async function loadPeopleAttention(): Promise<Answer<PeopleAttention>> {
  const known = await askBatched('people/attention', { only: [] });
  if (!known.ok) return known;
  const only = await inactiveAmong(known.value.unchecked ?? []).catch(() => undefined);
  return only?.length === 0 ? known : askBatched('people/attention', { only });
}

const rowsOf = (pages: readonly Answer<{ rows: readonly AttentionEntry[] }>[] = []): readonly AttentionEntry[] =>
  pages.flatMap((page) => (page.ok ? page.value.rows : []));

const recipientsOf = (rows: readonly ListedNotification[] = []): readonly (string | undefined)[] =>
  rows.map(({ recipient }) => recipient);

const peopleIn = ({ withoutAccess = [], unconfirmed = [] }: AttentionEntry): readonly string[] => [
  ...withoutAccess,
  ...unconfirmed.flatMap(({ people }) => people),
];

const canSendToSlack = (services: readonly ServiceView[] = []): boolean =>
  services.some(({ service, state }) => service === 'slack' && state !== 'not-set-up' && state !== 'down');

const answerOf = <T,>({ data }: UseQueryResult<Answer<T>>): T | undefined => (data?.ok ? data.value : undefined);

const Delivery = ({
  services,
  checks,
  figures,
}: {
  services?: readonly ServiceView[];
  checks?: readonly SiteCheckRow[];
  figures?: FiguresView;
}): ReactElement => (
  <div className={own.delivery}>
    {services && <Services services={services} checks={checks} />}
    {figures && <Figures figures={figures} />}
  </div>
);
