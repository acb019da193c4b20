import * as z from 'zod/mini';
import { toApprovalId } from '../../base/shared/brand';
import { MAX_STEPS } from '../../base/shared/steps/limits';
import { moment } from '../../base/time/moment-schema';
import {
  cursor,
  person,
  text,
  textOrNumber,
  wholeNumber,
  withDescription,
  workItemKey,
} from '../../features/web-api/shapes';
import { MAX_PEOPLE } from '../core/definition';
import { MUST_APPROVE } from '../core/direct';
import { MAX_REASON_CHARS } from '../core/model';
import { LIST_STATES } from '../overview/search/filter';
import { optionalReason } from '../views/inputs';

export const pageId = text(z.regex(/^\d+$/, 'must be the id of a page: digits'));
const subject = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('work-item'), key: workItemKey }),
  z.strictObject({ kind: z.literal('page'), id: pageId }),
]);
export type SubjectInput = z.output<typeof subject>;

const approval = z.pipe(
  text(z.regex(/^[A-Za-z0-9-]{1,80}$/, 'must be the id of an approval, such as apr-1f2e…')),
  z.transform(toApprovalId),
);
const definition = text(
  z.minLength(1, 'must be the id or the name of an approval definition'),
  z.maxLength(200, 'must be the id or the name of an approval definition'),
);

const step = z.int().check(z.gte(0, 'must be the number of a step'));
const people = withDescription(
  z.array(person).check(z.maxLength(MAX_PEOPLE, `must name at most ${MAX_PEOPLE} people`)),
  'Account IDs, or the email addresses or Slack IDs of people with an account.',
);
const chosenForStep = z.strictObject({ step: withDescription(step, 'Its position, starting at 0.'), people });

/** Shared by the web API and the automation actions. */
export const startInput = z.strictObject({
  definition: withDescription(definition, 'Its ID or name.'),
  subject,
  requester: withDescription(
    z.optional(person),
    'An account ID, email address, or Slack ID. Default: the admin who created the token.',
  ),
  note: withDescription(z.optional(z.string()), 'A note to the approvers, of at most 2,000 characters.'),
  chosen: withDescription(
    z.optional(z.array(chosenForStep).check(z.maxLength(MAX_STEPS, `must name at most ${MAX_STEPS} steps`))),
    'The approvers for each step that asks people chosen by the requester.',
  ),
  /** An idempotency key: repeating the call doesn't start a second approval. */
  requestId: textOrNumber(
    z.trim(),
    z.minLength(1, 'must name this start'),
    z.maxLength(200, 'must be at most 200 characters'),
  ),
});
export const approvalInput = z.strictObject({ approval });
/** For cancelling and restarting. */
export const endInput = z.strictObject({
  approval,
  reason: withDescription(optionalReason, 'The approvers and the requester read it, and the history keeps it.'),
});
export type EndInput = z.output<typeof endInput>;
export const subjectInput = z.strictObject({ subject });

export const directInput = z.strictObject({
  subject,
  approvers: people,
  mustApprove: withDescription(z.optional(z.enum(MUST_APPROVE)), 'Default: `everyone`.'),
  requester: startInput.shape.requester,
  note: startInput.shape.note,
  dueOn: withDescription(
    z.optional(z.iso.date('must be a date, such as 2027-01-04')),
    'The request is overdue after this day, and stays open.',
  ),
  timeZone: withDescription(
    z.optional(text(z.maxLength(100))),
    'The time zone of `dueOn`, such as Europe/Berlin. Default: UTC.',
  ),
});
export type DirectInput = z.output<typeof directInput>;

export const remindInput = z.strictObject({
  approval,
  step: withDescription(z.optional(step), 'Its position, starting at 0. Default: every open step.'),
});

export const reassignInput = z.strictObject({
  approval,
  from: withDescription(person, 'An approver who hasn’t decided: their `id`, email address, or Slack ID.'),
  to: withDescription(person, 'The account ID, email address, or Slack ID of a colleague or an outsider.'),
  reason: withDescription(
    z.string().check(z.trim(), z.minLength(1, 'must not be empty'), z.maxLength(MAX_REASON_CHARS)),
    'The new approver reads it, and the history keeps it.',
  ),
  step: withDescription(
    z.optional(step),
    'Its position, starting at 0. Needed only if several open steps wait for `from`.',
  ),
});

export const PAGE_SIZE = 25;

/** The filters for listing approvals across subjects. */
export const filterInput = z.strictObject({
  state: withDescription(
    z.optional(z.enum(LIST_STATES)),
    'Default: `open`, which includes `overdue` and `stuck`. `outdated` includes approved ones.',
  ),
  space: withDescription(z.optional(text(z.maxLength(300))), 'Such as `jira:FIN` or `confluence:POL`.'),
  definition: withDescription(z.optional(definition), 'Its ID or name. `def-direct` stands for direct requests.'),
  step: withDescription(
    z.optional(wholeNumber(0, MAX_STEPS - 1)),
    'A step of `definition`, starting at 0, that is running or, in a closed approval, that ran.',
  ),
  approver: withDescription(
    z.optional(person),
    'The person whom an open approval waits for, or who was asked in a closed one: an account ID, email address, or Slack ID, or the `id` of an external approver.',
  ),
  requester: withDescription(z.optional(person), 'An account ID, email address, or Slack ID.'),
  q: withDescription(
    z.optional(text(z.minLength(1), z.maxLength(200))),
    'Words that must all occur in the key or title that Baton last saw, which for a closed approval can be the one at its close.',
  ),
  since: withDescription(
    z.optional(moment),
    'Only approvals that started, or if closed that closed, at this time or later. Write the `+` of a time zone as `%2B`.',
  ),
  before: withDescription(
    z.optional(moment),
    'Only approvals that started, or if closed that closed, before this time.',
  ),
  order: withDescription(
    z.optional(z.enum(['oldest', 'newest'])),
    'Default: `newest` for `closed`, and `oldest` otherwise.',
  ),
  limit: withDescription(z.optional(wholeNumber(1, PAGE_SIZE)), `Default: ${PAGE_SIZE}.`),
  cursor,
});
export type FilterInput = z.output<typeof filterInput>;
