import type { Ports } from '../../base/ports';
import { createAlarm } from '../../base/runtime/alarm';
import { retryOnConflict } from '../../base/runtime/document';
import { toAccountId } from '../../base/shared/brand';
import { unlessRefused } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { NEVER } from '../../base/time/instant';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import type { ApprovalChange } from '../../features/approval-facts';
import { mayChange, RECORD_FIELDS } from '../../site/subjects/core/edit';
import type { Edit } from '../../site/subjects/core/model';
import { assignmentId, isStopped } from '../core/assignment';
import { approvalsTestedBy } from '../core/choose/match';
import { APPROVALS, fieldsTestedBy, mayChangeDemand, mayChangeRule, SHOWN_FIELDS } from '../core/choose/tested-fields';
import { dependsOnFacts, markUnmatched } from '../core/jira/change';
import { noteDisplayEdit } from '../core/jira/display';
import { close } from '../core/jira/observe';
import { applyReport, createFromReport, type ItemReport, mirrorItem, scheduleSlaRead } from '../core/jira/report';
import { positionOf } from '../core/switches';
import { type AssignmentCommandTime, type AssignmentTransition, begin } from '../core/transition';
import { asksPersonOnCall } from '../core/urgent/news';
import { dueAt } from '../core/waiting/due';
import { isOutsideRules } from '../core/waiting/outside-rules';
import { parseSpace, spaceRef } from '../definition/space-row';
import type { Tables } from '../definition/tables';
import type { AssignedItem, Assignment } from '../schema/assignment-schema';
import type { RoutedSpace, RoutingRule } from '../schema/table-schema';
import type { Assignments } from '../store/assignments';
import { createAssignmentQueries, type StoredAssignment } from '../store/store';
import { routingTask } from '../store/tasks';
import type { RoutingEvent, WorkItemEvent } from './event';
import { differsFromMatch, fieldsFor, toItem, toReportedItem } from './item';

/**
 * Stores what Jira's events and searches report about a work item in its assignment, and wakes the router. It chooses
 * no one, and calls Jira only if an approval concerns a work item that routing doesn't know. A change that may affect
 * the routing only marks the assignment as "unmatched", which makes the router read the work item and run the rules again.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue' | 'correlation'> & {
  assignments: Pick<Assignments, 'records'>;
  tables: Pick<Tables, 'loadSpace' | 'loadVersion'>;
  jira: Pick<Jira, 'fetchWorkItems'>;
};

export type Intake = {
  /** `rows` holds the stored rows that `refsOf` lists for the event. */
  handleEvent(event: RoutingEvent, rows: ReadonlyMap<string, unknown>, edit: Edit): Promise<void>;
  /** Processes work items that a search has found. */
  handleSearchResults(space: RoutedSpace, items: readonly WorkItem[]): Promise<void>;
  /** `spaces` are the IDs of the spaces whose rules test the approval. */
  handleApprovalChange(change: ApprovalChange, spaces: readonly string[]): Promise<void>;
};

/** `create` applies if there is no assignment yet, and `change` if there is. Undefined means nothing to store. */
type Update = {
  create?(now: AssignmentCommandTime): AssignmentTransition | undefined;
  change(transition: AssignmentTransition): AssignmentTransition | undefined;
};

export function createIntake(deps: Deps): Intake {
  const { store, clock, queue, correlation } = deps;
  const { records } = deps.assignments;
  const alarm = createAlarm(deps, routingTask, 'route');

  async function handleEvent(event: RoutingEvent, rows: ReadonlyMap<string, unknown>, edit: Edit): Promise<void> {
    if (event.eventType === 'avi:jira:softdeleted:project') {
      const review = routingTask.of({ type: 'review-routing', scope: { space: event.project.id }, reads: true });
      return queue.push('commands', review);
    }
    const id = assignmentId(event.issue.id);
    const space = parseSpace(rows.get(spaceRef(event.issue.fields.project.id).key));
    const stored = rows.has(id) ? records.parse(rows.get(id)) : undefined;
    const saved = await saveUpdate(id, stored, await buildUpdate(event, edit, stored?.state, space));
    if (saved === 'unchanged') return;

    const isDue = (dueAt(saved.next) ?? NEVER) <= saved.at;
    // The router also queues the relay for events. In a burst it finds only due records, and the sweep relays the rest.
    if (isDue || saved.events.length > 0) await alarm.soon([id]);
  }

  async function handleApprovalChange(change: ApprovalChange, spaces: readonly string[]): Promise<void> {
    const id = assignmentId(change.workItemId);
    const stored = await records.load(id);
    const spaceId = stored?.state.item.space ?? change.space;
    if (spaceId === undefined || !spaces.includes(spaceId)) return;
    const space = await deps.tables.loadSpace(spaceId);
    const testsApproval = (rules: readonly RoutingRule[]) => approvalsTestedBy(rules).includes(change.definition);
    const mayBeRaised = space !== undefined && (await mayRaiseRestingWork(stored?.state, space, testsApproval));
    const needsRecord = stored === undefined && mayBeRaised && change.isDecisive;
    const older = needsRecord ? await fetchOlderWork(change.workItemId, space) : undefined;

    const saved = await saveUpdate(id, stored, {
      create: (now) => older && space && markApprovalChanged(mirrorItem(older, space, now)),
      change(transition) {
        const { next } = transition;
        const isFollowed = dependsOnEdits(next, space) || (mayBeRaised && next.closed === undefined);
        return isFollowed && mayBeNews(change, next) ? markApprovalChanged(transition) : undefined;
      },
    });
    if (saved !== 'unchanged') await alarm.soon([id]);
  }

  /**
   * Returns the work item if it is open, and from before routing. Newer work gets its assignment from its own event,
   * and the router reads approvals only after it has loaded that.
   */
  async function fetchOlderWork(workItemId: string, space: RoutedSpace): Promise<AssignedItem | undefined> {
    const [workItem] = (await unlessRefused(deps.jira.fetchWorkItems([workItemId], fieldsFor(space, [])))) ?? [];
    const item = workItem && toItem(workItem, space);
    const isOlderWork = item?.space === space.id && item.createdAt < space.since;
    return isOlderWork && item.progress !== 'closed' ? item : undefined;
  }

  async function handleSearchResults(space: RoutedSpace, items: readonly WorkItem[]): Promise<void> {
    const existing = await createAssignmentQueries(store).loadMany(items.map(({ id }) => assignmentId(id)));
    const storedById = new Map(existing.map((stored) => [stored.id, stored]));
    const results = await inParallel(items, async (item) => {
      const id = assignmentId(item.id);
      const report: ItemReport = { item: toItem(item, space), isFound: true };
      const hasRelevantEdit = (assignment: Assignment) => differsFromMatch(assignment, item, space.testedFields ?? []);
      const stored = storedById.get(id);
      const reported = updateFromReport(report, space, hasRelevantEdit);
      const isEditedAtRest = stored !== undefined && isAtRest(stored.state, space) && hasRelevantEdit(stored.state);
      const mayBeRaised = isEditedAtRest && (await loadRulesUpToOnCall(space)).length > 0;
      const saved = await saveUpdate(id, stored, mayBeRaised ? withRaise(reported, report, space) : reported);
      return saved === 'unchanged' ? [] : [id];
    });
    const changedIds = results.flat();
    if (changedIds.length > 0) await alarm.now(changedIds);
  }

  async function buildUpdate(
    event: WorkItemEvent,
    edit: Edit,
    assignment?: Assignment,
    space?: RoutedSpace,
  ): Promise<Update> {
    if (event.eventType === 'avi:jira:deleted:issue')
      return { change: (transition) => close(transition, { by: event.atlassianId ?? undefined, isDeleted: true }) };

    const isEditEvent = event.eventType === 'avi:jira:updated:issue';
    const editsMatter = assignment !== undefined && space?.isOn === true && dependsOnEdits(assignment, space);
    const isRelevantEdit = isEditEvent && editsMatter && (await needsMatch(edit, assignment, space));
    const isUnrelated = !isRelevantEdit && !mayChange(edit, RECORD_FIELDS);
    const editedFields = space?.testedFields?.filter((field) => edit.fields?.includes(field));
    const report = { ...toReport(event, space), isUnrelated, editedFields };
    const reported = updateFromReport(report, space, () => isRelevantEdit);
    const mayBeRaised = isEditEvent && space !== undefined && (await mayRaiseByEdit(edit, assignment, space));
    const update = withDisplayEdit(mayBeRaised ? withRaise(reported, report, space) : reported, edit, report);
    return isEditEvent && space?.slaFields?.length ? withSlaRead(update, edit) : update;
  }

  /** Whether the edit may change what a message shows, which rule matches, or what it demands, such as skills. */
  async function needsMatch(edit: Edit, assignment: Assignment, space: RoutedSpace): Promise<boolean> {
    const isSeekingHolder = assignment.search !== undefined;
    const mayBeShownInAsk = isSeekingHolder || assignment.escalation !== undefined;
    if (mayBeShownInAsk && mayChange(edit, SHOWN_FIELDS)) return true;
    // Most edits are ruled out by the space's row alone, which saves loading the rules.
    if (space.testedFields !== undefined && !mayChange(edit, space.testedFields)) return false;

    const { rules } = (await deps.tables.loadVersion(space.id, space.tableVersion)).table;
    if (!mayChange(edit, fieldsTestedBy(rules))) return false;
    return mayChangeRule(edit, rules) || (isSeekingHolder && mayChangeDemand(edit, rules));
  }

  /**
   * Work that Baton doesn't route, such as under a rule in shadow mode, is still paged if an edit or an approval makes
   * it urgent. `mayAffect` says whether the change can make another of the rules match.
   */
  async function mayRaiseRestingWork(
    assignment: Assignment | undefined,
    space: RoutedSpace,
    mayAffect: (rules: readonly RoutingRule[]) => boolean,
  ): Promise<boolean> {
    return isAtRest(assignment, space) && mayAffect(await loadRulesUpToOnCall(space));
  }

  async function mayRaiseByEdit(edit: Edit, assignment: Assignment | undefined, space: RoutedSpace): Promise<boolean> {
    if (!mayChange(edit, space.testedFields ?? [])) return false;
    return mayRaiseRestingWork(assignment, space, (rules) => mayChangeRule(edit, rules));
  }

  /** The rules that decide whether work is for the person on call. */
  async function loadRulesUpToOnCall(space: RoutedSpace): Promise<readonly RoutingRule[]> {
    const { rules } = (await deps.tables.loadVersion(space.id, space.tableVersion)).table;
    return rules.slice(0, rules.findLastIndex(asksPersonOnCall) + 1);
  }

  /** If another write comes first, loads the record again and applies the update to that. */
  function saveUpdate(
    id: string,
    loaded: StoredAssignment | undefined,
    update: Update,
  ): Promise<AssignmentTransition | 'unchanged'> {
    let stored = loaded;
    return retryOnConflict<AssignmentTransition | 'unchanged'>(id, async () => {
      const now = { at: clock.now(), sequence: (stored?.sequence ?? 0) + 1 };
      const transition = stored === undefined ? update.create?.(now) : update.change(begin(stored.state, now));
      if (transition === undefined) return 'unchanged';
      if (await tryWrite(id, stored, transition)) return transition;
      stored = await records.load(id);
      return undefined;
    });
  }

  async function tryWrite(
    id: string,
    stored: StoredAssignment | undefined,
    transition: AssignmentTransition,
  ): Promise<boolean> {
    if (stored === undefined) {
      const { repeated: alreadyExists } = await records.create(id, { correlation }, transition);
      return !alreadyExists;
    }
    return (await store.commit([records.stage(stored, transition, correlation)])) === 'committed';
  }

  return { handleEvent, handleApprovalChange, handleSearchResults };
}

/**
 * Marks the assignment even if it is already marked, so that a router that has read the old approval gets a conflict.
 */
const markApprovalChanged = (transition: AssignmentTransition): AssignmentTransition =>
  markUnmatched(transition, { at: transition.at, what: 'approval' });

/**
 * If unrouted work has no earlier state of its approvals to compare with, the router takes every mark for a change. So
 * merely requesting an old approval again must not mark it, or it would wake someone.
 */
const mayBeNews = ({ isDecisive }: ApprovalChange, assignment: Assignment): boolean =>
  isDecisive || dependsOnFacts(assignment) || assignment.matched?.checksums[APPROVALS] !== undefined;

/** Edits and approvals matter for open work that Baton routes, and for work that arrived with an assignee while routing was on. */
const dependsOnEdits = (assignment: Assignment, space: RoutedSpace | undefined): boolean =>
  dependsOnFacts(assignment) || (space?.isOn === true && isOutsideRules(assignment, space.since));

/** Open work in a routed space whose edits otherwise don't matter. Without an assignment, it is from before routing. */
function isAtRest(assignment: Assignment | undefined, space: RoutedSpace): boolean {
  if (positionOf(space) !== 'on') return false;
  if (assignment === undefined) return true;
  const isLeftAlone = (assignment.closed ?? assignment.released) !== undefined || isStopped(assignment);
  return !isLeftAlone && !dependsOnEdits(assignment, space);
}

function withRaise({ create, change }: Update, { item, editedFields }: ItemReport, space: RoutedSpace): Update {
  const mark = (transition: AssignmentTransition) =>
    transition.next.closed === undefined
      ? markUnmatched(transition, { at: item.updatedAt, fields: editedFields })
      : transition;
  return {
    create: (now) => (item.progress === 'closed' ? undefined : mark(create?.(now) ?? mirrorItem(item, space, now))),
    change: (transition) => mark(change(transition) ?? transition),
  };
}

const updateFromReport = (
  report: ItemReport,
  space: RoutedSpace | undefined,
  hasRelevantEdit: (assignment: Assignment) => boolean,
): Update => ({
  create: (now) => (space?.isOn ? createFromReport(report, space, now) : undefined),
  change(transition) {
    const applied = applyReport(transition, report);
    // Even an outdated report counts as an edit, because a newer event about another field says nothing about this one.
    const latest = applied ?? transition;
    // Work without a rule needs one once its assignee is removed, because the rule names the lead who hears of it.
    const { routing, released } = latest.next;
    const needsRule = routing === undefined && released !== undefined && released !== transition.next.released;
    const mustMatchAgain = dependsOnEdits(latest.next, space) && (needsRule || hasRelevantEdit(latest.next));
    return mustMatchAgain ? markUnmatched(latest, { at: report.item.updatedAt, fields: report.editedFields }) : applied;
  },
});

const withDisplayEdit = ({ create, change }: Update, edit: Edit, { item }: ItemReport): Update => ({
  create,
  change(transition) {
    const changed = change(transition);
    return noteDisplayEdit(changed ?? transition, edit, item.updatedAt) ?? changed;
  },
});

/**
 * Jira sends no event for SLAs, so the update also schedules a read if a new priority or status may have changed one.
 */
const withSlaRead = ({ create, change }: Update, edit: Edit): Update => ({
  create,
  change(transition) {
    const changed = change(transition);
    const isReprioritized = mayChange(edit, ['priority']);
    return scheduleSlaRead(changed ?? transition, transition.next, isReprioritized) ?? changed;
  },
});

function toReport(
  { eventType, issue, changelog, atlassianId, selfGenerated }: WorkItemEvent,
  space: RoutedSpace | undefined,
): ItemReport {
  const changeOf = (...names: readonly (string | undefined)[]) =>
    changelog?.items.entries.find(({ field, fieldId }) => names.includes(field) || names.includes(fieldId ?? field));
  const assignee = changeOf('assignee');
  const formerStatus = changeOf('status')?.from ?? '';
  const wasClosed = space?.doneStatuses.includes(formerStatus) || space?.statusMap[formerStatus] === 'closed';
  const wasMoved = changeOf('Key', 'project') !== undefined;
  const reopened = wasClosed ? 'reopened' : undefined;
  return {
    item: toReportedItem(issue, space),
    by: atlassianId ?? undefined,
    isOwn: selfGenerated,
    replaced: assignee && { assignee: assignee.from ? toAccountId(assignee.from) : undefined },
    isCreation: eventType === 'avi:jira:created:issue',
    arrival: wasMoved ? 'moved' : reopened,
    wasOpen: space !== undefined && formerStatus !== '' && !wasClosed,
    // An event doesn't carry the values of these fields, so the router has to read them. An odd entry could be one.
    isIncomplete: changeOf('Flagged', space?.flagField, 'security') !== undefined || changelog?.items.isWhole === false,
  };
}
