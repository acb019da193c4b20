import type { ReactNode } from 'react';
import { z } from 'zod';
import { type ConfluencePage, call, useAction, useWorld } from '../api';
import { Ticks } from '../backstage/people';
import { Failure } from '../parts';

/** Where Baton sends people if it, or an approver, can't open a page. */
export function Restrictions({ page: { id, readers } }: { page: ConfluencePage }): ReactNode {
  const world = useWorld().data;
  const restrict = useAction((users: readonly string[] | undefined) =>
    call('/sandbox/confluence/restrict', z.unknown(), { id, readers: users && { users } }),
  );
  if (world === undefined) return null;
  const everyone = [...world.people, world.app].map(({ accountId, name }) => ({ id: accountId, name }));
  return (
    <details className="restrictions">
      <summary>Restrictions</summary>
      <Ticks
        key={readers.join()}
        legend="Can view"
        options={everyone}
        ticked={readers}
        action="Apply"
        onSave={(users) => restrict.mutate(users.length === everyone.length ? undefined : users)}
      />
      <Failure errors={[restrict.error]} />
    </details>
  );
}
