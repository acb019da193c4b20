/** The latest request to route existing work in a space. `skipped` counts work that no longer needed routing. */
export type BatchView = {
  state: 'running' | 'done' | 'stopped';
  total: number;
  routed: number;
  skipped: number;
  /** Set while the batch waits for the hourly quota. It continues shortly after this time. */
  waitsUntil?: number;
};

/** Counts a space's open, unassigned work items that the viewer can open and Baton isn't routing. */
export type UnroutedCount = {
  /** The space's key. */
  space: string;
  /** A rule would route these, but they were created while routing was off, in shadow mode, or without a license. */
  routable: number;
  /** A person removed the assignee or ended the search. */
  released: number;
  /** None of the matching rules is turned on. */
  withoutRule: number;
  /** Baton stopped counting, so there may be more. */
  isCut: boolean;
  mayRoute: boolean;
};

export type UnroutedView = {
  spaces: readonly UnroutedCount[];
  /** The number of spaces that weren't counted, because too many spaces use the pool. */
  moreSpaces: number;
  /** Set if nothing was counted, because the hourly quota is nearly used up until this time. */
  heldUntil?: number;
};

export type UnroutedItem = {
  id: string;
  key: string;
  title: string;
  url: string;
  /** The person who would be asked first. */
  to?: string;
  /** Why the work item would wait instead. */
  obstacle?: string;
};

/** The most urgent work items come first. */
export type UnroutedPreview = {
  items: readonly UnroutedItem[];
  isCut: boolean;
  /** The time ran out, so the result may name people who can't be assigned in the space. */
  isIncomplete?: true;
};

/** Work in one space that a "not yet" `rule` holds back or, without one, that Baton can't open. */
export type HeldBackView = { space: string; rule?: string; count: number; since: number; isCut: boolean };
