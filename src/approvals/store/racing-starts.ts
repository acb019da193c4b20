import type { Clock, Wait } from '../../base/ports';
import type { ApprovalId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Approval } from '../core/model';
import type { ApprovalQueries } from './store';
import type { SubjectIndex } from './subject-index';

/**
 * A rule must not approve while another request is open, even one that is starting in the same moment. Every start lists
 * its ID in the subject's entry before it stores its record, so of two starts, the later one finds the earlier ID.
 */

type Deps = {
  clock: Clock;
  wait: Wait;
  subjectIndex: Pick<SubjectIndex, 'load'>;
  queries: Pick<ApprovalQueries, 'loadMany'>;
};

const WAITS_MS = [200, 400, 800];
/** A start that hasn't stored its record by then has crashed. */
const LONGEST_START_MS = MINUTE_MS;

/** The subject's approvals, once `id` is listed. Undefined if a start that was listed before it may still be under way. */
export async function loadAfterEarlierStarts(
  deps: Deps,
  subject: SubjectKey,
  id: ApprovalId,
  waitsMs: readonly number[] = WAITS_MS,
): Promise<readonly Approval[] | undefined> {
  const { approvals: ids } = await deps.subjectIndex.load(subject);
  const onSubject = (await deps.queries.loadMany(ids)).map(({ state }) => state);
  const earlier = ids.slice(0, ids.indexOf(id)).map((listed) => onSubject.find((other) => other.id === listed));
  const lastOldIndex = earlier.findLastIndex((other) => other && other.startedAt < deps.clock.now() - LONGEST_START_MS);
  if (!earlier.slice(lastOldIndex + 1).includes(undefined)) return onSubject;

  const [waitMs, ...laterWaitsMs] = waitsMs;
  if (waitMs === undefined) return undefined;
  await deps.wait(waitMs);
  return loadAfterEarlierStarts(deps, subject, id, laterWaitsMs);
}
