import * as z from 'zod/mini';
import { anyNumber, anyText } from '../../base/runtime/schema-parts';
import { toAccountId, toApprovalId, toPersonId } from '../../base/shared/brand';
import { DECISION_KINDS } from './submission-schema';

/** The small parts that the schemas of an approval and of its events share. */

export const account = z.pipe(anyText, z.transform(toAccountId));
/** An account, or an external approver. */
export const person = z.pipe(anyText, z.transform(toPersonId));
export const instant = z.number();
export const optionalInstant = z.optional(instant);
/** A position in a list, such as the steps, counted from 0. */
export const index = anyNumber;

export const decisionKind = z.enum(DECISION_KINDS);
export const via = z.enum(['slack', 'jira', 'confluence', 'email', 'api']);
export const approvalRef = z.pipe(anyText, z.transform(toApprovalId));
/** Points to a text that a person wrote. The text itself is in the audit entry with this `sequence`. */
export const textRef = { at: instant, sequence: anyNumber };
