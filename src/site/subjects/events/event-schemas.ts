import * as z from 'zod/mini';
import { toAccountId } from '../../../base/shared/brand';

/** Events have IDs as strings or as numbers. */
export const idAsString = z.pipe(z.union([z.string(), z.number()]), z.transform(String));

export const eventAccount = z.optional(z.pipe(z.string(), z.transform(toAccountId)));
export const eventProperties = z.record(z.string(), z.unknown());

/** An unreadable ID is dropped, so that the rest of the event still counts. */
export const eventSpaceId = z.catch(z.optional(idAsString), undefined);
export const eventSpace = z.looseObject({ key: z.string(), id: eventSpaceId });
