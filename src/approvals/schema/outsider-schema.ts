import * as z from 'zod/mini';
import { optionalLazy } from '../../base/runtime/schema-parts';
import { toAccountId, toPersonId } from '../../base/shared/brand';
import { scope } from './scope-schema';

/**
 * What an approval stores about outsiders, and about approvers who are found by their email address. An outsider can't
 * open the work item, but is asked anyway, because the step allows their email domain.
 */

/** Lookups set and clear `outside`, and reads of the work item `isUnnamed`. `byAdmin` is written with `called`. */
export const outsideSeat = {
  /** Set if the approver is an outsider whenever they can't open the work item. */
  outside: z.optional(z.literal(true)),
  /** Set while the step's field doesn't name the approver. Only an open step looks up its approvers again. */
  isUnnamed: z.optional(z.literal(true)),
  /** Set if the seat was given by an admin who may make outsiders. */
  byAdmin: z.optional(z.literal(true)),
};

const person = z.pipe(z.string(), z.transform(toPersonId));

/**
 * The result of the last lookup in a step that asks a manager, or the address in a text field. `key` is a hash of the
 * address. `requester` is the person whose manager was looked up: for a portal request, the reporter.
 */
export const namedPerson = optionalLazy(() =>
  z.object({
    id: person,
    key: z.string(),
    at: z.number(),
    requester: z.optional(z.pipe(z.string(), z.transform(toAccountId))),
  }),
);

/** The accounts that were found for addresses that the approval's steps no longer name. */
export const addressOwners = optionalLazy(() => z.array(z.object({ id: person, key: z.string() })));

/** Only if a step asks outsiders. `isStopped` is set while the work item has a security level or is out of `scope`. */
export const sharing = optionalLazy(() => z.object({ scope, isStopped: z.optional(z.literal(true)) }));
