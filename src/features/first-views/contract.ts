/** The response to a page load or poll. */
export type WatchResponse<View> = {
  /** Omitted if the page already shows the current view. */
  view?: View;
  /** The page sends this with its next poll. Omitted if the viewer can't open the subject. */
  version?: string;
  /** The page may be stale: until this time, Baton reserves its remaining REST points for user actions. */
  heldUntil?: number;
  /** The number of records that each poll of "My work" reads. */
  size?: number;
  /** Set while many pages are open on the site. The page waits this many times as long between polls. */
  slowdown?: number;
};
