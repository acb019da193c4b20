import * as z from 'zod/mini';
import { optionalText } from '../../base/runtime/schema-parts';
import { toAccountId } from '../../base/shared/brand';
import { CHANGES, CHOICE_REASONS, DEPARTURES } from '../core/codes';

/** The small parts that the schemas of an assignment and of its events share. */

export const account = z.pipe(z.string(), z.transform(toAccountId));
export const maybeAccount = z.optional(account);
export const instant = z.number();
/** Why Baton chose a person. */
export const why = z.enum(CHOICE_REASONS);
/** Why a person can no longer hold the work. */
export const departure = z.enum(DEPARTURES);

/** A change that made Baton match the work item again. `priority` is the new one, if that is what changed. */
export const change = z.object({ what: z.enum(CHANGES), at: instant, priority: optionalText });
