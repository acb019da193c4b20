/**
 * The limits for Replace everywhere, with which an admin replaces one person with another. Its dialog uses them too. A
 * place is anything that names the person, such as an approval.
 */
export const REPLACEMENT_LIMITS = {
  /** The places of one replacement are stored in one row. */
  places: 500,
  /** A check reads from Jira or Confluence for each place, and a call has 25 seconds. */
  placesPerCheck: 20,
  reasonChars: 500,
} as const;

/**
 * The reason that Baton fills in for a deactivated person. Stored approvals are compared with it, so it can't change. It
 * doesn't name the person, because the name would remain after the account is erased.
 */
export const DEACTIVATED_REASON = 'Account deactivated';
