import { type Answer, answered, refused } from '../../../base/shared/answer';
import { isExternal, toAccountId, toPersonId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { StaleCursorError } from '../../../base/shared/errors';
import { STALE_CURSOR } from '../../../base/shared/known-states';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import { EXPORT_WAITS } from '../../../base/shared/pause';
import { call } from '../../../features/call';
import type { ViewerNames } from '../../../site/subjects/access/viewer-names';
import type { Viewer } from '../../../site/subjects/viewer';
import { DIRECT, DIRECT_NAME } from '../../core/direct';
import { MAX_REASON_CHARS } from '../../core/model';
import { locationOf } from '../../core/owning-space';
import { spaceRef } from '../../core/verdict/listing';
import type { ApprovalServices } from '../../services';
import { refusedText } from '../../views/words';
import { createCatchUp } from '../search/catch-up';
import { createCursors } from '../search/cursors';
import { createViewerSpaces, toListedSpace } from '../search/spaces';
import { createVisibility } from '../search/visibility';
import { loadBackfillView } from '../space/calls';
import { createBulkActions } from './bulk';
import type { ApprovalList, ApprovalRow, BulkResult, DefinitionOption, ListedSpace } from './contract';
import { countListed, countsOf } from './counts';
import { loadFirstRequesters, toRowEvidence } from './evidence';
import {
  type ListInput,
  listInput,
  reassignInput,
  refusalOfList,
  remindInput,
  rightsInput,
  spacesInput,
  toListFilter,
} from './inputs';
import { toApprovalRow, toHiddenRow } from './row-view';
import { createSiteRowSearch } from './rows';

type Deps = ApprovalServices & { names: ViewerNames };

const PAGE_SIZE = 25;
/** Leaves room for a few hidden subjects in one read of 100. */
const EXPORT_SIZE = 95;
/** Each call checks the viewer's spaces anew, so a long export makes few calls. */
const LONG_EXPORT_SIZE = 475;

const LONG_REASON = `Shorten the reason to ${MAX_REASON_CHARS} characters.`;

function listOfHiddenSpace({ withCounts, cursor }: ListInput, unchecked: ApprovalList['unchecked']): ApprovalList {
  // If the viewer has lost the space since the last page, an empty page would pass for the end of the list.
  if (cursor !== undefined && unchecked.length === 0) throw new StaleCursorError();
  const counts = withCounts ? countsOf(() => ({ value: 0, isCut: false })) : undefined;
  return { rows: [], isCut: false, counts, names: {}, mayReplace: false, unchecked };
}

/**
 * How many rows a call returns, and how it checks the viewer's access. `read` fetches each subject, with its current
 * title. `confirm` proves access with a few searches, which is far cheaper, but keeps the stored titles. An export uses
 * it from its second call on, unless its filter needs the current titles.
 */
function pagingOf({ isExport, cursor, search, isThorough }: ListInput): { size: number; check: 'read' | 'confirm' } {
  if (!isExport) return { size: PAGE_SIZE, check: 'read' };
  const readsSubjects = cursor === undefined || search || isThorough;
  if (readsSubjects) return { size: EXPORT_SIZE, check: 'read' };
  return { size: LONG_EXPORT_SIZE, check: 'confirm' };
}

const exportsPeriod = ({ isExport, state, from, to }: ListInput): boolean =>
  isExport === true && (state === 'all' || from !== undefined || to !== undefined);

/** The calls for All approvals, in Jira and in Confluence. */
export function createListCalls(deps: Deps) {
  const { clock, store, jira, profiles, definitions, backfill, quota } = deps;
  const cursors = createCursors(deps);

  async function list(input: ListInput, viewer: Viewer, after?: string): Promise<ApprovalList> {
    // Read this first, so that the results don't look complete if the backfill ends during the search.
    const backfillView = await loadBackfillView(backfill);
    const spaces = createViewerSpaces(deps, viewer);
    const space = input.space && (await spaces.find(input.space));
    // Even a truncated search would reveal that a hidden space has approvals.
    if (input.space !== undefined && space === undefined) return listOfHiddenSpace(input, spaces.unchecked());

    const location = space && locationOf(space);
    const visibility = createVisibility(deps, viewer, { spaces, space });
    const filter = toListFilter({ ...input, space: location }, clock.now());
    const { size, check } = pagingOf(input);
    const withHidden = await mayListHidden(input, viewer);
    const search = createSiteRowSearch(
      { ...deps, spaces, visibility: { ...visibility, read: visibility[check] }, catchUp: createCatchUp(deps) },
      { withHidden, withoutGaps: exportsPeriod(input) },
    );
    const page = await search.find(filter, size, after);
    const hidden = page.found.filter(({ subject }) => subject.isHidden);
    const visible = page.found.filter(({ subject }) => !subject.isHidden);
    const requesters = await loadFirstRequesters(
      store,
      visible.map(({ approval }) => approval),
    );
    const rows = visible.flatMap(({ approval, subject }) => {
      const row = toApprovalRow(approval, { subject, viewer: viewer.accountId, at: clock.now() });
      return row === undefined ? [] : [{ ...row, evidence: toRowEvidence(approval, requesters) }];
    });
    const hasDeactivatedPeople = rows.some(({ stuck }) => stuck?.deactivated.length);
    const [counts, names, mayReplace] = await Promise.all([
      input.withCounts ? countListed({ clock, store, visibility }, location, search.freshApprovals()) : undefined,
      loadCachedNames(rows),
      hasDeactivatedPeople && jira.isAdmin(),
    ]);
    return {
      rows,
      hidden: withHidden ? hidden.map(({ approval }) => toHiddenRow(approval)) : undefined,
      cursor: page.after && (await cursors.seal(page.after)),
      isCut: page.isCut,
      counts,
      space: space && toListedSpace(space),
      names,
      mayReplace,
      unchecked: spaces.unchecked(),
      backfill: backfillView,
    };
  }

  /** Baton doesn't call Jira as a viewer who is in Confluence. */
  const mayListHidden = async ({ withHidden }: ListInput, { product }: Viewer): Promise<boolean> =>
    withHidden === true && product !== 'confluence' && (await jira.isAdmin());

  /** An export waits while REST points are low. A full pause is left to `list`, as for any other call. */
  async function mustExportWait(): Promise<boolean> {
    const reasonToWait = await quota.admitBulk({ isWatched: true });
    return reasonToWait !== undefined && (await quota.pausedUntil()) === undefined;
  }

  /** Returns only cached names. The browser looks up the others, which costs Baton no REST points. */
  async function loadCachedNames(rows: readonly ApprovalRow[]): Promise<ApprovalList['names']> {
    const people = rows.flatMap(({ requester, open, closed }) => [
      requester,
      ...(open?.waitingFor ?? closed?.by ?? []),
    ]);
    const accounts = [...new Set(people)].filter((id) => !isExternal(toPersonId(id))).map(toAccountId);
    return Object.fromEntries((await profiles.loadCached(accounts)).map(({ accountId, name }) => [accountId, name]));
  }

  /** Definition names are visible site-wide. */
  async function listDefinitionOptions(): Promise<readonly DefinitionOption[]> {
    const [active, archived] = await Promise.all([definitions.list(), definitions.list('archived')]);
    return [
      ...[{ id: DIRECT, name: DIRECT_NAME }, ...active].map(({ id, name }) => ({ id, name, isArchived: false })),
      ...archived.map(({ id, name }) => ({ id, name, isArchived: true })),
    ];
  }

  return {
    'all/approvals': call({
      access: 'user',
      input: listInput,
      async run(input, viewer): Promise<Answer<ApprovalList>> {
        const refusal = refusalOfList(input);
        if (refusal !== undefined) return refusal;
        const after = input.cursor === undefined ? undefined : await cursors.open(input.cursor);
        if (input.cursor !== undefined && after === undefined) return refused(STALE_CURSOR);
        if (input.isExport && (await mustExportWait())) return refused(EXPORT_WAITS);
        return answered(await list(input, viewer, after));
      },
    }),

    'all/spaces': call({
      access: 'user',
      input: spacesInput,
      run: async ({ search = '' }, viewer): Promise<Answer<readonly ListedSpace[]>> =>
        answered(await createViewerSpaces(deps, viewer).search(search.trim())),
    }),

    'all/definitions': call({ access: 'user', run: async () => answered(await listDefinitionOptions()) }),

    /** Returns the given spaces that the viewer administers. Each action checks again. */
    'all/rights': call({
      access: 'user',
      input: rightsInput,
      async run({ spaces }): Promise<Answer<readonly string[]>> {
        const distinct = [...new Map(spaces.map((space) => [spaceRef(space), space]))];
        const refs = await inParallelUpTo(MANY_AT_ONCE, distinct, async ([ref, space]) =>
          (await deps.roles.administers(space)) ? [ref] : [],
        );
        return answered(refs.flat());
      },
    }),

    'all/remind': call({
      access: 'user',
      input: remindInput,
      run: async ({ approvalIds, requestId }, viewer): Promise<Answer<readonly BulkResult[]>> =>
        answered(await createBulkActions(deps, viewer, requestId).remind(approvalIds)),
    }),

    'all/reassign': call({
      access: 'user',
      input: reassignInput,
      async run({ approvals, to, reason, asksFirst, requestId }, viewer): Promise<Answer<readonly BulkResult[]>> {
        if (reason === '') return refused(refusedText('reason-required'), 'reason');
        if (reason.length > MAX_REASON_CHARS) return refused(LONG_REASON, 'reason');
        if (!(await profiles.fetchActiveStatus([to], SKIP_CACHE)).get(to))
          return refused(refusedText('person-inactive'), 'to');
        return answered(
          await createBulkActions(deps, viewer, requestId).reassign(approvals, { to, reason, asksFirst }),
        );
      },
    }),
  };
}
