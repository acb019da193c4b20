import type { Ports } from '../../../base/ports';
import { lazilyFor } from '../../../base/shared/lazily';
import { inChunks, inParallelUpTo } from '../../../base/shared/parallel';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { createPolledAccess } from '../../../site/subjects/access/polled-access';
import type { Subject } from '../../../site/subjects/core/model';
import type { View } from '../../../site/subjects/core/view';
import { subjectOf } from '../../core/assignment';
import { assignmentView } from '../../core/view';
import type { Assignment } from '../../schema/assignment-schema';
import { createAssignmentQueries, type StoredAssignment } from '../../store/store';
import { type Bundle, currentMembers, type Member, type StoredBundle, stageOf } from './bundles';

export type BundleListDeps = Pick<Ports, 'store' | 'clock'> & { access: Pick<SubjectAccess, 'fetchAccess'> };

const MAX_LISTED = 20;
/** All at once, because a slow Jira leaves no time for several rounds of checks, and the message may be a page. */
const MAX_CONCURRENT = MAX_LISTED;

/**
 * Returns the first members of a bundle, as its reader may see them. Access is checked in Jira for a new message and
 * for a form. Only an update uses the cache.
 */
export async function loadMemberViews(
  deps: BundleListDeps,
  { id, state }: StoredBundle,
  use: 'new' | 'update' | 'form',
  shown: readonly Member[] = currentMembers(state),
): Promise<readonly View<Assignment>[]> {
  const reader = state.to;
  const rounds = new Map(shown.slice(0, MAX_LISTED).map((member) => [member.id, member.round]));
  const members = await createAssignmentQueries(deps.store).loadMany([...rounds.keys()]);

  // Cached access counts only while `text` stays the same. An ask may have ended because its reader lost access.
  const cacheItems = members.map((member) => ({
    subject: subjectOf(member.state),
    text: JSON.stringify([id, member.state.item.security, hasEnded(member, rounds)]),
  }));
  const fetchAccess = lazilyFor((subject: Subject) => deps.access.fetchAccess(subject, reader));
  const checkWithCache = createPolledAccess(deps);
  // This runs for every use, because it also fills the cache for later updates.
  const isVisible = await checkWithCache(reader, cacheItems, (subjects) =>
    inParallelUpTo(MAX_CONCURRENT, subjects, async (subject) => (await fetchAccess(subject)) === 'yes'),
  );

  return inParallelUpTo(MAX_CONCURRENT, [...members.entries()], async ([index, { state: assignment }]) => {
    if (use === 'update' && isVisible[index]) return assignmentView(assignment, 'yes');
    return assignmentView(assignment, await fetchAccess(subjectOf(assignment)));
  });
}

/** Loads a bundle's current members in order, until it has enough active asks to fill the message. */
export async function loadUntilListIsFull(
  store: BundleListDeps['store'],
  state: Bundle,
): Promise<readonly StoredAssignment[]> {
  const loaded: StoredAssignment[] = [];
  let activeCount = 0;
  for (const page of inChunks(MAX_LISTED, currentMembers(state))) {
    const rounds = new Map(page.map(({ id, round }) => [id, round]));
    const found = await createAssignmentQueries(store).loadMany([...rounds.keys()]);
    loaded.push(...found);
    activeCount += found.filter((member) => !hasEnded(member, rounds)).length;
    if (activeCount >= MAX_LISTED) break;
  }
  return loaded;
}

/** `rounds` identifies each assignment's ask in the bundle. */
const hasEnded = ({ id, state }: StoredAssignment, rounds: ReadonlyMap<string, number>): boolean =>
  stageOf(state, rounds.get(id) ?? 0) === 'ended';
