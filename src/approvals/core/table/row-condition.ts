import type { Condition } from '../../../site/subjects/core/condition';
import type { ApproverTable } from '../../schema/definition-contract';

export type TableRow = ApproverTable['rows'][number];

/** A row matches a subject, gets its IDs, and follows renames as this comparison does. */
export const rowCondition = (
  { fact }: Pick<ApproverTable, 'fact'>,
  { asks: _, ...values }: TableRow,
): Extract<Condition, { op: 'is' }> => ({ op: 'is', fact, ...values });
