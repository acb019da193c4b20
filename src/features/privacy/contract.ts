/** The last weekly report that finished. Reports by earlier versions have no counts. */
export type FinishedReport = { finishedAt: number; reported?: number; refused?: number; closed?: number };

/** `isOverdue` is true if the current report has been running for so long that it is probably stuck. */
export type PersonalDataView = { last?: FinishedReport; isOverdue: boolean };

/** What names an approver without an account. The counts of further calls, with `cursor`, add to these. */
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
