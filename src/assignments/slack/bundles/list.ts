import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { inChunks, inParallel } from '../../../base/shared/parallel';
import { isAccessFresh } from '../../../messaging/delivery/hiding/hide-subject';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import type { View } from '../../../site/subjects/core/view';
import { assignmentId, canSkipAccessCheck, isUnwritten, subjectOf } from '../../core/assignment';
import { assignmentView } from '../../core/view';
import type { Assignment } from '../../schema/assignment-schema';
import { createAssignmentQueries, type StoredAssignment } from '../../store/store';
import { type Bundle, currentMembers, isForLead, type Member, membersAt, type StoredBundle, stageOf } from './bundles';

export type BundleListDeps = Pick<Ports, 'store' | 'clock'> & { access: Pick<SubjectAccess, 'accessOf'> };

const LISTED = 20;
const MAX_CONCURRENT = 4;
const KEPT_SECONDS = 86_400;

/** Ids of the listed work items that the reader can see in Jira. */
const seen = z.object({ visible: z.array(z.string()) });

/**
 * Returns the first members of a bundle, as its reader may see them. Access is checked in Jira for a new message and
 * for a form. An update reuses an earlier positive result, unless the work item has a security level.
 */
export async function listedIn(
  { store, clock, access }: BundleListDeps,
  { id, state }: StoredBundle,
  use: 'new' | 'update' | 'form',
  shown: readonly Member[] = currentMembers(state),
): Promise<readonly View<Assignment>[]> {
  const key = `bundle-access:${id}`;
  const rounds = new Map(shown.slice(0, LISTED).map((each) => [each.id, each.round]));
  const [stored, values] = await Promise.all([
    createAssignmentQueries(store).byIds([...rounds.keys()]),
    store.getMany([{ key }]),
  ]);
  const members = stored.map((each) => each.state);
  const known = seen.safeParse(values.get(key)).data?.visible;
  // The router checks access for the people it assigns work to, but not for the lead, a longtime holder, or a repeat.
  const wasChecked =
    known === undefined &&
    !isForLead(state) &&
    state.kind !== 'misplaced' &&
    state.kind !== 'relieved' &&
    !members.some(({ asks }) => asks.some((ask) => ask.bundle === id && ask.isPage)) &&
    clock.now() - state.at < KEPT_SECONDS * 1_000;
  // An ask may have ended because its reader lost access, so members that move up into the list after that are checked.
  const trusted = membersAt(state, 'ended').length === 0 ? state.members : state.members.slice(0, LISTED);

  function isKnown(each: Assignment): boolean {
    // Check again, because the ask may have ended when its reader lost access.
    if (stageOf(each, rounds.get(assignmentId(each.item.id)) ?? 0) === 'ended') return false;
    // If a person was chosen by name, their access isn't checked until the assignee is written.
    if (each.holder?.how === 'chosen' && isUnwritten(each)) return false;
    const isTrusted = wasChecked && trusted.some(([item]) => item === each.item.id);
    if (isTrusted && !each.isRenamed && isAccessFresh(state.at, clock.now())) return true;
    return use === 'update' && canSkipAccessCheck(each) && (isTrusted || known?.includes(each.item.id) === true);
  }

  const unknown = members.filter((each) => use === 'form' || each.isAccessUnknown || !isKnown(each));
  const views = await inParallel(MAX_CONCURRENT, members, async (each) =>
    assignmentView(each, unknown.includes(each) ? await access.accessOf(subjectOf(each), state.to) : 'yes'),
  );
  const visible = views.filter((each) => each.access === 'yes').map(({ item }) => item.id);
  if (unknown.length > 0) await store.setMany([{ key, value: { visible } }], KEPT_SECONDS);
  return views;
}

/** Loads a bundle's current members in order, until it has enough active asks to fill the message. */
export async function loadUntilListIsFull(
  store: BundleListDeps['store'],
  state: Bundle,
): Promise<readonly StoredAssignment[]> {
  const loaded: StoredAssignment[] = [];
  let standing = 0;
  for (const page of inChunks(LISTED, currentMembers(state))) {
    const rounds = new Map(page.map(({ id, round }) => [id, round]));
    const found = await createAssignmentQueries(store).byIds([...rounds.keys()]);
    loaded.push(...found);
    standing += found.filter((each) => stageOf(each.state, rounds.get(each.id) ?? 0) !== 'ended').length;
    if (standing >= LISTED) break;
  }
  return loaded;
}
