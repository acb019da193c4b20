export type ExistingPage = { id: string; title: string; url: string; owner?: string };

/** A part of the list can be empty although more follow. */
export type ExistingPreview = { pages: readonly ExistingPage[]; cursor?: string };

export type ExistingProgress = {
  state: 'running' | 'done' | 'stopped';
  definitionId: string;
  total: number;
  started: number;
  skipped: number;
  /** When the next portion is due. It is in the past while a portion is starting, or waits for the site's share. */
  nextAt?: number;
};
