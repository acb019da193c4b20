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
  { since: requestedSince, ...scope }: Scope,
  limits = LIMITS,
): Promise<Pick<StepTimesView, 'definitions' | 'since' | 'cut'>> {
  const scan = (filter: Pick<ListFilter, 'stages' | 'from'>) =>
    createScan(store, { ...scope, ...filter, order: 'newest' }, limits).next(limits.approvals);
  const [open, closed] = await Promise.all([
    scan({ stages: STATE_STAGES.open }),
    scan({ stages: STATE_STAGES.closed, from: requestedSince }),
  ]);
  // The index can list an approval that has just closed as open too.
  const found = [
    ...new Map([...open.approvals, ...closed.approvals].map((approval) => [approval.id, approval])).values(),
  ];
  const { shown, isComplete } = await visibility.findVisibleRefs(found.map(listedSubject));
  const isShown = ({ subject }: Approval) => shown.has(subjectRef(subject));

  // If there are too many closed approvals, the period is shortened to begin when the oldest visible one closed.
  // Its figures are then complete, because no step is decided after its approval closes.
  const oldestShown = closed.isEnd ? undefined : closed.approvals.findLast(isShown);
  const isShortened = oldestShown !== undefined;
  const since = isShortened ? listedAt(oldestShown) : requestedSince;
  const report = { definitions: stepTimesOf(found.filter(isShown), since), since };

  const coversPeriod = isComplete && open.isEnd && (closed.isEnd || isShortened);
  if (!coversPeriod) return { ...report, cut: 'some' };
  return { ...report, cut: isShortened ? 'period' : undefined };
}
