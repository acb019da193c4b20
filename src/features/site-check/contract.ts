import type { TITLES } from './core/titles';

export type SiteCheckId = keyof typeof TITLES;

/** The page formats times and durations for its viewer: "Last at 5:52 AM", "Tested Dec 14", "0.4 sec". */
export type SiteCheckEvidence =
  | { type: 'last'; at: number }
  | { type: 'tested'; at: number }
  | { type: 'duration'; ms: number }
  | { type: 'text'; text: string };

/** `url` is a path on the site or a full address. */
export type RemedyLink = { label: string; url: string };

/** If `test` is set, the row offers that member of `WebTestView`: a link to open, or a command to copy. */
export type SiteCheckRow = { id: SiteCheckId; title: string; test?: 'link' | 'command' } & (
  | { status: 'works'; evidence: SiteCheckEvidence }
  | { status: 'failed'; effect: string; remedy: string; link?: RemedyLink }
  | { status: 'not-checked'; how: string }
);

export type SiteCheckView = {
  /** Omitted until the first run. */
  checkedAt?: number;
  /** True while a background task still has to report. Ask again every few seconds until it is false. */
  isRunning: boolean;
  /** Failed checks come first, then those that weren't checked. */
  checks: readonly SiteCheckRow[];
};

/** Both work until `expiresAt`. Their results are in the next `SiteCheckView`, without another run. */
export type WebTestView = { link: string; command: string; expiresAt: number };
