import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { readJira } from '../api';
import { Empty } from '../ui/feedback';

type Props = {
  /** The key of a space whose admins are admitted too. */
  space?: string;
  children: ReactNode;
};

/** Replaces a page of refusals with one message. The app checks every call, so the page needn't wait for Jira. */
export function AdminsOnly({ space, children }: Props): ReactNode {
  const { data: isAdmitted } = useQuery({
    queryKey: ['permissions', space],
    queryFn: () => isAdmin(space),
    staleTime: Number.POSITIVE_INFINITY,
  });
  if (isAdmitted !== false) return children;
  return (
    <main>
      <Empty title={`Only ${space === undefined ? 'Jira admins' : `admins of ${space}`} can open this page`}>
        Ask one of them to make the change. Your own approvals and pools are under Apps → My approvals.
      </Empty>
    </main>
  );
}

async function isAdmin(space: string | undefined): Promise<boolean> {
  const inSpace = space === undefined ? '' : `,ADMINISTER_PROJECTS&projectKey=${encodeURIComponent(space)}`;
  const { permissions } = Object(await readJira(`/rest/api/3/mypermissions?permissions=ADMINISTER${inSpace}`));
  return Object.values(permissions).some((permission) => Object(permission).havePermission === true);
}
