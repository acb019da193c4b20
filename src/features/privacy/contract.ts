/** The last weekly report that finished. Only in format 1 and earlier (no longer written), it has no counts. */
export type FinishedReport = { finishedAt: number; reported?: number; refused?: number; closed?: number };

/** `isOverdue` is true if the current report has been running for so long that it is probably stuck. */
export type PersonalDataView = { last?: FinishedReport; isOverdue: boolean };

/**
 * Where an external approver's address is used. `open` and `closed` count approvals. If there is a `cursor`, the page
 * calls again with it, and adds up the counts.
 */
export type AddressUses = {
  definitions: readonly string[];
  open: number;
  closed: number;
  /** What still holds the address after the erasure, such as in a condition. `spaces` have it in their routing rules. */
  stays: { definitions: readonly string[]; spaces: readonly string[]; approvals: number };
  cursor?: string;
  /** How long to wait before the next call. */
  pauseMs?: number;
};

export type AddressPreview = AddressUses & {
  address: string;
  /** Baton remembers that an Atlassian account has or had this address. */
  isMatched: boolean;
  /** That account, unless it was closed and erased. Erasing the address leaves the account's records as they are. */
  account?: string;
};
