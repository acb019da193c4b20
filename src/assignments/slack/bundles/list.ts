import type { Ports } from '../../../base/ports';
import { lazilyFor } from '../../../base/shared/lazily';
import { inChunks, inParallel } from '../../../base/shared/parallel';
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

const LISTED = 20;
const MAX_CONCURRENT = 4;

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
  const rounds = new Map(shown.slice(0, LISTED).map((each) => [each.id, each.round]));
  const members = await createAssignmentQueries(deps.store).loadMany([...rounds.keys()]);
  const items = members.map((each) => {
    // An ask may have ended because its reader lost access, so an earlier check no longer counts.
    const hasEnded = stageOf(each.state, rounds.get(each.id) ?? 0) === 'ended';
    return { subject: subjectOf(each.state), text: JSON.stringify([id, each.state.item.security, hasEnded]) };
  });
  const accessTo = lazilyFor((subject: Subject) => deps.access.fetchAccess(subject, state.to));
  const isVisible = await createPolledAccess(deps)(state.to, items, (subjects) =>
    inParallel(MAX_CONCURRENT, subjects, async (subject) => (await accessTo(subject)) === 'yes'),
  );
  return inParallel(MAX_CONCURRENT, [...members.entries()], async ([index, { state: each }]) =>
    assignmentView(each, use === 'update' && isVisible[index] ? 'yes' : await accessTo(subjectOf(each))),
  );
}

/** Loads a bundle's current members in order, until it has enough active asks to fill the message. */
export async function loadUntilListIsFull(
  store: BundleListDeps['store'],
  state: Bundle,
): Promise<readonly StoredAssignment[]> {
  const loaded: StoredAssignment[] = [];
  let activeCount = 0;
  for (const page of inChunks(LISTED, currentMembers(state))) {
    const rounds = new Map(page.map(({ id, round }) => [id, round]));
    const found = await createAssignmentQueries(store).loadMany([...rounds.keys()]);
    loaded.push(...found);
    activeCount += found.filter((each) => stageOf(each.state, rounds.get(each.id) ?? 0) !== 'ended').length;
    if (activeCount >= LISTED) break;
  }
  return loaded;
}
