import * as z from 'zod/mini';
import { type ChangeLogPorts, logChange } from '../../base/runtime/change-log';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { isFormer, toExternalId } from '../../base/shared/brand';
import { addressKeyOf, loadAddressOwner } from '../../site/people/address-owners';
import { oneAddressIn } from '../../site/people/core/addresses';
import { call } from '../call';
import { findAddressUses } from './address-uses';
import type { AddressPreview } from './contract';
import type { PersonalData } from './personal-data';

const NO_ADDRESS = refused('Enter one email address, such as pat@example.com.', 'address');

export const createPrivacyCalls = (ports: ChangeLogPorts, openPersonalData: () => Promise<PersonalData>) => ({
  /** The state of the weekly report of stored accounts to Atlassian. */
  'privacy/report': call({ access: 'admin', run: async () => answered(await (await openPersonalData()).view()) }),

  /** Previews an erasure. */
  'privacy/find-address': call({
    access: 'admin',
    input: z.object({ address: z.string(), cursor: z.optional(z.string().check(z.maxLength(100))) }),
    async run({ address: typed, cursor }): Promise<Answer<AddressPreview>> {
      const address = oneAddressIn(typed);
      if (address === undefined) return NO_ADDRESS;
      const owner = await loadAddressOwner(ports.store, addressKeyOf(address));
      const uses = await findAddressUses(ports.store, toExternalId(address), cursor);
      return answered({
        ...uses,
        address,
        isMatched: owner !== undefined,
        account: isFormer(owner) ? undefined : owner,
      });
    },
  }),

  'privacy/erase-address': call({
    access: 'admin',
    input: z.object({ address: z.string() }),
    async run({ address: typed }, { accountId }): Promise<Answer<{ address: string }>> {
      const address = oneAddressIn(typed);
      if (address === undefined) return NO_ADDRESS;
      const personalData = await openPersonalData();
      const hasStarted = await personalData.eraseAddress(toExternalId(address));
      if (hasStarted) await logChange(ports, accountId, [{ what: 'An email address', after: 'erased' }]);
      return answered({ address });
    },
  }),
});
