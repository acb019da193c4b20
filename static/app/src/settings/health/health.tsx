import { Figures } from './figures';
import { Outage, Services } from './services';
import Button from '@atlaskit/button/new';
import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, FiguresView, ServiceView } from '../../../../../src/app/contract';
import { ask, openTab, useAnswer } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { Empty, Loading, Problem, Refusal } from '../../ui/feedback';
import styles from '../../ui/layout.module.css';
import { usePages } from '../../ui/table';
import { Instant, useNow } from '../../ui/time';
import { type AttentionItem, toItems } from './attention-items';
import { Channels } from './channels';
import { Contacts } from './contacts';
import { Retention } from './retention';

export function Health() {
  const { goTo } = useNavigation();
  // Separate calls, so that one failure does not hide what the others return.
  const stuck = usePages(['approvals/stuck', 'pages'], (cursor) => ask('approvals/stuck', { cursor }));
  const dead = useAnswer('notifications/list', { status: 'dead' });
  const [slack, mail, api] = [useAnswer('slack/get'), useAnswer('mail/get'), useAnswer('api/get')];
  const [inUse, contacts] = [useAnswer('slack/channels-in-use'), useAnswer('slack/contacts')];
  const retention = useAnswer('retention/get');
const [services, figures] = [useAnswer('health/services'), useAnswer('health/figures')];
const down = (answerOf(services) ?? []).filter(({ outage }) => outage !== undefined);
  const channels = answerOf(inUse) ?? [];
const single = [dead, slack, mail, api, inUse, contacts, retention, services, figures];
const queries = [stuck, ...single];
  const pages = stuck.data?.pages ?? [];
  const now = useNow();
  if (queries.some(({ isPending }) => isPending)) return <Loading what="what needs attention" />;

  const items = toItems(
    {
      stuck: pages.flatMap((page) => (page.ok ? page.value.rows : [])),
      slack: answerOf(slack),
      channels,
      mail: answerOf(mail),
      api: answerOf(api),
      dead: answerOf(dead)?.rows,
    },
    now,
  );
  const hasFailed = queries.some(({ isError }) => isError);
  const answers = [...pages, ...single.map(({ data }) => data)];
  const refused = answers.find((answer) => answer?.ok === false);
  const refetch = () => void Promise.all(queries.map((query) => query.refetch()));
  return (
    <>
      <div className={styles.header}>
        <p className="subtle">What does not work, or soon may not, and what to do about it.</p>
        <Button isLoading={queries.some(({ isRefetching }) => isRefetching)} onClick={refetch}>
          Refresh
        </Button>
      </div>
      {hasFailed ? <Problem what="Couldn’t load everything" retry={refetch} /> : null}
      {refused?.ok === false ? <Refusal reason={refused.error} /> : null}
      <div className={styles.stack}>
{down.map((each) => <Outage key={each.service} {...each} />)}
{items.length + down.length === 0 && !hasFailed && refused === undefined ? (
          <Empty title="Nothing needs you">
            What is set up works, everybody was reached of late, and every running approval has someone who can decide
            it.
          </Empty>
        ) : (
          <ul className={styles.stack}>
            {items.map((item) => (
              <Item key={item.id} item={item} goTo={goTo} />
            ))}
          </ul>
        )}
        {stuck.hasNextPage ? (
          <div className="centered">
            <Button isLoading={stuck.isFetchingNextPage} onClick={() => stuck.fetchNextPage()}>
              Load more
            </Button>
          </div>
        ) : null}
<Delivery services={answerOf(services)} figures={answerOf(figures)} />
        {channels.length === 0 ? null : <Channels channels={channels} />}
        {contacts.data?.ok ? <Contacts contacts={contacts.data.value} /> : null}
        {retention.data?.ok ? <Retention retention={retention.data.value} /> : null}
      </div>
    </>
  );
}

const answerOf = <T,>({ data }: UseQueryResult<Answer<T>>): T | undefined => (data?.ok ? data.value : undefined);

const Delivery = ({ services, figures }: { services?: readonly ServiceView[]; figures?: FiguresView }): ReactElement => (<>
{services && <Services services={services} />}
{figures && <Figures figures={figures} />}
</>);

type ItemProps = { item: AttentionItem; goTo: (route: string) => void };

const Item = ({ item: { title, context, since, text, remedy, link }, goTo }: ItemProps) => (
  <li className="card">
    <div className="card-title">
      <h2>{title}</h2>
      {link === undefined ? null : <OpenButton title={title} link={link} goTo={goTo} />}
    </div>
    {context === undefined && since === undefined ? null : (
      <p className="subtle">
        {context}
        {context === undefined || since === undefined ? null : ' · '}
        {since === undefined ? null : (
          <>
            since <Instant at={since} />
          </>
        )}
      </p>
    )}
    <p className={styles.note}>{text}</p>
    {remedy === undefined ? null : <p className={styles.note}>{remedy}</p>}
  </li>
);

type OpenProps = Required<Pick<AttentionItem, 'title' | 'link'>> & Pick<ItemProps, 'goTo'>;

const OpenButton = ({ title, link, goTo }: OpenProps): ReactElement =>
  'route' in link ? (
    <Button spacing="compact" onClick={() => goTo(link.route)}>
      {link.label}
    </Button>
  ) : (
    <Button spacing="compact" aria-label={`Open ${title}`} onClick={() => openTab(link.url)}>
      Open
    </Button>
  );
