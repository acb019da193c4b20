import Button from '@atlaskit/button/new';
import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type {
  Answer,
  AttentionEntry,
  FiguresView,
  ListedNotification,
  ServiceView,
  SiteCheckRow,
} from '../../../../../src/app/contract';
import { ask, query, useAnswer } from '../../api';
import { HeadingActions } from '../../frame/page-heading';
import { usePeople } from '../../people/people';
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
  // These are separate calls, so that one failure does not hide what the others return.
  const stuck = usePages(['approvals/stuck', 'pages'], (cursor) => ask('approvals/stuck', { cursor }));
  const shutOut = usePages(['approvals/without-access', 'pages'], (cursor) =>
    ask('approvals/without-access', { cursor }),
  );
  const people = useQuery({ ...query('people/attention'), ...RARELY_RELOADED });
  const dead = useAnswer('notifications/list', { status: 'dead' });
  const [slack, mail, api] = [useAnswer('slack/get'), useAnswer('mail/get'), useAnswer('api/get')];
  const inUse = useAnswer('slack/channels-in-use');
  const webhooks = useAnswer('webhooks/list');
  const names = useAnswer('health/names');
  const permissions = useAnswer('health/permissions');
  const personalData = useAnswer('privacy/report');
  const retention = useAnswer('retention/get');
  const siteCheck = useAnswer('site-check/get');
  const [services, figures] = [useAnswer('health/services'), useAnswer('health/figures')];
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
  if (queries.some(({ isPending }) => isPending)) return <Loading what={texts.what} />;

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
      <HeadingActions>
        {services.data && <span className="secondary">{texts.updated(formatTime(services.dataUpdatedAt))}</span>}
        <Button isLoading={queries.some(({ isRefetching }) => isRefetching)} onClick={refetch}>
          {texts.refresh}
        </Button>
      </HeadingActions>
      {failure ? <Problem what={texts.notLoaded} error={failure} retry={refetch} /> : null}
      {refused?.ok === false ? <Refusal reason={refused.error} /> : null}
      <div className={styles.stack}>
        {down.map((each) => (
          <Outage key={each.service} {...each} />
        ))}
        <Share share={answerOf(figures)?.share} />
        {canSendToSlack(answerOf(services)) ? <EmailedRequests now={now} /> : null}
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
