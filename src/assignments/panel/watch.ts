import type { Ports } from '../../base/ports';
import { createAudit } from '../../base/runtime/audit';
import { answered } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import type { FirstViews, ViewSnapshot } from '../../features/first-views/engine';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import { assignmentId } from '../core/assignment';
import type { Pools } from '../definition/pools';
import { spaceRef } from '../definition/space-row';
import type { Tables } from '../definition/tables';
import type { RoutedSpace } from '../schema/table-schema';
import type { Assignments } from '../store/assignments';
import type { AssignmentQueries } from '../store/store';
import type { AssignmentView } from './contract';
import type { LeadTaskDeps } from './lead-tasks';

type Deps = LeadTaskDeps &
  Pick<Ports, 'isLicensed'> & {
    assignments: Pick<Assignments, 'load'>;
    queries: Pick<AssignmentQueries, 'loadOffers'>;
    pools: Pick<Pools, 'list'>;
    tables: Pick<Tables, 'loadSpace'>;
  };

/**
 * `content` is what a poll compares to notice a change. `space` is set if the work item's space is routed, and `view`
 * if Baton also has a record of the work item.
 */
type PanelSnapshot = ViewSnapshot & { readonly space?: RoutedSpace; readonly view?: AssignmentView };

const NOT_ROUTED: PanelSnapshot = { content: null };

/** A busy view promises a change within seconds, and may stop being busy without a write. */
const BUSY_MS = 15_000;

/** The assignments' part of `panel/watch` and `inbox/watch`. A panel outside routed spaces loads no views. */
export function createWatch(
  deps: Deps,
): Pick<FirstViews, 'panelRefs' | 'openPanel' | 'loadPanelSnapshot' | 'loadInboxSnapshot'> {
  const { clock, isLicensed, assignments, queries, pools, tables } = deps;
  const audit = createAudit(deps);

  async function loadSnapshot(viewer: AccountId, { id, containerId: spaceId }: LocatedSubject): Promise<PanelSnapshot> {
    if (spaceId === undefined) return NOT_ROUTED;
    const space = await tables.loadSpace(spaceId);
    if (!space?.isOn) return NOT_ROUTED;
    const [listedPools, stored] = await Promise.all([pools.list(), assignments.load(assignmentId(id))]);
    if (listedPools.length === 0) return NOT_ROUTED;
    const [{ uncheckedView }, { loadLatestChoice }] = await Promise.all([import('./view'), import('./explanation')]);
    const resolved = stored && (await loadLatestChoice(audit, stored));
    const context = { at: clock.now(), resolved, isLicensed: await isLicensed() };
    const view = stored && uncheckedView(stored.state, viewer, context);
    return { content: view ?? 'untracked', expiresAt: view?.isBusy ? clock.now() + BUSY_MS : undefined, space, view };
  }

  return {
    panelRefs: ({ projectId }, { kind }) =>
      kind === 'work-item' && projectId !== undefined ? [spaceRef(projectId)] : [],
    loadPanelSnapshot: ({ accountId }, subject) => loadSnapshot(accountId, subject),

    async openPanel({ accountId }, opened) {
      if (opened?.workItem === undefined) return { ...NOT_ROUTED, part: { assignment: answered(null) } };
      const { space, view, ...snapshot } = await loadSnapshot(accountId, opened.subject);
      if (view !== undefined) return { ...snapshot, part: { assignment: answered(view) } };
      if (space === undefined) return { ...snapshot, part: { assignment: answered(null) } };
      // The space is routed, but Baton has no record of the work item, so the view is built from Jira's fields.
      const { uncheckedView, untrackedAssignment } = await import('./view');
      const context = { at: clock.now(), resolved: undefined, isLicensed: await isLicensed() };
      const untracked = uncheckedView(untrackedAssignment(opened.workItem, space, context.at), accountId, context);
      return { ...snapshot, part: { assignment: answered({ ...untracked, isUntracked: true }) } };
    },

    async loadInboxSnapshot({ accountId }) {
      const [{ toOffer }, { loadLeadTasks }] = await Promise.all([import('./view'), import('./lead-tasks')]);
      const [offered, leadTasks] = await Promise.all([queries.loadOffers(accountId), loadLeadTasks(deps, accountId)]);
      const content = [...offered.flatMap((each) => toOffer(each, accountId)), ...leadTasks];
      return { content, size: content.length };
    },
  };
}
