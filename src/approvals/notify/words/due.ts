import type { Instant } from '../../../base/shared/brand';
import type { ShownDeadline } from '../../../base/shared/steps/deadline-words';
import { dateFormatterFor } from '../../../base/time/dates';
import { firstKnownZone } from '../../../base/time/instant';
import type { Phrase } from '../../../messaging/templates/phrase';
import type { Approval, Step } from '../../core/model';

/** The time zone of a step's deadline, or else of any other in the approval. */
export const deadlineZoneOf = ({ due, terms, steps }: Approval, step?: Step): string | undefined =>
  firstKnownZone(due?.timeZone, terms.calendar?.timeZone, ...[step, ...steps].map((each) => each?.deadline?.timeZone));

/** `YYYY-MM-DD`, if the deadline `at` is a date that the requester chose. */
export const dueDateOf = ({ due }: Pick<Approval, 'due'>, at: Instant | undefined): string | undefined =>
  due !== undefined && due.at === at ? dateFormatterFor(due.timeZone)(at) : undefined;

/** A deadline in a message, which is worded once its reader is known. */
export const duePhrase = (approval: Approval, at: Instant | undefined): Phrase | undefined =>
  at === undefined ? undefined : [{ at, dueOn: dueDateOf(approval, at) }];

export const shownDeadline = (approval: Pick<Approval, 'due'>, dueAt: Instant): ShownDeadline => ({
  dueAt,
  dueOn: dueDateOf(approval, dueAt),
});
