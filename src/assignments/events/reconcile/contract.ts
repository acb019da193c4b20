import type { Drift } from '../../core/codes';

/** The latest comparison of all open assignments. `total` is undefined until all are compared. */
export type CheckView = {
  state: 'running' | 'done' | 'interrupted';
  startedAt: number;
  total?: number;
  checked: number;
  /** The number of work items that couldn't be read, because Jira failed or Baton cannot see them. */
  unreadable: number;
  /** Set while a running comparison waits for the hourly quota. It continues shortly after this time. */
  waitsUntil?: number;
};

/** `keys` identifies the most recent work items that the viewer can open. */
export type DriftView = { cause: Drift; count: number; keys: readonly string[] };

export type ReconciliationView = {
  hasRouting: boolean;
  check?: CheckView;
  /** The repairs since `countedFrom`, which is 30 days ago, or later if there were too many to count. */
  drift: readonly DriftView[];
  countedFrom: number;
};
