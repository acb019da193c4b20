/** The limits for Replace everywhere, shared with its dialog. */
export const REPLACEMENT_LIMITS = {
  /** The places of one replacement are stored in one row. */
  places: 500,
  /** A check reads from Jira or Confluence for each place, and a call has 25 seconds. */
  placesPerCheck: 20,
  reasonChars: 500,
} as const;

/**
 * The reason that Baton fills in for a deactivated person. Stored approvals are compared with it, so it can't change. It
 * has no name, which would remain after the account is erased.
 */
export const DEACTIVATED_REASON = 'Account deactivated';
