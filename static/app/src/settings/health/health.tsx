import Button from '@atlaskit/button/new';
import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type {
  Answer,
  AttentionEntry,
  FiguresView,
  NotificationView,
  PeopleAttention,
  ProductHealth,
  ServiceView,
} from '../../../../../src/app/contract';
import { productDownIn } from '../../../../../src/base/shared/known-states';
import { type CallName, type CallValue, UNCACHED } from '../../api';
import { HeadingActions } from '../../frame/page-heading';
import { inactiveAmong, usePeople } from '../../people/people';
import { RARELY_RELOADED } from '../../polling/polled';
import { reasonOf } from '../../retries';
import { healthTexts } from '../../texts/health';
import { sharedTexts } from '../../texts/shared';
import { formatTime } from '../../ui/dates';
import { Answered, Loading } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import styles from '../../ui/layout.module.css';
import { usePause } from '../../ui/pause-notice';
import { usePages } from '../../ui/table';
import { useNow } from '../../ui/time';
import { lookUpTitles } from '../history/titles';
import { isDisrupted, useRefreshWhile } from '../refresh';
import type { AttentionItem } from './attention-item';
import { RECENT_MS, toItems } from './attention-items';
import { AttentionList, WaitingList } from './attention-list';
import { askBatched, batchedQuery, useBatched } from './batched';
import { Calls } from './calls';
import { Corrected } from './corrected';
import { Figures } from './figures';
import own from './health.module.css';
import { PersonalData } from './personal-data';
import { type ProductsQuery, useProducts } from './products';
import { Reconciliation } from './reconciliation';
import { SwitchedOff } from './switched-off';
import { type HealthVerdict, JIRA_IS_DOWN, namesOfDown, toVerdict } from './verdict';
import { VerdictBox, VerdictLine } from './verdict-box';
import { delayedItems, heldBackItems, shareItems } from './waiting-items';

const texts = healthTexts.page;

const CHANGED_BY_OUTAGES: readonly CallName[] = [
  'health/products',
  'health/services',
  'health/figures',
  'notifications/list',
  'notifications/preview-slack',
];

export function Health(): ReactElement {
  const products = useProducts();
  const cache = useQueryClient();
  // Skips the `page` query, because refetching it would remount the frame and return to its first tab.
  const refetch = () =>
    void cache.refetchQueries({ type: 'active', predicate: ({ queryKey }) => queryKey[0] !== 'page' });
  return (
    <>
      <HeadingActions>
        <span className={`secondary ${own.updated}`}>
          {products.data !== undefined && texts.updated(formatTime(products.dataUpdatedAt))}
        </span>
        <Button isLoading={products.isRefetching} onClick={refetch}>
          {texts.refresh}
        </Button>
      </HeadingActions>
      {products.data === null ? <VerdictBox {...JIRA_IS_DOWN} /> : <Overview probed={products} />}
    </>
  );
}

function Overview({ probed }: { probed: ProductsQuery }): ReactElement {
  const now = useNow();
  const [from] = useState(now - RECENT_MS);
  // These are separate reads, so that one failure does not hide what the others return.
  const stuck = usePages(['approvals/stuck', 'pages'], loadStuck);
  const shutOut = usePages(['approvals/without-access', 'pages'], (cursor) =>
    askBatched('approvals/without-access', { cursor }),
  );
  const people = useQuery({ queryKey: ['people/attention'], queryFn: loadPeopleAttention, ...RARELY_RELOADED });
  const dead = useBatched('notifications/list', { status: 'dead' });
  const slack = useQuery({ ...batchedQuery('slack/get'), ...UNCACHED });
  const [mail, api] = [useBatched('mail/get'), useBatched('api/get')];
  const mechanism = useBatched('mechanism/get');
  const inUse = useBatched('slack/channels-in-use');
  const closedSpaces = useBatched('definitions/closed-spaces');
  const webhooks = useBatched('webhooks/list');
  const names = useBatched('health/names');
  const heldBack = useBatched('routing/held-back');
  const permissions = useBatched('health/permissions');
  const license = useBatched('health/license');
  const emailed = useBatched('notifications/preview-slack', { from, withUnconfirmed: true, withoutTitles: true });
  const retention = useBatched('retention/get');
  const siteCheck = useBatched('site-check/get');
  const [services, figures] = [useBatched('health/services'), useBatched('health/figures')];
  const channels = answerOf(inUse) ?? [];
  const single = [
    siteCheck,
    people,
    permissions,
    license,
    dead,
    slack,
    mechanism,
    mail,
    api,
    webhooks,
    names,
    heldBack,
    inUse,
    closedSpaces,
    retention,
    emailed,
    probed,
    services,
    figures,
  ];
  const paged = [stuck, shutOut];
  const queries = [...paged, ...single];
  const pages = paged.flatMap(({ data }) => data?.pages ?? []);
  const unfinished = paged.find(({ hasNextPage }) => hasNextPage);
  const withoutAccess = rowsOf(shutOut.data?.pages);
  const { nameOf, isLoading: lacksNames } = usePeople([
    ...withoutAccess.flatMap(peopleIn),
    ...recipientsOf(answerOf(dead)?.rows),
  ]);

  const errors = queries.flatMap(errorsOf);
  const refusals = [...pages, ...single.map(({ data }) => data)].flatMap((each) =>
    each?.ok === false ? [each.error] : [],
  );
  const products = (answerOf(probed) ?? []).map((each) => withErrors(each, errors));
  const down = namesOfDown(products);
  useRefreshWhile(isUnsettled(products, services.data), CHANGED_BY_OUTAGES);
  const isPending = queries.some(({ isFetched }) => !isFetched);
  const isLoading = useIsLoading({ isPending, lacksNames, isOutage: down.length > 0 });
  const [failure] = [...refusals, ...errors];
  const verdict = toVerdict({
    services: answerOf(services) ?? [],
    products,
    checks: answerOf(siteCheck)?.checks ?? [],
    day: answerOf(figures)?.day,
    hasWorkspaces: Boolean(answerOf(slack)?.connections.length),
    isPaused: usePause().until !== undefined,
    lacksLicense: answerOf(license)?.isActive === false,
    failure,
  });

  const items = toItems(
    {
      services: answerOf(services),
      outages: answerOf(services)?.filter((each) => each !== verdict.about),
      emailed: { from, count: answerOf(emailed)?.rows.length ?? 0, hasMore: answerOf(emailed)?.cursor !== undefined },
      // While an outage hides who has left, each of their approvals would look like a cause of its own.
      stuck: down.length > 0 && people.data === undefined ? [] : rowsOf(stuck.data?.pages),
      shutOut: withoutAccess,
      people: answerOf(people),
      siteChecks: answerOf(siteCheck)?.checks,
      slack: answerOf(slack),
      mechanism: answerOf(mechanism),
      channels,
      closedSpaces: answerOf(closedSpaces),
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
  const delayed = [...delayedItems(products, now), ...shareItems(answerOf(figures)?.share)];
  const waiting = <WaitingList title={healthTexts.waiting.title(down)} items={delayed} />;
  return (
    <>
      {isLoading && <Loading what={texts.what} />}
      {/* Mounted while the page loads, so that the notes' own reads join the batch. */}
      <div className={own.rows} hidden={isLoading}>
        {!isLoading && <Summary verdict={verdict} waiting={waiting} items={items} />}
        <WaitingList title={healthTexts.heldBack.title} items={heldBackItems(answerOf(heldBack))} />
        <Incomplete
          lacksAnswers={verdict.tone === 'bad' && (isPending || failure !== undefined)}
          names={answerOf(names)}
        />
        <StoreLimit minutes={answerOf(figures)?.day.calls.storeLimitMinutes} />
        <SwitchedOff />
        <Corrected />
        {unfinished && (
          <div className="centered">
            <Button isLoading={unfinished.isFetchingNextPage} onClick={() => unfinished.fetchNextPage()}>
              {texts.loadMore}
            </Button>
          </div>
        )}
        <div className={own.details}>
          <Fold title={texts.details} note={texts.inDetails} isLazy>
            <Details figures={answerOf(figures)} />
          </Fold>
        </div>
      </div>
    </>
  );
}

type SummaryProps = { verdict: HealthVerdict; waiting: ReactElement; items: readonly AttentionItem[] };

/** A good verdict gives way to what needs attention. That list keeps its place in the tree, and so its open dialogs. */
function Summary({ verdict, waiting, items }: SummaryProps): ReactElement {
  const isListFirst = verdict.tone === 'good' && items.length > 0;
  return (
    <>
      {!isListFirst && <VerdictBox {...verdict} />}
      {!isListFirst && waiting}
      <AttentionList items={items} />
      {isListFirst && <VerdictLine {...verdict} />}
      {isListFirst && waiting}
    </>
  );
}

function useIsLoading({
  isPending,
  lacksNames,
  isOutage,
}: Record<'isPending' | 'lacksNames' | 'isOutage', boolean>): boolean {
  const [wasShown, setShown] = useState(false);
  // A late name can wrap a line and move the buttons, so the first view waits for the names.
  const isWaiting = isPending || (lacksNames && !wasShown);
  // In an outage, the verdict doesn't wait for the retries of other reads.
  const isLoading = isWaiting && !isOutage;
  if (!isLoading && !wasShown) setShown(true);
  return isLoading;
}

const isUnsettled = (products: readonly ProductHealth[], services?: Answer<readonly ServiceView[]>): boolean =>
  isDisrupted(services) ||
  products.some(({ state, delayed }) => ['down', 'unsure'].includes(state) || delayed.length > 0);

type IncompleteProps = { lacksAnswers: boolean; names?: CallValue<'health/names'> };

const Incomplete = ({ lacksAnswers, names = [] }: IncompleteProps): ReactElement | null =>
  lacksAnswers || names.some(({ isUnchecked }) => isUnchecked) ? <p className="secondary">{texts.incomplete}</p> : null;

const StoreLimit = ({ minutes }: { minutes?: number }): ReactElement | null =>
  minutes === undefined ? null : <p className="secondary">{healthTexts.storeLimit(minutes)}</p>;

const Details = ({ figures }: { figures?: FiguresView }): ReactElement => (
  <div className={`field ${styles.stack}`}>
    {figures && <Figures figures={figures} />}
    {figures && <Calls figures={figures} />}
    <Reconciliation />
    <Answered query={useBatched('privacy/report')} what={healthTexts.personalData.what}>
      {(report) => <PersonalData report={report} />}
    </Answered>
  </div>
);

/** A query without data forgets its error while it is fetched again. */
const errorsOf = ({
  error,
  failureReason,
  isFetched,
  data,
}: Pick<UseQueryResult, 'error' | 'failureReason' | 'isFetched' | 'data'>): readonly string[] =>
  error !== null || (isFetched && data === undefined)
    ? [reasonOf(error ?? failureReason, sharedTexts.checkConnection)]
    : [];

const withErrors = (health: ProductHealth, errors: readonly string[]): ProductHealth =>
  errors.some((text) => productDownIn(text) === health.product) ? { ...health, state: 'down' } : health;

/** The page reads the titles itself, which costs no REST points. If that fails, the app reads them. */
async function loadStuck(cursor: string | undefined): Promise<Answer<CallValue<'approvals/stuck'>>> {
  const page = await askBatched('approvals/stuck', { cursor, withoutTitles: true });
  if (!page.ok) return page;
  const titles = await lookUpTitles(page.value.rows).catch(() => undefined);
  if (titles === undefined) return askBatched('approvals/stuck', { cursor });
  const rows = page.value.rows.map((row, index) =>
    titles[index] ? { ...row, subject: { ...row.subject, ...titles[index] }, mayBeDeleted: false } : row,
  );
  return { ...page, value: { ...page.value, rows } };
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

const recipientsOf = (rows: readonly NotificationView[] = []): readonly (string | undefined)[] =>
  rows.map(({ recipient }) => recipient);

const peopleIn = ({ withoutAccess = [], unconfirmed = [] }: AttentionEntry): readonly string[] => [
  ...withoutAccess,
  ...unconfirmed.flatMap(({ people }) => people),
];

const answerOf = <T,>({ data }: { data?: Answer<T> | null }): T | undefined => (data?.ok ? data.value : undefined);
