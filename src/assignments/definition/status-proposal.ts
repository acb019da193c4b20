import type { Project, ProjectStatus } from '../../clients/atlassian/jira/routing';
import type { TableDraft } from '../schema/table-schema';

/**
 * Jira has no category for these statuses, so they are matched by name. "Waiting for support" means waiting for the
 * team.
 */
const WAITS_FOR_OTHERS =
  /^pending$|\b(waiting|awaiting|pending)\b.*\b(customer|client|reporter|requester|user|vendor|supplier|third party|approval)s?\b/i;

export const isServiceSpace = ({ projectTypeKey }: Pick<Project, 'projectTypeKey'>): boolean =>
  projectTypeKey === 'service_desk';

/** The status map that suits a service space. Undefined if there is nothing to propose. */
export function proposeStatusMap(
  project: Pick<Project, 'projectTypeKey'>,
  statuses: readonly ProjectStatus[],
): TableDraft['statusMap'] | undefined {
  const waiting = statuses.filter(
    ({ name, untranslatedName = name, category }) =>
      category !== 'done' && [name, untranslatedName].some((each) => WAITS_FOR_OTHERS.test(each)),
  );
  if (!isServiceSpace(project) || waiting.length === 0) return undefined;
  return Object.fromEntries(waiting.map(({ id }) => [id, 'waiting']));
}
