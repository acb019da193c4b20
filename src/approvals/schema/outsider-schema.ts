import * as z from 'zod/mini';
import { optionalLazy } from '../../base/ledger/schema-parts';
import { toAccountId, toPersonId } from '../../base/shared/brand';
import { scope } from './scope-schema';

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
 * The last person found for an address in a field or for the manager of `requester`, who is the reporter in the portal.
 * `key` is a hash of the address.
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
