import { IMMEDIATELY } from '../core/waiting/due';
import type { Assignment } from '../schema/assignment-schema';

/**
 * Converts a stored assignment to the current format, so that the core knows only that one. It runs on every read, and
 * the next write stores the result. A conversion wakes no one, and lets no paging end.
 */

type Release = NonNullable<Assignment['released']>;

/** Each function converts from the format before its own. Formats 2 and 4 only added members. */
const CONVERSIONS = [
  { format: 3, convert: toFormat3 },
  { format: 5, convert: withChosenPool },
] as const;

export const upgradeAssignment = (assignment: Assignment, storedFormat: number): Assignment =>
  CONVERSIONS.filter(({ format }) => format > storedFormat).reduce((state, { convert }) => convert(state), assignment);

/** Members were added within format 2, so a row can have any of these already. */
function toFormat3(assignment: Assignment): Assignment {
  return [withUrgentState, withPlaceOfRelease, withTargets, withUnstarted].reduce(
    (state, convert) => convert(state),
    assignment,
  );
}

/** In a hand-over, a chosen pool can't be told from the next person. Other requests have a pool only if it was chosen. */
function withChosenPool(assignment: Assignment): Assignment {
  const { search } = assignment;
  const isChosen = search?.cause === 'asked' && search.pool !== undefined && !search.isFallback;
  return isChosen ? { ...assignment, search: { ...search, isPoolChosen: true } } : assignment;
}

/** What was being paged goes on. Other on-call work gets its state at the router's next read, which wakes no one. */
function withUrgentState(assignment: Assignment): Assignment {
  if (assignment.urgent !== undefined || !wasPaged(assignment)) return assignment;
  return { ...assignment, urgent: { state: 'unanswered' } };
}

function wasPaged({ routing, search }: Assignment): boolean {
  if (routing?.isOnCall !== true || search === undefined || search.cause === 'unattended') return false;
  if (search.paging !== undefined) return true;
  const restsInOtherPool = search.phase.type === 'waiting' && search.pool !== undefined;
  return search.cause !== 'hand-over' && search.to === undefined && !restsInOtherPool;
}

/** A release through Baton always came with a write. A search takes back only what was done in Jira. */
function withPlaceOfRelease(assignment: Assignment): Assignment {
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
function withTargets(assignment: Assignment): Assignment {
  const { targets, asks } = assignment;
  if (targets !== undefined || asks.length === 0) return assignment;
  return { ...assignment, targets: [...new Set(asks.map(({ to }) => to))] };
}

/** `unstarted` came with the status ID. Work that no one has can't have started, whatever its status says. */
function withUnstarted(assignment: Assignment): Assignment {
  const { item, holder, unstarted = {} } = assignment;
  const isPastToDo = item.progress !== 'to-do' && item.progress !== 'closed';
  const lacksMark = item.status === undefined && isPastToDo && (holder ?? item.assignee) === undefined;
  return lacksMark ? { ...assignment, unstarted } : assignment;
}
