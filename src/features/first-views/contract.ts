import type { ChannelToken } from '../../base/ports';

/** The response to a page load or poll. */
export type WatchResponse<View> = {
  /** Omitted if the page already shows the current view. */
  view?: View;
  /** The page sends this with its next poll. Omitted if the viewer can't open the subject. */
  version?: string;
  /** Set if the stored data differs from the version that the page sent. A view also comes when that version expires. */
  hasChanged?: boolean;
  /** When time alone will change the view, which no signal announces. */
  expiresInMs?: number;
  /** For a page that asked with `listens`. Omitted if Forge gave no token. */
  listen?: ChannelToken;
  /** The page may be stale: until this time, Baton reserves its remaining REST points for user actions. */
  heldUntil?: number;
  /** The number of records that each poll of "My work" reads. */
  size?: number;
};
