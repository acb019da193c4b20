import { type ReactElement, useState } from 'react';
import { useAnswer } from '../api';
import { useNavigation } from '../frame/navigation';
import { routingTexts as texts } from '../texts/routing';
import { Answered } from '../ui/feedback';
import { Tabs } from '../ui/tab-list';
import { OnCall } from './on-call/on-call';
import { Pool } from './pools/pool';
import { PoolChooser } from './pools/pool-chooser';

const TABS = [
  { id: 'people', label: texts.people },
  { id: 'on-call', label: texts.onCall },
];

/** The pools that the viewer leads or belongs to. Messages link to `pools/<id>/on-call`. */
export function MyPools(): ReactElement {
  const [linkedPool, linkedTab] = useNavigation().below;
  const [tab, setTab] = useState(linkedTab === 'on-call' ? linkedTab : 'people');
  const [poolId, choosePool] = useState(linkedPool);
  return (
    <Answered query={useAnswer('pools/list', {})} what={texts.whatOwnPools}>
      {(list) => (
        <PoolChooser list={list} poolId={poolId} choosePool={choosePool}>
          {(id) => (
            <Tabs label={texts.pool} tabs={TABS} open={tab} onOpen={setTab}>
              {tab === 'people' ? <Pool id={id} mayArchive={list.mayCreate} /> : <OnCall poolId={id} />}
            </Tabs>
          )}
        </PoolChooser>
      )}
    </Answered>
  );
}
