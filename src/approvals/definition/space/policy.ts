import * as z from 'zod/mini';
import type { Store } from '../../../base/ports';
import { defineDocument } from '../../../base/runtime/define-document';

const toWord = (isAllowed: boolean): string => (isAllowed ? 'allowed' : 'not allowed');

/** The limits that Jira admins set for the definitions of all spaces. */
export const spacePolicy = defineDocument({
  entity: 'lease',
  key: 'space-definitions',
  schema: z.object({ v: z.literal(1), allowsExternal: z.boolean() }),
  initial: { v: 1, allowsExternal: false },
  auditLines: (before, after) => [
    {
      what: 'External approvers in definitions of spaces',
      before: toWord(before.allowsExternal),
      after: toWord(after.allowsExternal),
    },
  ],
});

export const allowsExternal = async (store: Pick<Store, 'getEntity'>): Promise<boolean> =>
  (await spacePolicy.load(store)).data.allowsExternal;
