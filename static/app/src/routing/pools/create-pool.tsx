import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { type CallValue, openSpaceRouting, readJira } from '../../api';
import { useOpen } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { poolsPageTexts as texts } from '../../texts/pools';
import { Empty } from '../../ui/feedback';

export type PoolList = CallValue<'pools/list'>;

/** For a viewer who sees no pool. While the site has none, it leads admins to the setup. */
export function NoPools({ isSiteEmpty, mayCreate }: Omit<PoolList, 'pools'>): ReactElement {
  const open = useOpen();
  if (!isSiteEmpty) return <Empty title={texts.notMember}>{texts.notMemberHint}</Empty>;
  const action = mayCreate ? (
    <Button appearance="primary" onClick={() => open(to.routing())}>
      {texts.setUp}
    </Button>
  ) : (
    <OwnSpaces />
  );
  return (
    <Empty title={texts.none} action={action}>
      {texts.noneHint}
    </Empty>
  );
}

function OwnSpaces(): ReactElement {
  const { data: keys = [] } = useQuery({ queryKey: ['own-spaces'], queryFn: readOwnSpaces });
  return (
    <div className="actions">
      {keys.map((key) => (
        <Button key={key} onClick={() => openSpaceRouting(key)}>
          {texts.setUpIn(key)}
        </Button>
      ))}
    </div>
  );
}

/** The keys of the first few spaces that the viewer administers. */
async function readOwnSpaces(): Promise<readonly string[]> {
  const { values } = Object(await readJira('/rest/api/3/project/search?action=edit&maxResults=5'));
  return Array.isArray(values) ? values.map((each) => String(Object(each).key)) : [];
}

export function CreatePool({ isPrimary }: { isPrimary: boolean }): ReactElement {
  const open = useOpen();
  return (
    <Button appearance={isPrimary ? 'primary' : 'default'} onClick={() => open(to.pool('new'))}>
      {texts.create}
    </Button>
  );
}
