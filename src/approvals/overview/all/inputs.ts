import * as z from 'zod/mini';
import { type Instant, toAccountId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { normalizeText } from '../../../base/shared/names';
import { checkAccount } from '../../../base/shared/shapes';
import type { Space } from '../../core/verdict/listing';
import { approvalId, definitionId, requestId, shownPerson, step } from '../../views/inputs';
import { LIST_STATES, type ListFilter, parseSpaceRef, STATE_STAGES } from '../search/filter';
import { searchText } from '../space/filter';

/** Keeps a bulk action well within the 25 seconds of a call. */
const MAX_BULK = 25;
const AGE = /^(over|under)-([1-9]\d{0,3})$/;

/** A space with its product, as in `jira:FIN`. */
export const spaceInput = z.pipe(
  z.pipe(z.string(), z.transform(parseSpaceRef)),
  z.custom<Space>((space) => space !== undefined, 'must be a product and a key, such as jira:FIN'),
);

const account = z.pipe(
  z.string().check(z.refine((id) => checkAccount('', id).length === 0, 'must be the ID of an Atlassian account')),
  z.transform(toAccountId),
);

export const listInput = z.object({
  state: z.optional(z.enum(LIST_STATES)),
  space: z.optional(spaceInput),
  definitionId: z.optional(definitionId),
  step: z.optional(step),
  stepName: z.optional(z.string().check(z.maxLength(255))),
  approver: z.optional(shownPerson),
  requester: z.optional(account),
  /** Days since the approval started if it is pending, or since it closed otherwise. */
  age: z.optional(z.string().check(z.regex(AGE, 'must be a number of days, such as over-7 or under-30'))),
  search: searchText,
  /** Reads each subject to find out its space and title, in case Baton missed a change. */
  isThorough: z.optional(z.boolean()),
  order: z.optional(z.enum(['oldest', 'newest'])),
  cursor: z.optional(z.string().check(z.maxLength(8_000))),
  /** The counts depend only on the space, so a page needs them only once. */
  withCounts: z.optional(z.boolean()),
  isExport: z.optional(z.boolean()),
});

export type ListInput = z.output<typeof listInput>;

export function toListFilter(input: ListInput, at: Instant): ListFilter {
  const { state = 'open', space, definitionId, step, stepName, approver, requester, age = '', search = '' } = input;
  const [, comparison, days] = AGE.exec(age) ?? [];
  const cutoff = Math.max(0, at - Number(days) * DAY_MS);
  return {
    stages: STATE_STAGES[state],
    // In a thorough search, the subject reader filters by space instead.
    space: input.isThorough ? undefined : space,
    trustsNamesOf: input.isThorough ? 'none' : undefined,
    from: comparison === 'under' ? cutoff : undefined,
    to: comparison === 'over' ? cutoff : undefined,
    order: input.order ?? (state === 'closed' ? 'newest' : 'oldest'),
    definitionId,
    step,
    stepName,
    approver,
    requester,
    text: normalizeText(search) || undefined,
  };
}

const bulkList = <Item extends z.ZodMiniType>(item: Item, what: string) =>
  z
    .array(item)
    .check(z.minLength(1, 'must not be empty'), z.maxLength(MAX_BULK, `must be at most ${MAX_BULK} ${what} at a time`));

export const spacesInput = z.object({ search: searchText });

export const rightsInput = z.object({ spaces: bulkList(spaceInput, 'spaces') });

export const remindInput = z.object({ approvalIds: bulkList(approvalId, 'approvals'), requestId });

export const reassignInput = z.object({
  approvals: bulkList(z.object({ approvalId, from: shownPerson }), 'approvals'),
  to: account,
  reason: z.string().check(z.trim()),
  /** Skips each approval in which the new approver would have a say in a second step. */
  asksFirst: z.optional(z.boolean()),
  requestId,
});
