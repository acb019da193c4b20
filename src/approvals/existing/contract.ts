export type ExistingPage = { id: string; title: string; url: string; owner?: string };

/** What a start would do on these pages: whom it asks first, and why it can't be approved, with a remedy. */
export type ExistingForecast = {
  ids: readonly string[];
  approvers: readonly string[];
  problem?: string;
  isByRule?: true;
};

/** A part of the list can be empty although more follow. Each page is in one forecast. */
export type ExistingPreview = {
  pages: readonly ExistingPage[];
  forecasts: readonly ExistingForecast[];
  cursor?: string;
};

/** Pages on which no approval was started, for one reason. `ids` are only the first of a long list. */
export type UnstartedPages = { reason: string; count: number; ids: readonly string[] };

/** How far Baton is with starting approvals on a space's existing pages, one portion of them each weekday. */
export type ExistingProgress = {
  state: 'running' | 'done' | 'stopped';
  definitionId: string;
  total: number;
  started: number;
  skipped: number;
  /** When the next portion is due. It is in the past while a portion is starting, or waits for the site's share. */
  nextAt?: number;
  /** Why Baton stopped by itself, and what to do. */
  cause?: string;
  /** The pages that were skipped, and after a stop those whose turn hadn't come. */
  unstarted?: readonly UnstartedPages[];
};
