import * as z from 'zod/mini';
import { isJustSeen } from '../../delivery/hide-subject';
import type { Ports } from '../../ports';
import { inParallel } from '../../shared/parallel';
import type { SubjectAccess } from '../../subjects/access';
import type { Assignment } from '../assignment-schema';
import { assignmentId, isAsShown, isUnwritten, subjectOf } from '../core/assignment';
import { createAssignmentQueries } from '../store';
import { currentMembers, isForLead, type StoredBundle, stageOf } from './bundles';

export type Deps = Pick<Ports, 'store' | 'clock'> & { access: Pick<SubjectAccess, 'accessOf'> };

export const LISTED = 20;
const AT_ONCE = 4;
const KEPT_SECONDS = 86_400;

/** Ids of the listed work items that Jira shows to the reader. */
const seen = z.object({ visible: z.array(z.string()) });

/**
 * The first members of a bundle that its reader may see. As with a single message, Jira is asked for a new message, and
 * an update keeps the answer if that was yes and the work item has no security level.
 */
export async function listedIn(
  { store, clock, access }: Deps,
  { id, state }: StoredBundle,
  isNew = false,
): Promise<readonly Assignment[]> {
  const key = `bundle-access:${id}`;
  const rounds = new Map(
    currentMembers(state)
      .slice(0, LISTED)
      .map((each) => [each.id, each.round]),
  );
  const [stored, values] = await Promise.all([
    createAssignmentQueries(store).byIds([...rounds.keys()]),
    store.getMany([{ key }]),
  ]);
  const members = stored.map((each) => each.state);
  const known = seen.safeParse(values.get(key)).data?.visible;
  // The router checks the people to whom it gives work, but not the lead.
  const wasChecked = known === undefined && !isForLead(state) && clock.now() - state.at < KEPT_SECONDS * 1_000;

  function isKnown(each: Assignment): boolean {
    // It may have ended because its reader lost access.
    if (stageOf(each, rounds.get(assignmentId(each.item.id)) ?? 0) === 'ended') return false;
    // A person who was chosen by name is checked only when the assignee is written.
    if (each.holder?.how === 'chosen' && isUnwritten(each)) return false;
    if (wasChecked && isJustSeen(state.at, clock.now())) return true;
    return !isNew && isAsShown(each) && (wasChecked || known?.includes(each.item.id) === true);
  }

  const unknown = members.filter((each) => !isKnown(each));
  if (unknown.length === 0) return members;
  const answers = await inParallel(AT_ONCE, unknown, (each) => access.accessOf(subjectOf(each), state.to));
  const hidden = unknown.filter((_, index) => answers[index] !== 'yes');
  const visible = members.filter((each) => !hidden.includes(each));
  await store.setMany([{ key, value: { visible: visible.map(({ item }) => item.id) } }], KEPT_SECONDS);
  return visible;
}
