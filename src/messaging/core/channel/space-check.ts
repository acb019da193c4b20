import type { Instant, SlackUserId } from '../../../base/shared/brand';
import { DAY_MS, HOUR_MS } from '../../../base/shared/durations';
import type { Notification, Reason } from '../model';
import type { Snapshot } from '../notifier';
import { isInChannel } from './requests';

/**
 * No one has chosen the default channel for a particular space, so it gets a space's titles only if its members can open
 * that space. Baton goes through the members in batches. A "pass" is all the batches from the first member to the last,
 * or to the first one who can't open the space.
 */

export const MEMBERS_PER_BATCH = 50;
const MAX_FRESH_DAYS = 7;

/** Why a channel gets no titles of a space. These are stored as the reason of its requests. */
export const CHANNEL_OBSTACLES = ['space-closed-to-channel', 'channel-access-unknown'] as const satisfies Reason[];
export type ChannelObstacle = (typeof CHANNEL_OBSTACLES)[number];

/** The reason during a space's first pass. It ends by itself, so Health doesn't list it. */
export const FIRST_PASS = 'channel-being-checked' satisfies Reason;

/** What Baton knows about one channel and one space. */
export type SpaceCheck = {
  /** Stays until a whole pass has found none. */
  readonly obstacle?: ChannelObstacle | typeof FIRST_PASS;
  /** The number of batches in the latest pass, and when the last of them ended. */
  readonly turns: number;
  readonly checkedAt: Instant;
  readonly isUnfinished?: true;
  /** The member after whom an unfinished pass continues. A position would skip someone if an earlier member left. */
  readonly lastMember?: SlackUserId;
  /**
   * The members who were checked on a work item that they had reported, or were assigned. A space can show people only
   * their own work, so these are checked again on the next one.
   */
  readonly unproven: readonly SlackUserId[];
};

/** `lastMember` is set if more members follow. */
export type BatchResult = Pick<SpaceCheck, 'unproven' | 'lastMember'> & { readonly obstacle?: ChannelObstacle };

/** Whether the message is in a channel that its step didn't name. A notice to a channel always names it. */
export const isInDefaultChannel = (
  row: Pick<Notification, 'kind' | 'step'>,
  { groupOf }: Pick<Snapshot, 'groupOf'>,
): boolean => isInChannel(row) && groupOf(row.step)?.delivery?.channel === undefined;

/** A longer pass counts for longer, so that a large channel costs about one batch a day. */
export function isBatchDue({ obstacle, turns: batches, checkedAt, isUnfinished }: SpaceCheck, at: Instant): boolean {
  const ageMs = at - checkedAt;
  // The task for the next batch was lost, or waits for the site's share.
  if (isUnfinished) return ageMs >= HOUR_MS;
  // An admin who has just granted access shouldn't have to wait for a day.
  if (obstacle !== undefined && batches === 1) return ageMs >= HOUR_MS;
  return ageMs >= Math.min(batches, MAX_FRESH_DAYS) * DAY_MS;
}

export function afterBatch(before: SpaceCheck | undefined, result: BatchResult, at: Instant): SpaceCheck {
  const progress = { turns: before?.isUnfinished ? before.turns + 1 : 1, checkedAt: at };
  if (result.obstacle !== undefined) return { ...progress, obstacle: result.obstacle, unproven: [] };

  const unproven = [...(before?.isUnfinished ? before.unproven : []), ...result.unproven];
  const { lastMember } = result;
  if (lastMember === undefined) return { ...progress, unproven };
  const obstacle = before === undefined ? FIRST_PASS : before.obstacle;
  return { ...progress, unproven, obstacle, isUnfinished: true, lastMember };
}

/** Applies the result of checking the `unproven` members on another work item. */
export const afterRecheck = (before: SpaceCheck, { obstacle, unproven }: BatchResult): SpaceCheck =>
  obstacle === undefined
    ? { ...before, unproven }
    : { ...before, obstacle, unproven: [], isUnfinished: undefined, lastMember: undefined };
