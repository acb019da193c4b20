import type { ReactElement } from 'react';
import type { PoolSummary } from '../../../../../src/assignments/settings/contract';
import { useAnswer } from '../../api';
import { paramsOf } from '../../frame/address';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { usePeople } from '../../people/people';
import { poolsPageTexts as texts } from '../../texts/pools';
import { Answered, Empty } from '../../ui/feedback';
import { formatNumber } from '../../ui/locale';
import { Status } from '../../ui/status';
import { Tabs } from '../../ui/tab-list';
import { Table } from '../../ui/table';
import { Notice } from '../notice';
import { OnCall } from '../on-call/on-call';
import { RotationEditor } from '../on-call/rotation-editor';
import { CreatePool, NoPools, type PoolList } from './create-pool';
import { Pool } from './pool';
import { NewPoolEditor, PoolEditor } from './pool-editor';

const TABS = [
  { id: 'members', label: texts.members },
  { id: 'on-call', label: texts.onCall },
];

/**
 * Lists the pools that the viewer may see, or shows a single pool at `pools/<id>`. Messages link to
 * `pools/<id>/on-call`.
 */
export function PoolsPage(): ReactElement {
  const { below } = useNavigation();
  const [id = '', part, member] = below;
  const key = below.join('/');
  if (id === 'new') return <NewPoolEditor />;
  if (part === 'edit') return <PoolEditor key={key} id={id} member={member ? unescaped(member) : undefined} />;
  if (part === 'rotation') return <RotationEditor key={key} poolId={id} />;
  return <Pools id={id} tab={part} />;
}

/** Unlike `decodeURIComponent`, this doesn't throw on a mistyped address. */
const unescaped = (text: string): string | undefined => paramsOf([`text=${text}`]).text;

function Pools({ id, tab }: { id: string; tab: string | undefined }): ReactElement {
  const query = useAnswer('pools/list', { includesUsed: true });
  const list = query.data?.ok ? query.data.value : undefined;
  // Skip the list if there is only one pool, to save its members a click.
  const only = list?.pools.length === 1 && !list.mayCreate ? list.pools[0] : undefined;
  const pool = id === '' ? only : list?.pools.find((each) => each.id === id);
  if (list !== undefined && pool !== undefined)
    return <OnePool key={pool.id} pool={pool} tab={tab} isJiraAdmin={list.mayCreate} />;
  return (
    <>
      <PageHeading title={texts.title}>
        {id === '' && list?.mayCreate ? <CreatePool isPrimary={list.pools.length > 0} /> : null}
      </PageHeading>
      <Answered query={query} what={texts.what}>
        {(all) => (id === '' ? <AllPools {...all} /> : !query.isFetching && <NoSuchPool />)}
      </Answered>
    </>
  );
}

function AllPools({ pools, ...site }: PoolList): ReactElement {
  const { nameOf } = usePeople(pools.map(({ lead }) => lead));
  if (pools.length === 0) return <NoPools {...site} />;
  return (
    <Table
      rows={pools}
      keyOf={({ id }) => id}
      columns={[
        {
          title: texts.pool,
          cell: ({ id, name, isUnused }) => (
            <>
              <AppLink to={to.pool(id)}>{name}</AppLink>
              {isUnused && (
                <p>
                  <Status tone="quiet" label={texts.unused} />
                </p>
              )}
            </>
          ),
        },
        { title: texts.lead, cell: ({ lead }) => nameOf(lead) },
        { title: texts.members, cell: ({ size }) => formatNumber(size) },
        { title: texts.skills, cell: ({ skills }) => skills.join(', ') || '–' },
      ]}
    />
  );
}

const NoSuchPool = (): ReactElement => (
  <Empty title={texts.gone} action={<AppLink to={to.pools()}>{texts.seeAll}</AppLink>}>
    {texts.goneHint}
  </Empty>
);

type PoolProps = { pool: PoolSummary; tab: string | undefined; isJiraAdmin: boolean };

function OnePool({ pool: { id, name, isUnused }, tab, isJiraAdmin }: PoolProps): ReactElement {
  const { goTo } = useNavigation();
  const open = tab === 'on-call' ? tab : 'members';
  return (
    <>
      <PageHeading title={name} above={<AppLink to={to.pools()}>{texts.title}</AppLink>} />
      {isUnused && (
        <Notice text={texts.unusedHint}>{isJiraAdmin && <AppLink to={to.routing()}>{texts.openRules}</AppLink>}</Notice>
      )}
      <Tabs label={name} tabs={TABS} open={open} onOpen={(next) => goTo(to.pool(id, next).route)}>
        {open === 'members' ? <Pool id={id} isJiraAdmin={isJiraAdmin} /> : <OnCall poolId={id} />}
      </Tabs>
    </>
  );
}
