import * as z from 'zod/mini';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { spaceIds } from '../../site/subjects/conditions/condition-schema';

const keys = z._default(z.array(z.string().check(z.overwrite<string>(normalizeUnicode))), []);

/** The spaces in which a definition applies. */
export const scope = z.lazy(() =>
  z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('global') }),
    z.strictObject({ type: z.literal('chosen'), projects: keys, spaces: keys, projectIds: spaceIds, spaceIds }),
  ]),
);

export type Scope = DeepReadonly<z.output<typeof scope>>;
