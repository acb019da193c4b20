import type { Store } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { subjectRef } from '../../../site/subjects/core/model';
import { stepTimesOf } from '../../core/deadlines/step-times';
import type { Approval } from '../../core/model';
import { listedAt, listedSubject } from '../../core/verdict/listing';
import { type ListFilter, STATE_STAGES } from '../search/filter';
import { createScan } from '../search/scan';
import type { ViewerVisibility } from '../search/visibility';
import type { StepTimesView } from './contract';

type Deps = { store: Pick<Store, 'query'>; visibility: Pick<ViewerVisibility, 'findVisibleRefs'> };
type Scope = Pick<ListFilter, 'space' | 'definitionId'> & { readonly since: Instant };
type Limits = { readonly approvals: number; readonly maxQueries: number };

/** Applies separately to open and closed approvals. Together, the two scans read about 5 MB from the store. */
const LIMITS: Limits = { approvals: 1_000, maxQueries: 15 };

/** Times the steps of the approvals that the viewer can open. Open approvals count too, with their earlier steps. */
export async function reportTimes(
  { store, visibility }: Deps,
  { since: wanted, ...scope }: Scope,
  limits = LIMITS,
): Promise<Pick<StepTimesView, 'definitions' | 'since' | 'cut'>> {
  const scan = (filter: Pick<ListFilter, 'stages' | 'from'>) =>
    createScan(store, { ...scope, ...filter, order: 'newest' }, limits).next(limits.approvals);
  const [open, closed] = await Promise.all([
    scan({ stages: STATE_STAGES.open }),
    scan({ stages: STATE_STAGES.closed, from: wanted }),
  ]);
  // The index can list an approval that has just closed as open too.
  const found = [...new Map([...open.approvals, ...closed.approvals].map((each) => [each.id, each])).values()];
  const { shown, isComplete } = await visibility.findVisibleRefs(found.map(listedSubject));
  const isShown = ({ subject }: Approval) => shown.has(subjectRef(subject));

  // No step is decided after its approval closes, so the data is complete back to the last closing time that was read.
  // That time must come from an approval that the viewer can see.
  const oldest = closed.isEnd ? undefined : closed.approvals.findLast(isShown);
  const since = oldest === undefined ? wanted : listedAt(oldest);
  const lacksSome = !isComplete || !open.isEnd || (!closed.isEnd && oldest === undefined);
  return {
    definitions: stepTimesOf(found.filter(isShown), since),
    since,
    cut: lacksSome ? 'some' : oldest && 'period',
  };
}
