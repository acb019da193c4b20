import { DAY_MS } from '../../../base/shared/durations';
import type { Approval, OpenStep } from '../model';

/** The check comes with a step's daily lookup, so up to a day later. That makes it at least weekly. */
const ACCESS_CHECK_INTERVAL_MS = 6 * DAY_MS;

/**
 * Whether a lookup between these two states has made the regular check of the approvers' access due. While the subject is
 * closed, no one is chased.
 */
export const hasAccessCheckBecomeDue = (before: Approval, after: Approval): boolean =>
  after.subjectClosedAt === undefined &&
  after.steps.some((step, index) => {
    const former = before.steps[index];
    return step.status === 'open' && former?.status === 'open' && intervalsPassed(step) > intervalsPassed(former);
  });

const intervalsPassed = ({ openedAt, staffedAt }: OpenStep): number =>
  Math.floor(Math.max(0, staffedAt - openedAt) / ACCESS_CHECK_INTERVAL_MS);
