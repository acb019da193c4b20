import type { AccountId, Instant } from '../../../base/shared/brand';
import type { AssignedItem, Assignment } from '../../schema/assignment-schema';
import type { RoutedSpace } from '../../schema/table-schema';
import { hasPendingWrite, isStarted, isWaiting } from '../assignment';
import {
  type AssignmentCommandTime,
  type AssignmentTransition,
  adoptJiraAssignee,
  begin,
  set,
  setHolderWithPendingWrite,
  setSearch,
  startSearch,
} from '../transition';
import { dependsOnFacts } from './change';
import { allowsImplicitAccept } from './implicit-accept';
import { observe, override } from './observe';
import { markUnstarted } from './progress';
import { isTarget, noteMissed, noteRepair } from './repair';

/** A work item as an event or a search reported it. The report may be outdated by the time it arrives. */
export type ItemReport = {
  readonly item: Omit<AssignedItem, 'isFlagged' | 'security'>;
  readonly by?: AccountId;
  /** The report comes from a search, and its item includes the flag and the security level. */
  readonly isFound?: true;
  /** Baton made the change. */
  readonly isOwn?: boolean;
  /** Set if the change replaced the assignee. */
  readonly replaced?: { readonly assignee?: AccountId };
  readonly isCreation?: boolean;
  readonly arrival?: 'moved' | 'reopened';
  /** The status changed, and the former one wasn't a closed status. */
  readonly wasOpen?: boolean;
  /** The flag or the security level changed. Events don't include their values. */
  readonly isIncomplete?: boolean;
  /** The event proves that none of the fields used for routing have changed. */
  readonly isUnrelated?: boolean;
};

/**
 * Creates an assignment that only mirrors the work item in Jira. Its history is unknown, so assigned work in an
 * in-progress status counts as started.
 */
export function mirrorItem(
  item: AssignedItem,
  { siteUrl }: Pick<RoutedSpace, 'siteUrl'>,
  now: AssignmentCommandTime,
): AssignmentTransition {
  const t = adoptJiraAssignee(begin({ item, siteUrl, asked: [], asks: [], counted: [], attention: {} }, now));
  return item.assignee === undefined || item.updatedAt <= item.createdAt ? markUnstarted(t) : t;
}

/** Whether the report shows that the work item arrived in its status, or was in it before it had an assignee. */
function provesUnstarted({ item, by, isCreation = false, arrival, wasOpen = false, replaced }: ItemReport): boolean {
  if (arrival === 'reopened') return by !== item.assignee;
  if (arrival === 'moved') return wasOpen;
  return isCreation || (replaced !== undefined && replaced.assignee === undefined && !wasOpen);
}

/** Jira calculates the SLAs of a new request in the background. Waiting for them saves a second read. */
const SLA_DELAY_MS = 3_000;

/**
 * A report may be late, and the work item may have been closed since, so it is read again. Older work that no one has
 * touched only counts as load, so a search result is enough. If that lagged, the hourly search corrects it.
 */
function firstRead(
  { item, isCreation, isFound }: ItemReport,
  { since, slaFields = [] }: Pick<RoutedSpace, 'since' | 'slaFields'>,
  { at }: AssignmentCommandTime,
): Assignment['unread'] {
  if (isFound && item.updatedAt < since) return undefined;
  return { notBefore: isCreation && slaFields.length > 0 ? at + SLA_DELAY_MS : undefined };
}

/**
 * Jira sends no event for SLAs. A new priority can shorten one, and a new status can start or resume one. An SLA that is
 * known to run is read again when it is due.
 */
export function scheduleSlaRead(
  t: AssignmentTransition,
  before: Assignment,
  isReprioritized: boolean,
): AssignmentTransition | undefined {
  const { item, unread, attention } = t.next;
  if (unread !== undefined || !dependsOnFacts(t.next) || item.progress === 'waiting') return undefined;
  const wasRunning = before.item.progress !== 'waiting' && (attention?.sla?.dueAt ?? 0) > t.at;
  const mayDiffer = isReprioritized || (item.status !== before.item.status && !wasRunning);
  return mayDiffer ? set(t, { unread: { notBefore: t.at + SLA_DELAY_MS } }) : undefined;
}

/** Creates an assignment from the first report of a work item. Returns undefined if no assignment is needed. */
export function createFromReport(
  report: ItemReport,
  space: Pick<RoutedSpace, 'siteUrl' | 'since' | 'slaFields'>,
  now: AssignmentCommandTime,
): AssignmentTransition | undefined {
  const { item, by, replaced, arrival } = report;
  if (item.progress === 'closed') return undefined;
  const mirrored = mirrorItem(item, space, now);
  const t = set(provesUnstarted(report) ? markUnstarted(mirrored) : mirrored, {
    unread: firstRead(report, space, now),
  });
  const isChosen = replaced !== undefined && (arrival === undefined || item.assignee !== undefined);
  if (isChosen) return override(set(t, { holder: undefined }), { by, at: item.updatedAt });
  if (arrival === 'reopened') return setSearch(startSearch(t, { cause: arrival, by }), { formerHolder: item.assignee });
  if (arrival === 'moved' && !isStarted(t.next)) {
    return startSearch(set(t, { holder: undefined }), { cause: arrival, by });
  }
  if (item.createdAt >= space.since) {
    const created = startSearch(t, { cause: 'created' });
    return report.isFound ? noteMissed(created, item.createdAt) : created;
  }
  return item.assignee === undefined ? undefined : t;
}

/**
 * Applies a report that follows directly from the known state. Any other difference makes the router read Jira, so the
 * order of events never matters. Returns undefined if there is nothing new.
 */
export function applyReport(t: AssignmentTransition, report: ItemReport): AssignmentTransition | undefined {
  const { item: known, closed, unread } = t.next;
  const { item, by, replaced, isOwn } = report;
  if (closed?.isDeleted) return undefined;
  if (isOwn && replaced !== undefined) return checkOwnWrite(t, report);
  if (!isNews(t.next, report)) return noteMissedReopening(t, report);

  if (report.isFound) return wakeIfHidden(set(t, { unread: unread ?? { isFound: true } }));

  const isLatest = replaced !== undefined && item.updatedAt >= (unread?.assigned?.at ?? 0);
  const assigned = isLatest ? { at: item.updatedAt, to: item.assignee, by } : unread?.assigned;
  const actor = item.updatedAt < known.updatedAt ? unread?.by : by;
  const transitionAt = latestTransitionAt(t.next, report);
  const noted = set(t, { unread: { ...unread, isFound: undefined, by: actor, assigned, transitionAt } });
  return continuesKnownState(t.next, report) && transitionAt === undefined
    ? observe(noted, { ...known, ...item })
    : wakeIfHidden(noteSentBack(noted, item));
}

/** An earlier event may be missing, so only the changelog shows whether a person who is asked started the work. */
function latestTransitionAt(known: Assignment, { item, wasOpen = false }: ItemReport): Instant | undefined {
  const earlier = known.unread?.transitionAt;
  const isTransition = item.progress !== 'closed' && (wasOpen || item.status !== known.item.status);
  return isTransition && allowsImplicitAccept(known) ? Math.max(item.updatedAt, earlier ?? 0) : earlier;
}

/**
 * Unstarted work has left the in-progress status that it arrived in. If it returns to that status before the next read,
 * only this report shows that it was started.
 */
function noteSentBack(
  t: AssignmentTransition,
  { status, progress, space, updatedAt, assignee }: ItemReport['item'],
): AssignmentTransition {
  const { item: known, unstarted, holder, asked } = t.next;
  // The report may arrive after that read, and even after its assignee has passed the work on.
  const wasHeld = holder?.isPassedOn === true && assignee !== holder.id && asked.some((id) => id === assignee);
  const isNewer =
    (wasHeld || updatedAt > Math.min(known.updatedAt, holder?.since ?? known.updatedAt)) && space === known.space;
  if (unstarted === undefined || known.progress !== 'in-progress' || progress !== 'to-do' || !isNewer) return t;
  return set(t, { item: { ...known, status, progress }, unstarted: undefined });
}

/**
 * If a closed work item is closed again, Baton missed its reopening. Closed work is never reconciled with Jira, so this
 * is the last chance to write its property.
 */
function noteMissedReopening(t: AssignmentTransition, { item, wasOpen }: ItemReport): AssignmentTransition | undefined {
  const { closed, item: known } = t.next;
  if (closed === undefined || !wasOpen || item.updatedAt <= known.updatedAt) return undefined;
  return noteRepair(set(t, { item: { ...known, updatedAt: item.updatedAt } }), 'missed-event');
}

function wakeIfHidden(t: AssignmentTransition): AssignmentTransition {
  const { postponed } = t.next;
  return postponed?.isHidden ? set(t, { postponed: { ...postponed, until: t.at } }) : t;
}

const COMPARED = ['key', 'title', 'space', 'assignee', 'status', 'progress'] as const;

function isNews({ item: known, search, postponed, unread, closed }: Assignment, report: ItemReport): boolean {
  const { item, replaced, arrival, isIncomplete, isUnrelated, wasOpen } = report;
  if (isIncomplete || arrival !== undefined || postponed?.isHidden) return true;
  if (COMPARED.some((name) => item[name] !== known[name])) return true;
  // A change back to the known assignee or status has overtaken the event for the first change.
  const isChangeBack = replaced !== undefined || (wasOpen === true && closed === undefined);
  // An edit can change which rule matches waiting work, and can make the router's current read outdated.
  const isSensitive = isChangeBack || isWaiting({ search }) || unread !== undefined;
  return isSensitive && !isUnrelated && item.updatedAt > known.updatedAt;
}

function continuesKnownState(assignment: Assignment, { item, replaced, arrival, isIncomplete }: ItemReport): boolean {
  const { item: known, unread, postponed, closed } = assignment;
  if (closed !== undefined && item.progress !== 'closed' && arrival === undefined) return false;
  if (item.updatedAt <= known.updatedAt) return false;
  if (isIncomplete || unread !== undefined || postponed !== undefined || hasPendingWrite(assignment)) return false;
  return item.space === known.space && (replaced ?? item).assignee === known.assignee;
}

/**
 * Jira has no conditional write. The event for Baton's own write shows which assignee it replaced. If a person chose
 * that assignee between Baton's read and its write, the assignee is restored. If the event may come from a write that
 * took effect late, or may have replaced one, the router reads the changelog.
 */
function checkOwnWrite(t: AssignmentTransition, { item, replaced }: ItemReport): AssignmentTransition | undefined {
  const { write, holder, item: known, unread } = t.next;
  const chosen = replaced?.assignee;
  if (item.assignee !== holder?.id) {
    const isStray = item.assignee !== known.assignee && item.updatedAt > known.updatedAt;
    return isStray ? set(t, { unread: unread ?? { isFound: true } }) : undefined;
  }
  if (write === undefined || item.updatedAt < write.since || write.replaces.includes(chosen ?? null)) return undefined;
  // If Jira showed the holder before the latest write, the event may belong to the write that put them there.
  const isUnclear = isTarget(t.next, chosen) || write.replaces.includes(item.assignee ?? null);
  if (isUnclear) return set(t, { unread: { ...unread, overwritten: chosen ?? null } });

  const overridden = override(set(t, { item: { ...known, assignee: chosen } }), { by: unread?.assigned?.by });
  return setHolderWithPendingWrite(
    set(overridden, { item: { ...known, assignee: item.assignee } }),
    overridden.next.holder,
  );
}
