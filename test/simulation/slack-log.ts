import type { Errand } from './scheduler';

/** An installation over Slack's consent page. */
export type Consent = {
  readonly team: string;
  readonly url: string;
  readonly attempt: string;
  readonly token: string;
  /** When the token was created. */
  allowedAt?: number;
  cameBack?: boolean;
  claimed?: boolean;
};

/** The app was lost or connected in a workspace. */
export type SlackDeed = { readonly team: string; readonly at: number } & (
  | { readonly type: 'lost'; readonly disturbed: boolean }
  | Connecting
);
type Connecting = {
  readonly type: 'connected';
  readonly way: 'token' | 'consent';
  readonly tokenAt: number;
  /** `unseen` when no answer came. */
  readonly outcome: 'done' | 'refused' | 'unseen';
  readonly errand: Errand;
};

/** A connection that was refused after a fault may have worked. */
const isUnknown = ({ outcome, errand: { faults, mayTimeOut } }: Connecting) =>
  outcome === 'unseen' || (outcome === 'refused' && (faults.length > 0 || mayTimeOut));

export const isDone = (deed: SlackDeed): deed is Extract<SlackDeed, { type: 'connected' }> =>
  deed.type === 'connected' && deed.outcome === 'done';

type Link = 'alive' | 'dead' | 'unknown' | 'never';

/** Whether the app has a working token for the workspace. */
export function linkOf(deeds: readonly SlackDeed[], team: string, from: { readonly connected: boolean }): Link {
  const own = deeds.filter((each) => each.team === team);
  const lostAt = Math.max(...own.map(({ type, at }) => (type === 'lost' ? at : Number.NEGATIVE_INFINITY)));
  const last = own
    .flatMap((each) => (each.type === 'connected' && (isUnknown(each) || isDone(each)) ? [each] : []))
    .toSorted((one, other) => one.at - other.at)
    .at(-1);
  if (last !== undefined && isUnknown(last)) return 'unknown';
  const tokenAt = last?.tokenAt ?? (from.connected ? 0 : undefined);
  if (tokenAt === undefined) return 'never';
  if (tokenAt > lostAt) return 'alive';
  // The app checks a new token once. If a fault strikes that, only its first use shows that it was already revoked.
  return last !== undefined && lostAt < last.at && last.errand.faults.length > 0 ? 'unknown' : 'dead';
}
