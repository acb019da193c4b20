import type { NotificationRow } from '../../../src/app/contract';
import type { Api, Site, ValueOf, Work } from './site';

/** One way to make a write, with what must be true afterward beyond what holds for every write. */
export type Plan<Value> = {
  readonly input?: object;
  /** Ada by default. */
  readonly by?: string;
  /** Counts the things of which the write creates one. The write is then sent three times. */
  readonly count?: () => Promise<number> | number;
  /** For a call that reports a failure in its value, and not by a refusal. */
  isSuccess?(answer: Value): boolean;
  /** Compares what has happened with the answer, and with what a preview or a confirmation announced. */
  readonly check?: (answer: Value) => Promise<void> | void;
  /** The kind of message that really can't arrive in this case, and that Health may therefore list. */
  readonly lost?: NotificationRow['kind'];
  /** The approvals that the write leaves without enough approvers. */
  readonly stuck?: readonly Work[];
  /** Set if the write's purpose is that buttons in Slack don't count. A click must then say where to answer. */
  readonly refusesClicks?: true;
  /** Set if the write's purpose is to stop Baton from asking: about all work, or about urgent work again and again. */
  readonly ends?: 'offers' | 'paging';
};

/** For each call, its cases by title. A case prepares the site, opens any preview, and returns the write to make. */
export type Writes = {
  readonly [Name in keyof Api]?: Readonly<
    Record<string, (site: Site) => Plan<ValueOf<Name>> | Promise<Plan<ValueOf<Name>>>>
  >;
};

export const requestId = 'request-of-the-write';
