import { z } from 'zod';

/** What a space's permissions withhold from the app. `{}` is a space that allows it everything. */
export const spaceStrictness = z.strictObject({
  /** Editing includes a page's labels and properties. Without `create`, a custom role can still edit. */
  denied: z
    .array(z.enum(['view', 'create', 'edit', 'comment']))
    .readonly()
    .optional(),
  /** The status of a refused comment. Default: 404, as the reference of version 2 says. */
  commentRefusal: z.literal([403, 404]).optional(),
});
export type SpaceStrictness = z.infer<typeof spaceStrictness>;
export type SpacePermission = NonNullable<SpaceStrictness['denied']>[number];
