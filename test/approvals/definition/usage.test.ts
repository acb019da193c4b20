import { expect, it } from 'vitest';
import { listDefinitionsNeedingMail } from '../../../src/approvals/definition/usage';
import { BEN, definition, externalStep, userStep } from '../../support/builders';

it('lists the active definitions that ask people without an account', async () => {
  const active = [
    definition({ name: 'Release', steps: [userStep([BEN])] }),
    definition({ name: 'Supplier contract', steps: [userStep([BEN]), externalStep(['eve@partner.example'])] }),
  ];
  const definitions = { list: async (state = 'active') => (state === 'active' ? active : []) };

  expect(await listDefinitionsNeedingMail({ definitions })).toEqual(['Supplier contract']);
});
