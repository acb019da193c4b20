import * as z from 'zod/mini';
import { capitalize } from '../../base/shared/format';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import type { ApprovedContent } from '../core/content/approved';
import { nameOf, toSingleLine } from '../core/fields/field-text';

/**
 * When an approval is approved, its audit entry keeps the values that were approved. This file reads and shows them.
 */

const auditContext = z.object({
  approved: z.object({
    fingerprint: z.string(),
    version: z.optional(z.number()),
    isUnwatched: z.optional(z.literal(true)),
    values: z.array(z.object({ part: z.string(), name: z.optional(z.string()), text: z.string() })),
    omitted: z.optional(z.number()),
  }),
});

/**
 * Only the entry that closed an approval as approved has this context. Only in format 2 and earlier of approvals, that
 * one can lack it too.
 */
export const parseApprovedContent = (context: unknown): ApprovedContent | undefined =>
  context === undefined ? undefined : auditContext.safeParse(context).data?.approved;

/** One line for each value. Only for readers who can open the subject. */
export function approvedLines({ version, isUnwatched, values, omitted }: ApprovedContent): readonly TextWithPeople[] {
  const note = isUnwatched ? ' at the start. The definition ignores edits' : '';
  return [...(version === undefined ? [] : [[`Page version: ${version}${note}`]]), ...valueLines({ values, omitted })];
}

export function valueLines({
  values,
  omitted,
}: Pick<ApprovedContent, 'values' | 'omitted'>): readonly TextWithPeople[] {
  return [
    ...values.map((value) => `${capitalize(nameOf(value))}: ${toSingleLine(value.text)}`),
    ...(omitted === undefined ? [] : [`Values left out for lack of space: ${omitted}`]),
  ].map(splitAtPeople);
}
