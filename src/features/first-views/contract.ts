/** The answer to a page that loads or polls. */
export type Watched<View> = {
  /** Missing if the page already shows the current view. */
  view?: View;
  /** The page sends this with its next poll. Missing if the viewer can't open the subject. */
  version?: string;
  /** The page may be out of date, but Baton saves its last REST points for people's actions until this time. */
  heldUntil?: number;
  /** The number of records that each poll of "My work" reads. */
  size?: number;
};
