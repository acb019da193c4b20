import type { Instant } from '../../../base/shared/brand';
import { dateFormatterFor } from '../../../base/time/dates';
import { firstKnownZone } from '../../../base/time/instant';
import type { Phrase } from '../../../messaging/templates/phrase';
import type { Approval, Step } from '../../core/model';

/** The time zone of a step's deadline, or else of any other in the approval. */
export const deadlineZoneOf = ({ due, terms, steps }: Approval, step?: Step): string | undefined =>
  firstKnownZone(due?.timeZone, terms.calendar?.timeZone, ...[step, ...steps].map((each) => each?.deadline?.timeZone));

/** `YYYY-MM-DD`, if the deadline `at` is a date that the requester chose. That is the same day in every time zone. */
export const dueDateOf = ({ due }: Pick<Approval, 'due'>, at: Instant | undefined): string | undefined =>
  due !== undefined && due.at === at ? dateFormatterFor(due.timeZone)(at) : undefined;

/** The same date as "Tue, Dec 22". */
export function dueDayOf(approval: Pick<Approval, 'due'>, at: Instant | undefined): string | undefined {
  const date = dueDateOf(approval, at);
  return (
    date &&
    new Date(date).toLocaleDateString('en-US', { weekday: 'short', month: 'short', day: 'numeric', timeZone: 'UTC' })
  );
}

export const duePhrase = (approval: Approval, at: Instant | undefined): Phrase | undefined =>
  at === undefined ? undefined : [{ at, day: dueDayOf(approval, at), date: dueDateOf(approval, at) }];
