import type { RankedStage } from '../../core/verdict/listing';
import type { WaitView } from '../../views/contract';

/** The counts above the table, which also filter it. `pages` stands for all rows. */
export type SpaceCount = 'pages' | 'approved' | 'open' | 'outdated' | 'lapsed';

/** `isCut` means that there may be more than `value`. */
export type Count = { value: number; isCut: boolean };

export type SpacePageLink = { id: string; title: string; url: string };

export type SpaceRow = {
  approvalId: string;
  page: SpacePageLink;
  definition: { id: string; name: string };
  /**
   * `edited`: the approval still counts, but not everyone approved this text. `returned`: changes were requested.
   * `provisional`: approved, but the last decision can still be undone.
   */
  state: RankedStage | 'edited' | 'returned' | 'provisional';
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
  /** When a `provisional` approval becomes final. */
  finalAt?: number;
  /** Set if votes alone passed it, so that it reads "Vote closed" instead of "Approved". */
  isPassedByVote?: boolean;
  isByRule?: boolean;
};

type Signed = { by: readonly string[]; at: number; isByRule?: boolean };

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
