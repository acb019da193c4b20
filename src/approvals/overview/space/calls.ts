import * as z from 'zod/mini';
import type { Product } from '../../../base/ports';
import { type Answer, answered, type RefusedAnswer, refused } from '../../../base/shared/answer';
import { STALE_CURSOR } from '../../../base/shared/known-states';
import { EXPORT_WAITS } from '../../../base/shared/pause';
import { err, ok, type Result } from '../../../base/shared/result';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import type { ConfluenceSpace } from '../../../clients/atlassian/confluence/lists';
import { call } from '../../../features/call';
import type { Viewer } from '../../../site/subjects/viewer';
import type { Definition } from '../../core/definition';
import { DIRECT, DIRECT_NAME } from '../../core/direct';
import { LISTS_PASS } from '../../events/backfill/passes';
import type { ApprovalServices } from '../../services';
import { asksText, dueText } from '../../views/words';
import { createCatchUp } from '../search/catch-up';
import { createCursors } from '../search/cursors';
import { createVisibility } from '../search/visibility';
import type { BackfillView, FirstStepView, OtherPages, SpaceOverview, SpaceRows } from './contract';
import { countRows } from './counts';
import { filterShape, searchText, toRowFilter } from './filter';
import { createOtherPages } from './other-pages';
import { createSpaceRowSearch } from './rows';

const PAGE_SIZE = 25;
/** Leaves room in one query of 100 rows for a few hidden pages. */
const EXPORT_SIZE = 90;

const cursor = z.optional(z.string().check(z.maxLength(8_000)));
const rowsInput = z.object({
  ...filterShape,
  cursor,
  /** The summary doesn't depend on the filters, so a page needs it only once. */
  withSummary: z.optional(z.boolean()),
  isExport: z.optional(z.boolean()),
});
const othersInput = z.object({ search: searchText, cursor });

const NO_SPACE = 'Open Approvals from the sidebar of a Confluence space.';
const HIDDEN_SPACE = 'You can’t open this space. Ask one of its admins for access.';

/**
 * Stands in for `createViewerSpaces`. This page shows one Confluence space, so a refusal by Confluence fails the call
 * instead of leaving out rows, and no Jira space matters.
 */
const FAIL_IF_DENIED = {
  unlessDenied: <T>(_product: Product, request: Promise<T>) => request,
  mayBrowse: async () => false,
};

const locationOf = ({ id, key }: ConfluenceSpace) => ({ kind: 'page', container: key, containerId: id }) as const;

function firstStepOf({ steps, terms }: Definition): FirstStepView | undefined {
  const [first] = steps;
  if (first === undefined || steps.some((step) => kindOf(step.asks).isChosen)) return undefined;
  const asks = asksText(first.asks);
  return {
    asks,
    description: `Asks ${asks}${steps.length > 1 ? ' in the first step' : ''}.${dueText(first, terms.calendar)}`,
    people: first.asks.type === 'user' ? first.asks.people : [],
  };
}

/** The progress of the backfill, which adds the approvals that the lists lack. Undefined once it is done. */
export async function loadBackfillView(backfill: ApprovalServices['backfill']): Promise<BackfillView | undefined> {
  const percent = await backfill.resumeAndGetPercent(LISTS_PASS);
  return percent === undefined ? undefined : { percent };
}

/** The calls for a Confluence space's Approvals page. None of them calls Jira as the viewer. */
export function createSpaceCalls(services: ApprovalServices) {
  const { clock, confluence, definitions, backfill, quota } = services;
  const cursors = createCursors(services);
  const depsOfCall = () => ({ ...services, catchUp: createCatchUp(services) });

  async function fetchSpace({ space }: Viewer): Promise<Result<ConfluenceSpace, RefusedAnswer>> {
    if (space === undefined) return err(refused(NO_SPACE));
    const found = await confluence.fetchSpaceAsUser(space.id);
    return found === undefined ? err(refused(HIDDEN_SPACE)) : ok(found);
  }

  async function buildSummary(space: ConfluenceSpace, counting: ReturnType<typeof countRows>): Promise<SpaceOverview> {
    const [counted, offer] = await Promise.all([counting, definitions.listOffered(locationOf(space))]);
    const offered = offer.definitions.map((definition) => ({
      id: definition.id,
      name: definition.name,
      firstStep: firstStepOf(definition),
    }));
    return {
      space,
      ...counted,
      definitions: [...(offer.allowsDirect ? [{ id: DIRECT, name: DIRECT_NAME }] : []), ...offered],
    };
  }

  /** An export is refused while REST points are low. */
  async function fetchSpaceToList(viewer: Viewer, isExport = false): ReturnType<typeof fetchSpace> {
    const reasonToWait = isExport ? await quota.admitBulk({ isWatched: true }) : undefined;
    return reasonToWait === undefined ? fetchSpace(viewer) : err(refused(EXPORT_WAITS));
  }

  return {
    'space/approvals': call({
      access: 'user',
      input: rowsInput,
      async run(input, viewer): Promise<Answer<SpaceRows>> {
        const space = await fetchSpaceToList(viewer, input.isExport);
        if (!space.ok) return space.error;
        const after = input.cursor === undefined ? undefined : await cursors.open(input.cursor);
        if (input.cursor !== undefined && after === undefined) return refused(STALE_CURSOR);

        // Read this first, so that the results don't look complete if the backfill ends during the search.
        const backfillView = await loadBackfillView(backfill);
        const knownSpace = { ...space.value, product: 'confluence' } as const;
        const deps = {
          ...depsOfCall(),
          visibility: createVisibility(services, viewer, { spaces: FAIL_IF_DENIED, space: knownSpace }),
        };
        const location = locationOf(space.value);
        const { find, freshApprovals } = createSpaceRowSearch(deps, location);
        const page = await find(toRowFilter(input, clock.now()), input.isExport ? EXPORT_SIZE : PAGE_SIZE, after);
        return answered({
          rows: page.found,
          cursor: page.after && (await cursors.seal(page.after)),
          isCut: page.isCut,
          summary: input.withSummary
            ? await buildSummary(space.value, countRows(deps, location, freshApprovals()))
            : undefined,
          backfill: backfillView,
        });
      },
    }),

    'space/other-pages': call({
      access: 'user',
      input: othersInput,
      async run(input, viewer): Promise<Answer<OtherPages>> {
        const space = await fetchSpace(viewer);
        return space.ok ? answered(await createOtherPages(depsOfCall(), space.value)(input)) : space.error;
      },
    }),

    /** Reveals nothing about any approval, so it can be polled without spending REST points. */
    'space/backfill': call({
      access: 'user',
      run: async (): Promise<Answer<BackfillView | null>> => answered((await loadBackfillView(backfill)) ?? null),
    }),
  };
}
