import { createAudit } from '../../base/ledger/audit';
import type { Ports } from '../../base/ports';
import { answered } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import type { FirstViews, PanelSnapshot } from '../../features/first-views/engine';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import { assignmentId, offerOf, subjectOf } from '../core/assignment';
import { tracked } from '../core/jira/report';
import type { Pools } from '../definition/pools';
import type { Tables } from '../definition/tables';
import { toItem } from '../events/item';
import { assignmentCardOf, reassignmentLines } from '../notify/card';
import { poolNameOf } from '../notify/words';
import type { Assignment } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { Assignments } from '../store/assignments';
import type { AssignmentQueries, StoredAssignment } from '../store/store';
import type { AssignmentView, OfferView } from './contract';
import { type AssignmentResolvedEvent, loadLatestChoice } from './explanation';
import { toView } from './view';

type Deps = Pick<Ports, 'store' | 'clock'> & {
  assignments: Pick<Assignments, 'load'>;
  queries: Pick<AssignmentQueries, 'offeredTo'>;
  pools: Pick<Pools, 'listed'>;
  tables: Pick<Tables, 'space'>;
};

/** `space` is set if the work item's space is routed, and `view` if Baton also has a record of the work item. */
type Snapshot = PanelSnapshot & { readonly space?: RoutedSpace; readonly view?: AssignmentView };

const NOT_ROUTED: Snapshot = { content: null, rows: [] };

/** The assignments' part of `panel/watch` and `inbox/watch`. */
export function createWatch(deps: Deps): Pick<FirstViews, 'openPanel' | 'panelSnapshot' | 'inboxSnapshot'> {
  const { clock, assignments, queries, pools, tables } = deps;
  const audit = createAudit(deps);

  async function read(viewer: AccountId, { id, containerId: spaceId }: LocatedSubject): Promise<Snapshot> {
    if (spaceId === undefined) return NOT_ROUTED;
    const space = await tables.space(spaceId);
    if (!space?.isOn || (await pools.listed()).length === 0) return NOT_ROUTED;
    const key = assignmentId(id);
    const stored = await assignments.load(key);
    const view = stored && uncheckedView(stored.state, viewer, await loadLatestChoice(audit, stored));
    const rows = [{ entity: 'assignment', key, version: stored?.version ?? 0 }] as const;
    return { content: view ?? 'untracked', rows, space, view };
  }

  /** Offers only what the viewer may do without any rights in Jira, because checking those costs 7 REST points. */
  function uncheckedView(state: Assignment, by: AccountId, resolved?: AssignmentResolvedEvent): AssignmentView {
    const context = { at: clock.now(), resolved };
    const plain = toView(state, { ...context, actor: { by } });
    const asAdmin = toView(state, { ...context, actor: { by, isAdmin: true, mayAssign: true } });
    const differsIn = (part: keyof AssignmentView) => JSON.stringify(plain[part]) !== JSON.stringify(asAdmin[part]);
    const explanation = plain.explanation && { ...plain.explanation, isUnchecked: differsIn('explanation') };
    return { ...plain, explanation, isUnchecked: differsIn('actions') };
  }

  return {
    panelSnapshot: ({ accountId }, subject) => read(accountId, subject),

    async openPanel({ accountId }, opened) {
      if (opened?.workItem === undefined) return { ...NOT_ROUTED, part: { assignment: answered(null) } };
      const { space, view, ...snapshot } = await read(accountId, opened.subject);
      if (space === undefined || view !== undefined)
        return { ...snapshot, part: { assignment: answered(view ?? null) } };
      const untracked = uncheckedView(untrackedAssignment(opened.workItem, space, clock.now()), accountId);
      return { ...snapshot, part: { assignment: answered({ ...untracked, isUntracked: true }) } };
    },

    async inboxSnapshot({ accountId }) {
      const content = (await queries.offeredTo(accountId)).flatMap(toOffer);
      return { content, size: content.length };
    },
  };
}

/** Describes a work item that Baton has no record of, such as one created before its space had routing. */
export function untrackedAssignment(workItem: WorkItem, space: RoutedSpace, at: Instant): Assignment {
  const { next } = tracked(toItem(workItem, space), space, { at, sequence: 1 });
  return { ...next, closed: next.item.progress === 'closed' ? { at } : undefined };
}

export function toOffer({ state }: StoredAssignment): readonly OfferView[] {
  const offer = offerOf(state);
  const { id: workItemId, key, title, url } = subjectOf(state);
  if (offer === undefined) return [];
  const card = assignmentCardOf(state, offer.to);
  const details = [...card.brief, ...reassignmentLines(card)];
  return [{ workItemId, key, title, url, pool: poolNameOf(state), round: offer.round, until: offer.until, details }];
}
