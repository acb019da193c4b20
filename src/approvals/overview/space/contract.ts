import type { ClosedState } from '../../../base/shared/text/closed-states';
import type { OpenStage } from '../../core/verdict/listing';
import type { WaitView } from '../../views/contract';

/** The counts above the table, which also filter it. `pages` stands for all rows. */
export type SpaceCount = 'pages' | 'approved' | 'open' | 'outdated' | 'lapsed';

/** `isCut` means that there may be more than `value`. */
export type Count = { value: number; isCut: boolean };

export type SpacePageLink = { id: string; title: string; url: string };

/** A closed approval's state, or the stage of an open one. `returned` means that changes were requested. */
export type RowState = ClosedState | { state: OpenStage | 'returned'; by?: undefined };

/** An open renewal has the state of the approval that it renews. */
export type SpaceRow = RowState & {
  approvalId: string;
  page: SpacePageLink;
  definition: { id: string; name: string };
  /** The page's latest edit, if it came after the version that the approval is about. */
  edit?: { by?: string; at: number };
  /** Set while the approval is pending. `version` is the one to decide on. */
  open?: WaitView & { version?: number };
  /** Why the approval is stuck: deactivated people, or else a sentence. */
  stuck?: { deactivated: readonly string[]; text: string };
  /** Set if the approval was rejected or has expired. */
  ended?: { by: readonly string[]; at: number };
  /** The last approved version in this series, which may come from an earlier approval. */
  approved?: { version: number; url: string; changesUrl?: string } & Signed;
  /** In place of `approved`, if a deleted version has left the approved one's number unknown. */
  approvedUnnumbered?: Signed;
  /** Set only if an approval is valid or has lapsed. */
  validUntil?: number | 'never';
};

type Signed = { by: readonly string[] | 'rule'; at: number };

/** Who a definition asks first. `people` are the accounts that it names. */
export type FirstStepView = { asks: string; description: string; people: readonly string[] };

export type SpaceOverview = {
  space: { id: string; key: string; name: string };
  counts: Record<SpaceCount, Count>;
  /** Whether a page is outdated or no longer valid, and has no open request. */
  hasPagesToRequest: boolean;
  /** The definitions that can be requested in the space. Those that a requester has to choose approvers for have no `firstStep`. */
  definitions: readonly { id: string; name: string; firstStep?: FirstStepView }[];
};

/** Set while the backfill is still adding approvals to the lists. */
export type BackfillView = { percent: number };

/** `isCut` means that the search stopped at a limit, so the next page may be empty. */
export type SpaceRows = {
  rows: readonly SpaceRow[];
  cursor?: string;
  isCut: boolean;
  summary?: SpaceOverview;
  backfill?: BackfillView;
};

export type OtherPages = { pages: readonly SpacePageLink[]; cursor?: string; isCut: boolean };
