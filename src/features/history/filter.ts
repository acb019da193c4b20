import * as z from 'zod/mini';
import { toPersonId } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import { NEVER } from '../../base/time/instant';
import { isLeftToChannel } from '../../messaging/core/arrival';
import { isMessage } from '../../messaging/core/delivery';
import {
  arrivalStatusOf,
  type Kind,
  NOT_ASKED,
  type Notification,
  STATUSES,
  type Status,
} from '../../messaging/core/model';
import type { EngineHistory } from '../../messaging/delivery/describe';
import type { NotificationFilter } from './contract';
import { isBypassed } from './view';

const text = (maxChars: number): z.ZodMiniString<string> =>
  z.string().check(z.trim(), z.minLength(1), z.maxLength(maxChars));
const instant = z.optional(z.number().check(z.minimum(0), z.maximum(NEVER)));

export const filterInput = z
  .object({
    subject: z.optional(text(1_000)),
    person: z.optional(z.pipe(text(320), z.transform(toPersonId))),
    channel: z.optional(
      z.pipe(
        text(1_000),
        z.transform((name) => name.replace(/^#/, '')),
      ),
    ),
    status: z.optional(z.enum(STATUSES)),
    result: z.optional(z.enum(['failed', 'suppressed', 'delivered'])),
    withUnconfirmed: z.optional(z.boolean()),
    withoutTitles: z.optional(z.boolean()),
    from: instant,
    to: instant,
    countsFrom: instant,
    type: z.optional(z.enum(['request', 'reminder', 'notice', 'comment', 'change', 'webhook', 'digest'])),
    product: z.optional(z.enum(['jira', 'confluence'])),
    workspace: z.optional(text(64)),
    technical: z.optional(z.boolean()),
    order: z.optional(z.enum(['newest', 'oldest'])),
    cursor: z.optional(z.string().check(z.maxLength(8_000))),
  })
  .check(z.refine(({ from = 0, to = NEVER }) => from <= to, { path: ['to'], error: 'must not be before “From”' }));

export type HistoryFilter = z.output<typeof filterInput>;

const TYPES: Record<Kind, NotificationFilter['type']> = {
  request: 'request',
  'channel-request': 'request',
  reminder: 'reminder',
  notice: 'notice',
  'channel-outcome': 'notice',
  'outcome-comment': 'comment',
  effect: 'change',
  digest: 'digest',
  list: 'notice',
  webhook: 'webhook',
  'state-property': 'change',
};

/** The stored statuses to search for a result. `matchesResult` then narrows their rows. */
const RESULT_STATUSES: Record<NonNullable<HistoryFilter['result']>, readonly Status[]> = {
  failed: ['dead', 'fallen-back'],
  suppressed: ['suppressed', 'fallen-back'],
  delivered: ['sent', 'updated', 'dead'],
};

export const statusesOf = ({ result }: HistoryFilter): readonly Status[] | undefined =>
  result && RESULT_STATUSES[result];

/** Which stored statuses to search. A sent message is stored as `dead` if its update has failed. */
export function storedStatusesOf(filter: HistoryFilter): { status?: Status; statuses?: readonly Status[] } {
  if (filter.status === 'sent') return { status: undefined, statuses: ['sent', 'dead'] };
  return { status: filter.status, statuses: statusesOf(filter) };
}

/** Returns a predicate for the parts of a filter that no index covers. A row of an unknown product passes. */
export const toRowFilter =
  (
    { type, product, workspace, channel, status, result, technical = false }: HistoryFilter,
    productOf: EngineHistory['productOf'],
  ) =>
  (row: Notification): boolean =>
    (technical || !isTechnical(row) || arrivalStatusOf(row) === 'dead') &&
    (status === undefined || status === arrivalStatusOf(row)) &&
    (type === undefined || type === typeOf(row)) &&
    (result === undefined || matchesResult(row, result)) &&
    (product === undefined || [product, 'unknown'].includes(productOf(row))) &&
    (channel === undefined || isInChannel(row, channel)) &&
    (workspace === undefined || workspace === row.slack?.team);

const isInChannel = ({ slack }: Notification, name: string): boolean =>
  slack?.channel !== undefined && isSameName(slack.channel.name, name);

const isTechnical = ({ kind }: Notification): boolean => kind === 'state-property' || kind === 'list';

/** A row that records why a person wasn't asked counts as their request. */
const typeOf = ({ topic, kind }: Notification): NotificationFilter['type'] =>
  topic === NOT_ASKED ? 'request' : TYPES[kind];

/**
 * A row that fell back to another route counts as failed, unless a rule kept it out of its channel. A person who was
 * asked in a channel has no result. Comments, changes, and webhook events don't count as delivered messages.
 */
function matchesResult(row: Notification, result: HistoryFilter['result']): boolean {
  const isDelivered = ['sent', 'updated'].includes(arrivalStatusOf(row));
  if (result === 'delivered') return isDelivered && isMessage(row);
  if (isDelivered) return false;
  if (row.kind === 'request' && isLeftToChannel(row)) return false;
  if (row.progress.status !== 'fallen-back') return true;
  return result === (isBypassed(row) ? 'suppressed' : 'failed');
}
