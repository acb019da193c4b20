import type { Definitions } from '../../src/approvals/definition/definitions';
import { definition } from './builders';

/** The definitions of a site that has archived none. */
export const ALL_ACTIVE: Pick<Definitions, 'find'> = {
  find: async (id) => ({ definition: definition({ id }), state: 'active' }),
};
