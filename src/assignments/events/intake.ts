import { createAlarm } from '../../base/ledger/alarm';
import { retryOnConflict } from '../../base/ledger/document';
import type { Ports } from '../../base/ports';
import { toAccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { mayChange, RECORD_FIELDS } from '../../site/subjects/core/edit';
import type { Edit } from '../../site/subjects/core/model';
import { assignmentId } from '../core/assignment';
import { fieldsTestedBy, mayChangeDemand, mayChangeRule, SHOWN_FIELDS } from '../core/choose/tested-fields';
import { dependsOnFacts, markUnmatched } from '../core/jira/change';
import { close } from '../core/jira/observe';
import { applyReport, createFromReport, type ItemReport, scheduleSlaRead } from '../core/jira/report';
import { type AssignmentCommandTime, type AssignmentTransition, begin } from '../core/transition';
import { dueAt } from '../core/waiting/due';
import { isHeldOutsideRules } from '../core/waiting/stranded';
import { parseSpace, spaceRef } from '../definition/space-row';
import type { Tables } from '../definition/tables';
import type { Assignment } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { Assignments } from '../store/assignments';
import { createAssignmentQueries, type StoredAssignment } from '../store/store';
import { routingTask } from '../store/tasks';
import type { RoutingEvent, WorkItemEvent } from './event';
import { differsFromMatch, toItem, toReportedItem } from './item';

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'correlation'> & {
  assignments: Pick<Assignments, 'records'>;
  tables: Pick<Tables, 'loadVersion'>;
};

export type Intake = {
  /** `rows` holds the stored rows that `refsOf` lists for the event. */
  handleEvent(handleEvent: RoutingEvent, rows: ReadonlyMap<string, unknown>, edit: Edit): Promise<void>;
  /** Processes work items that a search has found. */
  handleSearchResults(space: RoutedSpace, items: readonly WorkItem[]): Promise<void>;
  /** `spaces` are the IDs of the spaces whose rules test the approval. */
  handleApprovalChange(workItemId: string, spaces: readonly string[]): Promise<void>;
};

/** Both functions return undefined if there is nothing to store. */
type Update = {
  create?(now: AssignmentCommandTime): AssignmentTransition | undefined;
  change(t: AssignmentTransition): AssignmentTransition | undefined;
};

const MAX_CONCURRENT = 4;

/** Stores Jira's reports in the work item's assignment, and wakes the router. It never calls Jira. */
export function createIntake(deps: Deps): Intake {
  const { store, clock, queue, correlation } = deps;
  const { records } = deps.assignments;
  const alarm = createAlarm(deps, routingTask, 'route');

  /** Returns the stored transition, or false if there was nothing to store. */
  function update(
    id: string,
    current: StoredAssignment | undefined,
    how: Update,
  ): Promise<AssignmentTransition | false> {
    let stored = current;
    return retryOnConflict<AssignmentTransition | false>(id, async () => {
      const now = { at: clock.now(), sequence: (stored?.sequence ?? 0) + 1 };
      const t = stored === undefined ? how.create?.(now) : how.change(begin(stored.state, now));
      if (t === undefined) return false;
      if (await write(id, stored, t)) return t;
      stored = await records.load(id);
      return undefined;
    });
  }

  const write = async (id: string, stored: StoredAssignment | undefined, t: AssignmentTransition): Promise<boolean> =>
    stored === undefined
      ? !(await records.create(id, { correlation }, t)).repeated
      : (await store.commit([records.stage(stored, t, correlation)])) === 'committed';

  /** Whether the edit may change the rule, the choice or the offer. Most edits are ruled out by the space's row alone. */
  async function needsMatch(edit: Edit, state: Assignment, space: RoutedSpace): Promise<boolean> {
    const isUnplaced = state.search !== undefined;
    const showsFacts = isUnplaced || state.escalation !== undefined;
    if (showsFacts && mayChange(edit, SHOWN_FIELDS)) return true;
    if (space.testedFields !== undefined && !mayChange(edit, space.testedFields)) return false;
    const { rules } = (await deps.tables.loadVersion(space.id, space.tableVersion)).table;
    if (!mayChange(edit, fieldsTestedBy(rules))) return false;
    return mayChangeRule(edit, rules) || (isUnplaced && mayChangeDemand(edit, rules));
  }

  async function buildUpdate(
    event: WorkItemEvent,
    edit: Edit,
    state?: Assignment,
    space?: RoutedSpace,
  ): Promise<Update> {
    if (event.eventType === 'avi:jira:deleted:issue')
      return { change: (t) => close(t, { by: event.atlassianId ?? undefined, isDeleted: true }) };
    const editsMatter = state !== undefined && space?.isOn === true && dependsOnEdits(state, space);
    const isEdited =
      event.eventType === 'avi:jira:updated:issue' && editsMatter && (await needsMatch(edit, state, space));
    const isUnrelated = !isEdited && !mayChange(edit, RECORD_FIELDS);
    const how = updateFromReport({ ...toReport(event, space), isUnrelated }, space, () => isEdited);
    return space?.slaFields?.length && event.eventType === 'avi:jira:updated:issue' ? withSlaRead(how, edit) : how;
  }

  return {
    async handleEvent(event, rows, edit) {
      if (!('issue' in event)) {
        return queue.push(
          'commands',
          routingTask.of({ type: 'review-routing', scope: { space: event.project.id }, reads: true }),
        );
      }
      const id = assignmentId(event.issue.id);
      const space = parseSpace(rows.get(spaceRef(event.issue.fields.project.id).key));
      const stored = rows.has(id) ? records.parse(rows.get(id)) : undefined;
      const how = await buildUpdate(event, edit, stored?.state, space);
      const t = await update(id, stored, how);
      // During a burst, if a change gives the router nothing to do, its events are left for the sweep to relay.
      if (t && (t.events.length > 0 || (dueAt(t.next) ?? NEVER) <= t.at)) await alarm.soon([id]);
    },

    // A work item without an assignment needs nothing: the router reads approvals only after it has loaded the record.
    async handleApprovalChange(workItemId, spaces) {
      const id = assignmentId(workItemId);
      const t = await update(id, await records.load(id), { change: (known) => markApprovalChanged(known, spaces) });
      if (t) await alarm.soon([id]);
    },

    async handleSearchResults(space, items) {
      const stored = await createAssignmentQueries(store).loadMany(items.map(({ id }) => assignmentId(id)));
      const known = new Map(stored.map((each) => [each.id, each]));
      const changed = await inParallel(MAX_CONCURRENT, items, async (item) => {
        const id = assignmentId(item.id);
        const report: ItemReport = { item: toItem(item, space), isFound: true };
        const isEdited = (state: Assignment) => differsFromMatch(state, item, space.testedFields ?? []);
        return (await update(id, known.get(id), updateFromReport(report, space, isEdited))) ? [id] : [];
      });
      if (changed.flat().length > 0) await alarm.now(changed.flat());
    },
  };
}

/**
 * Stored even if the work item is already marked unread, so that a router that read the old state gets a write
 * conflict.
 */
function markApprovalChanged(t: AssignmentTransition, spaces: readonly string[]): AssignmentTransition | undefined {
  return dependsOnFacts(t.next) && spaces.includes(t.next.item.space)
    ? markUnmatched(t, { at: t.at, what: 'approval' })
    : undefined;
}

const dependsOnEdits = (state: Assignment, space: RoutedSpace | undefined): boolean =>
  dependsOnFacts(state) || (space?.isOn === true && isHeldOutsideRules(state, space.since));

/** An edit counts however old its event is, because a newer event about another field says nothing about this one. */
const updateFromReport = (
  report: ItemReport,
  space: RoutedSpace | undefined,
  isEdited: (state: Assignment) => boolean,
): Update => ({
  create: (now) => (space?.isOn ? createFromReport(report, space, now) : undefined),
  change(t) {
    const applied = applyReport(t, report);
    const latest = applied ?? t;
    return dependsOnEdits(latest.next, space) && isEdited(latest.next)
      ? markUnmatched(latest, { at: report.item.updatedAt })
      : applied;
  },
});

const withSlaRead = ({ create, change }: Update, edit: Edit): Update => ({
  create,
  change(t) {
    const changed = change(t);
    return scheduleSlaRead(changed ?? t, t.next, mayChange(edit, ['priority'])) ?? changed;
  },
});

function toReport(
  { eventType, issue, changelog, atlassianId, selfGenerated }: WorkItemEvent,
  space: RoutedSpace | undefined,
): ItemReport {
  const changeOf = (...names: readonly (string | undefined)[]) =>
    changelog?.items.find(({ field, fieldId }) => names.includes(field) || names.includes(fieldId ?? field));
  const assignee = changeOf('assignee');
  const formerStatus = changeOf('status')?.from ?? '';
  const wasClosed = space?.doneStatuses.includes(formerStatus) || space?.statusMap[formerStatus] === 'closed';
  const reopened = wasClosed ? 'reopened' : undefined;
  return {
    item: toReportedItem(issue, space),
    by: atlassianId ?? undefined,
    isOwn: selfGenerated,
    replaced: assignee && { assignee: assignee.from ? toAccountId(assignee.from) : undefined },
    isCreation: eventType === 'avi:jira:created:issue',
    arrival: changeOf('Key', 'project') === undefined ? reopened : 'moved',
    wasOpen: space !== undefined && formerStatus !== '' && !wasClosed,
    isIncomplete: changeOf('Flagged', space?.flagField, 'security') !== undefined,
  };
}
