import { defineUpgrade } from '../../base/runtime/record';
import { IMMEDIATELY } from '../core/waiting/due';
import { type EarlierAssignment, type EarlierAssignmentRecord, earlierRecord } from './earlier-record';

type Release = NonNullable<EarlierAssignment['released']>;

/** A conversion wakes no one, and lets no paging end. Formats 2 and 4 only added members. */
export const upgrade = defineUpgrade(earlierRecord, [
  // Members were added within format 2, so a row can have any of these already.
  { format: 3, convert: inAssignment(withUrgentState, withPlaceOfRelease, withTargets, withUnstarted) },
  { format: 5, convert: inAssignment(withChosenPool) },
  // Formats 3 to 5 rewrote older rows without these members, so any of their rows may lack them.
  { format: 6, convert: inAssignment(withRotaFlag, withPageTimes, withAcceptTime) },
  { format: 6, convert: withBundleNames },
]);

function inAssignment(...conversions: readonly ((assignment: EarlierAssignment) => EarlierAssignment)[]) {
  return (record: EarlierAssignmentRecord): EarlierAssignmentRecord => ({
    ...record,
    assignment: conversions.reduce((assignment, convert) => convert(assignment), record.assignment),
  });
}

/** What was being paged goes on. Other on-call work gets its state at the router's next read, which wakes no one. */
function withUrgentState(assignment: EarlierAssignment): EarlierAssignment {
  if (assignment.urgent !== undefined || !wasPaged(assignment)) return assignment;
  return { ...assignment, urgent: { state: 'unanswered' } };
}

function wasPaged({ routing, search }: EarlierAssignment): boolean {
  if (routing?.isOnCall !== true || search === undefined || search.cause === 'unattended') return false;
  if (search.paging !== undefined) return true;
  const restsInOtherPool = search.phase.type === 'waiting' && search.pool !== undefined;
  return search.cause !== 'hand-over' && search.to === undefined && !restsInOtherPool;
}

/** A release through Baton always came with a write. A search takes back only what was done in Jira. */
function withPlaceOfRelease(assignment: EarlierAssignment): EarlierAssignment {
  const { released, search, write } = assignment;
  if (released !== undefined && write === undefined) return { ...assignment, released: asRemovalInJira(released) };
  if (search?.release === undefined) return assignment;
  return { ...assignment, search: { ...search, release: asRemovalInJira(search.release) } };
}

/** The removal may be months old, so the lead's lists show it at once, and no message is sent. */
function asRemovalInJira(release: Release): Release {
  if (release.isInJira) return release;
  return { ...release, isInJira: true, isOnlyListed: true, escalateAt: release.escalateAt ?? IMMEDIATELY };
}

/** Without a list of its writes, Baton may have written anyone whom it asked. */
function withTargets(assignment: EarlierAssignment): EarlierAssignment {
  const { targets, asks } = assignment;
  if (targets !== undefined || asks.length === 0) return assignment;
  return { ...assignment, targets: [...new Set(asks.map(({ to }) => to))] };
}

/** `unstarted` came with the status ID. Work that no one has can't have started, whatever its status says. */
function withUnstarted(assignment: EarlierAssignment): EarlierAssignment {
  const { item, holder, unstarted = {} } = assignment;
  const isPastToDo = item.progress !== 'to-do' && item.progress !== 'closed';
  const lacksMark = item.status === undefined && isPastToDo && (holder ?? item.assignee) === undefined;
  return lacksMark ? { ...assignment, unstarted } : assignment;
}

/** In a hand-over, a chosen pool can't be told from the next person. Other requests have a pool only if it was chosen. */
function withChosenPool(assignment: EarlierAssignment): EarlierAssignment {
  const { search } = assignment;
  const isChosen = search?.cause === 'asked' && search.pool !== undefined && !search.isFallback;
  return isChosen ? { ...assignment, search: { ...search, isPoolChosen: true } } : assignment;
}

/** An offer to the person on call always followed the rotation. */
function withRotaFlag(assignment: EarlierAssignment): EarlierAssignment {
  const { search } = assignment;
  if (search?.phase.type !== 'offered' || search.phase.why !== 'on-call') return assignment;
  return { ...assignment, search: { ...search, phase: { ...search.phase, isByRota: true } } };
}

/** A page without a time counts from the last read, so that only a later transition in Jira accepts it. */
function withPageTimes(assignment: EarlierAssignment): EarlierAssignment {
  const { search, item } = assignment;
  if (search?.paging === undefined) return assignment;
  const pages = search.paging.pages.map((page) => ({ ...page, askedAt: page.askedAt ?? item.updatedAt + 1 }));
  return { ...assignment, search: { ...search, paging: { ...search.paging, pages } } };
}

/** Misplaced work had no time to accept, and was due at once. */
function withAcceptTime(assignment: EarlierAssignment): EarlierAssignment {
  const { holder } = assignment;
  if (holder?.belongsTo === undefined || holder.belongsTo.dueAt !== undefined) return assignment;
  return { ...assignment, holder: { ...holder, belongsTo: { ...holder.belongsTo, dueAt: IMMEDIATELY } } };
}

/** A click's `clickedBundle` was called `inBundle`, and its `assigneeBundle` was called `bundle`. */
function withBundleNames(record: EarlierAssignmentRecord): EarlierAssignmentRecord {
  const submitted = record.submitted?.map(({ command: { inBundle, bundle, ...command }, ...click }) => ({
    ...click,
    command: { ...command, clickedBundle: inBundle, assigneeBundle: bundle },
  }));
  return { ...record, submitted };
}
