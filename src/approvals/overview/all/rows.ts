import type { Store } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import type { ViewerNames } from '../../../site/subjects/access/viewer-names';
import type { SubjectKey } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { hasOtherSpace, listedSubject, positionOf, rankedStageOf } from '../../core/verdict/listing';
import type { ApprovalQueries, StoredApproval } from '../../store/store';
import { type CatchUp, isBehind } from '../search/catch-up';
import { type ListFilter, matchesRecord } from '../search/filter';
import type { ViewedSubject } from '../search/readers';
import { confirmListed, type FoundRows, findListed, type Hit } from '../search/search';
import type { ViewerSpaces } from '../search/spaces';
import type { ViewerVisibility } from '../search/visibility';

export type ListRowDeps = {
  store: Pick<Store, 'query'>;
  queries: Pick<ApprovalQueries, 'loadMany'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  names: Pick<ViewerNames, 'find'>;
  spaces: Pick<ViewerSpaces, 'ask'>;
  visibility: Pick<ViewerVisibility, 'read'>;
  catchUp: CatchUp;
};

/** A hidden subject costs no REST points, so a search for a viewer with few spaces can skip many. */
const MAX_CHECKED = 500;
/** A search also reads subjects that the viewer can open, only to find that their names don't match. */
const MAX_SEARCHED = 100;
/** The position prefix for a search that reads every title. */
const BY_CURRENT_NAME = 'current:';
const WORK_ITEM_KEY = /^[a-z]\w*-\d+$/i;

/** Finds the rows that the viewer may see. Create one instance per call. */
export function createSiteRowSearch({
  store,
  queries,
  loadApprovals,
  names,
  spaces,
  visibility,
  catchUp,
}: ListRowDeps) {
  const exact = new Map<ApprovalId, Approval>();

  async function loadMany(ids: readonly ApprovalId[]): Promise<readonly StoredApproval[]> {
    const stored = await queries.loadMany(ids);
    for (const { state } of stored) exact.set(state.id, state);
    return stored;
  }
  const deps = { store, queries: { loadMany } };

  const openFor =
    (filter: ListFilter) =>
    async (approvals: readonly Approval[]): Promise<readonly (ViewedSubject | undefined)[]> => {
      const subjects = await visibility.read(approvals.map(listedSubject));
      for (const [index, approval] of approvals.entries()) {
        const subject = subjects[index];
        if (subject !== undefined && hasMissedEvent(approval, subject, filter)) await catchUp(subject);
      }
      return subjects.map((each) => (each?.isElsewhere ? undefined : each));
    };

  /** A complete key finds its work item directly, however far down the list its approvals are. */
  async function findByKey(filter: ListFilter, key: string): Promise<readonly Hit<ViewedSubject>[]> {
    const subject = await spaces.ask('jira', names.find(key));
    const approvals = (subject === undefined ? [] : await loadApprovals(subject))
      .map(({ state }) => state)
      .filter((each) => matchesRecord(filter, each))
      .sort((one, other) => (positionOf(one) < positionOf(other) === (filter.order === 'oldest') ? -1 : 1));
    return confirmListed(deps, { ...filter, text: undefined }, approvals, openFor(filter));
  }

  function scan(filter: ListFilter, limit: number, after?: string): Promise<FoundRows<Hit<ViewedSubject>>> {
    const isSearch = filter.text !== undefined || filter.trustsNamesOf === 'none';
    return findListed(deps, filter, {
      limit,
      after,
      open: openFor(filter),
      maxChecked: isSearch ? MAX_SEARCHED : MAX_CHECKED,
    });
  }

  /** A page can be renamed without an event, so only its current title proves that it doesn't match. */
  async function findByCurrentName(
    filter: ListFilter,
    limit: number,
    after?: string,
  ): Promise<FoundRows<Hit<ViewedSubject>>> {
    const page = await scan({ ...filter, trustsNamesOf: 'none' }, limit, after);
    return { ...page, after: page.after && BY_CURRENT_NAME + page.after };
  }

  async function find(filter: ListFilter, limit: number, after?: string): Promise<FoundRows<Hit<ViewedSubject>>> {
    const { text } = filter;
    if (after?.startsWith(BY_CURRENT_NAME))
      return findByCurrentName(filter, limit, after.slice(BY_CURRENT_NAME.length));
    if (text === undefined || after !== undefined) return scan(filter, limit, after);
    const found = WORK_ITEM_KEY.test(text) ? await findByKey(filter, text) : [];
    if (found.length > 0) return { found, isCut: false };
    const page = await scan(filter, limit);
    const isNoMatch = page.found.length === 0 && !page.isCut && filter.trustsNamesOf === undefined;
    return isNoMatch ? findByCurrentName(filter, limit) : page;
  }

  /** `exact` returns the approvals that were read by key, which are newer than any index. */
  return { find, exact: (): readonly Approval[] => [...exact.values()] };
}

function hasMissedEvent(approval: Approval, subject: ViewedSubject, { space }: ListFilter): boolean {
  const { isElsewhere, version = 0 } = subject;
  const hasMoved = hasOtherSpace(listedSubject(approval), subject) || (isElsewhere && space !== undefined);
  return hasMoved || (rankedStageOf(approval) !== undefined && isBehind(approval, { version }));
}
