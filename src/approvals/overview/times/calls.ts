import * as z from 'zod/mini';
import { type Answer, answered } from '../../../base/shared/answer';
import { DAY_MS } from '../../../base/shared/durations';
import { call } from '../../../features/call';
import { locationOf } from '../../core/owning-space';
import { LISTS_PASS } from '../../events/backfill/passes';
import type { ApprovalServices } from '../../services';
import { definitionId } from '../../views/inputs';
import { spaceInput } from '../all/inputs';
import { createViewerSpaces, toListedSpace } from '../search/spaces';
import { createVisibility } from '../search/visibility';
import type { StepTimesView } from './contract';
import { reportTimes } from './report';

/** The median of a few approvals isn't meaningful, so the report may read more subjects than a count does. */
const POINTS_FOR_READS = 400;
const MAX_DAYS = 365;
const DAYS = `must be from 1 to ${MAX_DAYS} days`;

const timesInput = z.object({
  space: z.optional(spaceInput),
  definitionId: z.optional(definitionId),
  days: z._default(z.int().check(z.gte(1, DAYS), z.lte(MAX_DAYS, DAYS)), 30),
});

/** The call for "Where time goes", in Jira and in Confluence. */
export function createTimesCalls(deps: ApprovalServices) {
  const { clock, store, backfill } = deps;

  return {
    'all/times': call({
      access: 'user',
      input: timesInput,
      async run({ days, ...scope }, viewer): Promise<Answer<StepTimesView>> {
        const since = clock.now() - days * DAY_MS;
        // Read this first, so that the results don't look complete if the backfill ends during the scan.
        const percent = await backfill.resumeAndGetPercent(LISTS_PASS);
        const spaces = createViewerSpaces(deps, viewer);
        const space = scope.space && (await spaces.find(scope.space));
        // Even a truncated report would reveal that a hidden space has approvals.
        if (scope.space !== undefined && space === undefined)
          return answered({ definitions: [], since, unchecked: spaces.unchecked() });

        const visibility = createVisibility(deps, viewer, { spaces, space, pointsForReads: POINTS_FOR_READS });
        return answered({
          ...(await reportTimes({ store, visibility }, { ...scope, space: space && locationOf(space), since })),
          space: space && toListedSpace(space),
          unchecked: spaces.unchecked(),
          backfill: percent === undefined ? undefined : { percent },
        });
      },
    }),
  };
}
