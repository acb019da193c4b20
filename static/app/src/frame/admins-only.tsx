import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { query, readJira } from '../api';
import { usePeople } from '../people/people';
import { frameTexts as texts } from '../texts/frame';
import { PauseNotice, usePause } from '../ui/pause-notice';
import styles from './frame.module.css';
import { SettingsContext } from './page-heading';

type Props = {
  /** The key of a space whose admins also have access. */
  space?: string;
  children: ReactNode;
};

/**
 * Shows non-admins one message instead of a page full of refusals. The app authorizes every call, so the page can
 * render before Jira confirms the permission. If a pause keeps the app from confirming it, only the banner shows.
 */
export function AdminsOnly({ space, children }: Props): ReactNode {
  const { data: isAdmitted } = useQuery({
    queryKey: ['permissions', space],
    queryFn: () => isAdmin(space),
    staleTime: Number.POSITIVE_INFINITY,
  });
  const { until, wasAdmitted } = usePause();
  if (isAdmitted === false) return <NoPermission space={space} />;
  const isUnconfirmed = until !== undefined && !wasAdmitted;
  return (
    <SettingsContext.Provider value={true}>
      {isUnconfirmed ? <OnlyBanner /> : null}
      {/* The hidden page stays mounted, so that it reloads when the pause ends. */}
      <div hidden={isUnconfirmed}>{children}</div>
    </SettingsContext.Provider>
  );
}

const OnlyBanner = (): ReactNode => (
  <main className={styles.frame}>
    <h1 className="visually-hidden">{texts.app}</h1>
    <PauseNotice details={texts.pause} />
  </main>
);

const MAX_NAMED_ADMINS = 3;

function NoPermission({ space }: Pick<Props, 'space'>): ReactNode {
  const { data } = useQuery({ ...query('setup/contacts'), enabled: space === undefined });
  const contacts = data?.ok ? data.value.accounts.slice(0, MAX_NAMED_ADMINS) : [];
  const { nameOf } = usePeople(contacts);
  return (
    <main className={styles.refusal}>
      <h1>{space === undefined ? texts.onlyAdmins : texts.onlyAdminsOf(space)}</h1>
      <p>{contacts.length === 0 ? texts.askAdmin : texts.canHelp(contacts.map(nameOf))}</p>
      <p className="secondary">{texts.ownWork}</p>
    </main>
  );
}

async function isAdmin(space: string | undefined): Promise<boolean> {
  const inSpace = space === undefined ? '' : `,ADMINISTER_PROJECTS&projectKey=${encodeURIComponent(space)}`;
  const { permissions } = Object(await readJira(`/rest/api/3/mypermissions?permissions=ADMINISTER${inSpace}`));
  return Object.values(permissions).some((permission) => Object(permission).havePermission === true);
}
