import { useQuery } from '@tanstack/react-query';
import { query } from '../../api';
import { useSource } from '../../form/source';
import type { Form } from './form';
import type { NamedWorkspace } from './words';

type Workspaces = { list: readonly NamedWorkspace[] | undefined; isLoading: boolean };

/** The connected Slack workspaces. They are read only for a definition that chooses one. */
export function useWorkspaces({ steps, terms }: Form): Workspaces {
  const isNeeded = [...steps, terms].some(({ delivery }) => delivery?.workspace !== undefined);
  const isSite = useSource().api === 'definitions';
  const site = useQuery({ ...query('slack/get'), enabled: isNeeded && isSite });
  const space = useQuery({ ...query('space-definitions/channels'), enabled: isNeeded && !isSite });
  const ofSite = site.data?.ok ? site.data.value.connections : undefined;
  const ofSpace = space.data?.ok ? space.data.value : undefined;
  return { list: ofSite ?? ofSpace, isLoading: site.isLoading || space.isLoading };
}
