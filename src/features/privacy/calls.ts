import * as z from 'zod/mini';
import { type ChangeLogPorts, logChange } from '../../base/ledger/change-log';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { toExternalId } from '../../base/shared/brand';
import { addressKeyOf, loadAddressOwner } from '../../site/people/address-owners';
import { oneAddressIn } from '../../site/people/core/addresses';
import { call } from '../call';
import { findAddressUses } from './address-uses';
import type { AddressUses } from './contract';
import type { PersonalData } from './personal-data';

const NO_ADDRESS = refused('Enter one email address, such as pat@example.com.', 'address');

export const createPrivacyCalls = (ports: ChangeLogPorts, openPersonalData: () => Promise<PersonalData>) => ({
  /** The state of the weekly report of stored accounts to Atlassian. */
  'privacy/report': call({ access: 'admin', run: async () => answered(await (await openPersonalData()).view()) }),

  /** Previews an erasure. `isMatched` means that Baton remembers an Atlassian account as the address's owner. */
  'privacy/find-address': call({
    access: 'admin',
    input: z.object({ address: z.string(), cursor: z.optional(z.string().check(z.maxLength(100))) }),
    async run({ address: typed, cursor }): Promise<Answer<AddressUses & { address: string; isMatched: boolean }>> {
      const address = oneAddressIn(typed);
      if (address === undefined) return NO_ADDRESS;
      const isMatched = (await loadAddressOwner(ports.store, addressKeyOf(address))) !== undefined;
      return answered({ ...(await findAddressUses(ports.store, toExternalId(address), cursor)), address, isMatched });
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
      if (hasStarted) await logChange(ports, accountId, [{ what: 'An approver without an account', after: 'erased' }]);
      return answered({ address });
    },
  }),
});
