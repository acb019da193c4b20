import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused } from '../../base/shared/answer';
import { RUN_LIMITS } from '../../base/shared/size';
import { loadWallClock } from '../../base/time/wall-clock';
import { call, requestId } from '../../features/call';
import type { Viewer } from '../../site/subjects/viewer';
import type { OwningSpace } from '../core/owning-space';
import type { ExistingPreview, ExistingProgress } from '../existing/contract';
import { previewPages } from '../existing/pages';
import { runProgressOf } from '../existing/progress';
import { createSpaceRun, loadUsableDefinition, type RunObstacle } from '../existing/runs';
import { isSameRun, isUnderWay } from '../existing/stored-run';
import { refusalText } from '../notify/words/refusals';
import type { ApprovalServices } from '../services';
import { definitionId, pageId } from '../views/inputs';
import { createSpaceAdminGuard } from './space-admin';

const PER_DAY = `must be a whole number from 1 to ${RUN_LIMITS.perDay}`;

const previewInput = z.object({ definitionId, cursor: z.optional(z.string().check(z.maxLength(8_000))) });
const startInput = z.object({
  definitionId,
  ids: z
    .array(z.nonoptional(pageId))
    .check(z.minLength(1, 'must name a page'), z.maxLength(RUN_LIMITS.pages, 'must have at most 2,000 pages')),
  perDay: z.int(PER_DAY).check(z.gte(1, PER_DAY), z.lte(RUN_LIMITS.perDay, PER_DAY)),
  timeZone: z.optional(z.string().check(z.maxLength(100))),
  requestId: z.optional(requestId),
});

const ONLY_PAGES = refused('Open Approvals from the sidebar of a Confluence space.');
const UNDER_WAY = refused('Baton is already starting approvals in this space. Wait until it’s done, or select Stop.');

const UNAVAILABLE = refused('This definition isn’t available in this space. Choose another.', 'definitionId');
const REFUSALS: Record<RunObstacle, RefusedAnswer> = {
  'space-archived': refused('This space is archived. Restore it to start approvals.'),
  'definition-archived': UNAVAILABLE,
  'out-of-scope': UNAVAILABLE,
  'needs-requester': refused(
    'This definition needs a requester to choose its approvers. Choose another.',
    'definitionId',
  ),
};

/** The calls with which a Confluence space's admin starts approvals on its existing pages. */
export function createExistingPageCalls(services: ApprovalServices) {
  const guard = createSpaceAdminGuard(services);
  const forAdmins: typeof guard = (run) => async (input, viewer: Viewer) =>
    viewer.product === 'confluence' ? guard(run)(input, viewer) : ONLY_PAGES;

  /**
   * The progress of the space's latest run, which starts some approvals each weekday. A run that can't go on, for
   * example because its definition was archived, is stopped here, so that the admin sees that at once.
   */
  async function refreshProgress(space: OwningSpace): Promise<ExistingProgress | null> {
    const { load, checkOrStop } = createSpaceRun(services, space.id);
    const run = await load();
    if (run === undefined) return null;
    const isJustStopped = isUnderWay(run) && (await checkOrStop(run, space)) === undefined;
    const current = isJustStopped ? await load() : run;
    return current === undefined ? null : runProgressOf(current);
  }

  return {
    'existing/preview': call({
      access: 'user',
      input: previewInput,
      run: forAdmins(async (input, { accountId, admin: { space } }): Promise<Answer<ExistingPreview>> => {
        const definition = await loadUsableDefinition(services, input.definitionId, space);
        if (!definition.ok) return REFUSALS[definition.error];
        return answered(await previewPages(services, definition.value, space, accountId, input.cursor));
      }),
    }),

    'existing/start': call({
      access: 'user',
      input: startInput,
      limits: { ids: RUN_LIMITS.pages },
      run: forAdmins(async (input, { accountId: by, admin: { space } }): Promise<Answer<ExistingProgress>> => {
        const { ids, timeZone = 'UTC', ...terms } = input;
        if (!(await loadWallClock()).isTimeZone(timeZone))
          return refused('Baton doesn’t know this time zone.', 'timeZone');
        if (!(await services.isLicensed())) return refused(refusalText('not-licensed', 'this page'));
        const definition = await loadUsableDefinition(services, input.definitionId, space);
        if (!definition.ok) return REFUSALS[definition.error];
        const { start, load } = createSpaceRun(services, space.id);
        const wanted = { ...terms, by, timeZone, left: [...new Set(ids)] };
        const isBusy = (await refreshProgress(space))?.state === 'running';
        const run = (isBusy ? undefined : await start(wanted)) ?? (await load());
        return run !== undefined && isSameRun(run, wanted) ? answered(runProgressOf(run)) : UNDER_WAY;
      }),
    }),

    'existing/progress': call({
      access: 'user',
      run: forAdmins(async (_input, { admin: { space } }) => answered(await refreshProgress(space))),
    }),

    'existing/stop': call({
      access: 'user',
      run: forAdmins(async (_input, { accountId, admin: { space } }) => {
        const { load, stop } = createSpaceRun(services, space.id);
        const run = await load();
        if (run !== undefined) await stop(run, accountId);
        return answered(await refreshProgress(space));
      }),
    }),
  };
}
