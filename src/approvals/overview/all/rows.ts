import type { Clock, Store } from '../../../base/ports';
import { isTimeUp } from '../../../base/runtime/time-left';
import type { ApprovalId } from '../../../base/shared/brand';
import type { ViewerNames } from '../../../site/subjects/access/viewer-names';
import type { SubjectKey } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { hasOtherSpace, listedSubject, positionOf, rankedStageOf } from '../../core/verdict/listing';
import type { ApprovalQueries, StoredApproval } from '../../store/store';
import { type CatchUp, isBehind } from '../search/catch-up';
import { type ListFilter, matchesRecord } from '../search/filter';
import type { ViewedSubject } from '../search/readers';
import { confirmListed, type FoundRows, findListed, findListedWithoutGaps, type Hit } from '../search/search';
import type { ViewerSpaces } from '../search/spaces';
import type { ViewerVisibility } from '../search/visibility';

export type ListRowDeps = {
  clock: Clock;
  store: Pick<Store, 'query'>;
  queries: Pick<ApprovalQueries, 'loadListed'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  names: Pick<ViewerNames, 'find'>;
  spaces: Pick<ViewerSpaces, 'unlessDenied'>;
  visibility: Pick<ViewerVisibility, 'read' | 'planPortions'>;
  catchUp: CatchUp;
};

type Options = {
  /** Also finds the approvals of subjects that the viewer can't open. The caller must have checked that they may. */
  readonly withHidden?: boolean;
  readonly withoutGaps?: boolean;
};

/** A hidden subject has only its stored key and title, which the viewer must not get. */
export type FoundSubject = ViewedSubject & { readonly isHidden?: true };

/** A hidden subject costs no REST points, so a search for a viewer with few spaces can skip many. */
const MAX_CHECKED = 500;
/** A search also reads subjects that the viewer can open, only to find that their names don't match. */
const MAX_SEARCHED = 100;
/** Marks a position, so that the next page of a search by current titles is searched in the same way. */
const BY_CURRENT_NAME = 'current:';
const WORK_ITEM_KEY = /^[a-z]\w*-\d+$/i;

/** Finds the rows that the viewer may see. Create one instance per call. */
export function createSiteRowSearch(
  { clock, store, queries, loadApprovals, names, spaces, visibility, catchUp }: ListRowDeps,
  { withHidden, withoutGaps }: Options = {},
) {
  const freshById = new Map<ApprovalId, Approval>();

  async function loadListed(ids: readonly ApprovalId[]): Promise<readonly StoredApproval[]> {
    const stored = await queries.loadListed(ids);
    for (const { state } of stored) freshById.set(state.id, state);
    return stored;
  }
  const deps = { store, queries: { loadListed } };

  /** Returns one page of rows, after the position `after`. */
  async function find(filter: ListFilter, limit: number, after?: string): Promise<FoundRows<Hit<FoundSubject>>> {
    const { text } = filter;
    if (after?.startsWith(BY_CURRENT_NAME))
      return findByCurrentName(filter, limit, after.slice(BY_CURRENT_NAME.length));
    const isNewTextSearch = text !== undefined && after === undefined;
    return isNewTextSearch ? findByText(filter, limit, text) : scan(filter, limit, after);
  }

  /** Tries the cheapest way first: the text as a work item's key, then the stored titles, then the current titles. */
  async function findByText(filter: ListFilter, limit: number, text: string): Promise<FoundRows<Hit<FoundSubject>>> {
    const foundByKey = WORK_ITEM_KEY.test(text) ? await findByKey(filter, text) : [];
    if (foundByKey.length > 0) return { found: foundByKey, isCut: false };

    const page = await scan(filter, limit);
    const hasNoMatch = page.found.length === 0 && !page.isCut;
    const usedStoredNames = filter.trustsNamesOf === undefined;
    return hasNoMatch && usedStoredNames ? findByCurrentName(filter, limit) : page;
  }

  /**
   * Reads each approval's subject as the viewer, and applies any edit or move that Baton has missed. A subject is
   * undefined if it is hidden, or has left the list's space.
   */
  async function readSubjects(
    filter: ListFilter,
    approvals: readonly Approval[],
  ): Promise<readonly (FoundSubject | undefined)[]> {
    const subjects = await visibility.read(approvals.map(listedSubject));
    for (const [index, approval] of approvals.entries()) {
      const subject = subjects[index];
      if (subject !== undefined && hasMissedEvent(approval, subject, filter)) await catchUp(subject);
    }
    if (withHidden) return approvals.map((approval, index) => subjects[index] ?? hiddenSubjectOf(approval));
    return subjects.map((subject) => (subject?.isElsewhere ? undefined : subject));
  }

  /** A complete key finds its work item directly, however far down the list its approvals are. */
  async function findByKey(filter: ListFilter, key: string): Promise<readonly Hit<FoundSubject>[]> {
    const subject = await spaces.unlessDenied('jira', names.find(key));
    const direction = filter.order === 'oldest' ? 1 : -1;
    const approvals = (subject === undefined ? [] : await loadApprovals(subject))
      .map(({ state }) => state)
      .filter((approval) => matchesRecord(filter, approval))
      .sort((left, right) => (positionOf(left) < positionOf(right) ? -direction : direction));
    return confirmListed(deps, { ...filter, text: undefined }, approvals, (batch) => readSubjects(filter, batch));
  }

  function scan(filter: ListFilter, limit: number, after?: string): Promise<FoundRows<Hit<FoundSubject>>> {
    const isSearch = filter.text !== undefined || filter.trustsNamesOf === 'none';
    const findRows = withoutGaps ? findListedWithoutGaps : findListed;
    return findRows(deps, filter, {
      limit,
      after,
      open: (batch) => readSubjects(filter, batch),
      maxChecked: isSearch ? MAX_SEARCHED : MAX_CHECKED,
      pace: { planPortions: (batch) => visibility.planPortions(batch, listedSubject), isTimeUp: () => isTimeUp(clock) },
    });
  }

  /** A page can be renamed without an event, so only its current title proves that it doesn't match. */
  async function findByCurrentName(
    filter: ListFilter,
    limit: number,
    after?: string,
  ): Promise<FoundRows<Hit<FoundSubject>>> {
    const page = await scan({ ...filter, trustsNamesOf: 'none' }, limit, after);
    return { ...page, after: page.after && BY_CURRENT_NAME + page.after };
  }

  /** `freshApprovals` returns the approvals that were read by key, which are newer than any index. */
  return { find, freshApprovals: (): readonly Approval[] => [...freshById.values()] };
}

const hiddenSubjectOf = ({ subject }: Approval): FoundSubject => ({ ...subject, isElsewhere: false, isHidden: true });

function hasMissedEvent(approval: Approval, subject: ViewedSubject, { space }: ListFilter): boolean {
  const { isElsewhere, version = 0 } = subject;
  const hasMoved = hasOtherSpace(listedSubject(approval), subject) || (isElsewhere && space !== undefined);
  if (hasMoved) return true;
  const representsSeries = rankedStageOf(approval) !== undefined;
  return representsSeries && isBehind(approval, { version });
}
